/**
 * Eager steps. If a node has a single, invisible step, and no other node can enable a second, it takes that step at
 * once. What other nodes can send it is assumed from earlier rounds, and verified later.
 */
import { getOrMake } from '../../common/util/collections.js'
import { envelopesIn } from '../../engine/search/vectorPairs.js'
import { DeadMessages, deadQueryOf } from './deadMessages.js'
import type { LazySteps, NodeSlice, SmallStep } from './lazySteps.js'
import { allRounds } from './localGraph.js'
import type { LocalConfig } from './localMoves.js'

export class EagerSteps {
  readonly #isFifo: boolean
  /** The local states that had an eager step, each with the requests whose replies are assumed not to matter. */
  readonly #assumed = new Map<number, Set<number>>()
  readonly #unsolicited = new Map<number, readonly number[]>()
  readonly #awaitedQueues = new Map<LocalConfig, readonly number[] | undefined>()

  constructor(readonly lazy: LazySteps) {
    this.#isFifo = lazy.moves.model.mailboxes.discipline === 'fifo'
  }

  /** Whether the node can have an eager step with any mailbox. Most cannot, which saves querying their slices. */
  isPossibleIn(config: LocalConfig): boolean {
    return this.#awaitedQueuesIn(config) !== undefined
  }

  /** The slice's eager step, if any. It only counts if {@link mayBeAnswered} is false. */
  stepFrom(slice: NodeSlice): SmallStep | undefined {
    const { mailboxes } = this.lazy.moves.model
    const awaited = this.#awaitedQueuesIn(slice.config)
    if (!awaited) return undefined
    const held = Array.from({ length: mailboxes.count(slice.mailbox) }, (_, at) => mailboxes.at(slice.mailbox, at))
    if (!awaited.every((queue) => held.some((envelope) => this.#queueOf(envelope) === queue))) return undefined
    const steps = this.lazy.stepsFrom(slice)
    if (steps.length !== 1 || !steps[0].isInvisible || steps[0].to === slice) return undefined
    getOrMake(this.#assumed, slice.config.local, () => new Set<number>())
    return steps[0]
  }

  /** Whether a request in another node's mailbox may get a reply that matters to the local state. */
  mayBeAnswered(local: number, mailbox: number): boolean {
    const { moves, dead } = this.lazy
    const { envelopes, localStates } = moves.model
    const { node } = localStates.all[local]
    const requests = envelopesIn(moves.model, mailbox).filter((envelope) => envelopes.all[envelope].from === node)
    const mayMatter = (request: number) =>
      moves.graph.repliesTo(request, dead.round)?.some((reply) => this.#matters(local, reply)) ?? true
    if (requests.some(mayMatter)) return true
    for (const request of requests) this.#assumed.get(local)!.add(request)
    return false
  }

  /** Whether this round sent a message that would have mattered to a node, had it not stepped eagerly. */
  isRefuted(): boolean {
    const { moves } = this.lazy
    const { graph, model } = moves
    const dead = new DeadMessages(moves, allRounds)
    const unforeseen = model.nodes.map((_, node) => {
      const known = new Set(this.#unsolicited.get(node))
      return graph.unsolicitedFor(node, allRounds).filter((envelope) => !known.has(envelope))
    })
    return [...this.#assumed].some(([local, requests]) =>
      [
        ...unforeseen[model.localStates.all[local].node],
        ...[...requests].flatMap((request) => graph.repliesTo(request, allRounds)!),
      ].some((envelope) => this.#matters(local, envelope, dead)),
    )
  }

  /**
   * The queues in which a relevant, unsolicited message may arrive. Each must already hold one, or its arrival would
   * give the node a second step.
   * @returns `undefined` if the node would then have several steps anyway
   */
  #awaitedQueuesIn(config: LocalConfig): readonly number[] | undefined {
    if (!this.#awaitedQueues.has(config)) this.#awaitedQueues.set(config, this.#findAwaited(config))
    return this.#awaitedQueues.get(config)
  }

  #findAwaited(config: LocalConfig): readonly number[] | undefined {
    const { moves, dead } = this.lazy
    const { node, local, mayCrash } = config
    // With `maxDown`, the restart of another node may allow a crash.
    if (!this.lazy.isInside(config) || (mayCrash && moves.model.nodes[node].mayCrash)) return undefined
    // After a crash of its sender, the message at the head of a queue may be lost instead.
    if (mayCrash && moves.model.losses.needSuffix) return undefined
    const room = 1 - moves.ownMoves(config).length
    const queues = new Set<number>()
    for (const envelope of getOrMake(this.#unsolicited, node, () => moves.graph.unsolicitedFor(node, dead.round))) {
      if (queues.size > room) break
      const queue = this.#queueOf(envelope)
      if (!queues.has(queue) && this.#matters(local, envelope)) queues.add(queue)
    }
    return queues.size > room ? undefined : [...queues]
  }

  /** The queue in which a message waits: behind equal messages or, under FIFO, behind all from its sender. */
  #queueOf(envelope: number): number {
    const { from, content } = this.lazy.moves.model.envelopes.all[envelope]
    return this.#isFifo ? from : content
  }

  /** Under FIFO even an ignored message matters, unless it is dead: removing it unblocks the next one. */
  #matters(local: number, envelope: number, dead = this.lazy.dead): boolean {
    if (!this.#isFifo) return this.lazy.moves.reactsTo(local, envelope)
    return !dead.isDead(local, deadQueryOf(envelope, { mayCrash: false }))
  }
}
