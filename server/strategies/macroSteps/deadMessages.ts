/**
 * A message is dead if its receiver ignores it in every local state that it can still reach. Each round assumes that
 * the steps known at its start are all there are, and verifies that later.
 */
import { getOrMake } from '../../common/util/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import { allRounds } from './localGraph.js'
import { type hasEffect, isHandled, type LocalConfig, type LocalMoves } from './localMoves.js'

/** Encodes the query "is this message dead?" as one number: the envelope, and whether its receiver may crash. */
export const deadQueryOf = (envelope: number, { mayCrash }: Pick<LocalConfig, 'mayCrash'>): number =>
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
  readonly #keepsAlive: typeof hasEffect

  constructor(
    readonly moves: LocalMoves,
    readonly round: number,
  ) {
    const { order, unhandled } = moves.model.protocol.network
    this.#mayBlock = order === 'fifo' && unhandled === 'keep'
    this.#keepsAlive = order === 'fifo' && round !== allRounds ? isHandled : moves.matters
  }

  /** Nothing is dead in a local state that is new in this round. */
  isDead(local: number, query: number): boolean {
    const known = this.#answers.get(local, query)
    if (known >= 0) return known === 1
    if (this.#mayBlock || !this.moves.graph.isExpanded(local, this.round)) return false
    const predecessors = new Map([[local, -1]])
    for (const reached of predecessors.keys()) {
      const answer = this.#answers.get(reached, query)
      if (answer === 1) continue
      const isInFlight = reached === local && this.round !== allRounds
      if (answer === 0 || this.moves.reactsTo(reached, query >> 1, isInFlight, this.#keepsAlive)) {
        for (let at = reached; at >= 0; at = predecessors.get(at)!) this.#recordAnswer(at, query, false)
        return false
      }
      for (const next of this.#successorsOf(reached, query & 1))
        if (!predecessors.has(next)) predecessors.set(next, reached)
    }
    for (const reached of predecessors.keys()) this.#recordAnswer(reached, query, true)
    return true
  }

  /** The mailbox of a node without its dead messages. */
  withoutDead(config: LocalConfig, mailbox: number): number {
    const { mailboxes } = this.moves.model
    let rest = mailbox
    for (let position = mailboxes.count(mailbox) - 1; position >= 0; position--) {
      if (this.isDead(config.local, deadQueryOf(mailboxes.at(mailbox, position), config)))
        rest = mailboxes.without(rest, position)
    }
    return rest
  }

  /** Whether this round found a step from a local state that dropped a message to one that reacts to it. */
  isRefuted(): boolean {
    const current = new DeadMessages(this.moves, allRounds)
    for (const [local, queries] of this.#assumed) {
      for (const mayCrash of [0, 1]) {
        const known = new Set(this.#successorsOf(local, mayCrash))
        for (const next of current.#successorsOf(local, mayCrash)) {
          if (known.has(next)) continue
          if (queries.some((query) => (query & 1) === mayCrash && !current.isDead(next, query))) return true
        }
      }
    }
    return false
  }

  #successorsOf(local: number, mayCrash: number): readonly number[] {
    const find = () => this.moves.graph.successorsOf(local, mayCrash === 1, this.round)
    return getOrMake(this.#successors, 2 * local + mayCrash, find)
  }

  #recordAnswer(local: number, query: number, isDead: boolean): void {
    if (this.#answers.get(local, query) >= 0) return
    this.#answers.add(local, query, Number(isDead))
    if (!isDead) return
    this.size++
    getOrMake(this.#assumed, local, () => []).push(query)
  }
}
