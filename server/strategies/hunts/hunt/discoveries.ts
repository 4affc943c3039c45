import { mix } from '../../../engine/interning/index.js'
import type { Model, Step } from '../../../engine/semantics/index.js'

/** Largest number of discoveries that are told apart. */
const maxDiscoveries = 1 << 21

/**
 * What a hunt has met, for its report:
 * - **situations**: the states of all machines, without their contexts and without the network;
 * - the effects of steps: the transitions that they take, and the messages that they send.
 */
export class Discoveries {
  /** Hashes of situations, and effects. */
  readonly #known = new Set<number | object>()

  constructor(readonly model: Model) {}

  get size(): number {
    return this.#known.size
  }

  /** Takes note of a state and the step to it. @param step `undefined` if no machine takes a step */
  meet(configuration: Int32Array, step: Step | undefined): void {
    if (this.size >= maxDiscoveries) return
    const { all } = this.model.localStates
    let hash = 0
    for (let node = 0; node < this.model.nodes.length; node++) {
      hash = mix(hash ^ (all[configuration[node]].shape.number + 0x9e3779b9))
    }
    // A Set is fastest with small integers.
    this.#known.add(hash >> 2)
    if (step) this.#known.add(step.effects)
  }
}
