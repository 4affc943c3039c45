/**
 * Runs to findings that are the same for any number of threads. The state of a finding and the predecessors depend on
 * which thread came first, but the levels do not. So the last state of a run is chosen anew among those of its level, and
 * each other one among those of an earlier level: by few faults, and then by the hash of its content.
 */
import { type Finding, Judge, propertyOf } from '../../../../properties/index.js'
import type { Range } from '../../../contentRuns/choice.js'
import { statesThrough } from '../../../contentRuns/chosenRun.js'
import { statesBefore } from '../../../contentRuns/statesBefore.js'
import { isOneOf, pairOf } from '../../../contentRuns/vectorPairs.js'
import type { Search, ShownRun } from '../../../search.js'
import { RefoundRun } from '../../../storage/refoundRun.js'
import type { Catalogue } from './catalogue.js'

/** Number of states between two pauses. */
const stride = 64

export class ContentRuns {
  /** States of the run to each finding, beginning with an initial one. */
  readonly #chains = new Map<Finding, readonly number[]>()

  constructor(
    readonly search: Search,
    readonly catalogue: Catalogue,
  ) {}

  /** Chooses a run that decides the property of a finding. Pauses often. @returns the finding at its end */
  *choose(finding: Finding): Generator<void, Finding> {
    this.catalogue.facts.update()
    const chain = [yield* this.#lastState(finding)]
    while (this.#levelOf(chain[0]) > 0) chain.unshift(yield* this.#stateBefore(chain[0]))
    const chosen = { property: finding.property, state: chain[chain.length - 1] }
    this.#chains.set(chosen, chain)
    return chosen
  }

  /** Run to a finding; `undefined` if {@link choose} has not returned this finding. */
  to(finding: Finding): ShownRun | undefined {
    const { search, catalogue } = this
    const chain = this.#chains.get(finding)?.map((state) => catalogue.isOneOf([pairOf(search, state)]))
    const tests = chain && statesThrough(search.model, chain).map((state) => isOneOf([state]))
    return tests && { run: new RefoundRun(search, tests), finding: { ...finding, state: tests.length - 1 } }
  }

  *#lastState({ property, state: found }: Finding): Generator<void, number> {
    const { search, catalogue } = this
    const decides = this.#deciding(property)
    const [from, to] = this.#rangeOf(this.#levelOf(found))
    let best = { state: found, rank: Number.POSITIVE_INFINITY }
    for (let state = from; state < to; state++) {
      if (state % stride === 0) yield
      search.load(state)
      if (!decides(state)) continue
      const rank = catalogue.rankOf(state)
      if (rank < best.rank) best = { state, rank }
    }
    return best.state
  }

  /** Test of a state, which is in the vectors of `successors`: does it decide a property? */
  #deciding(name: string): (state: number) => boolean {
    const { model, successors, states } = this.search
    const property = propertyOf(model.protocol, name)!
    const predicate = property.judges === 'states' ? new Judge(model).predicate(name, property.predicate) : undefined
    const valueIn = (state: number) =>
      predicate?.at(states.configuration(state), successors.configuration, successors.network) ?? false
    if (property.decidedBy === 'state') return (state) => valueIn(state) === property.decisive
    return (state) => {
      successors.expand({ successor: () => !successors.progress })
      return !successors.progress && !valueIn(state)
    }
  }

  /** A state from which an action leads to a target. It is in the level before, unless it was expanded again. */
  *#stateBefore(target: number): Generator<void, number> {
    const { search, catalogue } = this
    for (let level = this.#levelOf(target) - 1; level >= 0; level--) {
      const choice = yield* statesBefore(search, catalogue, this.#rangeOf(level), [pairOf(search, target)])
      if (choice) return choice.states[0]
    }
    throw new Error('No step leads to a state of the run.')
  }

  #levelOf(state: number): number {
    const { levelEnds } = this.search
    const level = levelEnds.findIndex((end) => state < end)
    return level < 0 ? levelEnds.length : level
  }

  #rangeOf(level: number): Range {
    const { levelEnds, states } = this.search
    return [levelEnds[level - 1] ?? 0, levelEnds[level] ?? states.size]
  }
}
