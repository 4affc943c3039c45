/**
 * Moves of the network at one node: messages in its mailbox that can be delivered or lost. A few pairs of local state
 * and mailbox occur very often. So their lists are cached, in a table of fixed size where new entries replace old ones.
 */
import { mixPair } from '../interning/hash.js'
import type { LocalStates } from '../locals/localStates.js'
import type { Step } from '../locals/steps.js'
import type { Envelopes, Mailboxes } from './network.js'

/** Possible delivery and loss of one message in a mailbox. */
export interface Move {
  readonly envelope: number
  readonly position: number
  /** Number of the sender. */
  readonly from: number
  /** The mailbox without the message. */
  readonly without: number
  /** The mailbox after the delivery of the message. */
  readonly after: number
  /** True if the message must be delivered before time passes. */
  readonly due: boolean
  /** True if a delivery is a duplicate, because the message has arrived before. */
  readonly arrived: boolean
  /**
   * Step of the receiver on the message. `undefined` if the message cannot be delivered: the node has crashed or still
   * sends the messages of its last step, or the message is not at the head of its queue.
   */
  readonly step: Step | undefined
}

const places = 1 << 15

export class Moves {
  /** Created for the first message, because the table is large. */
  #table: { readonly keys: Int32Array; readonly lists: (readonly Move[])[] } | undefined

  constructor(
    readonly localStates: LocalStates,
    readonly mailboxes: Mailboxes,
    readonly envelopes: Envelopes,
  ) {}

  of(local: number, mailbox: number): readonly Move[] {
    this.#table ??= { keys: new Int32Array(2 * places).fill(-1), lists: new Array(places) }
    const { keys, lists } = this.#table
    const place = mixPair(local, mailbox) & (places - 1)
    if (keys[2 * place] === local && keys[2 * place + 1] === mailbox) return lists[place]
    const list = this.#list(local, mailbox)
    keys[2 * place] = local
    keys[2 * place + 1] = mailbox
    lists[place] = list
    return list
  }

  #list(local: number, mailbox: number): Move[] {
    const { mailboxes } = this
    const moves: Move[] = []
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      if (mailboxes.losable(mailbox, position)) moves.push(this.at(local, mailbox, position))
    }
    return moves
  }

  /** The move of the message at a position that is {@link Mailboxes.losable}. The result is not cached. */
  at(local: number, mailbox: number, position: number): Move {
    const { mailboxes, localStates, envelopes } = this
    const { isReachable, isSending } = localStates.all[local]
    const envelope = mailboxes.at(mailbox, position)
    const { from, content, order, arrived } = envelopes.all[envelope]
    const without = mailboxes.without(mailbox, position)
    return {
      envelope,
      position,
      from,
      without,
      after: mailboxes.discipline === 'set' ? mailboxes.afterDelivery(mailbox, position) : without,
      due: envelopes.isDue(envelope),
      arrived,
      step:
        (isReachable || order) && !isSending && mailboxes.deliverable(mailbox, position)
          ? localStates.onMessage(local, content)
          : undefined,
    }
  }
}
