/** The display of a value that is no report: a machine, a string, a table or nested data. Plain JSON. */
import type { StateOutline } from './outline.js'

/** A value without parts, or one whose parts are not shown. */
export interface Atom {
  /** `summary` stands for a larger thing, as in `[Machine door]`. */
  readonly kind: 'string' | 'number' | 'literal' | 'summary'
  /** The value as it is written in a program. */
  readonly text: string
  /** A string without its quotes and escapes. */
  readonly plain?: string
}

/** An object, an array, a Map or a Set. */
export interface Compound {
  readonly kind: 'object' | 'array' | 'map' | 'set'
  /** What stands before the bracket: the name of a class, or `Map(3)`. */
  readonly label?: string
  readonly entries: readonly Entry[]
  /** Number of further entries. */
  readonly omitted: number
}

export interface Entry {
  /** The items of an array or a Set have no key. */
  readonly key?: Atom
  readonly value: Datum
}

/** A bounded copy of a value. */
export type Datum = Atom | Compound

export const isCompound = (datum: Datum): datum is Compound => 'entries' in datum

export interface Column {
  readonly title: string
  readonly isNumeric: boolean
}

export interface DisplayedTable {
  readonly columns: readonly Column[]
  /** True if the first column has the keys under which the records are stored. */
  readonly isKeyed: boolean
  /** A cell is `null` if its record lacks the key. */
  readonly rows: readonly (readonly (Datum | null)[])[]
  /** Number of further rows. */
  readonly omitted: number
}

export type Form =
  | { readonly form: 'text'; readonly text: string }
  | { readonly form: 'machine'; readonly name: string; readonly outline: StateOutline }
  | ({ readonly form: 'table' } & DisplayedTable)
  | { readonly form: 'tree'; readonly root: Compound }

/** Its `text` is for viewers without our renderer. */
export type Display = Form & { readonly text: string }

export interface ValueOutput {
  readonly type: 'value'
  /** The value in JavaScript's notation, for programs. */
  readonly text: string
  /** What a reader sees. A small value has no display, and is shown as its `text`. */
  readonly display?: Display
}

/** A value with a display, as the renderer gets it. */
export interface DisplayedValue extends Required<ValueOutput> {
  readonly version: 1
}

export const valueMime = 'application/vnd.protocol-notebook.value+json'

export const displayed = ({ text, display }: ValueOutput): DisplayedValue | undefined =>
  display && { type: 'value', version: 1, text, display }
