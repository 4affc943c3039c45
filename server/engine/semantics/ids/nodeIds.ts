/**
 * The ids that one node generates. If none comes again, every loop that makes one has infinitely many states. So some
 * modes reuse an id once the node has dropped it, provided that it has left no trace.
 *
 * An id is *reusable* while the node has only copied and compared it. To find out, each step that holds or makes such
 * ids runs again with substitutes for them. If the results differ in more than the ids themselves, as with a hash, or
 * if an id leaves the node, the node's *floor* rises above it permanently: see actors/names.ts.
 */
import { isDeepStrictEqual } from 'node:util'
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import type { IdFormat } from '../../../common/report/idFormat.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isPlainObject } from '../../code/objects.js'
import { engineName } from '../../code/standIns.js'
import type { Substitutions } from '../../confinement/substitutions.js'
import { partsOf, withParts } from '../../confinement/values/identity/parts.js'
import { keysIn } from '../../confinement/values/orders.js'
import { type Names, textsIn } from '../actors/names.js'
import { isContainer } from '../actors/refs.js'
import { backInTime, generateId, isTimeBased } from './formats.js'
import type { IdMode } from './modes.js'

/** Key of the ids among the floors of a node. */
export const idsKey = '$id'

/** Copies a value, with substitutes in the place of ids. */
export type Substitute = <T>(value: T) => T

export interface Id {
  readonly format: IdFormat
  readonly number: number
  /** The id, and those of its substitutes that were needed. */
  readonly variants: Record<number, string>
  /** A text holds the id if it holds one of these. None if the id is so short that it might do so by chance. */
  readonly ends: readonly string[]
}

/** What a step has done with its ids. */
interface Outcome {
  /** All that the step has computed. */
  readonly result: unknown
  /** What has left the node. */
  readonly leaving: unknown
  /** Durable keys that a crash may bring back (`undefined`: anything), and those that the node has after the step. */
  readonly storage?: { readonly earlier: unknown; readonly latest: unknown }
  /** Runs the step again, with its arguments passed through `substitute`. @returns the `result` */
  rerun(substitute: Substitute): unknown
}

/** Only this many numbers from the floor on are looked for in a node's data. */
const maxReusableIds = 16
const maxCachedIds = 1000
/** An id is recognised by a prefix or a suffix with this many possible values. A match by chance only delays reuse. */
const minEndValues = 10_000
/** An id may have decided a single bit, which one substitute would show only half the time. */
export const substitutesPerStep = 16

export class NodeIds {
  /** The most fresh ids that the node has made in one run. */
  maxCount = 0
  /** May a step have depended on the order of time-based ids, which this mode does not keep? */
  needsOrder = false
  /** The formats that the node has asked for, each with its recent ids by number. */
  readonly #formats = new Map<string, { readonly format: IdFormat; readonly ids: Map<number, Id> }>()
  readonly #asked = new Map<string, IdFormat>()
  /** Reusable ids that the node had before the step, and those that it has made since. */
  #held: readonly Id[] = []
  #made: Id[] = []
  /** Set while a step runs again: which substitute stands for the ids from this number on. */
  #rerun: { readonly variant: number; readonly from: number } | undefined

  /** @param node index of the node */
  constructor(
    readonly node: number,
    readonly names: Names,
    readonly mode: IdMode,
    readonly substitutions: Substitutions,
  ) {}

  get #floor(): number {
    return this.names.floors[idsKey] ?? 1
  }

  /** The formats that the node has asked for. */
  get formats(): IdFormat[] {
    return [...this.#asked.values()]
  }

  /** Does the step hold or make an id that may be reusable? Then it needs {@link floorAfter}. */
  get areInUse(): boolean {
    return this.#held.length + this.#made.length > 0
  }

  /** Begins a step, after `names` has. */
  begin(): void {
    if (this.#formats.size === 0) return
    this.#made = []
    if (this.#rerun) return
    this.#held = this.reusableIn(this.names.values(), this.#floor)
  }

  /** The ids in a value that the node may hand out again. */
  reusableIn(value: unknown, floor: number): Id[] {
    const reusable = [...this.#formats.keys()].flatMap((key) =>
      Array.from({ length: maxReusableIds }, (_, index) => this.#id(key, floor + index)),
    )
    return foundIn(value, reusable)
  }

  /** @param variant see {@link generateId} */
  substituteFor(ids: readonly Id[], variant: number): Substitute {
    const inText = (text: string, id: Id) =>
      holds(text, id) ? replaceId(text, id.variants[0], this.#text(id, variant), id.ends) : text
    return (value) => mapTexts(value, (text) => ids.reduce(inText, text))
  }

  next(format: IdFormat): string {
    this.names.prefixes.add(idsKey)
    const key = JSON.stringify(format)
    this.#asked.set(key, format)
    if (this.mode === 'fresh') {
      const count = this.names.count(idsKey)
      this.maxCount = Math.max(this.maxCount, count)
      return generateId(format, this.node, count, 0)
    }
    const ascends = isTimeBased(format) && this.mode !== 'unsorted'
    if (!this.#formats.has(key)) this.#formats.set(key, { format, ids: new Map() })
    let number = Math.max(this.#floor, above(this.#made.slice(-1)), ascends ? above(this.#held) : 1)
    while (this.#held.some((id) => id.number === number)) number++
    const id = this.#id(key, number)
    this.#made.push(id)
    return this.#text(id, this.#rerun && number >= this.#rerun.from ? this.#rerun.variant : 0)
  }

  /** The lowest number that the node may hand out after a step. */
  floorAfter(outcome: Outcome): number {
    const { result, leaving, storage } = outcome
    const all = [...this.#held, ...this.#made]
    const spent = foundIn(leaving, all)
    if (storage) {
      const latest = foundIn(storage.latest, all)
      spent.push(...(storage.earlier ? foundIn(storage.earlier, all) : all).filter((id) => !latest.includes(id)))
    }
    const floor = Math.max(this.#floor, above(spent), above(all) - maxReusableIds)
    const reusable = all.filter(({ number }) => number >= floor)
    if (this.mode === 'unsorted' && all.filter(({ format }) => isTimeBased(format)).length > 1)
      this.needsOrder ||= floor > this.#floor || !this.#isSameWith(backInTime, floor, reusable, outcome)
    if (reusable.length === 0) return floor
    const made = this.#made.filter(({ number }) => number >= floor)
    // Sorting the ids that the node keeps leaves no trace of them.
    const keepsOrder = reusable.length > 1 && foundIn(result, made).length === made.length
    for (let turn = 1; turn <= substitutesPerStep; turn++)
      if (!this.#isSameWith(keepsOrder && turn > 1 ? -turn : turn, floor, reusable, outcome)) return above(all)
    this.substitutions.note({ kind: 'reusedIds' })
    return floor
  }

  /** Runs the last step again, in which the node gets the same ids, whichever it now seems to hold. */
  repeating<T>(step: () => T): T {
    this.#rerun = { variant: 0, from: 0 }
    return withCleanup(step, () => (this.#rerun = undefined))
  }

  /** Is the step running again with substitutes of {@link floorAfter}? */
  get areSubstituted(): boolean {
    return Boolean(this.#rerun?.variant)
  }

  /** Does the step do with substitutes what it has done with the ids? */
  #isSameWith(variant: number, from: number, ids: readonly Id[], { result, rerun }: Outcome): boolean {
    const substitute = this.substituteFor(ids, variant)
    this.#rerun = { variant, from }
    // Both are copies, because comparing the collections of a state would count as reading their order.
    const isSame = () => isDeepStrictEqual(substitute(result), mapTexts(rerun(substitute), String))
    // An error is a difference, because the step did not throw with the ids themselves.
    return unlessThrown(() => withCleanup(isSame, () => (this.#rerun = undefined))) ?? false
  }

  #text({ format, number, variants }: Id, variant: number): string {
    variants[variant] ??= generateId(format, this.node, number, variant)
    return variants[variant]
  }

  #id(key: string, number: number): Id {
    const { format, ids } = this.#formats.get(key)!
    const known = ids.get(number)
    if (known) return known
    if (ids.size === maxCachedIds) ids.clear()
    const text = generateId(format, this.node, number, 0)
    const id = { format, number, variants: { 0: text }, ends: endsOf(text, format) }
    ids.set(number, id)
    return id
  }
}

function endsOf(id: string, format: IdFormat): string[] {
  const symbols = 'uuid' in format ? 16 : new Set(format.alphabet.toLowerCase()).size
  const length = Math.ceil(Math.log10(minEndValues) / Math.log10(symbols))
  // Time-based ids begin alike.
  const heads = isTimeBased(format) ? [] : spellingsOf(id).map((text) => text.slice(0, length))
  const ends = [...new Set([...heads, ...spellingsOf(id).map((text) => text.slice(-length))])]
  return ends.every((end) => end.length === length) ? ends : []
}

const holds = (text: string, { ends }: Id): boolean => ends.some((end) => text.includes(end))

export function foundIn(value: unknown, ids: readonly Id[]): Id[] {
  const text = ids.length === 0 ? '' : textsIn(value).join('\n')
  return ids.filter((id) => holds(text, id))
}

const above = (ids: readonly Id[]): number => ids.reduce((floor, { number }) => Math.max(floor, number + 1), 1)

// Finds and replaces ids in values: whole or cut short, in either case, with or without dashes.

/** The ways in which programs commonly write an id. */
const spellingsOf = (id: string): string[] =>
  [id, id.replaceAll('-', '')].flatMap((text) => [text, text.toUpperCase(), text.toLowerCase()])

/** Replaces each prefix or suffix of `id` that has one of its `ends` with the same part of `other`. */
function replaceId(text: string, id: string, other: string, ends: readonly string[]): string {
  const news = spellingsOf(other)
  const parts = new Map<string, string>()
  for (const [index, old] of spellingsOf(id).entries()) {
    for (const cut of [prefixOf, suffixOf]) {
      if (!ends.includes(cut(old, ends[0].length))) continue
      for (let length = ends[0].length; length <= old.length && text.includes(cut(old, length)); length++)
        if (!parts.has(cut(old, length))) parts.set(cut(old, length), cut(news[index], length))
    }
  }
  const longestFirst = [...parts].sort(([one], [two]) => two.length - one.length)
  return longestFirst.reduce((result, [old, part]) => result.replaceAll(old, () => part), text)
}

const prefixOf = (text: string, length: number): string => text.slice(0, length)
const suffixOf = (text: string, length: number): string => text.slice(-length)

/** Deep-copies a value, and maps its strings and keys. An object that occurs twice does so in the copy, too. */
function mapTexts<T>(value: T, change: (text: string) => string): T {
  const copies = new Map<object, object>()
  const copy = (part: unknown): unknown => {
    if (typeof part === 'string') return change(part)
    if (typeof part !== 'object' || part === null || engineName in part || !isContainer(part)) return part
    if (copies.has(part)) return copies.get(part)
    // Ends a cycle, which is refused when the step is recorded.
    copies.set(part, part)
    const parts = partsOf(part).map(copy)
    const made = isPlainObject(part)
      ? Object.fromEntries(keysIn(part).map((key, index) => [change(key), parts[index]]))
      : withParts(part, parts)
    copies.set(part, made)
    return made
  }
  return copy(value) as T
}
