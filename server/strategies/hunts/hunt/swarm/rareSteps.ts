import { getOrMake } from '../../../../common/wire/collections.js'
import { isPlainObject } from '../../../../engine/code/objects.js'
import { keysIn } from '../../../../engine/confinement/index.js'
import { mixPair } from '../../../../engine/interning/index.js'
import type { Random } from '../../../../engine/search/random.js'
import type { Model } from '../../../../engine/semantics/index.js'

/** Largest number of fields that are compared. */
const maxFields = 24
/** A field with at most this many texts is taken for a name of a mode, and not for data. */
const maxModes = 8

/** How a value relates to another, as bits. */
const [less, more, different] = [1, 2, 4]

interface Trait<Place> {
  /** How often a step has had it, and a run has begun there. */
  count: number
  depth: number
  place: Place
}

/**
 * Remembers where walks have taken unusual steps, so that others can go on from there (Ecoffet, Huizinga, Lehman,
 * Stanley, Clune, "First return, then explore", Nature 2021).
 *
 * Values cannot tell what is unusual, because each higher term is new. So a **trait** of a step is how one field of the
 * node has changed, together with how one field compares with those of the other nodes: for example, "a list has got
 * shorter, at a node whose number is the highest".
 */
export class RareSteps<Place> {
  readonly #traits = new Map<number, Trait<Place>>()
  /** Each reads a field from a local state. */
  readonly #fields: ((local: number) => unknown)[]
  readonly #modes: unknown[][]

  /** @param configuration of an initial state, whose contexts say which fields there are */
  constructor(
    readonly model: Model,
    configuration: Int32Array,
  ) {
    const { all } = model.localStates
    const paths = model.nodes.flatMap((_, node) => pathsIn(all[configuration[node]].context, model.envelopes.ids))
    const distinct = [...new Map(paths.map((path) => [path.join('.'), path])).values()].slice(0, maxFields)
    const states = new Map<number, string>()
    const stateOf = (local: number) =>
      getOrMake(states, all[local].shape.number, () => JSON.stringify(all[local].chart?.value ?? null))
    this.#fields = [stateOf, ...distinct.map((path) => (local: number) => valueAt(all[local].context, path))]
    this.#modes = this.#fields.map(() => [])
  }

  /**
   * Counts the traits of a step.
   *
   * @param before the node's local state before the step
   * @param configuration after the step
   * @param placeOf asked if no run has got to one of the traits in as few steps
   */
  meet(node: number, before: number, configuration: Int32Array, depth: number, placeOf: () => Place): void {
    const fields = this.#fields
    const values = fields.map((read) => read(configuration[node]))
    const standings = values.map((value, field) => this.#standing(field, value, node, configuration))
    let place: Place | undefined
    for (let changed = 0; changed < fields.length; changed++) {
      const change = relation(values[changed], fields[changed](before))
      if (change === 0) continue
      for (let field = 0; field < fields.length; field++) {
        const key = mixPair((changed * 8 + change) * 32 + field, standings[field]) >> 2
        const trait = this.#traits.get(key)
        if (trait) trait.count++
        if (trait && trait.depth <= depth) continue
        place ??= placeOf()
        this.#traits.set(key, { count: trait?.count ?? 1, depth, place })
      }
    }
  }

  /** Draws the place of a trait, the rarer the likelier. */
  draw(random: Random): Place | undefined {
    let sum = 0
    for (const { count } of this.#traits.values()) sum += 1 / (count * count)
    let left = random.unit() * sum
    for (const trait of this.#traits.values()) {
      left -= 1 / (trait.count * trait.count)
      if (left > 0) continue
      trait.count += 2
      return trait.place
    }
    return undefined
  }

  /** The relations of a node's value to those of the others, as bits, and its mode. */
  #standing(field: number, value: unknown, node: number, configuration: Int32Array): number {
    let bits = 0
    for (let other = 0; other < this.model.nodes.length; other++) {
      if (other !== node) bits |= 1 << relation(value, this.#fields[field](configuration[other]))
    }
    if (typeof value !== 'boolean' && (typeof value !== 'string' || this.model.envelopes.ids.includes(value)))
      return bits
    const modes = this.#modes[field]
    if (!modes.includes(value) && modes.length < maxModes) modes.push(value)
    return bits | ((modes.indexOf(value) + 1) << 8)
  }
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && isPlainObject(value)

/** The fields of a context. Those of an object in it count, unless it is a table with a row for each node. */
function pathsIn(context: object, ids: readonly string[]): string[][] {
  return keysIn(context).flatMap((key) => {
    const value = valueAt(context, [key])
    const inner = isRecord(value) ? keysIn(value) : []
    return inner.length === 0 || ids.includes(inner[0]) ? [[key]] : inner.map((each) => [key, each])
  })
}

function valueAt(context: object, path: readonly string[]): unknown {
  const value = (context as Record<string, unknown>)[path[0]]
  if (path.length === 1) return value
  return isRecord(value) ? value[path[1]] : undefined
}

const order = (one: number, other: number): number => (one < other ? less : one > other ? more : 0)

/** Values are canonical, so equal ones are identical. A list that only extends another is not `different`. */
function relation(one: unknown, other: unknown): number {
  if (one === other) return 0
  if (typeof one === 'number' && typeof other === 'number') return order(one, other)
  if (Array.isArray(one) && Array.isArray(other)) {
    const diverges = one.some((item, at) => at < other.length && item !== other[at])
    return order(one.length, other.length) | (diverges ? different : 0)
  }
  const isSized = (value: unknown) => value instanceof Set || value instanceof Map
  return isSized(one) && isSized(other) ? order(one.size, other.size) || different : different
}
