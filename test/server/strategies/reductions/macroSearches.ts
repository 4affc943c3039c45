/** Compares a search in macro steps with the search of all states of the same model. */
import assert from 'node:assert/strict'
import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { withOnlyProperties } from '../../../../server/engine/checker/attempts/attempt.js'
import { ForgottenOrders, restartFor } from '../../../../server/engine/confinement/index.js'
import { planOf, ReductionRefused, type Search } from '../../../../server/engine/search/index.js'
import { pairOf, type StateTest } from '../../../../server/engine/search/vectorPairs.js'
import { Model, Views } from '../../../../server/engine/semantics/index.js'
import { lazyStepLimits } from '../../../../server/strategies/macroSteps/lazySteps.js'
import { MacroStepsRefused, MacroTask } from '../../../../server/strategies/macroSteps/task.js'
import { warmUpLimits } from '../../../../server/strategies/macroSteps/warmUpWalks.js'
import { directSearch, searchOf } from '../searches.js'

export interface Comparison {
  readonly protocol: Protocol
  readonly symmetry: readonly string[]
  /** See `warmUpLimits`. With 2, lazy steps also meet their limit at once. */
  readonly patience: number
  /** What must be reached with the same values, besides the states of the observers. */
  readonly valuesIn: (view: never) => string
}

/** Runs all rounds. */
export function searchedInMacroSteps(
  model: Model,
  { symmetry, patience }: Pick<Comparison, 'symmetry' | 'patience'>,
  states: number,
): Search {
  const options = { task: new MacroTask(true), complete: true, states, reductions: { symmetry } }
  const usual = [warmUpLimits.maxIdleWalks, lazyStepLimits.maxSlices]
  warmUpLimits.maxIdleWalks = patience
  if (patience === 2) lazyStepLimits.maxSlices = 1
  try {
    for (;;) {
      try {
        const search = searchOf(
          model,
          options,
          planOf(model, symmetry.length ? options : { ...options, reductions: {} }),
        )
        search.run(() => 0, 1)
        return search
      } catch (error) {
        if (!restartFor(error, 'round')) throw error
      }
    }
  } finally {
    ;[warmUpLimits.maxIdleWalks, lazyStepLimits.maxSlices] = usual
  }
}

/** Names the states of the observers. With symmetry, all renamings get one name, because a search keeps any one of them. */
function observedIn(model: Model, { symmetry }: Comparison): (configuration: Int32Array) => string {
  const { first } = model.observers
  if (symmetry.length === 0 || model.observers.all.length === 0)
    return (configuration) => String(configuration.subarray(first))
  const search = directSearch(model, {}, planOf(model, { reductions: { symmetry }, isDirect: true }))
  const reduction = search.reducers.find(({ orbitOf }) => orbitOf)!
  const orbits: StateTest[] = []
  return (configuration) => {
    const start = pairOf(search, 0)
    start.configuration.set(configuration.subarray(first), first)
    const known = orbits.findIndex((contains) => contains(start))
    return String(known >= 0 ? known : orbits.push(reduction.orbitOf!(start)) - 1)
  }
}

function valuesOf(search: Search, { valuesIn }: Comparison, observed: ReturnType<typeof observedIn>): string[] {
  const { model, states } = search
  const views = new Views(model)
  const values = new Set<string>()
  for (let state = 0; state < states.size; state++) {
    const { configuration, network } = pairOf(search, state)
    values.add(`${valuesIn(views.of(configuration, network) as never)} ${observed(configuration)}`)
  }
  return [...values].sort()
}

/** @returns what was compared; `undefined` if the states are too many */
export function compareMacroSteps(comparison: Comparison, states: number): string | undefined {
  const { protocol } = comparison
  const model = new Model(protocol, undefined, new ForgottenOrders(nodesOf(protocol).map(({ id }) => id)))
  const all = directSearch(model, { states, complete: true })
  all.run(() => 0, 1)
  if (!all.done) return undefined
  let reduced: Search
  try {
    reduced = searchedInMacroSteps(model, comparison, 20 * states)
  } catch (error) {
    if (error instanceof ReductionRefused) return compareMacroSteps({ ...comparison, symmetry: [] }, states)
    if (!(error instanceof MacroStepsRefused)) throw error
    assert.doesNotMatch(error.why, /cannot be repeated/)
    const rest = Object.keys(protocol.properties).filter((name) => name !== error.property)
    return error.property
      ? compareMacroSteps({ ...comparison, protocol: withOnlyProperties(protocol, rest) }, states)
      : 'refused'
  }
  assert.ok(reduced.done, 'macro steps do not end')
  const [found, shown] = [reduced, all].map(({ findings }) => findings.map(({ property }) => property).sort())
  assert.deepEqual(found, shown)
  const observed = observedIn(model, comparison)
  assert.deepEqual(valuesOf(reduced, comparison, observed), valuesOf(all, comparison, observed))
  if (reduced.reductions!.macroSteps!.rounds > 1) return 'several rounds'
  return reduced.states.size < all.states.size ? 'fewer states' : 'as many states'
}
