/**
 * The nodes as service stations: how many messages they handle at a time, how long that takes, and which messages wait.
 */
import type { NodeOptions } from '../../../../protocols/model/index.js'
import type { Random } from '../../../engine/search/index.js'
import { type Sampler, samplerOf } from '../chance/sampling.js'
import { toMicros } from './time.js'

export class Station {
  /** Queued messages and inputs, as slots of `Flights`, in order of arrival. */
  readonly waiting: number[] = []
  /** Slots of the messages and inputs being served. */
  readonly served = new Set<number>()
  /** Slots of the messages and inputs being handled in parallel, outside the queue. */
  readonly aside = new Set<number>()
  /** Factor by which the node is slower; 1: the normal speed. */
  slowness = 1
  readonly concurrency: number
  readonly capacity: number
  /** True if a full queue drops its oldest message. */
  readonly shedsOldest: boolean
  /** Type of the event that the machine gets for each message that is rejected. */
  readonly refuse: string | undefined
  readonly #beside: readonly string[]
  readonly #byType: ReadonlyMap<string, Sampler> | undefined
  readonly #others: Sampler | undefined

  /** @param hasInputsBeside whether inputs bypass the queue, and are handled in parallel with messages */
  constructor(
    { service, concurrency = 1, queue = Number.POSITIVE_INFINITY, shed, refuse, beside = [] }: NodeOptions,
    readonly hasInputsBeside: boolean,
  ) {
    this.concurrency = concurrency
    this.capacity = queue
    this.shedsOldest = shed === 'oldest'
    this.refuse = refuse
    this.#beside = beside
    if (service === undefined) return
    if (typeof service === 'number' || 'kind' in service) this.#others = samplerOf(service as number)
    else {
      this.#byType = new Map(Object.entries(service).map(([type, distribution]) => [type, samplerOf(distribution)]))
      this.#others = this.#byType.get('*')
    }
  }

  /** True if handling a message or an input takes time. */
  get takesTime(): boolean {
    return this.#others !== undefined || this.#byType !== undefined
  }

  /** Is an event of this type handled in parallel, outside the queue? */
  isBeside(type: string, isInput: boolean): boolean {
    return (isInput && this.hasInputsBeside) || (this.#beside.length > 0 && this.#beside.includes(type))
  }

  /** Draws the time that handling an event takes, in microseconds. */
  serviceTime(type: string, random: Random): number {
    const sampler = this.#byType?.get(type) ?? this.#others
    return sampler ? toMicros(sampler(random) * this.slowness) : 0
  }
}
