/**
 * A message is dead if its receiver ignores it in every local state that the receiver can still reach. Each round of
 * the search assumes that all local steps were known when the round began, and verifies that later.
 */
import { getOrMake } from '../../common/util/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import { allRounds } from './localGraph.js'
import { type hasEffect, isHandled, type LocalConfig, type LocalMoves } from './localMoves.js'

/** Encodes a dead-message query as one number, from the message's id and whether its receiver may still crash. */
export const deadMessageQueryOf = (envelope: number, { mayCrash }: Pick<LocalConfig, 'mayCrash'>): number =>
  2 * envelope + Number(mayCrash)

export class DeadMessages {
  /** Number of (local state, query) pairs that are assumed dead. */
  size = 0
  readonly #isDeadCache = new PairMemo()
  /** By local state id, the messages that are assumed dead there, each encoded by {@link deadMessageQueryOf}. */
  readonly #assumedDeadQueries = new Map<number, number[]>()
  readonly #successorCache = new Map<number, readonly number[]>()
  /** Whether an ignored message stays at the head of its channel and blocks all later ones. */
  readonly #mayIgnoredMessageBlock: boolean
  /**
   * Tests whether a delivery shows that its message is not dead. Under FIFO a message waits behind others, so it seldom
   * reaches the local states that it would change, and any enabled transition has to count. The verification at the end
   * of a round needs no such caution.
   */
  readonly #keepsMessageAlive: typeof hasEffect

  constructor(
    readonly moves: LocalMoves,
    readonly round: number,
  ) {
    const { order, unhandled } = moves.model.protocol.network
    this.#mayIgnoredMessageBlock = order === 'fifo' && unhandled === 'keep'
    this.#keepsMessageAlive = order === 'fifo' && round !== allRounds ? isHandled : moves.matters
  }

  /** Whether a message is dead in a local state. Always false in a local state first expanded in this round. */
  isDead(local: number, query: number): boolean {
    const known = this.#isDeadCache.get(local, query)
    if (known >= 0) return known === 1
    if (this.#mayIgnoredMessageBlock || !this.moves.graph.isExpanded(local, this.round)) return false
    const predecessors = new Map([[local, -1]])
    for (const reached of predecessors.keys()) {
      const answer = this.#isDeadCache.get(reached, query)
      if (answer === 1) continue
      const isInFlight = reached === local && this.round !== allRounds
      if (answer === 0 || this.moves.reactsTo(reached, query >> 1, isInFlight, this.#keepsMessageAlive)) {
        for (let at = reached; at >= 0; at = predecessors.get(at)!) this.#recordAnswer(at, query, false)
        return false
      }
      for (const next of this.#successorsOf(reached, query & 1))
        if (!predecessors.has(next)) predecessors.set(next, reached)
    }
    for (const reached of predecessors.keys()) this.#recordAnswer(reached, query, true)
    return true
  }

  withoutDeadMessages(config: LocalConfig, mailbox: number): number {
    const { mailboxes } = this.moves.model
    let rest = mailbox
    for (let position = mailboxes.count(mailbox) - 1; position >= 0; position--) {
      if (this.isDead(config.local, deadMessageQueryOf(mailboxes.at(mailbox, position), config)))
        rest = mailboxes.without(rest, position)
    }
    return rest
  }

  /** Whether this round found a step from a local state where a message was dropped to a state that reacts to it. */
  isRefuted(): boolean {
    const current = new DeadMessages(this.moves, allRounds)
    for (const [local, queries] of this.#assumedDeadQueries) {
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
    return getOrMake(this.#successorCache, 2 * local + mayCrash, find)
  }

  #recordAnswer(local: number, query: number, isDead: boolean): void {
    if (this.#isDeadCache.get(local, query) >= 0) return
    this.#isDeadCache.add(local, query, Number(isDead))
    if (!isDead) return
    this.size++
    getOrMake(this.#assumedDeadQueries, local, () => []).push(query)
  }
}
