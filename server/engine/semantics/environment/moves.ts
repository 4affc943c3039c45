/**
 * Moves of the network at one node: messages in its mailbox that can be delivered or lost. A few pairs of local state
 * and mailbox occur very often. So their lists are cached, in a table of fixed size where new entries replace old ones.
 */
import { mixPair } from '../../interning/hash.js'
import { withOutcome } from '../choices/operands.js'
import type { LocalStates } from '../locals/localStates.js'
import type { Step } from '../locals/steps.js'
import type { Envelopes, Mailboxes } from './network.js'

/** Possible delivery and loss of one message in a mailbox. If its step makes choices, each outcome has a move. */
export interface Move {
  readonly envelope: number
  readonly position: number
  /** Operand `b` of the delivery: the message's position in the mailbox, packed with the outcome's index. */
  readonly operand: number
  /** True for the last outcome of the message's delivery. Its loss is expanded after this move. */
  readonly isLast: boolean
  /** Index of the sender. A node notices a broken connection by itself, so that no partition holds the notice up. */
  readonly from: number
  /** The mailbox without the message. */
  readonly without: number
  /** The mailbox after the delivery of the message. */
  readonly after: number
  /** True if the message must be delivered before time passes. */
  readonly due: boolean
  /** See {@link Mailboxes.isOptional}. */
  readonly isOptional: boolean
  /**
   * Step of the receiver on the message. `undefined` if the message cannot be delivered: the node has crashed or still
   * sends the messages of its last step, or the message is not at the head of its queue.
   */
  readonly step: Step | undefined
}

const cacheSlots = 1 << 15

export class Moves {
  /** The cache. It is large, so it is allocated on first use. */
  #table: { readonly keys: Int32Array; readonly lists: (readonly Move[])[] } | undefined

  constructor(
    readonly localStates: LocalStates,
    readonly mailboxes: Mailboxes,
    readonly envelopes: Envelopes,
  ) {}

  of(local: number, mailbox: number): readonly Move[] {
    this.#table ??= { keys: new Int32Array(2 * cacheSlots).fill(-1), lists: new Array(cacheSlots) }
    const { keys, lists } = this.#table
    const place = mixPair(local, mailbox) & (cacheSlots - 1)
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
      if (mailboxes.losable(mailbox, position)) this.at(local, mailbox, position, moves)
    }
    return moves
  }

  /**
   * The moves of the message at a position that is {@link Mailboxes.losable}. The result is not cached.
   *
   * @param moves list to which they are added
   * @param delivers `false` for the loss alone, so that no machine runs
   */
  at(local: number, mailbox: number, position: number, moves: Move[] = [], delivers = true): Move[] {
    const { mailboxes, localStates, envelopes } = this
    const { isReachable, isSending } = localStates.all[local]
    const envelope = mailboxes.at(mailbox, position)
    const { from, to, content, order, isNotice } = envelopes.all[envelope]
    const without = mailboxes.without(mailbox, position)
    const isPlain = mailboxes.discipline !== 'set' && !isNotice && !envelopes.overlaps(from, to)
    const isDeliverable = mailboxes.deliverable(mailbox, position)
    const move: Move = {
      envelope,
      position,
      operand: position,
      isLast: true,
      from: isNotice ? localStates.all[local].node : from,
      without,
      after: isPlain || !isDeliverable ? without : mailboxes.afterDelivery(mailbox, position),
      due: envelopes.isDue(envelope),
      isOptional: mailboxes.isOptional(mailbox, position),
      step:
        delivers && (isReachable || order) && !isSending && isDeliverable
          ? localStates.onMessage(local, content)
          : undefined,
    }
    const outcomes = move.step?.outcomes
    if (outcomes) addOutcomes(move, outcomes.steps, moves)
    else moves.push(move)
    return moves
  }
}

function addOutcomes(move: Move, steps: readonly Step[], moves: Move[]): void {
  if (steps.length === 0) moves.push({ ...move, step: undefined })
  for (const [outcome, step] of steps.entries()) {
    moves.push({ ...move, operand: withOutcome(move.position, outcome), isLast: outcome === steps.length - 1, step })
  }
}
