/** Run of the unreduced protocol to a finding of a symmetric search, whose states are representatives of orbits. */
import type { Finding } from '../../properties/index.js'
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

  constructor(
    readonly search: Search,
    readonly symmetry: Symmetry,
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
      if (!this.takeStep(() => next(this.successors))) throw new Error('A step of the reduced run has no real one.')
    }
    const state = this.states.size - 1
    const { property, last } = finding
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
    if (!found) throw new Error('The step that breaks the property has no real one.')
    return found
  }
}
