/**
 * The links between nodes: latency and loss of messages, and temporary cuts and *toxics* (faults on a link, as in
 * Toxiproxy).
 */

import type { LinkOptions, Toxic } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { Random } from '../../../engine/search/index.js'
import { type Sampler, samplerOf } from '../chance/sampling.js'
import type { Setting } from '../setting.js'
import { Line, perByteOf } from './lines.js'
import { toMicros } from './time.js'

/** Behaviour of a link that stays the same for the whole run. */
interface LinkKind {
  /** The same link before `chaos.from` and after `chaos.until`; `undefined` if neither is set. */
  readonly noChaos: LinkKind | undefined
  readonly rules: LinkOptions
  readonly latency: Sampler
  readonly jitter: Sampler | undefined
  /** Microseconds per byte; 0 if the bandwidth is unlimited. */
  readonly perByte: number
  readonly loss: number
  readonly duplication: number
  readonly reordering: number
}

/** A fault that currently affects some links (a "toxic", as in Toxiproxy). */
interface ActiveToxic {
  readonly id: string
  readonly toxic: Toxic
  /** Time at which the toxic was added. */
  readonly since: number
  readonly first: Sampler | undefined
  readonly second: Sampler | undefined
}

/**
 * State of a link. Only links that were cut, have toxics, keep messages in order or have a limited bandwidth need one.
 */
interface LinkState {
  readonly line: Line
  /** The latest arrival, if messages stay in order. */
  last: number
  /** Time from which the link is cut, by the id of the cut. */
  readonly cuts: Map<string, number>
  readonly poisons: ActiveToxic[]
  /** Bytes that each `limit` toxic has counted, by the id of the toxic. */
  readonly taken: Map<string, number>
}

/** Result for a message that arrives: it passes, waits, or is lost. */
export type Passage = 'open' | 'wait' | 'lose'

/** Value of the arrival time for a message that is lost on its way. */
export const lostOnTheWay = -1

export class Links {
  readonly #kinds = new Map<string, LinkKind>()
  readonly #kindOf = new Map<number, LinkKind>()
  readonly #common: LinkKind | undefined
  readonly #states = new Map<number, LinkState>()
  readonly #nodes: number
  /** Do the messages of a link stay in order? */
  readonly #isFifo: boolean
  /** Has any link had a cut or a toxic? */
  #wasDisturbed = false

  constructor(readonly setting: Setting) {
    const { names, options, protocol } = setting
    this.#isFifo = protocol.network.order === 'fifo'
    this.#nodes = names.length
    this.#common = options.network?.links?.length ? undefined : this.#kind(options.network ?? {})
  }

  /**
   * Arrival time of a message that is sent at `now`; {@link lostOnTheWay} if the message is lost.
   *
   * @param slowness factor by which the sender is slower; 1: the normal speed
   */
  arrival(from: number, to: number, bytes: number, now: number, slowness: number, random: Random): number {
    const kind = this.#kindAt(from, to, now)
    if (kind.loss > 0 && random.unit() < kind.loss) return lostOnTheWay
    let under = kind.latency(random)
    if (kind.jitter) under += kind.jitter(random)
    if (kind.reordering > 0 && random.unit() < kind.reordering) under *= 2 + 3 * random.unit()
    const state = this.#states.get(from * this.#nodes + to)
    if (!state && kind.perByte === 0 && !this.#isFifo) return now + toMicros(under * slowness)
    return this.#disturbedDelay(state ?? this.#state(from, to), kind, under * slowness, bytes, now, random)
  }

  /** Options of a link, with the default latency and the probabilities that always apply to every link. */
  rulesOf(from: number, to: number): LinkOptions {
    const kind = this.#common ?? this.#between(from, to)
    return (kind.noChaos ?? kind).rules
  }

  /** Draws whether a second copy of a message arrives. */
  duplicates(from: number, to: number, now: number, random: Random): boolean {
    const kind = this.#kindAt(from, to, now)
    if (kind.duplication > 0 && random.unit() < kind.duplication) return true
    if (!this.#wasDisturbed) return false
    const poisons = this.#states.get(from * this.#nodes + to)?.poisons
    const isCopied = ({ toxic }: ActiveToxic) =>
      toxic.type === 'duplication' && hits(toxic, random) && random.unit() < toxic.probability
    return poisons?.some(isCopied) ?? false
  }

  /** Decides whether a message that has reached the end of its link passes, waits or is lost. */
  passage(from: number, to: number, now: number): Passage {
    if (!this.#wasDisturbed) return 'open'
    const state = this.#states.get(from * this.#nodes + to)
    if (!state) return 'open'
    if (this.isCut(from, to, now)) return 'wait'
    for (const { toxic, since } of state.poisons) {
      if (toxic.type === 'timeout') {
        return toxic.timeout > 0 && now >= since + toMicros(toxic.timeout) ? 'lose' : 'wait'
      }
      if (toxic.type === 'reset' && now >= since + toMicros(toxic.timeout ?? 0)) return 'lose'
    }
    return 'open'
  }

  isCut(from: number, to: number, now: number): boolean {
    const state = this.#wasDisturbed ? this.#states.get(from * this.#nodes + to) : undefined
    if (state) for (const since of state.cuts.values()) if (now >= since) return true
    return false
  }

  /** @param links pairs of sender and receiver */
  cut(id: string, links: readonly (readonly [number, number])[], now: number): void {
    this.#wasDisturbed = true
    for (const [from, to] of links) {
      const state = this.#state(from, to)
      const slow = state.poisons.find(({ toxic }) => toxic.type === 'slowClose')?.toxic
      state.cuts.set(id, now + (slow?.type === 'slowClose' ? toMicros(slow.delay) : 0))
    }
  }

  poison(id: string, toxic: Toxic, links: readonly (readonly [number, number])[], now: number): void {
    const latency = toxic.type === 'latency' ? toxic : undefined
    const poison = {
      id,
      toxic,
      since: now,
      first: latency && samplerOf(latency.latency),
      second: latency?.jitter === undefined ? undefined : samplerOf(latency.jitter),
    }
    this.#wasDisturbed = true
    for (const [from, to] of links) this.#state(from, to).poisons.push(poison)
  }

  /** Ends the link cut or link fault (toxic) with this id. */
  restore(id: string): void {
    for (const state of this.#states.values()) {
      state.cuts.delete(id)
      const at = state.poisons.findIndex((poison) => poison.id === id)
      if (at >= 0) state.poisons.splice(at, 1)
      state.taken.delete(id)
    }
  }

  /** Ids of all active cuts and toxics. */
  get ids(): string[] {
    const ids = [...this.#states.values()].flatMap(({ cuts, poisons }) => [
      ...cuts.keys(),
      ...poisons.map(({ id }) => id),
    ])
    return [...new Set(ids)]
  }

  /** Directed links that are cut, ordered by sender and receiver. */
  blocked(): (readonly [number, number])[] {
    const pairs = [...this.#states].filter(([, { cuts }]) => cuts.size > 0).map(([pair]) => pair)
    return pairs.sort((a, b) => a - b).map((pair) => [Math.floor(pair / this.#nodes), pair % this.#nodes] as const)
  }

  #disturbedDelay(state: LinkState, kind: LinkKind, under: number, bytes: number, now: number, random: Random): number {
    let late = toMicros(under)
    let perByte = kind.perByte
    for (const { id, toxic, since, first, second } of state.poisons) {
      if (!hits(toxic, random)) continue
      switch (toxic.type) {
        case 'latency':
          late += toMicros((first?.(random) ?? 0) + (second?.(random) ?? 0))
          break
        case 'bandwidth':
          perByte = Math.max(perByte, perByteOf(toxic.rate))
          break
        case 'slicer': {
          const size = toxic.size + (toxic.variation ?? 0) * (2 * random.unit() - 1)
          late += (Math.ceil(bytes / Math.max(1, size)) - 1) * toMicros(toxic.delay)
          break
        }
        case 'limit': {
          const taken = (state.taken.get(id) ?? 0) + bytes
          state.taken.set(id, taken)
          if (taken > toxic.bytes) return lostOnTheWay
          break
        }
        case 'loss':
          if (random.unit() < toxic.probability) return lostOnTheWay
          break
        case 'reordering':
          if (random.unit() < toxic.probability) late *= 2 + Math.floor(3 * random.unit())
          break
        case 'reset':
          if (now >= since + toMicros(toxic.timeout ?? 0)) return lostOnTheWay
          break
        case 'timeout':
        case 'slowClose':
        case 'duplication':
          break
      }
    }
    let arrival = state.line.carry(bytes, perByte, now) + late
    if (this.#isFifo) arrival = state.last = Math.max(state.last, arrival)
    return arrival
  }

  #state(from: number, to: number): LinkState {
    const pair = from * this.#nodes + to
    return getOrMake(this.#states, pair, () => ({
      line: new Line(),
      last: 0,
      cuts: new Map(),
      poisons: [],
      taken: new Map(),
    }))
  }

  #between(from: number, to: number): LinkKind {
    const pair = from * this.#nodes + to
    return getOrMake(this.#kindOf, pair, () => {
      const { links = [], ...all } = this.setting.options.network ?? {}
      const is = (name: string | undefined, node: number) =>
        name === undefined || this.setting.names[node].includes(name)
      const fitting = links.filter((link) => {
        return (is(link.from, from) && is(link.to, to)) || (link.both && is(link.from, to) && is(link.to, from))
      })
      const key = fitting.map((link) => links.indexOf(link)).join()
      return getOrMake(this.#kinds, key, () => this.#kind(Object.assign({}, all, ...fitting)))
    })
  }

  #kindAt(from: number, to: number, now: number): LinkKind {
    const kind = this.#common ?? this.#between(from, to)
    if (!kind.noChaos) return kind
    const { from: start = 0, until = Number.POSITIVE_INFINITY } = this.setting.options.chaos ?? {}
    return now < toMicros(start) || now > toMicros(until) ? kind.noChaos : kind
  }

  /** @param everywhere its probabilities apply to every link, in addition to the link's own */
  #kind(own: LinkOptions, everywhere = this.setting.options.chaos ?? {}): LinkKind {
    const { latency, jitter, bandwidth } = own
    const either = (a = 0, b = 0) => a + b - a * b
    const chances = {
      loss: either(own.loss, everywhere.loss),
      duplication: either(own.duplication, everywhere.duplication),
      reordering: either(own.reordering, everywhere.reordering),
    }
    return {
      noChaos: everywhere.from || everywhere.until !== undefined ? this.#kind(own, {}) : undefined,
      latency: samplerOf(latency ?? this.setting.latency),
      jitter: jitter === undefined ? undefined : samplerOf(jitter),
      perByte: perByteOf(bandwidth),
      ...chances,
      rules: {
        latency: latency ?? this.setting.latency,
        ...(jitter !== undefined && { jitter }),
        ...(bandwidth !== undefined && { bandwidth }),
        ...chances,
      },
    }
  }
}

const hits = ({ toxicity = 1 }: Toxic, random: Random): boolean => toxicity >= 1 || random.unit() < toxicity
