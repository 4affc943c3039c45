/**
 * Instrumented copies of functions, which report the values of their sub-expressions. The notebook compiler emits one
 * beside each function, because only it sees the source. Functions of an ordinary program have none.
 */

import { getOrMake } from '../../../common/util/collections.js'

/** Kind of an expression, as far as it matters for an explanation. */
export type ExpressionKind =
  | 'and'
  | 'or'
  | 'not'
  | 'if'
  | 'compare'
  /** Call of a function that may be instrumented. */
  | 'call'
  /** Calls with a callback that runs for each element. */
  | 'some'
  | 'every'
  | 'find'
  | 'filter'
  | 'each'
  /** A name, or any other expression. */
  | 'value'

/** A sub-expression of a function. */
export interface SubExpression {
  readonly kind: ExpressionKind
  readonly text: string
  /** Start line, start column, end line and end column, counted from 0. */
  readonly at: readonly [number, number, number, number]
  /** Index of the enclosing sub-expression in the function's `rows`; -1 at the top level of the function. */
  readonly parent: number
  /** Index in the function's `rows` of the call whose callback contains this expression; -1 if there is none. */
  readonly owner: number
  /** For a part of an `if`: its condition or one of its branches. */
  readonly slot?: 'condition' | 'branch'
  /** Present if the expression is a result of the function, or of the `owner`'s callback. */
  readonly result?: true
  /** For a variable: the index of its initialiser in the function's `rows`. */
  readonly declared?: number
  /** For an `if`: whether each branch is the literal `true`. A literal has no row. */
  readonly isTrue?: readonly boolean[]
  /** For a call: the name of its callback, unless that is written in place. */
  readonly callback?: string
}

/**
 * Callbacks through which an instrumented function reports values. `row` is the index of one of its sub-expressions.
 */
export interface ValueReporter {
  /** Reports a value. */
  v<T>(row: number, value: T): T
  /** Wraps a callback that is written in place. */
  e(row: number, called: (...given: never[]) => unknown): (...given: unknown[]) => unknown
  /** Wraps a callback that is passed by its name. */
  n(row: number, called: unknown): (...given: unknown[]) => unknown
  /** Calls a function and reports the result. */
  c(row: number, called: unknown, ...given: unknown[]): unknown
}

/** Makes the copy of a function that reports to `reporter`. */
type Make = (reporter: ValueReporter) => (...given: never[]) => unknown

export interface Instrumented {
  readonly rows: readonly SubExpression[]
  readonly make: Make
  readonly uri: string
}

const copies = new WeakMap<object, { readonly rowsJson: string; readonly make: Make; readonly uri: string }>()
const parsed = new Map<string, readonly SubExpression[]>()
let known = false

/**
 * Registers instrumented copies. Compiled code calls this function.
 * @param uri URI of the cell or file that declares the functions
 */
export const registerInstrumented =
  (uri: string) =>
  <T extends object>(named: T, rowsJson: string, make: Make): T => {
    known = true
    copies.set(named, { rowsJson, make, uri })
    return named
  }

/** True if any function in this process is instrumented. */
export const isAnyInstrumented = (): boolean => known

export function instrumentedOf(called: unknown): Instrumented | undefined {
  const instrumented = typeof called === 'function' ? copies.get(called) : undefined
  if (!instrumented) return undefined
  const { rowsJson, make, uri } = instrumented
  const key = `${uri} ${rowsJson}`
  const rows = getOrMake(parsed, key, () => JSON.parse(rowsJson) as readonly SubExpression[])
  return { rows, make, uri }
}
