import { type Model, Views } from '../../../semantics/index.js'

/** Lets properties read the messages of a random run, which are not stored in interned mailboxes. */
export class RunViews extends Views {
  /** @param envelopesIn returns the ids of the messages that a placeholder network vector represents */
  constructor(
    model: Model,
    readonly envelopesIn: (network: Int32Array) => number[],
    readonly countIn: (network: Int32Array) => number,
  ) {
    super(model)
  }

  protected override countInFlight(network: Int32Array): number {
    return this.countIn(network)
  }

  protected override inFlight(network: Int32Array): number[] {
    return this.envelopesIn(network)
  }
}
