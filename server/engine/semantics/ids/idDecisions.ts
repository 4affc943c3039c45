/** Notices that the steps of one machine, or one function of the state, decide something by ids: see otherIds.ts. */
import type { Substitutions } from '../../confinement/substitutions.js'
import type { Substitute } from './nodeIds.js'
import type { OtherIds } from './otherIds.js'

export class IdDecisions {
  #trials = 0
  #isFound = false

  /** @param substitutions returns the place for the assumption `decidesByIds` */
  constructor(
    readonly ids: OtherIds,
    readonly substitutions: () => Substitutions,
  ) {}

  /** False until the first id is made, and after the first decision. */
  get areSought(): boolean {
    return this.ids.count > 0 && !this.#isFound
  }

  /** @param rerun runs the code with its arguments passed through `substitute`, and returns its `result` */
  seek(result: unknown, rerun: (substitute: Substitute) => unknown): void {
    this.#isFound = !this.ids.areNeutral(this.#trials++, result, rerun)
    if (this.#isFound) this.substitutions().note({ kind: 'decidesByIds' })
  }
}
