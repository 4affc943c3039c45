/**
 * A message is dead if its receiver ignores it in every local state that it can still reach. Each round assumes that
 * the steps known at its start are all there are, and verifies that later.
 */
import { getOrMake } from '../../common/util/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import { everything } from './localGraph.js'
import { type hasEffect, isHandled, type LocalConfig, type LocalMoves } from './localMoves.js'

/** Encodes the query "is this message dead?" as one number: the envelope, and whether its receiver may crash. */
export const questionOf = (envelope: number, { mayCrash }: Pick<LocalConfig, 'mayCrash'>): number =>
  2 * envelope + Number(mayCrash)

export class DeadMessages {
  /** Number of (local state, query) pairs that are assumed dead. */
  size = 0
  readonly #answers = new PairMemo()
  /** By local state: the queries that are assumed dead. */
  readonly #assumed = new Map<number, number[]>()
  readonly #successors = new Map<number, readonly number[]>()
  /** Whether an ignored message stays at the head of its channel and blocks all later ones. */
  readonly #mayBlock: boolean
  /**
   * The test for a step that keeps a message alive. Under FIFO a message waits behind others, so it seldom reaches the
   * local states that it would change, and the known steps mislead: an enabled transition is the safer sign. The
   * verification at the end of a round needs no such caution.
   */
  readonly #counts: typeof hasEffect

  constructor(
    readonly moves: LocalMoves,
    readonly round: number,
  ) {
    const { order, unhandled } = moves.model.protocol.network
    this.#mayBlock = order === 'fifo' && unhandled === 'keep'
    this.#counts = order === 'fifo' && round !== everything ? isHandled : moves.matters
  }

  /** Nothing is dead in a local state that is new in this round. */
  isDead(local: number, question: number): boolean {
    const known = this.#answers.get(local, question)
    if (known >= 0) return known === 1
    if (this.#mayBlock || !this.moves.graph.isExpanded(local, this.round)) return false
    const predecessors = new Map([[local, -1]])
    for (const reached of predecessors.keys()) {
      const answer = this.#answers.get(reached, question)
      if (answer === 1) continue
      const isInFlight = reached === local && this.round !== everything
      if (answer === 0 || this.moves.heeds(reached, question >> 1, isInFlight, this.#counts)) {
        for (let at = reached; at >= 0; at = predecessors.get(at)!) this.#note(at, question, false)
        return false
      }
      for (const next of this.#successorsOf(reached, question & 1))
        if (!predecessors.has(next)) predecessors.set(next, reached)
    }
    for (const reached of predecessors.keys()) this.#note(reached, question, true)
    return true
  }

  /** The mailbox of a node without its dead messages. */
  cleaned(config: LocalConfig, mailbox: number): number {
    const { mailboxes } = this.moves.model
    let rest = mailbox
    for (let position = mailboxes.count(mailbox) - 1; position >= 0; position--) {
      if (this.isDead(config.local, questionOf(mailboxes.at(mailbox, position), config)))
        rest = mailboxes.without(rest, position)
    }
    return rest
  }

  /** Whether this round found a step from a local state that dropped a message to one that reacts to it. */
  isRefuted(): boolean {
    const now = new DeadMessages(this.moves, everything)
    for (const [local, questions] of this.#assumed) {
      for (const mayCrash of [0, 1]) {
        const known = new Set(this.#successorsOf(local, mayCrash))
        for (const next of now.#successorsOf(local, mayCrash)) {
          if (known.has(next)) continue
          if (questions.some((question) => (question & 1) === mayCrash && !now.isDead(next, question))) return true
        }
      }
    }
    return false
  }

  #successorsOf(local: number, mayCrash: number): readonly number[] {
    const find = () => this.moves.graph.successorsOf(local, mayCrash === 1, this.round)
    return getOrMake(this.#successors, 2 * local + mayCrash, find)
  }

  #note(local: number, question: number, isDead: boolean): void {
    if (this.#answers.get(local, question) >= 0) return
    this.#answers.add(local, question, Number(isDead))
    if (!isDead) return
    this.size++
    getOrMake(this.#assumed, local, () => []).push(question)
  }
}
