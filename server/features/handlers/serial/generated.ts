/** Distinguishes generated ids and sequence numbers from other data. What it does not recognise must be equal. */
import type { NumberedColumns } from '../../../../protocols/model/roles/asyncRoles.js'
import { distinctRandom, generateId, type Model } from '../../../engine/semantics/index.js'
import { compound, constant, type Leaves, type Term, variable } from './terms.js'

/** A run that overlaps another may make more ids than any serial one, as when it tries again. */
const spareIds = 32
/** Number of a node's distinct random numbers that are recognised as ids. */
const randomIds = 64
/** A shorter text may be part of another by chance. */
const minIdChars = 6

/** The ids that the nodes of a model have made or may make next, in each common spelling. */
export class GeneratedIds {
  /** The id for each spelling, and the name of that spelling. */
  readonly #spellings = new Map<string, readonly [id: string, spelling: number]>()
  readonly #lengths: readonly number[]

  constructor({ nodes, protocol }: Model) {
    for (const [node, { stepper, role }] of nodes.entries()) {
      const { formats = [], maxCount = 0 } = stepper.generatedIds ?? {}
      for (const format of formats)
        for (let count = 1; count <= 2 * maxCount + spareIds; count++) this.#add(generateId(format, node, count, 0))
      if (protocol.nodes[role].random !== 'distinct') continue
      for (let count = 0; count <= randomIds; count++) this.#addRandom(distinctRandom(node, count))
    }
    this.#lengths = [...new Set([...this.#spellings.keys()].map(({ length }) => length))].sort((a, b) => b - a)
  }

  #add(id: string): void {
    const encoded = /^([\da-f]{2})+$/.test(id) ? (['base64', 'base64url'] as const) : []
    const spellings = [id, id.toUpperCase(), id.replaceAll('-', ''), id.slice(0, 8)]
    for (const [at, text] of [...spellings, ...encoded.map((to) => Buffer.from(id, 'hex').toString(to))].entries())
      if (text.length >= minIdChars && !this.#spellings.has(text)) this.#spellings.set(text, [id, at])
  }

  /** As in `Math.random().toString(36).slice(2, 10)`. */
  #addRandom(random: number): void {
    for (const radix of [10, 16, 36]) {
      const digits = random.toString(radix).slice(2)
      // Decimal digits are common in other data.
      for (let length = radix === 10 ? 2 * minIdChars : minIdChars; length <= digits.length; length++)
        this.#spellings.set(digits.slice(0, length), [String(random), radix])
    }
  }

  /** @param rest makes the term of a part without ids */
  split(text: string, rest: (text: string) => Term): Term {
    for (let at = 0; at < text.length; at++) {
      for (const length of this.#lengths) {
        const [value, spelling] = this.#spellings.get(text.slice(at, at + length)) ?? []
        if (value === undefined) continue
        const [before, after] = [rest(text.slice(0, at)), this.split(text.slice(at + length), rest)]
        return compound([before, constant(`spelling ${spelling}`), variable({ domain: 'id', value }), after])
      }
    }
    return rest(text)
  }
}

/** A sequence in one state. */
export interface Sequence extends NumberedColumns {
  readonly node: string
  /** It has given out the numbers above `first`, up to `last`. */
  readonly first: number
  readonly last: number
  /** The numbers that its rows have. */
  readonly held: readonly string[]
}

/** `order_items`, `orderItem` and `OrderItems` are one name. */
const stemOf = (name: string): string =>
  name
    .toLowerCase()
    .replace(/^.*\./, '')
    .replace(/[^a-z]|(ies|y|e?s|e)$/g, '')

const domainOf = ({ node, sequence }: Sequence): string => `${node} ${sequence}`

const hasGiven = ({ first, last }: Sequence, digits: string): boolean =>
  first < Number(digits) && Number(digits) <= last

/**
 * A number counts as one of a sequence only where a schema or a name says so, because renaming a counter would hide a
 * lost update: in its column and the foreign keys to it, under a key such as `orderId`, and in a text such as `order:7`.
 * Under the key `id`, and as a whole result, it may be the id of any row that exists.
 */
export function leavesWith(ids: GeneratedIds, sequences: readonly Sequence[]): Leaves {
  const stem = ({ columns: [[table]] }: Sequence) => stemOf(table)
  const longestFirst = sequences.filter(stem).sort((a, b) => stem(b).length - stem(a).length)
  const named = (name: string) => longestFirst.find((each) => stemOf(name).endsWith(stem(each)))
  const numberOf = (sequence: Sequence | undefined, value: string): Term =>
    sequence && hasGiven(sequence, value) ? variable({ domain: domainOf(sequence), value }) : constant(value)
  const inText = (text: string): Term => {
    const [, before, name, value, after] = /^(.*?([a-z_]+)[:/#_ -]+)(\d+)\b(.*)$/is.exec(text) ?? []
    return value ? compound([constant(before), numberOf(named(name), value), inText(after)]) : constant(text)
  }
  return (leaf, path) => {
    const value = String(leaf)
    if (!/^\d+$/.test(value)) return ids.split(value, sequences.length > 0 ? inText : constant)
    const [node, key, table, column] = path
    const isCell = key === 'tables' && path.length === 4
    const owner = sequences.find(
      (each) => isCell && each.node === node && each.columns.some((at) => at[0] === table && at[1] === column),
    )
    if (owner) return numberOf(owner, value)
    const name = /^(.+?)(_ids?|Ids?|IDs?)$/.exec(path.at(-1) ?? '')?.[1]
    if (name && named(name)) return numberOf(named(name), value)
    const mayBeId = !isCell && (/^ids?$/.test(path.at(-1) ?? '') || (key === '$ends' && path.length === 3))
    if (!mayBeId || sequences.length === 0) return constant(value)
    const candidates = sequences.filter((each) => hasGiven(each, value) && each.held.includes(value)).map(domainOf)
    return variable({ place: path.slice(1).join(), candidates, value })
  }
}
