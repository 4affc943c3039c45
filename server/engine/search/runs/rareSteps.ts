import { getOrMake } from '../../../common/util/collections.js'
import { isPlainObject } from '../../code/objects.js'
import { keysIn } from '../../confinement/index.js'
import { mixPair } from '../../interning/index.js'
import type { Random } from '../random.js'
import type { World } from './world/world.js'

/** The maximum number of context fields that are compared, and of items per list. */
const comparisonLimits = { fields: 24, items: 16 }
/** Up to this many distinct strings of a field count as modes, such as `leader`. Further strings count as data. */
const maxModes = 8

/** Bit flags for the result of comparing two values. */
const [less, more, different] = [1, 2, 4]

/** A snapshot of a value, which its node may later mutate in place. A list is summarised by its items' hashes. */
type ValueSummary = number | string | boolean | undefined | readonly number[]

interface StepFeature<Place> {
  /** How often the feature was seen, plus a penalty for each run that resumed from the feature. */
  count: number
  depth: number
  place: Place
}

/**
 * Remembers where runs took unusual steps, so that later runs can resume from there (Ecoffet, Huizinga, Lehman,
 * Stanley, Clune, "First return, then explore", Nature 2021).
 *
 * Raw values are no measure of novelty, because every higher term is new. So a step's **feature** pairs how one field
 * of the node changed with how one field compares with the other nodes': for example, "a list got shorter, at the node
 * whose term is the highest".
 */
export class RareSteps<Place> {
  readonly #features = new Map<number, StepFeature<Place>>()
  /** The paths of the tracked context fields, taken from the first state. Field 0 is the machine's state value. */
  #paths: readonly (readonly string[])[] | undefined
  /** The latest summary of each field, indexed by node and then by field. */
  #summaries: ValueSummary[][] = []
  readonly #modesByField: ValueSummary[][] = []
  readonly #stateValueTexts = new Map<number, string>()
  readonly #stringIds = new Map<string, number>()

  constructor(readonly world: World) {}

  /** Takes a snapshot of the state from which a run starts or resumes. */
  begin(): void {
    const { nodes, envelopes } = this.world.model
    if (!this.#paths) {
      const paths = nodes.flatMap((_, node) => pathsIn(this.world.localOf(node).context, envelopes.ids))
      this.#paths = [...new Map(paths.map((path) => [path.join('.'), path])).values()].slice(0, comparisonLimits.fields)
    }
    this.#summaries = nodes.map((_, node) => this.#summariesOf(node))
  }

  /**
   * Counts the features of a node's latest step.
   *
   * @param placeOf returns the resume point; called only if this is the shortest run so far to some feature
   */
  recordStep(node: number, placeOf: () => Place): void {
    const [before, after] = [this.#summaries[node], this.#summariesOf(node)]
    const depth = this.world.moves.length
    let comparisons: number[] | undefined
    let place: Place | undefined
    this.#summaries[node] = after
    for (let changed = 0; changed < after.length; changed++) {
      const change = compareSummaries(after[changed], before[changed])
      if (change === 0) continue
      comparisons ??= after.map((_, field) => this.#comparisonWithPeers(node, field))
      for (let field = 0; field < after.length; field++) {
        const key = mixPair((changed * 8 + change) * 32 + field, comparisons[field]) >> 2
        const feature = this.#features.get(key)
        if (feature) feature.count++
        if (feature && feature.depth <= depth) continue
        place ??= placeOf()
        this.#features.set(key, { count: feature?.count ?? 1, depth, place })
      }
    }
  }

  /** Draws a resume point, favouring rare features: the probability is proportional to 1 / count². */
  draw(random: Random): Place | undefined {
    let sum = 0
    for (const { count } of this.#features.values()) sum += 1 / (count * count)
    let left = random.unit() * sum
    for (const feature of this.#features.values()) {
      left -= 1 / (feature.count * feature.count)
      if (left > 0) continue
      feature.count += 2
      return feature.place
    }
    return undefined
  }

  /** Encodes as bits how a node's field compares with the same field of other nodes, and the field's mode. */
  #comparisonWithPeers(node: number, field: number): number {
    const summaries = this.#summaries
    const value = summaries[node][field]
    let bits = 0
    for (let other = 0; other < summaries.length; other++)
      if (other !== node) bits |= 1 << compareSummaries(value, summaries[other][field])
    const isMode =
      typeof value === 'boolean' || (typeof value === 'string' && !this.world.model.envelopes.ids.includes(value))
    if (!isMode) return bits
    const modes = (this.#modesByField[field] ??= [])
    if (!modes.includes(value) && modes.length < maxModes) modes.push(value)
    return bits | ((modes.indexOf(value) + 1) << 8)
  }

  #summariesOf(node: number): ValueSummary[] {
    const { context, shape, chart } = this.world.localOf(node)
    const summaries: ValueSummary[] = [
      getOrMake(this.#stateValueTexts, shape.timeless, () => JSON.stringify(chart?.value ?? null)),
    ]
    for (const path of this.#paths!) summaries.push(this.#summaryOf(valueAt(context, path)))
    return summaries
  }

  #summaryOf(value: unknown): ValueSummary {
    if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean') return value
    if (typeof value !== 'object' || value === null) return undefined
    if (value instanceof Set || value instanceof Map) return value.size
    if (!Array.isArray(value)) return [this.#hashOf(value, 1)]
    const hashes: number[] = []
    for (let at = 0; at < value.length && at < comparisonLimits.items; at++) hashes.push(this.#hashOf(value[at], 1))
    return hashes
  }

  /** @param levels how many levels of nested objects to include */
  #hashOf(value: unknown, levels: number): number {
    if (typeof value === 'number' || typeof value === 'boolean') return Number(value) | 0
    if (typeof value === 'string') return getOrMake(this.#stringIds, value, () => this.#stringIds.size + 1)
    let hash = 0
    if (levels > 0 && isRecord(value))
      for (const key in value) hash = mixPair(hash, this.#hashOf(value[key], levels - 1))
    return Array.isArray(value) ? value.length : hash
  }
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && isPlainObject(value)

/** The paths of a context's fields. Nested objects are expanded one level, unless they are keyed by node id. */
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

const compareNumbers = (one: number, other: number): number => (one < other ? less : one > other ? more : 0)

/** Compares two summaries. A list that merely extends the other list is `more`, but not `different`. */
function compareSummaries(one: ValueSummary, other: ValueSummary): number {
  if (one === other) return 0
  if (typeof one === 'number' && typeof other === 'number') return compareNumbers(one, other)
  if (typeof one !== 'object' || typeof other !== 'object') return different
  let diverges = false
  for (let at = 0; at < one.length && at < other.length; at++) diverges ||= one[at] !== other[at]
  return compareNumbers(one.length, other.length) | (diverges ? different : 0)
}
