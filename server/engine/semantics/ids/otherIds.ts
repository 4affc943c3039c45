/**
 * A check has one fixed sequence of ids, and a real run has any other. So each step and each function of the state that
 * meets an id runs again in *variants*, in which all ids sort differently and have other digits. If the result differs
 * in more than the ids themselves, the code decides something by their values.
 *
 * A value that is computed from an id, such as its hash or its Base64 form, counts as an id too.
 */
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isBytes, isPlainObject } from '../../code/objects.js'
import { engineName } from '../../code/standIns.js'
import { partsOf, withParts } from '../../confinement/values/identity/parts.js'
import { ignoringOrders, keysIn } from '../../confinement/values/orders.js'
import { running } from '../../confinement/values/running.js'
import { isContainer } from '../actors/refs.js'
import { otherIdCount } from './formats.js'
import type { Substitute } from './nodeIds.js'

const allVariants = Array.from({ length: otherIdCount }, (_, variant) => variant)

/** A probe tries all variants this many times. Later it tries the reverse order, and one of the others in turn. */
const fullTrials = 100

/** A shorter value may equal an unrelated one, or occur in an unrelated text. */
const minLengths = { text: 4, number: 6, insideText: 8 }

const maxCachedTexts = 50_000

/** The ids that a model has made, with their values in each variant. */
export class OtherIds {
  /** By {@link keyOf}. */
  readonly #known = new Map<unknown, (variant: number) => unknown>()
  /** Those that are looked for inside of texts. */
  readonly #generated: string[] = []
  readonly #inTexts = new Map<string, readonly string[]>()
  readonly #copies = allVariants.map(() => new WeakMap<object, object>())
  /** Set while code runs in a variant. */
  #variant: number | undefined
  /** Number of ids that have been handed out, with repetitions. */
  count = 0

  readonly substitutes: readonly Substitute[] = allVariants.map(
    (variant) =>
      <T>(value: T) =>
        this.#copy(value, variant) as T,
  )

  /** Notes a generated id. @returns what the running code gets */
  handOut(id: string, otherFor: (variant: number) => string): string {
    this.count++
    if (!this.#known.has(id)) {
      const others: string[] = []
      this.#known.set(id, (variant) => (others[variant] ??= otherFor(variant)))
      if (id.length >= minLengths.insideText) this.#generated.push(id)
    }
    return this.#variant === undefined ? id : (this.#known.get(id)!(this.#variant) as string)
  }

  /** @param value is not changed later */
  areIn(value: unknown): boolean {
    return this.count > 0 && this.#copy(value, 0) !== value
  }

  /**
   * Does some code do in each variant what it has done with the ids themselves?
   *
   * @param trial how often the caller has asked before
   * @param rerun runs the code with its arguments passed through `substitute`, and returns its `result`
   */
  areNeutral(trial: number, result: unknown, rerun: (substitute: Substitute) => unknown): boolean {
    // This is a repetition with another order of a collection.
    if (running.orderChoices) return true
    const leaves = leavesOf(result)
    const found: (unknown[] | undefined)[] = []
    const leavesIn = (variant: number) => (found[variant] ??= this.#run(variant, rerun))
    const differences = (variant: number): number[] | undefined => {
      const others = leavesIn(variant)
      if (others?.length !== leaves.length) return undefined
      const expected = leavesOf(this.#copy(result, variant, new WeakMap()))
      return [...leaves.keys()].filter((at) => !Object.is(keyOf(others[at]), keyOf(expected[at])))
    }
    const tried = trial < fullTrials ? allVariants : [0, 1 + (trial % (otherIdCount - 1))]
    if (tried.every((variant) => differences(variant)?.length === 0)) return true
    if (!allVariants.every(differences)) return false
    for (const at of new Set(allVariants.flatMap((variant) => differences(variant)!))) {
      const others = found.map((each) => each![at])
      const key = keyOf(leaves[at])
      if (!this.#known.has(key) && isLikeId(leaves[at], others)) this.#known.set(key, (variant) => others[variant])
    }
    return allVariants.every((variant) => differences(variant)!.length === 0)
  }

  /** @returns `undefined` if the code throws, which it did not with the ids themselves */
  #run(variant: number, rerun: (substitute: Substitute) => unknown): unknown[] | undefined {
    this.#variant = variant
    const work = () => ignoringOrders(() => leavesOf(rerun(this.substitutes[variant])))
    return unlessThrown(() => withCleanup(work, () => (this.#variant = undefined)))
  }

  #other(leaf: unknown, variant: number): unknown {
    const known = this.#known.get(keyOf(leaf))
    if (known) return known(variant)
    if (typeof leaf !== 'string' || leaf.length <= minLengths.insideText) return leaf
    if (this.#inTexts.size > maxCachedTexts) this.#inTexts.clear()
    const inside = getOrMake(this.#inTexts, leaf, () => this.#generated.filter((id) => leaf.includes(id)))
    return inside.reduce((text, id) => text.replaceAll(id, () => this.#other(id, variant) as string), leaf)
  }

  /** The result of `randomBytes` may be kept as a list of numbers, as in the recording of a handler. */
  #otherBytes(list: object, variant: number): number[] | undefined {
    if (!Array.isArray(list) || 2 * list.length < minLengths.text || !list.every(isByte)) return undefined
    const other = this.#known.get(Buffer.from(list).toString('hex'))?.(variant)
    return typeof other === 'string' ? [...Buffer.from(other, 'hex')] : undefined
  }

  /** A value without ids stays the same object, because it may be a constant that the code compares by identity. */
  #copy(value: unknown, variant: number, copies = this.#copies[variant]): unknown {
    if (!hasLeaves(value)) return this.#other(value, variant)
    if (copies.has(value)) return copies.get(value)
    // Ends a cycle, which is refused when the step is recorded.
    copies.set(value, value)
    const [keys, parts] = [keysOf(value), partsOf(value)]
    const otherKeys = keys.map((key) => String(this.#other(key, variant)))
    const otherParts = this.#otherBytes(value, variant) ?? parts.map((part) => this.#copy(part, variant, copies))
    if (otherKeys.some((key, at) => key !== keys[at]) || otherParts.some((part, at) => !Object.is(part, parts[at]))) {
      const renamed = Object.fromEntries(otherKeys.map((key, at) => [key, otherParts[at]]))
      copies.set(
        value,
        keys.length > 0 ? withParts(value, Object.values(renamed), renamed) : withParts(value, otherParts),
      )
    }
    return copies.get(value)
  }
}

/** An id has many values, whereas a decision has few outcomes. */
function isLikeId(leaf: unknown, others: readonly unknown[]): boolean {
  const minLength = typeof leaf === 'string' ? minLengths.text : minLengths.number
  return String(keyOf(leaf)).length >= minLength && new Set(others.map(keyOf)).size > otherIdCount / 2
}

const hasLeaves = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !(engineName in value) && isContainer(value) && !isBytes(value)

const isByte = (value: unknown): boolean => typeof value === 'number' && value === (value & 255)

const keysOf = (object: object): string[] => (isPlainObject(object) ? keysIn(object) : [])

/** Equal leaves have the same key. So have all functions and actors, because each run may make its own. */
function keyOf(leaf: unknown): unknown {
  if (Object(leaf) !== leaf) return leaf
  return isBytes(leaf as object) ? `\0${partsOf(leaf)}` : null
}

/** The primitive values, keys and sizes in a value, in their stored order. */
function leavesOf(value: unknown, leaves: unknown[] = [], around = new Set<object>()): unknown[] {
  if (!hasLeaves(value) || around.has(value)) leaves.push(value)
  else {
    const parts = partsOf(value)
    leaves.push(parts.length, ...keysOf(value))
    around.add(value)
    for (const part of parts) leavesOf(part, leaves, around)
    around.delete(value)
  }
  return leaves
}
