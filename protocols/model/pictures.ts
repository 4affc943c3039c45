/** Figures for `picture`, which draws the states of a protocol beside its traces. */
import type { StateValue } from 'xstate'
import type { EnvelopeView } from './properties.js'

/** An element of a figure: a node of the protocol, or any other object with an `id`. */
export interface Shown {
  /** Label of the element. */
  readonly id: string
  /** False for a node that is down. */
  readonly up?: boolean
  /** State of the machine, if this is a node. */
  readonly value?: StateValue
}

/** A figure as data. The functions of {@link FigureKinds} make figures. */
export type Figure =
  | { readonly kind: 'ring'; readonly rows: readonly FigureRow[]; readonly messages: readonly EnvelopeView[] }
  | { readonly kind: 'table' | 'boxes' | 'queue' | 'log'; readonly rows: readonly FigureRow[] }

/** One element of a figure, with its values. */
export interface FigureRow {
  readonly shown: Shown
  /** The values. In a table, each names its column. */
  readonly cells: readonly { readonly value: unknown; readonly column?: string; readonly colour?: unknown }[]
  /** Length of a log's committed prefix; `undefined` if not specified. */
  readonly committed?: number
}

/** A picture of one state: a figure, or several with their titles. */
export type Picture = Figure | { readonly [title: string]: Figure }

/** The functions that make figures. `protocol({ picture })` passes them to its function. */
export interface FigureKinds {
  /**
   * A ring: the elements are placed in order on a circle, each with its state and a value.
   *
   * @param value returns the value of an element. Default: no value.
   * @param messages messages in flight, drawn as arrows. Default: none.
   * @example picture: ({ member, messages }, { ring }) => ring(member, ({ context }) => context.number, messages)
   */
  ring<T extends Shown>(things: readonly T[], value?: (thing: T) => unknown, messages?: readonly EnvelopeView[]): Figure
  /**
   * A table with a row for each element.
   *
   * @param row returns the cells of a row by the names of their columns
   * @example picture: ({ server }, { table }) => table(server, ({ context: { term, vote } }) => ({ term, vote }))
   */
  table<T extends Shown>(things: readonly T[], row: (thing: T) => { readonly [column: string]: unknown }): Figure
  /**
   * A box for each element, with the items that it has, such as the keys on a server.
   *
   * @example picture: ({ server }, { boxes }) => boxes(server, ({ context }) => context.keys)
   */
  boxes<T extends Shown, Item>(
    things: readonly T[],
    items: (thing: T) => Iterable<Item>,
    options?: ItemOptions<Item>,
  ): Figure
  /**
   * A queue for each element, head first.
   *
   * @example picture: ({ worker }, { queue }) => queue(worker, ({ context }) => context.jobs)
   */
  queue<T extends Shown, Item>(
    things: readonly T[],
    items: (thing: T) => Iterable<Item>,
    options?: ItemOptions<Item>,
  ): Figure
  /**
   * A log for each element, stacked and aligned by index.
   *
   * @example
   * picture: ({ server }, { log }) =>
   *   log(server, ({ context }) => context.log, {
   *     text: ({ value }) => value,
   *     colour: ({ term }) => term,
   *     committed: ({ context }) => context.commit,
   *   })
   */
  log<T extends Shown, Item>(
    things: readonly T[],
    entries: (thing: T) => Iterable<Item>,
    options?: ItemOptions<Item> & {
      /** Returns the length of the committed prefix. Later entries are drawn with a dashed border. */
      readonly committed?: (thing: T) => number
    },
  ): Figure
}

/** How a figure displays items. */
export interface ItemOptions<Item> {
  /** Returns the text of an item. Default: the item itself. */
  readonly text?: (item: Item) => unknown
  /** Returns a value that stands for a colour: items with the same value have the same colour. Default: no colours. */
  readonly colour?: (item: Item) => unknown
}

/** Implementation of {@link FigureKinds}. */
export const figureKinds: FigureKinds = {
  ring: (things, value, messages = []) => {
    // A function that only reads a key of the context gives the value its name.
    const column = /^[^>]*=>\s*(?:\w+\.)?context\.([\w.]+?)(?:\.length|\.size)?$/.exec(String(value))?.[1]
    const rows = rowsOf('ring', things, (thing) => [{ column, value: value?.(thing) }])
    return { kind: 'ring', rows, messages }
  },
  table: (things, row) => {
    const rows = rowsOf('table', things, (thing) => {
      const cells = row(thing)
      if (typeof cells !== 'object' || cells === null) fail('table', 'an object with the cells of a row')
      return Object.entries(cells).map(([column, value]) => ({ column, value }))
    })
    return { kind: 'table', rows }
  },
  boxes: (things, items, options) => ({
    kind: 'boxes',
    rows: rowsOf('boxes', things, cellsOf('boxes', items, options)),
  }),
  queue: (things, items, options) => ({
    kind: 'queue',
    rows: rowsOf('queue', things, cellsOf('queue', items, options)),
  }),
  log: (things, entries, options) => {
    const rows = rowsOf('log', things, cellsOf('log', entries, options))
    const committed = options?.committed
    return {
      kind: 'log',
      rows: committed ? rows.map((row, at) => ({ ...row, committed: committed(things[at]) })) : rows,
    }
  },
}

const cellsOf =
  <T, Item>(kind: Figure['kind'], items: (thing: T) => Iterable<Item>, { text, colour }: ItemOptions<Item> = {}) =>
  (thing: T): FigureRow['cells'] => {
    const found = items(thing)
    if (typeof found !== 'object' || !found?.[Symbol.iterator]) fail(kind, 'the list of items that a thing has')
    return Array.from(found, (item) => ({ value: text ? text(item) : item, ...(colour && { colour: colour(item) }) }))
  }

function rowsOf<T extends Shown>(
  kind: Figure['kind'],
  things: readonly T[],
  cells: (thing: T) => FigureRow['cells'],
): FigureRow[] {
  if (!Array.isArray(things)) fail(kind, 'a list of nodes as its first argument')
  return things.map((thing) => ({ shown: thing, cells: cells(thing) }))
}

function fail(kind: Figure['kind'], needed: string): never {
  const error = new TypeError(`${kind}(...) needs ${needed}, as in ${examples[kind]}`)
  // The stack begins where the author calls the function. Only V8 can do so.
  Error.captureStackTrace?.(error, figureKinds[kind])
  throw error
}

const examples: { readonly [Kind in Figure['kind']]: string } = {
  ring: 'ring(server)',
  table: 'table(server, ({ context }) => ({ term: context.term }))',
  boxes: 'boxes(server, ({ context }) => context.keys)',
  queue: 'queue(server, ({ context }) => context.jobs)',
  log: 'log(server, ({ context }) => context.log)',
}
