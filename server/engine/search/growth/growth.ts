/**
 * Detects values that seem to grow without bound: those whose maximum size has risen many times and is still rising.
 * This is a heuristic, but an infinite model usually shows such a value early.
 */

import type { Growing } from '../../../common/report/estimate.js'
import { getOrMake } from '../../../common/util/collections.js'
import { isOpaque } from '../../../common/util/instances.js'
import { clockStart, isTime } from '../../../common/wording/times.js'
import type { Model } from '../../semantics/index.js'

/** How many new maxima a value needs before it counts as growing. A growing value may end a check. */
export const minRecordsForGrowth = 32
/** One call of `measure` examines at most this many of the newest local states, and as many mailboxes. */
const maxValuesPerMeasurement = 500
/** Limits on the fields examined per object, and on the nesting depth. */
const maxFields = 64
const maxDepth = 4
/** A value no longer counts as growing after this many measurements without a new maximum. */
const maxMeasurementsWithoutRecord = 8

/** Statistics on the sizes seen at one {@link MeasuredPath}, in one unit (entries, characters, ...). */
interface SizeStatistics {
  largest: number
  /** How many times a new maximum was reached. */
  records: number
  /** Index of the measurement that found the latest maximum. */
  lastRecord: number
}

/** A new maximum size at one path. */
export interface SizeRecord extends Growing {
  readonly site: NonNullable<Growing['site']>
  /** Identifies the path and the unit. */
  readonly key: string
  /** Whether the path is inside a message. If so, `site.role` is the message type. */
  readonly isInMessage: boolean
}

/** A path into the contexts of a role, such as `log[].term`. All entries of a list share one path. */
class MeasuredPath {
  readonly #childPaths = new Map<string, MeasuredPath>()
  /** Objects that have already been measured. */
  readonly examined = new WeakSet<object>()
  readonly #sizesByUnit = new Map<Growing['unit'], SizeStatistics>()

  constructor(
    readonly role: string,
    readonly path = '',
    readonly isInMessage = false,
  ) {}

  get of(): string {
    return this.path ? `${this.path} of ${this.role}` : this.role
  }

  part(key: string): MeasuredPath {
    const known = this.#childPaths.get(key)
    if (known) return known
    const part = new MeasuredPath(
      this.role,
      key === '[]' || !this.path ? this.path + key : `${this.path}.${key}`,
      this.isInMessage,
    )
    this.#childPaths.set(key, part)
    return part
  }

  /** Records one size. @returns whether the size is a new maximum */
  note(unit: Growing['unit'], size: number, round: number): boolean {
    const known = this.#sizesByUnit.get(unit)
    if (known && size <= known.largest) return false
    this.#sizesByUnit.set(unit, { largest: size, records: (known?.records ?? 0) + 1, lastRecord: round })
    return true
  }

  /** The statistics of this path and of all paths below it. */
  *all(): Iterable<Growing & SizeStatistics> {
    const { of } = this
    for (const [unit, sizes] of this.#sizesByUnit)
      yield { of, site: { role: this.role, path: this.path }, unit, ...sizes }
    for (const part of this.#childPaths.values()) yield* part.all()
  }
}

export class GrowthDetector {
  #nextLocalStateId = 0
  #nextMailboxId = 0
  #roundCount = 0
  readonly #rootsByRole = new Map<string, MeasuredPath>()
  readonly #rootsByMessageType = new Map<string, MeasuredPath>()
  /** Time on the clock of the node being examined, in milliseconds since the start of the run. */
  #nodeTimeMs = 0

  /** @param onRecord called for each new maximum. Pass it for a single run, whose contexts may be mutated. */
  constructor(
    readonly model: Model,
    readonly onRecord?: (rise: SizeRecord) => void,
  ) {}

  /** Examines the local states and mailboxes that are new since the last call. */
  measure(): void {
    const { localStates, mailboxes, envelopes } = this.model
    const { all } = localStates
    // The model may have dropped local states and mailboxes since the last call.
    this.#nextLocalStateId = Math.min(this.#nextLocalStateId, all.length)
    this.#nextMailboxId = Math.min(this.#nextMailboxId, mailboxes.size)
    this.#roundCount++
    for (let at = Math.max(this.#nextLocalStateId, all.length - maxValuesPerMeasurement); at < all.length; at++)
      this.measureLocal(all[at])
    for (let at = Math.max(this.#nextMailboxId, mailboxes.size - maxValuesPerMeasurement); at < mailboxes.size; at++) {
      const count = mailboxes.count(at)
      if (count > 0) this.#rootOf(envelopes.all[mailboxes.at(at, 0)].to).note('messages', count, this.#roundCount)
    }
    this.#nextLocalStateId = all.length
    this.#nextMailboxId = mailboxes.size
  }

  /** @param passed microseconds that have elapsed on the node's clock beyond what the local state records */
  measureLocal({ node, context, up, timerList }: Model['localStates']['all'][number], passed = 0): void {
    this.#nodeTimeMs = (timerList.clock + passed) / 1000
    if (up) this.#measureValue(this.#rootOf(node), context)
  }

  /** Messages are measured too, because a counter may exist only in messages. */
  measureMessage(message: { readonly type: string }): void {
    this.#measureValue(
      getOrMake(this.#rootsByMessageType, message.type, () => new MeasuredPath(message.type, '', true)),
      message,
    )
  }

  /** Converts a growing value to the form used in reports. */
  shown({ of, site, unit, largest }: Growing): Growing {
    const isOfDate = unit === 'age' && this.model.datesMatter
    return {
      of,
      site: site!,
      unit,
      largest,
      ...(isOfDate && { reason: 'a machine or a property depends on the date' }),
    }
  }

  get found(): Growing | undefined {
    return this.all[0]
  }

  /** The growing values, fastest first. Message counts come last, since bounding other values often bounds them. */
  get all(): Growing[] {
    const growing = [...this.#rootsByRole.values()]
      .flatMap((role) => [...role.all()])
      .filter(
        ({ records, lastRecord }) =>
          records >= minRecordsForGrowth && this.#roundCount - lastRecord < maxMeasurementsWithoutRecord,
      )
      .filter(({ site }) => !this.#isHandlerHistory(site!))
    const isMessages = ({ unit }: Growing) => Number(unit === 'messages')
    growing.sort((a, b) => isMessages(a) - isMessages(b) || b.records - a.records)
    return growing.map((each) => this.shown(each))
  }

  /** The history of an async handler's call grows with each `await`, but `maxAwaits` bounds that history. */
  #isHandlerHistory({ role, path }: SizeRecord['site']): boolean {
    return path === 'runs[].history' && this.model.nodes.some((node) => node.role === role && node.kind.isReplayed)
  }

  #recordSize(place: MeasuredPath, unit: Growing['unit'], size: number): void {
    if (!place.note(unit, size, this.#roundCount) || !this.onRecord || this.#isHandlerHistory(place)) return
    const { of, role, path, isInMessage } = place
    this.onRecord({ of, site: { role, path }, unit, largest: size, key: `${isInMessage} ${unit} ${of}`, isInMessage })
  }

  /** Whether timestamps of different ages always give different states, with no horizon to merge old ones. */
  get #areAgesUnbounded(): boolean {
    return this.model.times!.horizon === Number.POSITIVE_INFINITY || this.model.datesMatter
  }

  /** The root of the size statistics for a node's role, which covers its contexts and its mailboxes. */
  #rootOf(node: number): MeasuredPath {
    const { role } = this.model.nodes[node]
    return getOrMake(this.#rootsByRole, role, () => new MeasuredPath(role))
  }

  #measureValue(place: MeasuredPath, value: unknown, depth = 0): void {
    // Contexts share objects, so skip objects measured before. Timestamps age, so models with clocks skip nothing.
    if (depth > 0 && typeof value === 'object' && value !== null && !this.model.times && !this.onRecord) {
      if (place.examined.has(value)) return
      place.examined.add(value)
    }
    // Timestamps always grow, so measure their age, which stays bounded if machines drop old timestamps.
    if (this.model.times && isTime(value)) {
      if (this.#areAgesUnbounded && !place.isInMessage)
        this.#recordSize(place, 'age', Math.max(0, this.#nodeTimeMs + clockStart - value))
    } else if (typeof value === 'number') this.#recordSize(place, 'value', Math.abs(value))
    else if (typeof value === 'bigint') this.#recordSize(place, 'value', Math.abs(Number(value)))
    else if (typeof value === 'string') this.#recordSize(place, 'characters', value.length)
    else if (typeof value !== 'object' || value === null || isOpaque(value)) return
    else if (value instanceof Set || value instanceof Map) {
      this.#recordSize(place, 'entries', value.size)
      // Iterate only in a single run: a search may be ignoring insertion order, and iterating would force a restart.
      if (this.onRecord && depth < maxDepth && value.size <= maxFields)
        for (const each of value.values()) this.#measureValue(place.part('[]'), each, depth + 1)
    } else if (Array.isArray(value)) {
      this.#recordSize(place, 'entries', value.length)
      // List entries are usually alike, so sample the last two.
      if (depth < maxDepth) for (const each of value.slice(-2)) this.#measureValue(place.part('[]'), each, depth + 1)
    } else if (depth < maxDepth) {
      const keys = Object.keys(value)
      this.#recordSize(place, 'entries', keys.length)
      for (const key of keys.slice(0, maxFields))
        this.#measureValue(place.part(key), (value as Record<string, unknown>)[key], depth + 1)
    }
  }
}
