/** Compares the verdicts on liveness without dead messages with those of the search of all states. */
import assert from 'node:assert/strict'
import { nodesOf, type Protocol } from '../../../../../protocols/model/index.js'
import type { PropertyReport } from '../../../../../server/common/wire/report.js'
import type { Trace } from '../../../../../server/common/wire/trace/trace.js'
import { only } from '../../../../../server/engine/checker/attempts/attempt.js'
import { pathVerdict } from '../../../../../server/engine/checker/pathVerdict.js'
import { ForgottenOrders, inTask, pure } from '../../../../../server/engine/confinement/index.js'
import { propertiesOf } from '../../../../../server/engine/properties/index.js'
import {
  directSearch,
  dropsOnlyDeadLetters,
  Liveness,
  MacroStepsRefused,
  obstacleToMacroSteps,
  obstacleToPaths,
  type Search,
} from '../../../../../server/engine/search/index.js'
import { livenessIn } from '../../../../../server/engine/search/plan.js'
import type { SingleSteps } from '../../../../../server/engine/search/reductions/macroSteps/singleSteps.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { replay } from '../../../../reference/replay.js'
import { Counts, type Minimums } from '../../../../seeded.js'
import { searchedInMacroSteps } from './macroSearches.js'
import { drawLivenessProtocol } from './pathTables.js'

/** The properties for which dead messages may be dropped, if they ask for liveness. */
function pathScopeOf(protocol: Protocol): string[] {
  if (obstacleToMacroSteps(protocol) && !dropsOnlyDeadLetters(protocol)) return []
  return propertiesOf(protocol).flatMap(([name, property]) =>
    property.demand && !obstacleToPaths(protocol, property) ? name : [],
  )
}

function judged(search: Search): Liveness {
  const liveness = new Liveness(search)
  for (const _ of liveness.run());
  return liveness
}

/** @throws MacroStepsRefused */
function judgedWithoutDead(model: Model, patience: number, states: number): Liveness {
  const liveness = judged(searchedInMacroSteps(model, { symmetry: [], patience }, states))
  const { refusal } = (liveness.search.reducers[0] as SingleSteps).task
  if (refusal) throw refusal
  return liveness
}

const isViolated = ({ violations, traps, search }: Liveness, name: string): boolean =>
  traps.has(name) || [...violations, ...search.findings].some(({ property }) => property === name)

function reportOn(liveness: Liveness, name: string): Pick<PropertyReport, 'verdict' | 'trace'> {
  if (liveness.search.findings.some(({ property }) => property === name)) return { verdict: 'violated' }
  const [, { demand }] = propertiesOf(liveness.search.model.protocol).find(([other]) => other === name)!
  return pathVerdict(liveness, name, demand!, liveness.search.done ? undefined : 'The search was cut.')
}

/** @returns `undefined` after a refusal, or if the states are too many */
function searchBoth(protocol: Protocol, states: number, patience: number): [Liveness, Liveness] | undefined {
  const names = Object.keys(protocol.properties)
  if (names.length === 0) return undefined
  const model = new Model(protocol, undefined, new ForgottenOrders(nodesOf(protocol).map(({ id }) => id)))
  if (livenessIn(model) === undefined) return undefined
  const all = directSearch(model, { states, complete: true })
  all.run(() => 0, 1)
  if (!all.done) return undefined
  try {
    return [judgedWithoutDead(model, patience, 20 * states), judged(all)]
  } catch (error) {
    if (!(error instanceof MacroStepsRefused)) throw error
    assert.doesNotMatch(error.why, /cannot be repeated/, protocol.name)
    const rest = names.filter((name) => error.property && name !== error.property)
    return searchBoth(only(protocol, rest), states, patience)
  }
}

const searching = <T>(work: () => T): Promise<T> => inTask(() => pure(work))

/**
 * @param verify gets one of the counterexamples, if the states are fewer
 * @param choice chooses that one, and how much the first round knows
 * @returns what was compared; `undefined` if nothing
 */
export async function comparePaths(
  declared: Protocol,
  states: number,
  choice: number,
  verify: (trace: Trace) => void,
): Promise<string[] | undefined> {
  const both = await searching(() => searchBoth(only(declared, pathScopeOf(declared)), states, choice % 2))
  if (!both) return undefined
  const [reduced, full] = both
  const names = Object.keys(reduced.search.model.protocol.properties)
  const verdictsOf = (liveness: Liveness) =>
    names.map((name) => `${name}: ${isViolated(liveness, name) ? 'violated' : reportOn(liveness, name).verdict}`)
  assert.deepEqual(verdictsOf(reduced), verdictsOf(full))
  const { states: stored, reductions } = reduced.search
  if (stored.size >= full.search.states.size) return []

  const violated = names.filter((name) => isViolated(reduced, name))
  const shown = violated.at((choice >> 1) % violated.length)
  const trace = shown === undefined ? undefined : await searching(() => reportOn(reduced, shown).trace)
  if (trace) verify(trace)
  return [
    'fewer states',
    ...(violated.length < names.length ? ['fewer states, and a property without a violation'] : []),
    ...(trace && trace.loop! < trace.steps.length ? ['fewer states, and a loop'] : []),
    ...(reductions!.macroSteps!.rounds > 1 ? ['fewer states, after several rounds'] : []),
  ]
}

/** The reference replays a counterexample as a fair run that violates its property. It knows no `midStep`. */
function compareDrawn(seed: number): Promise<string[] | undefined> {
  const protocol = drawLivenessProtocol(seed)
  return comparePaths(protocol, 150, seed, (trace) => {
    // The monitors of other properties are no part of the run, and need not return to their states.
    if (!protocol.faults.crash?.midStep) replay(only(protocol, [trace.property]), trace)
  })
}

/** Draws protocols until enough of them are `compared`, and have each outcome. */
export async function compareDrawnPaths(minimums: Minimums): Promise<Record<string, number>> {
  const counts = new Counts(minimums)
  const tally: Record<string, number> = {}
  for (const seed of counts.seeds(0)) {
    const outcomes = await compareDrawn(seed).catch((cause) => {
      throw new Error(`The protocol of seed ${seed} has failed.`, { cause })
    })
    for (const outcome of outcomes ? ['compared', ...outcomes] : ['skipped']) {
      counts.add(outcome)
      tally[outcome] = (tally[outcome] ?? 0) + 1
    }
  }
  return tally
}
