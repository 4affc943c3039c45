import { ProtocolError } from '../../../protocols/model/index.js'
import type { VectorPair } from '../../semantics/index.js'
import { RebuiltRun } from '../rebuiltRun.js'
import type { Search } from '../search.js'

/** Is a state the one that is wanted? */
export type StateTest = (state: VectorPair) => boolean

/** Run of a search that cannot look up the numbers of its states. Its states are recognised one after the other. */
export class RefoundRun extends RebuiltRun {
  readonly shortest: boolean

  /** @param tests a test for each state, in order, beginning with an initial one */
  constructor(search: Search, [first, ...others]: readonly StateTest[]) {
    // The judge remembers verdicts by the numbers of configurations, so the run has to use the same numbers.
    super(search, search.configurations)
    this.shortest = search.shortest
    this.begin(() => first(this.successors))
    for (const next of others) {
      if (this.takeStep(() => next(this.successors))) continue
      throw new ProtocolError(`"${this.model.protocol.name}": a step of the counterexample cannot be repeated.`)
    }
  }
}
