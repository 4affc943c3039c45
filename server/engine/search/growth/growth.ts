/**
 * Finds a value of a model that may grow without end: a value whose largest size has increased many times and still
 * increases. This is a guess, but an infinite model shows such a value soon.
 */

import type { Growing } from '../../../common/report/estimate.js'
import { getOrMake } from '../../../common/util/collections.js'
import { isOpaque } from '../../../common/util/instances.js'
import { clockStart, isTime } from '../../../common/wording/times.js'
import type { Model } from '../../semantics/index.js'

/** Records from which growth may end a check. */
export const recordsOfSearch = 32
/** Maximum number of local states, and of mailboxes, that one call of `measure` examines. It takes the newest. */
const maxAtOnce = 500
/** Largest number of fields of an object that are examined, and depth to which values are examined. */
const maxFields = 64
const deepest = 4
/** A value no longer counts as growing after this many measurements without a new maximum. */
const maxQuietRounds = 8

/** Statistics on the sizes seen at one {@link Place}, in one unit (entries, characters, ...). */
interface Sizes {
  largest: number
  /** Number of times that a size was larger than all before. */
  records: number
  /** Number of the measurement that last found a new maximum. */
  lastRecord: number
}

/** A size that is larger than all before it at one place. */
export interface Rise extends Growing {
  readonly site: NonNullable<Growing['site']>
  /** Equal for all records of one place and unit. */
  readonly key: string
  /** Is the place in the messages of a type? Then `site.role` is that type. */
  readonly isInMessage: boolean
}

/** A path into the contexts of a role, such as `log[].term`. All entries of a list share one path. */
class Place {
  readonly #parts = new Map<string, Place>()
  /** Objects whose sizes are noted. */
  readonly examined = new WeakSet<object>()
  readonly #sizes = new Map<Growing['unit'], Sizes>()

  constructor(
    readonly role: string,
    readonly path = '',
    readonly isInMessage = false,
  ) {}

  get of(): string {
    return this.path ? `${this.path} of ${this.role}` : this.role
  }

  part(key: string): Place {
    const known = this.#parts.get(key)
    if (known) return known
    const part = new Place(
      this.role,
      key === '[]' || !this.path ? this.path + key : `${this.path}.${key}`,
      this.isInMessage,
    )
    this.#parts.set(key, part)
    return part
  }

  /** @returns whether the size is a record */
  note(unit: Growing['unit'], size: number, round: number): boolean {
    const known = this.#sizes.get(unit)
    if (known && size <= known.largest) return false
    this.#sizes.set(unit, { largest: size, records: (known?.records ?? 0) + 1, lastRecord: round })
    return true
  }

  /** All sizes that were seen here and in the parts. */
  *all(): Iterable<Growing & Sizes> {
    const { of } = this
    for (const [unit, sizes] of this.#sizes) yield { of, site: { role: this.role, path: this.path }, unit, ...sizes }
    for (const part of this.#parts.values()) yield* part.all()
  }
}

export class Growth {
  #local = 0
  #mailbox = 0
  #rounds = 0
  readonly #roles = new Map<string, Place>()
  readonly #messages = new Map<string, Place>()
  /** Time on the clock of the node that is examined, in milliseconds since the start. */
  #now = 0

  /** @param onRecord for the contexts of a single run, which its steps may change in place */
  constructor(
    readonly model: Model,
    readonly onRecord?: (rise: Rise) => void,
  ) {}

  /** Examines the local states and mailboxes that are new since the last call. */
  measure(): void {
    const { localStates, mailboxes, envelopes } = this.model
    const { all } = localStates
    // The model may have dropped local states and mailboxes since the last call.
    this.#local = Math.min(this.#local, all.length)
    this.#mailbox = Math.min(this.#mailbox, mailboxes.size)
    this.#rounds++
    for (let at = Math.max(this.#local, all.length - maxAtOnce); at < all.length; at++) this.measureLocal(all[at])
    for (let at = Math.max(this.#mailbox, mailboxes.size - maxAtOnce); at < mailboxes.size; at++) {
      const count = mailboxes.count(at)
      if (count > 0) this.#place(envelopes.all[mailboxes.at(at, 0)].to).note('messages', count, this.#rounds)
    }
    this.#local = all.length
    this.#mailbox = mailboxes.size
  }

  /** @param passed microseconds on the node's clock that the local state does not show */
  measureLocal({ node, context, up, timerList }: Model['localStates']['all'][number], passed = 0): void {
    this.#now = (timerList.clock + passed) / 1000
    if (up) this.#value(this.#place(node), context)
  }

  /** A counter may live in messages alone. */
  measureMessage(message: { readonly type: string }): void {
    this.#value(
      getOrMake(this.#messages, message.type, () => new Place(message.type, '', true)),
      message,
    )
  }

  /** A value as reports name it. */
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

  /**
   * The values that grow, those with the most records first. Numbers of messages come last, because a bound on another
   * value often bounds them, too.
   */
  get all(): Growing[] {
    const growing = [...this.#roles.values()]
      .flatMap((role) => [...role.all()])
      .filter(({ records, lastRecord }) => records >= recordsOfSearch && this.#rounds - lastRecord < maxQuietRounds)
      .filter(({ site }) => !this.#isHistory(site!))
    const isMessages = ({ unit }: Growing) => Number(unit === 'messages')
    growing.sort((a, b) => isMessages(a) - isMessages(b) || b.records - a.records)
    return growing.map((each) => this.shown(each))
  }

  /** The history of a handler's run grows with each `await`, but `maxAwaits` bounds it. */
  #isHistory({ role, path }: Rise['site']): boolean {
    return path === 'runs[].history' && this.model.nodes.some((node) => node.role === role && node.kind.isReplayed)
  }

  #note(place: Place, unit: Growing['unit'], size: number): void {
    if (!place.note(unit, size, this.#rounds) || !this.onRecord || this.#isHistory(place)) return
    const { of, role, path, isInMessage } = place
    this.onRecord({ of, site: { role, path }, unit, largest: size, key: `${isInMessage} ${unit} ${of}`, isInMessage })
  }

  /** Is each age a state of its own? */
  get #agesCount(): boolean {
    return this.model.times!.horizon === Number.POSITIVE_INFINITY || this.model.datesMatter
  }

  /** The root of the size statistics for a node's role, which covers its contexts and its mailboxes. */
  #place(node: number): Place {
    const { role } = this.model.nodes[node]
    return getOrMake(this.#roles, role, () => new Place(role))
  }

  #value(place: Place, value: unknown, depth = 0): void {
    // Contexts share objects. Skip one that was measured before, unless it may hold a time, whose age changes.
    if (depth > 0 && typeof value === 'object' && value !== null && !this.model.times && !this.onRecord) {
      if (place.examined.has(value)) return
      place.examined.add(value)
    }
    // With clocks, times always grow, so measure their age, which stays bounded if machines drop old times.
    if (this.model.times && isTime(value)) {
      if (this.#agesCount && !place.isInMessage) this.#note(place, 'age', Math.max(0, this.#now + clockStart - value))
    } else if (typeof value === 'number') this.#note(place, 'value', Math.abs(value))
    else if (typeof value === 'bigint') this.#note(place, 'value', Math.abs(Number(value)))
    else if (typeof value === 'string') this.#note(place, 'characters', value.length)
    else if (typeof value !== 'object' || value === null || isOpaque(value)) return
    else if (value instanceof Set || value instanceof Map) {
      this.#note(place, 'entries', value.size)
      // A search may ignore the order of a collection, and reading that would make it begin again.
      if (this.onRecord && depth < deepest && value.size <= maxFields)
        for (const each of value.values()) this.#value(place.part('[]'), each, depth + 1)
    } else if (Array.isArray(value)) {
      this.#note(place, 'entries', value.length)
      // The entries of a list are alike, so two are enough.
      if (depth < deepest) for (const each of value.slice(-2)) this.#value(place.part('[]'), each, depth + 1)
    } else if (depth < deepest) {
      const keys = Object.keys(value)
      this.#note(place, 'entries', keys.length)
      for (const key of keys.slice(0, maxFields))
        this.#value(place.part(key), (value as Record<string, unknown>)[key], depth + 1)
    }
  }
}
