/**
 * The nodes as service stations: how many messages they handle at a time, how long that takes, and which messages wait.
 */
import type { EventObject } from 'xstate'
import type { Distribution, NodeOptions } from '../../../../protocols/model/index.js'
import { distribution } from '../../../../protocols/model/simulation/validation.js'
import type { Random } from '../../../engine/search/index.js'
import { type Sampler, samplerOf, spanOf, supportOf } from '../chance/sampling.js'
import { OptionError } from '../setting.js'
import { cardOf, type NetworkCard } from './lines.js'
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
  /** `undefined` if the node's bandwidth is unlimited. */
  readonly card: NetworkCard | undefined
  readonly #beside: readonly string[]
  readonly #serviceFor: ServiceFor | undefined
  /** What rounding has left of brief service times, in microseconds. The next one makes up for it. */
  #remainder = 0

  /** @param hasInputsBeside whether inputs bypass the queue, and are handled in parallel with messages */
  constructor(
    options: NodeOptions,
    readonly hasInputsBeside: boolean,
  ) {
    const { service, concurrency = 1, queue = Number.POSITIVE_INFINITY, shed, refuse, beside = [] } = options
    this.concurrency = concurrency
    this.capacity = queue
    this.shedsOldest = shed === 'oldest'
    this.refuse = refuse
    this.#beside = beside
    this.card = cardOf(options)
    this.#serviceFor = service === undefined ? undefined : servicesOf(service)
  }

  /** True if handling a message or an input takes time. */
  get takesTime(): boolean {
    return this.#serviceFor !== undefined
  }

  /** Is an event of this type handled in parallel, outside the queue? */
  isBeside(type: string, isInput: boolean): boolean {
    return (isInput && this.hasInputsBeside) || (this.#beside.length > 0 && this.#beside.includes(type))
  }

  /** Draws the time that handling an event takes, in microseconds. */
  serviceTime(event: EventObject, random: Random): number {
    const service = this.#serviceFor?.(event)
    if (!service) return 0
    const time = service.draw(random) * this.slowness
    if (!service.isBrief) return toMicros(time)
    const exact = time * 1000 + this.#remainder
    const rounded = Math.max(0, Math.round(exact))
    this.#remainder = exact - rounded
    return rounded
  }
}

/** Rounding changes a longer time by at most 2.5%, and carrying its remainder would change the runs of pinned seeds. */
const briefMs = 0.02

interface Service {
  readonly draw: Sampler
  /** True if the times are so short that rounding each to microseconds would distort their sum. */
  readonly isBrief: boolean
}

const serviceOf = (time: Distribution): Service => ({
  draw: samplerOf(time),
  isBrief: (spanOf(time)?.most ?? supportOf(time).max) < briefMs,
})

/** Finds the service time of an event; `undefined` if it takes none. */
type ServiceFor = (event: EventObject) => Service | undefined

function servicesOf(service: NonNullable<NodeOptions['service']>): ServiceFor {
  if (typeof service === 'function') return (event) => serviceOf(validated(service(event), event))
  if (typeof service === 'number' || 'kind' in service) {
    const forAll = serviceOf(service as Distribution)
    return () => forAll
  }
  const byType = new Map(Object.entries(service).map(([type, time]) => [type, serviceOf(time)]))
  return ({ type }) => byType.get(type) ?? byType.get('*')
}

function validated(time: Distribution, { type }: EventObject): Distribution {
  distribution(time, `The result of \`service\` for "${type}"`, (message) => {
    throw new OptionError(message)
  })
  return time
}
