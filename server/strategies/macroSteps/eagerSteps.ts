/**
 * If a node's only step is invisible, and no other node can enable a second step, the node takes that **eager** step at
 * once. The messages that other nodes can send it are assumed from earlier rounds, and verified later.
 */
import { getOrMake } from '../../common/util/collections.js'
import { envelopesIn } from '../../engine/search/vectorPairs.js'
import { DeadMessages, deadMessageQueryOf } from './deadMessages.js'
import type { LazySteps, NodeSlice, SmallStep } from './lazySteps.js'
import { allRounds } from './localGraph.js'
import type { LocalConfig } from './localMoves.js'

export class EagerSteps {
  readonly #isFifo: boolean
  /** For each local state that took an eager step, the requests whose replies are assumed to have no effect there. */
  readonly #assumedHarmlessRequests = new Map<number, Set<number>>()
  readonly #unsolicited = new Map<number, readonly number[]>()
  readonly #awaitedQueues = new Map<LocalConfig, readonly number[] | undefined>()

  constructor(readonly lazy: LazySteps) {
    this.#isFifo = lazy.moves.model.mailboxes.discipline === 'fifo'
  }

  /** Whether any mailbox could give the node an eager step. Usually none can, so its mailbox need not be examined. */
  isPossibleIn(config: LocalConfig): boolean {
    return this.#awaitedQueuesIn(config) !== undefined
  }

  /** The node's eager step, if any. The step may only be taken if {@link mayBeAnswered} is false. */
  stepFrom(slice: NodeSlice): SmallStep | undefined {
    const { mailboxes } = this.lazy.moves.model
    const awaited = this.#awaitedQueuesIn(slice.config)
    if (!awaited) return undefined
    const held = Array.from({ length: mailboxes.count(slice.mailbox) }, (_, at) => mailboxes.at(slice.mailbox, at))
    if (!awaited.every((queue) => held.some((envelope) => this.#queueIdOf(envelope) === queue))) return undefined
    const steps = this.lazy.stepsFrom(slice)
    if (steps.length !== 1 || !steps[0].isInvisible || steps[0].to === slice) return undefined
    getOrMake(this.#assumedHarmlessRequests, slice.config.local, () => new Set<number>())
    return steps[0]
  }

  /** Whether this node's request in another node's mailbox may get a reply that affects this local state. */
  mayBeAnswered(local: number, mailbox: number): boolean {
    const { moves, dead } = this.lazy
    const { envelopes, localStates } = moves.model
    const { node } = localStates.all[local]
    const requests = envelopesIn(moves.model, mailbox).filter((envelope) => envelopes.all[envelope].from === node)
    const mayMatter = (request: number) =>
      moves.graph.repliesTo(request, dead.round)?.some((reply) => this.#messageAffects(local, reply)) ?? true
    if (requests.some(mayMatter)) return true
    for (const request of requests) this.#assumedHarmlessRequests.get(local)!.add(request)
    return false
  }

  /** Whether this round found a message that would have affected a node, had the node not taken an eager step. */
  isRefuted(): boolean {
    const { moves } = this.lazy
    const { graph, model } = moves
    const dead = new DeadMessages(moves, allRounds)
    const unforeseen = model.nodes.map((_, node) => {
      const known = new Set(this.#unsolicited.get(node))
      return graph.unsolicitedFor(node, allRounds).filter((envelope) => !known.has(envelope))
    })
    return [...this.#assumedHarmlessRequests].some(([local, requests]) =>
      [
        ...unforeseen[model.localStates.all[local].node],
        ...[...requests].flatMap((request) => graph.repliesTo(request, allRounds)!),
      ].some((envelope) => this.#messageAffects(local, envelope, dead)),
    )
  }

  /**
   * The queues in which an unsolicited message may arrive and affect the node. For an eager step, each queue must
   * already hold a message. @returns `undefined` if the node would then have several steps
   */
  #awaitedQueuesIn(config: LocalConfig): readonly number[] | undefined {
    if (!this.#awaitedQueues.has(config)) this.#awaitedQueues.set(config, this.#findAwaitedQueues(config))
    return this.#awaitedQueues.get(config)
  }

  #findAwaitedQueues(config: LocalConfig): readonly number[] | undefined {
    const { moves, dead } = this.lazy
    const { node, local, mayCrash } = config
    // No eager step if the node may crash later: with `maxDown`, another node's restart can enable that crash.
    if (!this.lazy.isInside(config) || (mayCrash && moves.model.nodes[node].mayCrash)) return undefined
    // No eager step if a sender's crash may lose the message at the head of a queue, which would be a second step.
    if (mayCrash && moves.model.losses.needSuffix) return undefined
    const room = 1 - moves.ownMoves(config).length
    const queues = new Set<number>()
    for (const envelope of getOrMake(this.#unsolicited, node, () => moves.graph.unsolicitedFor(node, dead.round))) {
      if (queues.size > room) break
      const queue = this.#queueIdOf(envelope)
      if (!queues.has(queue) && this.#messageAffects(local, envelope)) queues.add(queue)
    }
    return queues.size > room ? undefined : [...queues]
  }

  /** The queue in which a message waits: behind equal messages or, under FIFO, behind all from its sender. */
  #queueIdOf(envelope: number): number {
    const { from, content } = this.lazy.moves.model.envelopes.all[envelope]
    return this.#isFifo ? from : content
  }

  /** Whether a message affects a node. Under FIFO any live message does, since delivering it unblocks the next. */
  #messageAffects(local: number, envelope: number, dead = this.lazy.dead): boolean {
    if (!this.#isFifo) return this.lazy.moves.reactsTo(local, envelope)
    return !dead.isDead(local, deadMessageQueryOf(envelope, { mayCrash: false }))
  }
}
