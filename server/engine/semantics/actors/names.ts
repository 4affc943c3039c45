/**
 * Generates unique names for a node, such as the ids of spawned actors. A counter would make the state space infinite,
 * so a name is reused once nothing in the node refers to it. A name that has left the node may come back at any time,
 * so the *floor* of its prefix (the lowest number still available) rises above it. Floors survive crashes.
 */
import { counterKey } from '../../confinement/values/counters.js'
import { keysIn } from '../../confinement/values/orders.js'
import { walk } from './refs.js'
import type { Floors } from './tree.js'

/** Key under which a crashed node stores the lowest available numbers for generated names, next to its durable keys. */
const floorsKey = '$names'

/** Key of the lowest free number of a call among the floors. `$call 5` marks a higher number that is still carried. */
export const callsKey = '$call'

const noFloors: Floors = Object.freeze({})

/** Adds the lowest available numbers for generated names (`floors`) to the durable keys: both survive a crash. */
export const withFloors = (durable: object, floors: Floors | undefined): object =>
  floors && Object.keys(floors).length > 0 ? { ...durable, [floorsKey]: floors } : durable

export const floorsIn = (survived: object | undefined): Floors | undefined => survived?.[floorsKey as never]

export function withoutFloors(survived: object | undefined): object | undefined {
  if (!floorsIn(survived)) return survived
  const { [floorsKey]: _, ...durable } = survived as Record<string, unknown>
  return durable
}

/** Floors with which a node's next calls avoid just the `carried` numbers. Without these, they say nothing of calls. */
export function withCarriedCalls(floors: Floors, carried: readonly number[] | undefined): Floors {
  const entries = Object.entries(floors).filter(([key]) => !key.startsWith(callsKey))
  if (carried) {
    let free = 1
    while (carried.includes(free)) free++
    entries.push([callsKey, free])
    for (const number of carried) if (number > free) entries.push([`${callsKey} ${number}`, 1])
  }
  return sorted(entries)
}

/** The floors that survive a crash. The counters of modules are in memory, so they start again. */
export const withoutCounters = (floors: Floors): Floors =>
  sorted(Object.entries(floors).filter(([key]) => !key.startsWith(counterKey)))

const sorted = (entries: [string, number][]): Floors => Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)))

export class Names {
  /** The highest number that a call of the node has had. */
  maxCall = 0
  #floors = noFloors
  /** For each prefix: the digit suffixes that occur in the node's data, and the last number generated in this step. */
  #used: Map<string, { readonly taken: readonly string[]; last: number }> | undefined

  /**
   * @param prefixes prefixes that the nodes of the role have used
   * @param values everything that the node holds at the beginning of the step
   */
  constructor(
    readonly prefixes: Set<string>,
    readonly values: () => unknown,
  ) {}

  get floors(): Floors {
    return this.#floors
  }

  /** Has the role generated no name so far, and this step counted nothing? */
  get areUnused(): boolean {
    return this.prefixes.size === 0 && this.#floors === noFloors
  }

  /** Begins a step. */
  begin(floors: Floors = noFloors): void {
    this.#floors = floors
    this.#used = undefined
  }

  /** A name that no other object of the node has: the prefix and a number. */
  next(prefix: string): string {
    this.prefixes.add(prefix)
    this.#used ??= new Map()
    const used = this.#used.get(prefix) ?? {
      taken: numbersAfter(prefix, textsIn(this.values())).map(String),
      last: (this.#floors[prefix] ?? 1) - 1,
    }
    this.#used.set(prefix, used)
    // Skip any number that is a prefix of one in use, because digits may follow a name, as in `id + Date.now()`.
    do used.last++
    while (used.taken.some((digits) => digits.startsWith(`${used.last}`)))
    return prefix + used.last
  }

  /** Returns the next value of the node's counter `name`. Values are never reused. */
  count(name: string): number {
    const number = this.#floors[name] ?? 1
    this.#raise(name, number + 1)
    return number
  }

  /** A number that no earlier call of the node has, unless callNumbers.ts has freed it. */
  takeCallNumber(): number {
    let number = this.count(callsKey)
    while (`${callsKey} ${number}` in this.#floors) number = this.count(callsKey)
    this.maxCall = Math.max(this.maxCall, number)
    return number
  }

  /** Marks all generated names that leave the node in this step as permanently used, so that they are never reused. */
  giveAway(values: unknown): void {
    if (this.prefixes.size === 0) return
    const texts = textsIn(values)
    for (const prefix of this.prefixes)
      for (const number of numbersAfter(prefix, texts)) this.#raise(prefix, number + 1)
  }

  #raise(prefix: string, floor: number): void {
    this.#floors = raiseFloor(this.#floors, prefix, floor)
  }
}

/** @returns `floors` itself if the floor is that high already */
export function raiseFloor(floors: Floors, prefix: string, floor: number): Floors {
  if (floor <= (floors[prefix] ?? 1)) return floors
  return sorted(Object.entries({ ...floors, [prefix]: floor }))
}

/** Does a name occur in one of the texts, and not only as the beginning of a longer one? */
export function occursIn(texts: readonly string[], name: string): boolean {
  const prefix = name.replace(/\d+$/, '')
  return numbersAfter(prefix, texts).includes(Number(name.slice(prefix.length)))
}

/** All strings in a value, the keys of objects included. */
export function textsIn(value: unknown): string[] {
  const texts: string[] = []
  walk(value, (part) => {
    if (typeof part === 'string') texts.push(part)
    else if (part instanceof Error) texts.push(part.message)
    else if (typeof part === 'object' && part !== null && !Array.isArray(part)) texts.push(...keysIn(part))
    return false
  })
  return texts
}

/** The numbers that follow `prefix` in the texts. Ignores case, because a machine may have changed a name's case. */
function numbersAfter(prefix: string, texts: readonly string[]): number[] {
  return texts
    .map((text) => text.toLowerCase())
    .filter((text) => text.includes(prefix))
    .flatMap((text) => text.split(prefix).slice(1))
    .map((rest) => Number.parseInt(rest, 10))
    .filter((number) => number > 0)
}
