/**
 * An alarm is a key that only records a failure, as `hasGap` does: wherever the property reads it, a change violates the
 * property all alone. That it has no such change is the success, and no missing premise.
 */
import { distinctBy, getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { pure, tryBriefly } from '../../engine/confinement/index.js'
import type { Model } from '../../engine/semantics/index.js'
import { literalsOf } from './literals.js'
import { type Cell, type Change, isTable, isWithin, type Key, type Trials } from './trials.js'

export const valueAt = (context: unknown, path: readonly string[]): unknown =>
  path.reduce((owner, key) => Object(owner)[key], context)

export const firstStatesOf = (role: string, { nodes, localStates }: Model) =>
  nodes.flatMap((node, index) => (node.role === role && localStates.all.find((at) => at.node === index && at.up)) || [])

/** Does a value stand for "nothing so far"? An empty table does not, because it may be one that is only looked up. */
export const isBlank = (value: unknown): boolean =>
  typeof value === 'boolean' || !value || ((Array.isArray(value) || value instanceof Set) && [...value].length === 0)

/** A value that no property names. */
const other = 'raised'

/** A property that reaches a large constant has more literals than are worth trying. */
const maxLiterals = 100

/** The changes that are tried to give a key some value. */
type Spread = (key: Key, value: unknown) => Change[][]

export class Alarms {
  readonly #cells: readonly Cell[]
  readonly #others: ReadonlySet<string>
  readonly #sought = new Map<Key, unknown[]>()

  /** @param keys those that the property reads */
  constructor(
    readonly trials: Trials,
    readonly keys: readonly Key[],
  ) {
    const reads = trials.plain.flatMap((each) => each.reads)
    this.#cells = distinctBy(reads, ({ role, index, path }) => `${role} ${index} ${path}`)
    this.#others = new Set(trials.plain.flatMap(({ others }) => others))
  }

  /** Mutual exclusion survives the change of one node, agreement that of all, and a sum two that cancel out. */
  has(key: Key): boolean {
    return this.#isFailure(key, (key, value) => [...this.#singly(key, value), ...this.#jointly(key, value)])
  }

  /** Does a change at one node suffice for a violation? */
  hasAlone(key: Key): boolean {
    return this.#isFailure(key, this.#singly)
  }

  /** Does a condition become true by an item that the property forbids by name, as `errors.length > 0` does? */
  isMetByFailure(condition: (state: never) => boolean): boolean {
    const isMetWith = (changes: Change[]) =>
      this.trials.plain.some(({ sample }) =>
        unlessThrown(() => condition(this.trials.run(sample, changes).state as never)),
      )
    return this.keys
      .filter((key) => this.#isUnchanged(key))
      .some((key) => {
        const values = this.#soughtIn(key)
        return values.length > 0 && briefly(() => values.flatMap((value) => this.#singly(key, value)).some(isMetWith))
      })
  }

  #isFailure(key: Key, spread: Spread): boolean {
    const values = this.#nextValuesOf(key)
    const failsWith = (value: unknown) => this.#failsWith(key, spread(key, value))
    if (values.length > 0 && briefly(() => values.every(failsWith))) return true
    const sought = this.#soughtIn(key)
    return sought.length > 0 && briefly(() => sought.some(failsWith))
  }

  /** If the changed key makes the property read something new, it is a condition for that. */
  #failsWith(key: Key, attempts: readonly Change[][]): boolean {
    const isKnown = (read: Key) => isWithin(read, key) || this.#cells.some((cell) => isWithin(cell, read))
    let hasFailed = false
    for (const { sample } of this.trials.plain.filter(({ holds }) => holds))
      for (const changes of attempts) {
        const { holds, reads, others } = this.trials.run(sample, changes)
        if (!reads.some((read) => read.index === changes[0].index && isWithin(read, key))) continue
        if (holds !== false || !reads.every(isKnown) || !others.every((each) => this.#others.has(each))) return false
        hasFailed = true
      }
    return hasFailed
  }

  #first({ role, path }: Key): unknown {
    return valueAt(firstStatesOf(role, this.trials.model)[0].context, path)
  }

  #isUnchanged({ role, path }: Key): boolean {
    const { nodes, localStates } = this.trials.model
    const first = this.#first({ role, path })
    return localStates.all.every(({ node, context }) => nodes[node].role !== role || valueAt(context, path) === first)
  }

  /** The nodes at which the property reads a key. */
  #readersOf(key: Key): number[] {
    return [...new Set(this.#cells.filter((cell) => isWithin(cell, key)).map(({ index }) => index))]
  }

  readonly #singly: Spread = (key, value) =>
    this.#readersOf(key)
      .slice(0, 2)
      .map((index) => [{ ...key, index, value }])

  #jointly(key: Key, value: unknown): Change[][] {
    const everywhere = (of: Key, value: unknown) =>
      [...new Set([...this.#readersOf(of), ...firstStatesOf(of.role, this.trials.model).keys()])].map(
        (index): Change => ({ ...of, index, value }),
      )
    const [own, first] = [everywhere(key, value), this.#first(key)]
    const partners = this.keys.filter((each) => each !== key)
    const alike = partners.filter((each) => Object.is(this.#first(each), first))
    const offsets = [key, ...partners].flatMap((each) => {
      const start = this.#first(each)
      if (typeof start !== 'number' || typeof first !== 'number') return []
      return [start - 1, start + 1].flatMap((near) => everywhere(each, near).slice(each === key ? 1 : 0, 2))
    })
    return [own, ...alike.map((each) => [...own, ...everywhere(each, value)]), ...offsets.map((each) => [own[0], each])]
  }

  /** Values that stand for any first change of a key. Empty if none does, as for a list that has items. */
  #nextValuesOf(key: Key): unknown[] {
    const first = this.#first(key)
    if (typeof first === 'boolean') return [!first]
    if (typeof first === 'number') return first === 0 ? [1] : [first + 1, first - 1]
    if (!first) return [other]
    if (typeof first === 'string') return [other, ...this.#literals.filter((each) => isText(each) && each !== first)]
    if (!isEmpty(first)) return []
    const members = this.#cells.flatMap((cell) => (isWithin(cell, key) && cell.path[key.path.length]) || [])
    if (members.length === 0) return [filled(first, other, {})]
    const entries = members.map((member) => [member, true])
    return [...entries.map((entry) => [entry]), entries].map(Object.fromEntries)
  }

  /** The values with something that the property looks for: it fails with them, and not with similar ones. */
  #soughtIn(key: Key): unknown[] {
    const first = this.#first(key)
    const asItem = (literal: unknown) => filled(first, literal, literal)
    const asField = (literal: unknown) => filled(first, other, withOneField(literal))
    const isScalar = typeof first === 'string' || first === null || first === undefined
    const shapes = isScalar ? [(literal: unknown) => literal] : isEmpty(first) ? [asItem, asField] : []
    const failsWith = (value: unknown) => this.#failsWith(key, this.#singly(key, value))
    const similarTo = (literal: unknown) => (typeof literal === 'number' ? [literal - 1, literal + 1] : [other])
    const seek = (literals: readonly unknown[]) =>
      shapes.flatMap((shape) =>
        literals.filter((each) => failsWith(shape(each)) && !similarTo(each).map(shape).some(failsWith)).map(shape),
      )
    return getOrMake(this.#sought, key, () => {
      const literals = shapes.length > 0 ? this.#literals.filter((each) => isText(each) || !isScalar) : []
      return briefly(() => seek(literals)) || []
    })
  }

  #knownLiterals: unknown[] | undefined

  get #literals(): unknown[] {
    return (this.#knownLiterals ??= [...literalsOf(this.trials.property)]
      .filter((each) => isText(each) || typeof each === 'number')
      .slice(0, maxLiterals))
  }
}

const briefly = <T>(work: () => T): T | false => pure(() => tryBriefly(work)) ?? false

/** A store keeps a count as a text, such as `'2'`. */
const isText = (value: unknown): boolean => typeof value === 'string' && Number.isNaN(Number(value))

function isEmpty(value: unknown): boolean {
  if (value instanceof Set || value instanceof Map) return value.size === 0
  return (Array.isArray(value) || isTable(value)) && Object.keys(value).length === 0
}

/** An empty collection or table with one more item. */
function filled(empty: unknown, key: unknown, item: unknown): unknown {
  if (Array.isArray(empty)) return [item]
  if (empty instanceof Set) return new Set([item])
  return empty instanceof Map ? new Map([[key, item]]) : { [String(key)]: item }
}

/** An item whose first field that is read has the value. If another one is read, that value was only a condition. */
function withOneField(value: unknown): object {
  let field: string | symbol | undefined
  const get = (_: object, key: string | symbol): unknown => {
    if ((field ??= key) !== key) throw new Error('The item has no other field.')
    return value
  }
  return new Proxy({}, { get })
}
