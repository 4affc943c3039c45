import { type Model, Views } from '../../../semantics/index.js'

/** Shows properties the messages of a run, which are in no mailbox. */
export class RunViews extends Views {
  /** @param envelopesIn the ids of the messages that a vector stands for */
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
