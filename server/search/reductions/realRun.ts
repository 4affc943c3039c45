/** Run of the unreduced protocol to a finding of a symmetric search, whose states are representatives of orbits. */
import { type Finding, propertyOf } from '../../properties/index.js'
import { actionOf, type CodedAction } from '../../semantics/index.js'
import { RebuiltRun } from '../rebuiltRun.js'
import type { Run, Search } from '../search.js'
import type { Symmetry } from './symmetry/symmetry.js'

/**
 * Follows the representatives on the way to a finding with real states: it expands a state and takes the successor
 * whose representative is the next one. There always is such a successor, because renaming nodes before a step or after
 * it gives the same state.
 */
export class RealRun extends RebuiltRun {
  readonly shortest: boolean

  /** @param refusal reason why the search may have taken steps that real nodes do not take; it is thrown then */
  constructor(
    readonly search: Search,
    readonly symmetry: Symmetry,
    readonly refusal?: Error,
  ) {
    // The judge may be shared, although configurations have other numbers here. `symmetry` refuses the properties that
    // need them.
    super(search)
    this.shortest = search.shortest
  }

  to(finding: Finding): { run: Run; finding: Finding } {
    const [first, ...others] = this.#chainTo(finding.state).map((state) => {
      this.search.load(state)
      return this.symmetry.orbitOf(this.search.successors)
    })
    this.begin(() => first(this.successors))
    for (const next of others) {
      if (!this.takeStep(() => next(this.successors))) this.#fail('A step of the reduced run has no real one.')
    }
    const state = this.states.size - 1
    const { property, last } = finding
    if (propertyOf(this.model.protocol, property)?.decidedBy === 'deadlock') this.#assertStuck(state)
    return {
      run: this,
      finding: last ? { property, state, last: this.#breaking(property, state) } : { property, state },
    }
  }

  #chainTo(last: number): readonly number[] {
    const chain = [last]
    while (!this.search.isInitial(chain[0])) chain.unshift(this.search.states.predecessor(chain[0]))
    return chain
  }

  /** First action out of a state that violates the property. */
  #breaking(property: string, state: number): CodedAction {
    let found: CodedAction | undefined
    this.load(state)
    const { successors } = this
    const before = { configuration: successors.configuration.slice(), network: successors.network.slice() }
    successors.expand({
      successor: (kind, a, b) => {
        const action = { kind, a, b }
        const traceAction = actionOf(this.model, action, before.configuration[a])
        if (this.symmetry.properties.violates(property, before, successors, traceAction)) found = action
        return found === undefined
      },
    })
    return found ?? this.#fail('The step that breaks the property has no real one.')
  }

  #assertStuck(state: number): void {
    const { successors } = this
    this.load(state)
    successors.expand({ successor: () => !successors.progress })
    if (successors.progress) this.#fail('The reduced run is stuck, but the real one is not.')
  }

  #fail(what: string): never {
    throw this.refusal ?? new Error(what)
  }
}
