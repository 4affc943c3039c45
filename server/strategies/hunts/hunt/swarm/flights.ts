import type { Model } from '../../../../engine/semantics/index.js'

/** What a walk intends for a message in flight. */
export interface Flight {
  /** See `Envelope.content`. */
  readonly content: number
  /** The step of the run in which it was sent. */
  readonly sentAt: number
  /** The step from which it may be delivered. */
  readonly dueAt: number
  /** Is it to be lost as soon as possible? */
  readonly isDoomed?: boolean
  /** Has it survived a cut? */
  readonly hasWaited?: boolean
}

/** Keeps a {@link Flight} for each message in the mailboxes, which are sorted by content and know no history. */
export class Flights {
  /** By receiver and position. */
  readonly all: Flight[][]
  /** The mailboxes that `all` describes. */
  readonly #mailboxes: number[]

  constructor(
    readonly model: Model,
    earlier?: Flights,
  ) {
    this.all = model.nodes.map((_, node) => earlier?.all[node].slice() ?? [])
    this.#mailboxes = model.nodes.map(() => -1)
  }

  /** Follows the mailboxes of a state. @param plan makes the flight of a new message */
  update(network: Int32Array, plan: (content: number) => Flight): void {
    const { mailboxes, envelopes } = this.model
    for (let node = 0; node < network.length; node++) {
      const mailbox = network[node]
      if (mailbox === this.#mailboxes[node]) continue
      this.#mailboxes[node] = mailbox
      const before = this.all[node]
      const after: Flight[] = []
      for (let position = 0; position < mailboxes.count(mailbox); position++) {
        const { content } = envelopes.all[mailboxes.at(mailbox, position)]
        const at = before.findIndex((flight) => flight.content === content)
        after.push(at < 0 ? plan(content) : before.splice(at, 1)[0])
      }
      this.all[node] = after
    }
  }

  /** Forgets a flight. If the message is still there at the next update, it counts as new. */
  forget(node: number, position: number): void {
    this.all[node].splice(position, 1)
    this.#mailboxes[node] = -1
  }
}
