/**
 * Eager steps. If a node has one step, which is invisible, and nothing that others do can give it another, it takes
 * that step at once. What others can send it is taken from the rounds before, and verified later.
 */
import { getOrMake } from '../../common/util/collections.js'
import { envelopesIn } from '../../engine/search/vectorPairs.js'
import { DeadMessages, questionOf } from './deadMessages.js'
import type { LazySteps, NodeSlice, SmallStep } from './lazySteps.js'
import { everything } from './localGraph.js'
import type { LocalConfig } from './localMoves.js'

export class EagerSteps {
  readonly #isFifo: boolean
  /** The local states that had an eager step, each with the requests whose replies are taken not to matter. */
  readonly #assumed = new Map<number, Set<number>>()
  readonly #unsolicited = new Map<number, readonly number[]>()
  readonly #awaited = new Map<LocalConfig, readonly number[] | undefined>()

  constructor(readonly lazy: LazySteps) {
    this.#isFifo = lazy.moves.model.mailboxes.discipline === 'fifo'
  }

  /** Can a node have an eager step with some mailbox? Most cannot, and then none of their slices is asked about. */
  isPossibleIn(config: LocalConfig): boolean {
    return this.#awaitedIn(config) !== undefined
  }

  /** The step that is eager unless {@link mayBeAnswered}. */
  stepFrom(slice: NodeSlice): SmallStep | undefined {
    const { mailboxes } = this.lazy.moves.model
    const awaited = this.#awaitedIn(slice.config)
    if (!awaited) return undefined
    const held = Array.from({ length: mailboxes.count(slice.mailbox) }, (_, at) => mailboxes.at(slice.mailbox, at))
    if (!awaited.every((queue) => held.some((envelope) => this.#queueOf(envelope) === queue))) return undefined
    const steps = this.lazy.stepsFrom(slice)
    if (steps.length !== 1 || !steps[0].isInvisible || steps[0].to === slice) return undefined
    getOrMake(this.#assumed, slice.config.local, () => new Set<number>())
    return steps[0]
  }

  /** May a request in another node's mailbox get a reply that matters to a local state? */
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

  /** Has this round sent a message that would have mattered to a node, had it waited? */
  isRefuted(): boolean {
    const { moves } = this.lazy
    const { graph, model } = moves
    const dead = new DeadMessages(moves, everything)
    const unforeseen = model.nodes.map((_, node) => {
      const known = new Set(this.#unsolicited.get(node))
      return graph.unsolicitedFor(node, everything).filter((envelope) => !known.has(envelope))
    })
    return [...this.#assumed].some(([local, requests]) =>
      [
        ...unforeseen[model.localStates.all[local].node],
        ...[...requests].flatMap((request) => graph.repliesTo(request, everything)!),
      ].some((envelope) => this.#matters(local, envelope, dead)),
    )
  }

  /**
   * The queues in which a message that matters may arrive unasked. Each must hold one already, or its arrival would give
   * the node a second step. @returns `undefined` if the node would then have several steps anyway
   */
  #awaitedIn(config: LocalConfig): readonly number[] | undefined {
    if (!this.#awaited.has(config)) this.#awaited.set(config, this.#findAwaited(config))
    return this.#awaited.get(config)
  }

  #findAwaited(config: LocalConfig): readonly number[] | undefined {
    const { moves, dead } = this.lazy
    const { node, local, mayCrash } = config
    // With `maxDown`, the restart of another node may allow a crash.
    if (!this.lazy.isInside(config) || (mayCrash && moves.model.nodes[node].mayCrash)) return undefined
    // After a crash of its sender, the message at the head of a queue may be lost instead.
    if (mayCrash && moves.model.losses.needSuffix) return undefined
    const room = 1 - moves.own(config).length
    const queues = new Set<number>()
    for (const envelope of getOrMake(this.#unsolicited, node, () => moves.graph.unsolicitedFor(node, dead.round))) {
      if (queues.size > room) break
      const queue = this.#queueOf(envelope)
      if (!queues.has(queue) && this.#matters(local, envelope)) queues.add(queue)
    }
    return queues.size > room ? undefined : [...queues]
  }

  /** A message waits behind equal ones, or under fifo behind all of its sender. */
  #queueOf(envelope: number): number {
    const { from, content } = this.lazy.moves.model.envelopes.all[envelope]
    return this.#isFifo ? from : content
  }

  /** Under fifo, it matters when a message is ignored, unless it is dead: that makes way for the next one. */
  #matters(local: number, envelope: number, dead = this.lazy.dead): boolean {
    if (!this.#isFifo) return this.lazy.moves.heeds(local, envelope)
    return !dead.isDead(local, questionOf(envelope, { mayCrash: false }))
  }
}
