/**
 * Finds a value of a model that may grow without end: a value whose largest size has increased many times and still
 * increases. This is a guess, but an infinite model shows such a value soon.
 */

import { getOrMake } from '../../../common/wire/collections.js'
import type { Growing } from '../../../common/wire/estimate.js'
import { isOpaque } from '../../../common/wire/text/instances.js'
import { clockStart, isTime } from '../../../common/wire/text/times.js'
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

/** Records in one run from which a value seems to have no bound. With fewer, it might only count the nodes. */
export const recordsOfRun = ({ nodes }: Model): number => nodes.length + 6

/** Statistics on the sizes seen at one {@link Place}, in one unit (entries, characters, ...). */
interface Sizes {
  largest: number
  /** Number of times that a size was larger than all before. */
  records: number
  /** Number of the measurement that last found a new maximum. */
  lastRecord: number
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
  ) {}

  part(key: string): Place {
    return getOrMake(
      this.#parts,
      key,
      () => new Place(this.role, key === '[]' || !this.path ? `${this.path}${key}` : `${this.path}.${key}`),
    )
  }

  note(unit: Growing['unit'], size: number, round: number): void {
    const known = this.#sizes.get(unit)
    if (!known) this.#sizes.set(unit, { largest: size, records: 1, lastRecord: round })
    else if (size > known.largest) {
      known.largest = size
      known.records++
      known.lastRecord = round
    }
  }

  /** All sizes that were seen here and in the parts. */
  *all(): Iterable<Growing & Sizes> {
    const of = this.path ? `${this.path} of ${this.role}` : this.role
    for (const [unit, sizes] of this.#sizes) yield { of, site: { role: this.role, path: this.path }, unit, ...sizes }
    for (const part of this.#parts.values()) yield* part.all()
  }
}

export class Growth {
  #local = 0
  #mailbox = 0
  #rounds = 0
  readonly #roles = new Map<string, Place>()
  /** Time on the clock of the node that is examined, in milliseconds since the start. */
  #now = 0

  /** @param fewestRecords a value counts as growing once it has so often exceeded all its earlier sizes */
  constructor(
    readonly model: Model,
    readonly fewestRecords = recordsOfSearch,
  ) {}

  /** Examines the local states and mailboxes that are new since the last call. */
  measure(): void {
    const { localStates, mailboxes, envelopes } = this.model
    const { all } = localStates
    // The model may have dropped local states and mailboxes since the last call.
    this.#local = Math.min(this.#local, all.length)
    this.#mailbox = Math.min(this.#mailbox, mailboxes.size)
    this.#rounds++
    for (let at = Math.max(this.#local, all.length - maxAtOnce); at < all.length; at++) this.#examine(at)
    for (let at = Math.max(this.#mailbox, mailboxes.size - maxAtOnce); at < mailboxes.size; at++) {
      const count = mailboxes.count(at)
      if (count > 0) this.#place(envelopes.all[mailboxes.at(at, 0)].to).note('messages', count, this.#rounds)
    }
    this.#local = all.length
    this.#mailbox = mailboxes.size
  }

  /** Examines the configurations of one run. A value then grows if it still does so in the last third of the run. */
  measureAlong(run: readonly Int32Array[]): void {
    for (const [at, configuration] of run.entries()) {
      this.#rounds = Math.floor((3 * maxQuietRounds * at) / run.length)
      for (const node of this.model.nodes.keys())
        if (configuration[node] !== run[at - 1]?.[node]) this.#examine(configuration[node])
    }
  }

  #examine(local: number): void {
    const { node, context, up, timerList } = this.model.localStates.all[local]
    this.#now = timerList.clock / 1000
    if (up) this.#value(this.#place(node), context)
  }

  get found(): Growing | undefined {
    return this.all[0]
  }

  /**
   * The values that grow, those with the most records first. Numbers of messages come last, because a bound on another
   * value often bounds them, too.
   */
  get all(): Growing[] {
    const growing = this.risen
      .filter(({ lastRecord }) => this.#rounds - lastRecord < maxQuietRounds)
      .filter((found) => !this.#isHistory(found))
    const isMessages = ({ unit }: Growing) => Number(unit === 'messages')
    growing.sort((a, b) => isMessages(a) - isMessages(b) || b.records - a.records)
    return growing.map(({ of, site, unit, largest }) => {
      const isOfDate = unit === 'age' && this.model.datesMatter
      return { of, site, unit, largest, ...(isOfDate && { reason: 'a machine or a property depends on the date' }) }
    })
  }

  /** The values that have grown, whether or not they still do. */
  get risen(): (Growing & Sizes)[] {
    return [...this.#roles.values()]
      .flatMap((role) => [...role.all()])
      .filter(({ records }) => records >= this.fewestRecords)
  }

  /** The history of a handler's run grows with each `await`, but `maxAwaits` bounds it. */
  #isHistory({ site }: Growing): boolean {
    const { kind } = this.model.nodes.find(({ role }) => role === site!.role)!
    return site!.path === 'runs[].history' && kind.isReplayed === true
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
    if (depth > 0 && typeof value === 'object' && value !== null && !this.model.times) {
      if (place.examined.has(value)) return
      place.examined.add(value)
    }
    const note = (unit: Growing['unit'], size: number) => place.note(unit, size, this.#rounds)
    // With clocks, times always grow, so measure their age, which stays bounded if machines drop old times.
    if (this.model.times && isTime(value)) {
      if (this.#agesCount) note('age', Math.max(0, this.#now + clockStart - value))
    } else if (typeof value === 'number') note('value', Math.abs(value))
    else if (typeof value === 'bigint') note('value', Math.abs(Number(value)))
    else if (typeof value === 'string') note('characters', value.length)
    else if (typeof value !== 'object' || value === null || isOpaque(value)) return
    else if (value instanceof Set || value instanceof Map) note('entries', value.size)
    else if (Array.isArray(value)) {
      note('entries', value.length)
      // The entries of a list are alike, so two are enough.
      if (depth < deepest) for (const each of value.slice(-2)) this.#value(place.part('[]'), each, depth + 1)
    } else if (depth < deepest) {
      const keys = Object.keys(value)
      note('entries', keys.length)
      for (const key of keys.slice(0, maxFields))
        this.#value(place.part(key), (value as Record<string, unknown>)[key], depth + 1)
    }
  }
}
