/** Judges the columns that the statements of a `rowStore` name, by all the rows that its tables ever have. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import type { ColumnUse, ValueType } from '../../../../protocols/model/roles/asyncRuntime.js'
import { nearest } from '../../../../protocols/model/validation/nearest.js'
import type { Untested } from '../../../common/report/untested.js'
import { getOrMake } from '../../../common/util/collections.js'
import { membersReadBy } from '../../../engine/confinement/outside/realClients.js'
import type { Substitutions } from '../../../engine/confinement/substitutions.js'

/** Data that may pass between threads. `stack` is that of the first statement with this use, or empty. */
export type PlacedUse = ColumnUse & { readonly stack: string }

/** A likely slip. A right program may do the same, so it is never refused. */
export interface ColumnFault {
  readonly message: string
  readonly stack: string
  /** Could an unseen row show that all is well? Otherwise a sample of the runs is enough to warn of it. */
  readonly needsAllRows: boolean
  /** Absent if the statement does what it says, even if that was not meant. */
  readonly untested?: Untested
}

/** By the records of a node, which last as long as its model. */
const noted = new WeakMap<Substitutions, Map<string, PlacedUse>>()

export const keyOfUse = ({ store, table, use, types, compared }: ColumnUse): string =>
  JSON.stringify([store, table, use, types, compared])

export function noteColumns(node: Substitutions, use: ColumnUse, isOfHandler: boolean): void {
  const key = keyOfUse(use)
  const usesOf = (each: Substitutions) => getOrMake(noted, each, () => new Map<string, PlacedUse>())
  const placed = usesOf(node).get(key) ?? { ...use, stack: (isOfHandler && new Error().stack) || '' }
  node.record((each) => getOrMake(usesOf(each), key, () => placed))
}

export const columnUsesOf = (
  nodes: readonly { readonly stepper: { readonly substitutions: Substitutions } }[],
): PlacedUse[] => nodes.flatMap(({ stepper }) => [...(noted.get(stepper.substitutions)?.values() ?? [])])

export const columnFaults = (uses: readonly PlacedUse[], protocol: Protocol): ColumnFault[] =>
  [...Map.groupBy(uses, ({ store, table }) => `${store} ${table}`).values()]
    .flatMap((ofTable) => new TableUses(ofTable, protocol).faults())
    .sort((one, other) => Number(one.needsAllRows) - Number(other.needsAllRows))

const plain = (name: string): string => name.replaceAll('_', '').toLowerCase()

/** Do the names differ only in case, in underscores, or in one letter of a longer word? */
function areAlike(column: string, other: string): boolean {
  const typos = column.length >= 4 && !/\d/.test(column) ? 1 : 0
  return column !== other && nearest(plain(column), [plain(other)], typos) !== undefined
}

const isText = (type: ValueType): boolean => type === 'string' || type === 'numeral' || type === 'date as text'

/** Each type with its text, which PostgreSQL converts. */
const convertible: readonly (readonly ValueType[])[] = [
  ['number', 'numeral'],
  ['date', 'date as text'],
]

const areComparable = (one: ValueType, other: ValueType): boolean =>
  one === other || [one, other].every(isText) || [one, other].every((type) => convertible[0].includes(type))

const typeTexts: Record<ValueType, string> = {
  null: 'null',
  string: 'a string',
  numeral: 'a number as text',
  'date as text': 'a date as text',
  number: 'a number',
  boolean: 'a boolean',
  date: 'a date',
  json: 'an object or a list',
}

const declareIt = 'declare it in the option `columns` of rowStore'

class TableUses {
  readonly #name: string

  constructor(
    readonly uses: readonly PlacedUse[],
    readonly protocol: Protocol,
  ) {
    this.#name = uses[0].table
  }

  /** In a table that stays empty, no name makes a difference. */
  faults(): ColumnFault[] {
    if (this.#all('initial', 'row').length === 0) return []
    return this.#columns(this.uses).flatMap(
      (column) => this.#wrapperFault(column) ?? this.#nameFault(column) ?? this.#typeFault(column) ?? [],
    )
  }

  #all(...kinds: ColumnUse['use'][]): PlacedUse[] {
    return this.uses.filter(({ use }) => kinds.includes(use))
  }

  #of(column: string, ...kinds: ColumnUse['use'][]): PlacedUse[] {
    return this.#all(...kinds).filter(({ types }) => Object.hasOwn(types, column))
  }

  #columns(uses: readonly PlacedUse[]): string[] {
    return [...new Set(uses.flatMap(({ types }) => Object.keys(types)))].sort()
  }

  /** A statement that misspells a column in its filter, too, matches no row, and so shows nothing. */
  #isGiven(column: string): boolean {
    return this.#of(column, 'initial', 'row', 'sets').some(({ compared }) => !compared?.includes(column))
  }

  #nameFault(column: string): ColumnFault | undefined {
    if (column === 'id' || this.#of(column, 'initial').length > 0) return undefined
    const given = this.#columns(this.uses).filter((each) => this.#isGiven(each))
    const beside = this.#columns(this.#of(column, 'sets'))
    const alike = this.#columns(this.uses).filter((other) => areAlike(column, other) && !beside.includes(other))
    if (given.includes(column)) {
      const meant = alike.find((other) => !this.#isOwnColumn(column, other, given.includes(other)))
      if (!meant) return undefined
      const message = `A statement sets ${this.#name}.${column}; did you mean "${meant}"? If it is a column of its own, ${declareIt}.`
      // One letter also separates `sentAt` from `sendAt`.
      const untested = plain(meant) === plain(column) ? this.#misused(column) : undefined
      return { message, stack: this.#of(column, 'sets')[0]?.stack ?? '', needsAllRows: false, untested }
    }
    const meant = alike.find((other) => given.includes(other))
    // A test for null is true of a column that is never set, as `deletedAt` is if nothing deletes.
    const [use] = this.#of(column, 'compares', ...(meant ? (['names'] as const) : []))
    if (!use) return undefined
    const message =
      `No row of ${this.#name} ever has the column "${column}"${meant ? `; did you mean "${meant}"?` : '.'} Its rows ` +
      `have ${given.join(', ')}. If it is optional, give it to an initial row as null, or ${declareIt}.`
    const untested = { kind: 'unknownColumn', name: `${this.#name}.${column}` } as const
    return { message, stack: use.stack, needsAllRows: !meant, untested }
  }

  /** Is a column that statements set more than a slip for one with a similar name? */
  #isOwnColumn(column: string, other: string, isOtherGiven: boolean): boolean {
    const isRequired = this.#of(column, 'row').length === this.#all('initial', 'row').length
    if (isRequired && isOtherGiven) return true
    return plain(column) !== plain(other) && (this.#of(column, 'compares').length > 0 || this.#isRead(column))
  }

  #isRead(column: string): boolean {
    const { nodes, properties } = this.protocol
    const handlers = Object.values(nodes).map(({ machine }) => asyncTraitsOf(machine)?.handler?.run)
    return membersReadBy([...handlers, properties]).has(column)
  }

  #typesOf(column: string, ...kinds: ColumnUse['use'][]): ValueType[] {
    return [...new Set(this.#of(column, ...kinds).map(({ types }) => types[column]))].filter((type) => type !== 'null')
  }

  #wrapperFault(column: string): ColumnFault | undefined {
    const [use] = this.#of(column, 'wraps')
    if (!use) return undefined
    const message =
      `A statement sets ${this.#name}.${column} to an object that looks like the syntax of Prisma, but the store takes ` +
      `it as a value. Pass the columns with their new values, or { increment: -1 }. If it is a value, ${declareIt} as 'json'.`
    return { message, stack: use.stack, needsAllRows: false, untested: this.#misused(column) }
  }

  #typeFault(column: string): ColumnFault | undefined {
    // Only an id gets into a row without a statement that sets it. An increment makes a number of anything.
    const held = this.#typesOf(column, 'initial', 'sets', ...(column === 'id' ? (['row'] as const) : []))
    const initial = this.#typesOf(column, 'initial')
    const fault = (use: PlacedUse, does: string, needsAllRows: boolean, untested?: Untested): ColumnFault => {
      const type = use.types[column]
      const others = held.filter((each) => each !== type).map((each) => typeTexts[each])
      const message =
        `${this.#name}.${column} holds ${others.sort().join(' or ')}, but a statement ${does} ${typeTexts[type]}. ` +
        `The store takes that as it is. Convert the value, or ${declareIt}.`
      return { message, stack: use.stack, needsAllRows, untested }
    }
    // PostgreSQL would convert such a value, whereas a column of mixed types keeps it.
    const pair = convertible.find((types) => held.length === 2 && types.every((type) => held.includes(type)))
    const stray = pair?.findLast((type) => !initial.includes(type))
    const setter = this.#of(column, 'sets').find(({ types }) => types[column] === stray)
    // Then the store itself may miss a row, or let a duplicate in.
    const isSearched = column === 'id' || this.#of(column, 'compares', 'names').length > 0
    if (setter) return fault(setter, 'sets it to', false, isSearched ? this.#misused(column) : undefined)
    const comparison = this.#of(column, 'compares').find(
      ({ types: { [column]: type } }) =>
        type !== 'null' && held.length > 0 && !held.some((each) => areComparable(each, type)),
    )
    return comparison && fault(comparison, 'uses it with', true, this.#misused(column))
  }

  #misused(column: string): Untested {
    return { kind: 'unknownColumn', name: `${this.#name}.${column}`, isMisused: true }
  }
}
