/** What the fault-free scheduler tracks outside the model's state: the order of messages, and when timers are due. */
import { spanOf } from '../../../protocols/model/simulation/sampling.js'
import { SequenceTable } from '../interning/index.js'
import {
  anyTime,
  changeTimers,
  computedDistribution,
  firstRange,
  isDownForever,
  type Model,
  noChange,
  nowhere,
  type Step,
  type VectorPair,
} from '../semantics/index.js'
import { envelopesIn } from './vectorPairs.js'

/** The messages in flight, oldest first. Each entry is a content id shifted left by one; bit 0 means "held back". */
export type MessageQueue = readonly number[]

export const contentOf = (entry: number): number => entry >> 1
export const isHeld = (entry: number): boolean => (entry & 1) === 1
export const held = (entry: number): number => entry | 1
export const released = (entry: number): number => entry & ~1

/** For each node, the id of an interned list of the milliseconds that each of the node's timers has left. */
export type RemainingTimes = readonly number[]

/** The remaining time of a timer that never becomes due by itself. */
export const never = 2 ** 31 - 1

/** Limits on how often a run may advance time to the next due timer. */
export const waitLimits = {
  /** Enough timer expiries to see the first effects of a fault or a delay. */
  few: 6,
  /** Enough timer expiries for a timeout that a machine implements by counting ticks. */
  many: 200,
  /** The hard limit: no run advances time more often than this. */
  most: 5000,
} as const

/** A run counts as long once it has lasted this multiple of its longest timer. */
export const longRunTimerMultiple = 3

/** After this many consecutive steps, time advances anyway, so that endless message exchanges cannot stop it. */
export const maxBurst = ({ nodes }: Model): number => 50 + 4 * nodes.length ** 2

/** Interns lists of integers: equal lists get the same id. The empty list has id 0. */
export class ListInterner {
  readonly #table = new SequenceTable()
  #buffer = new Int32Array(64)

  get bytes(): number {
    return this.#table.bytes
  }

  idOf(...parts: readonly ArrayLike<number>[]): number {
    let length = 0
    for (const part of parts) length += part.length
    if (length > this.#buffer.length) this.#buffer = new Int32Array(2 * length)
    let at = 0
    for (const part of parts) for (let index = 0; index < part.length; index++) this.#buffer[at++] = part[index]
    return this.#table.intern(this.#buffer, length)
  }

  listOf(id: number): number[] {
    const list: number[] = []
    for (let at = 0, end = this.#table.length(id); at < end; at++) list.push(this.#table.at(id, at))
    return list
  }
}

export class Agenda {
  readonly #lists = new ListInterner()
  readonly #timesLeftByListId: (readonly number[])[] = []
  /** True if the network is a set that keeps delivered messages unmarked, so only the queue knows which are new. */
  readonly #keepsDeliveredMessages: boolean

  /** @param spread returns where a node's next random delay lies within its range, from 0 to 1 */
  constructor(
    readonly model: Model,
    readonly spread: (node: number) => number,
  ) {
    this.#keepsDeliveredMessages = model.mailboxes.discipline === 'set' && !model.mailboxes.marksArrivals
  }

  timesLeft(dues: RemainingTimes, node: number): readonly number[] {
    return (this.#timesLeftByListId[dues[node]] ??= this.#lists.listOf(dues[node]))
  }

  /** The remaining times of a state's timers, as if all the timers had just been set. */
  remainingTimesIn({ configuration }: VectorPair): RemainingTimes {
    const { nodes, localStates } = this.model
    const timersOf = (node: number) => localStates.all[configuration[node]].timers
    return nodes.map((_, node) =>
      this.#lists.idOf(timersOf(node).map(({ delay }) => (delay === anyTime ? 1 : this.#durationMsOf(delay, node)))),
    )
  }

  remainingTimesAfter(dues: RemainingTimes, node: number, { timers }: Step): RemainingTimes {
    if (timers === noChange) return dues
    const left = [...this.timesLeft(dues, node)]
    changeTimers(left, timers, (delay) => this.#durationMsOf(delay, node))
    return dues.with(node, this.#lists.idOf(left))
  }

  /** Milliseconds until the next timer becomes due; {@link never} if no timer ever will. */
  msToNextTimer(dues: RemainingTimes): number {
    let soonest = never
    for (const node of dues.keys())
      for (const left of this.timesLeft(dues, node)) if (left > 0 && left < soonest) soonest = left
    return soonest
  }

  msToLastTimer(dues: RemainingTimes): number {
    let longest = 0
    for (const node of dues.keys())
      for (const left of this.timesLeft(dues, node)) if (left > longest && left < never) longest = left
    return longest
  }

  /** Advances the clock of a scheduler state, and counts its timers down. */
  advanced<T extends { readonly dues: RemainingTimes; readonly now: number }>(moment: T, milliseconds: number): T {
    return { ...moment, dues: this.#countDown(moment.dues, milliseconds), now: moment.now + milliseconds }
  }

  #countDown(dues: RemainingTimes, milliseconds: number): RemainingTimes {
    const less = (left: number) => (left === never ? left : Math.max(0, left - milliseconds))
    return dues.map((id, node) => id && this.#lists.idOf(this.timesLeft(dues, node).map(less)))
  }

  /** Returns the queue with the messages that a step sent appended. @param state the state after the step */
  queueAfter(queue: MessageQueue, { sent }: Step, state: VectorPair): MessageQueue {
    if (sent.length === 0) return queue
    const longer = [...queue]
    for (const content of sent) {
      const isMerged = this.#keepsDeliveredMessages && longer.some((entry) => contentOf(entry) === content)
      const vanishes = this.model.envelopes.entering(content) === nowhere
      if (!isMerged && !vanishes && !this.#isDeadLetter(content, state)) longer.push(2 * content)
    }
    return longer
  }

  /**
   * Resynchronises the queue after the network changed other than by a send, as when a connection breaks.
   *
   * @param isStart true at the start of a run, when all messages are new
   */
  reconciled(queue: MessageQueue, state: VectorPair, isStart = false): MessageQueue {
    const { all } = this.model.envelopes
    const missing = [...state.network]
      .flatMap((mailbox) => envelopesIn(this.model, mailbox))
      .flatMap((each) => (all[each].arrived || this.#isDeadLetter(each, state) ? [] : all[each].content))
    const kept = queue.filter((entry) => {
      const at = missing.indexOf(contentOf(entry))
      return at >= 0 && missing.splice(at, 1)
    })
    return this.#keepsDeliveredMessages && !isStart ? kept : [...kept, ...missing.map((content) => 2 * content)]
  }

  #isDeadLetter(envelope: number, { configuration }: VectorPair): boolean {
    const { to, order } = this.model.envelopes.all[envelope]
    return !order && isDownForever(this.model, configuration[to])
  }

  #durationMsOf(delay: number, node: number): number {
    return delay === anyTime ? never : Math.min(never - 1, durationOf(this.model, delay, node, this.spread))
  }
}

/**
 * A timer's duration in the fault-free schedule, in milliseconds.
 *
 * @param delay the delay as XState reports it
 * @param spread see {@link Agenda}
 */
export function durationOf(model: Model, delay: number, node: number, spread: (node: number) => number): number {
  if (delay === anyTime) return delay
  const { protocol, clock } = model
  const range =
    delay < firstRange ? delay : (computedDistribution(delay) ?? Object.values(protocol.delays)[delay - firstRange])
  const unit = clock?.tick ?? 1
  const rounded = (milliseconds: number) => Math.max(0, unit * Math.round(milliseconds / unit))
  if (typeof range === 'number') return rounded(range)
  const { least, most } = spanOf(range)!
  return rounded(least + (most - least) * spread(node))
}
