/**
 * Runs the instrumented copy of a function, and records the values of its expressions and of those in the functions
 * that it calls.
 */

import { shortened } from '../../../common/util/amounts.js'
import { appendTo } from '../../../common/util/collections.js'
import { codeText, itemText } from '../../../common/wording/values.js'
import { isFunction, isNative } from '../../code/functions.js'
import { type Instrumented, instrumentedOf, type SubExpression, type ValueReporter } from './instrumented.js'

/**
 * An expression of a property, or of a function that the property calls. `parent`, `owner` and `declared` are indices
 * into {@link Recording.rows}.
 */
export interface RecordedExpression extends SubExpression {
  readonly uri: string
}

/** Value of an expression in one run. */
export interface Recorded {
  readonly text: string
  readonly truth: boolean
  /** Is the value a boolean? */
  readonly isTruth: boolean
}

/** One run of a function: the property's function, a function that it calls, or a callback for one element. */
export interface Frame {
  /** Text of the element that a callback is called for. */
  readonly label: string | undefined
  readonly values: Map<number, Recorded>
  /** Recorded invocations of other functions, keyed by the index of the call expression in `Recording.rows`. */
  readonly within: Map<number, Frame[]>
  /** Returned value. Absent if the function threw. */
  returned?: unknown
}

/** Largest depth of nested calls. Calls at a greater depth are not recorded. */
const maxCallDepth = 20

export class Recording {
  readonly rows: RecordedExpression[] = []
  /** Source text of calls to functions that are not instrumented. */
  readonly unfollowed = new Set<string>()
  /**
   * Index in `rows` of a called function's first sub-expression, keyed by the call's index and then by the function.
   */
  readonly #bases = new Map<number, Map<Instrumented['rows'], number>>()
  #frame: Frame = frameOf(undefined)
  #depth = 0

  /** @param instrumented instrumented copy of the property's function */
  constructor(readonly instrumented: Instrumented) {
    this.#addRows(instrumented, -1, -1)
  }

  /** Records the values in one state. @throws any error that the function throws */
  run(given: readonly unknown[]): Frame {
    const frame = frameOf(undefined)
    this.#frame = frame
    frame.returned = this.instrumented.make(this.#reporter(0))(...(given as never[]))
    return frame
  }

  /** Indices of all sub-expressions in source order, each before the expressions nested in it. */
  inOrder(): number[] {
    const children = Map.groupBy(this.rows.keys(), (row) => this.rows[row].parent)
    const below = (row: number): number[] => (children.get(row) ?? []).flatMap((child) => [child, ...below(child)])
    return below(-1)
  }

  #addRows({ rows, uri }: Instrumented, parent: number, owner: number): number {
    const base = this.rows.length
    const moved = (row: number, outside: number) => (row < 0 ? outside : row + base)
    for (const row of rows) {
      this.rows.push({
        ...row,
        uri,
        parent: moved(row.parent, parent),
        owner: moved(row.owner, owner),
        ...(row.declared !== undefined && { declared: row.declared + base }),
      })
    }
    return base
  }

  #reporter(base: number): ValueReporter {
    const call = (row: number, called: unknown, given: readonly unknown[], label: string | undefined): unknown => {
      const instrumented = this.#depth < maxCallDepth ? instrumentedOf(called) : undefined
      if (!instrumented) {
        const { text, kind } = this.rows[row]
        const isOwn = isFunction(called) && !isNative(called)
        if (isOwn) this.unfollowed.add(kind === 'call' ? text : `${called.name || 'a function'} in ${text}`)
        return (called as (...given: readonly unknown[]) => unknown)(...given)
      }
      const known = this.#bases.get(row) ?? new Map<Instrumented['rows'], number>()
      const first = known.get(instrumented.rows) ?? this.#addRows(instrumented, row, row)
      this.#bases.set(row, known.set(instrumented.rows, first))
      const copy = instrumented.make(this.#reporter(first))
      return this.#inFrame(row, label, () => copy(...(given as never[])))
    }
    const report = <T>(row: number, value: T): T => {
      const recorded = { text: shownValue(value), truth: Boolean(value), isTruth: typeof value === 'boolean' }
      this.#frame.values.set(base + row, recorded)
      return value
    }
    return {
      v: report,
      c: (row, called, ...given) => report(row, call(base + row, called, given, undefined)),
      e:
        (row, called) =>
        (...given) =>
          this.#inFrame(base + row, labelOf(given), () => called(...(given as never[]))),
      n:
        (row, called) =>
        (...given) =>
          call(base + row, called, given, labelOf(given)),
    }
  }

  #inFrame(row: number, label: string | undefined, run: () => unknown): unknown {
    const outer = this.#frame
    const frame = frameOf(label)
    appendTo(outer.within, row, frame)
    this.#frame = frame
    this.#depth++
    try {
      frame.returned = run()
      return frame.returned
    } finally {
      this.#depth--
      this.#frame = outer
    }
  }
}

const frameOf = (label: string | undefined): Frame => ({ label, values: new Map(), within: new Map() })

// Short text of a value for a table. Nodes are shown by their ids.

const maxChars = 60
const maxDepth = 4

export const shownValue = (value: unknown): string => shortened(codeText(value, nameOf), maxChars)

/** The same for a sentence, where names go without quotes, as they do in the steps of a trace. */
export const toldValue = (value: unknown): string => shortened(codeText(value, nameOf, itemText), maxChars)

/** Text of the element that a callback is called for. In a `reduce` the element is the second argument. */
function labelOf(given: readonly unknown[]): string {
  // Callbacks get (element, index, array), (accumulator, element, index, array) in `reduce`, or (a, b) in `sort`.
  const isReduced = given.length === 4 && Array.isArray(given[3])
  return shownValue(isReduced ? given[1] : given[0])
}

const isNode = (value: object): value is { readonly id: string } =>
  'id' in value && 'matches' in value && 'context' in value && typeof value.id === 'string'

/** Abbreviates nodes to their ids, and deeply nested values to an ellipsis. */
function nameOf(value: object, depth: number): string | undefined {
  if (isNode(value)) return value.id
  if (depth > maxDepth) return '…'
  const areNodes =
    Array.isArray(value) && value.length > 0 && value.every((each) => Object(each) === each && isNode(each))
  return areNodes ? value.map(({ id }) => id).join(', ') : undefined
}
