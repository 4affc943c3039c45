/** Compares the verdicts without dead messages with those of the search of all states. */
import assert from 'node:assert/strict'
import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import type { PropertyReport } from '../../../../server/common/report/report.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { withOnlyProperties } from '../../../../server/engine/checker/attempts/attempt.js'
import { pathVerdict } from '../../../../server/engine/checker/pathVerdict.js'
import { atOnce, ForgottenOrders, inTask, pure } from '../../../../server/engine/confinement/index.js'
import { propertiesOf } from '../../../../server/engine/properties/index.js'
import { directSearch, Liveness, type Search } from '../../../../server/engine/search/index.js'
import { firstLivenessPropertyIn, isLivenessIn } from '../../../../server/engine/search/plan.js'
import { livenessObstacle } from '../../../../server/engine/search/reductions/dropping.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { loadTraceWriter } from '../../../../server/engine/traces/index.js'
import type { DeadMessageRound } from '../../../../server/strategies/macroSteps/deadMessageRound.js'
import {
  dropsOnlyDeadLetters,
  obstacleToDeadLetters,
  obstacleToMacroSteps,
} from '../../../../server/strategies/macroSteps/scope.js'
import { MacroStepsRefused } from '../../../../server/strategies/macroSteps/task.js'
import { withoutDeadLetters } from '../../../oracles/reference/deadLetters.js'
import { replay } from '../../../oracles/reference/replay.js'
import { search as searchInReference } from '../../../oracles/reference/search.js'
import { Counts, type Minimums } from '../../../seeded.js'
import { searchedInMacroSteps } from './macroSearches.js'
import { drawLivenessProtocol } from './pathTables.js'

await loadTraceWriter()

/** The properties for which dead letters may be dropped, or those about liveness for which all dead messages may. */
function pathScopeOf(protocol: Protocol): string[] {
  if (dropsOnlyDeadLetters(protocol))
    return propertiesOf(protocol).flatMap(([name, property]) => (obstacleToDeadLetters(protocol, property) ? [] : name))
  if (obstacleToMacroSteps(protocol)) return []
  return propertiesOf(protocol).flatMap(([name, property]) =>
    property.demand && !livenessObstacle(protocol, property) ? name : [],
  )
}

function judged(search: Search): Liveness {
  const liveness = new Liveness(search)
  for (const _ of liveness.run());
  return liveness
}

/** @throws MacroStepsRefused */
function judgedWithoutDead(search: Search): Liveness {
  const liveness = judged(search)
  // This throws unless a real run leads there.
  if (dropsOnlyDeadLetters(search.model.protocol)) for (const finding of search.findings) search.runTo(finding)
  const { refusal } = (liveness.search.reducers[0] as DeadMessageRound).task
  if (refusal) throw refusal
  return liveness
}

const isViolated = ({ violations, traps, search }: Liveness, name: string): boolean =>
  traps.has(name) || [...violations, ...search.findings].some(({ property }) => property === name)

function reportOn(liveness: Liveness, name: string): Pick<PropertyReport, 'verdict' | 'trace'> {
  if (liveness.search.findings.some(({ property }) => property === name)) return { verdict: 'violated' }
  const [, { demand }] = propertiesOf(liveness.search.model.protocol).find(([other]) => other === name)!
  if (!isLivenessIn(liveness.search.model, name)) return { verdict: liveness.search.done ? 'holds' : 'unknown' }
  return atOnce(pathVerdict(liveness, name, demand!, liveness.search.done ? undefined : 'The search was cut.'))
}

const verdictOn = (liveness: Liveness, name: string): string =>
  `${name}: ${isViolated(liveness, name) ? 'violated' : reportOn(liveness, name).verdict}`

/** @returns `undefined` if no property is left for such a search */
function modelOf(protocol: Protocol): Model | undefined {
  if (Object.keys(protocol.properties).length === 0) return undefined
  const model = new Model(protocol, undefined, new ForgottenOrders(nodesOf(protocol).map(({ id }) => id)))
  return firstLivenessPropertyIn(model) === undefined && !dropsOnlyDeadLetters(protocol) ? undefined : model
}

/** @returns `undefined` after a refusal, or if the states are too many */
function searchBoth(protocol: Protocol, states: number, patience: number): [Liveness, Liveness] | undefined {
  const model = modelOf(protocol)
  if (!model) return undefined
  const all = directSearch(model, { states, complete: true })
  all.run(() => 0, 1)
  if (!all.done) return undefined
  try {
    return [judgedWithoutDead(searchedInMacroSteps(model, { symmetry: [], patience }, 20 * states)), judged(all)]
  } catch (error) {
    if (!(error instanceof MacroStepsRefused)) throw error
    assert.doesNotMatch(error.why, /cannot be repeated/, protocol.name)
    const rest = Object.keys(protocol.properties).filter((name) => error.property && name !== error.property)
    return searchBoth(withOnlyProperties(protocol, rest), states, patience)
  }
}

const searching = <T>(work: () => T): Promise<T> => inTask(() => pure(work))

async function traceOfOne(liveness: Liveness, violated: readonly string[], choice: number): Promise<Trace | undefined> {
  const shown = violated.at(choice % violated.length)
  return shown === undefined ? undefined : searching(() => reportOn(liveness, shown).trace)
}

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
  const both = await searching(() =>
    searchBoth(withOnlyProperties(declared, pathScopeOf(declared)), states, choice % 2),
  )
  if (!both) return undefined
  const [reduced, full] = both
  const names = Object.keys(reduced.search.model.protocol.properties)
  const verdictsOf = (liveness: Liveness) => names.map((name) => verdictOn(liveness, name))
  assert.deepEqual(verdictsOf(reduced), verdictsOf(full))
  const { states: stored, reductions } = reduced.search
  if (stored.size >= full.search.states.size) return []

  const violated = names.filter((name) => isViolated(reduced, name))
  const trace = await traceOfOne(reduced, violated, choice >> 1)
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
    if (!protocol.faults.crash?.midStep) replay(withOnlyProperties(protocol, [trace.property]), trace)
  })
}

/** @returns `undefined` after a refusal, or if the states are too many */
function judgedWithoutLetters(protocol: Protocol, states: number): Liveness | undefined {
  const model = modelOf(protocol)
  try {
    const search = model && searchedInMacroSteps(model, { symmetry: [], patience: 0 }, states)
    return search?.done ? judgedWithoutDead(search) : undefined
  } catch (error) {
    if (!(error instanceof MacroStepsRefused)) throw error
    assert.doesNotMatch(error.why, /cannot be repeated/)
    return undefined
  }
}

/**
 * The search of all states shows that dead letters may be dropped, but has no end where they pile up. There the judge is
 * the reference, which drops them by a rule of its own.
 */
export async function compareDeadLetters(seed: number): Promise<string[] | undefined> {
  const declared = drawLivenessProtocol(seed, true)
  const protocol = withOnlyProperties(declared, pathScopeOf(declared))
  const reduced = await searching(() => judgedWithoutLetters(protocol, 60))
  if (!reduced) return undefined
  const names = Object.keys(protocol.properties)
  const ofAll = await comparePaths(protocol, 200, seed, () => {})
  const outcomes = ofAll?.length ? ['fewer states than the search of all'] : []
  if (protocol.faults.crash!.midStep) return outcomes

  let hasDropped = false
  const expected = searchInReference(protocol, { states: 400 }, (state) => {
    const rest = withoutDeadLetters(protocol, state)
    hasDropped ||= rest !== state
    return rest
  })
  assert.deepEqual(
    names.map((name) => verdictOn(reduced, name)),
    names.map((name) => `${name}: ${expected.properties[name].verdict}`),
  )
  assert.equal(reduced.search.states.size, expected.distinct, 'the number of states')
  if (!hasDropped) return outcomes

  const violated = names.filter((name) => isViolated(reduced, name))
  const trace = await traceOfOne(reduced, violated, seed)
  if (trace) replay(withOnlyProperties(protocol, [trace.property]), trace)
  return [
    ...outcomes,
    'dropped',
    ...(ofAll ? [] : ['dropped, and all states are too many']),
    ...(names.some((name) => expected.properties[name].verdict === 'holds') ? ['dropped, and a property holds'] : []),
    ...(trace && trace.loop! < trace.steps.length ? ['dropped, and a loop'] : []),
  ]
}

/** Draws protocols until enough of them are `compared`, and have each outcome. */
export async function compareDrawnPaths(minimums: Minimums, compare = compareDrawn): Promise<Record<string, number>> {
  const counts = new Counts(minimums)
  const tally: Record<string, number> = {}
  for (const seed of counts.seeds(0)) {
    const outcomes = await compare(seed).catch((cause) => {
      throw new Error(`The protocol of seed ${seed} has failed.`, { cause })
    })
    for (const outcome of outcomes ? ['compared', ...outcomes] : ['skipped']) {
      counts.add(outcome)
      tally[outcome] = (tally[outcome] ?? 0) + 1
    }
  }
  return tally
}
