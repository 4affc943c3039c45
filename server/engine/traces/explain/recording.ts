/**
 * Runs the instrumented copy of a function, and records the values of its expressions and of those in the functions
 * that it calls.
 */

import { shortened } from '../../../common/util/amounts.js'
import { appendTo, getOrMake } from '../../../common/util/collections.js'
import { codeText, itemText } from '../../../common/wording/values.js'
import { type AnyFunction, isNative, sourceOf, syntaxOf } from '../../code/functions.js'
import { type AnyNode, descendantsOf } from '../../code/syntax.js'
import { type Callable, type FunctionSyntax, instrumenter, isUsers } from '../rules/instrumenter.js'
import { rowsBelow, type SubExpression, type SubExpressions, subExpressionsOf } from './subExpressions.js'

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
  /** In the order of their last evaluation. */
  readonly values: Map<number, Recorded>
  /** Recorded invocations of other functions, keyed by the index of the call expression in `Recording.rows`. */
  readonly within: Map<number, Frame[]>
  /** Returned value. Absent if the function threw. */
  returned?: unknown
}

/** Calls beyond these limits are not recorded. */
const maxCallDepth = 20
const maxRows = 500

/** A function that reports its values. `root` is the syntax of `code`, or of a function in it. */
interface Opened {
  readonly code: AnyFunction
  readonly root: FunctionSyntax
  readonly copy: Callable
}

/** A function that is running. Its sub-expressions begin at index `first` of `Recording.rows`. */
interface Scope extends SubExpressions {
  readonly code: AnyFunction
  readonly first: number
}

export class Recording {
  readonly rows: SubExpression[] = []
  /** Source text of calls to functions that are not instrumented. */
  readonly unfollowed = new Set<string>()
  readonly #tables = new Map<AnyNode, SubExpressions>()
  /** Index in `rows` of a called function's first sub-expression, by the call's index and the function's source. */
  readonly #firsts = new Map<string, number>()
  /** The functions that copies have created. */
  readonly #literals = new WeakMap<AnyFunction, Opened>()
  readonly #predicate: Opened | undefined
  #scope!: Scope
  #frame!: Frame
  #depth = 0

  readonly #copyOf = instrumenter({
    begin: (node) => {
      if (!this.#frame.values.has(this.#rowOf(node))) return
      for (const row of descendantsOf(node).map(this.#rowOf)) {
        this.#frame.values.delete(row)
        this.#frame.within.delete(row)
      }
    },
    value: (node, value) => {
      const row = this.#rowOf(node)
      if (row < 0) return
      const { values } = this.#frame
      values.delete(row)
      values.set(row, { text: shownValue(value), truth: Boolean(value), isTruth: typeof value === 'boolean' })
    },
    literal: (root, copy) => {
      const [scope, call] = [this.#scope, this.#rowOf(root)]
      const callback: Callable = (...given) => this.#inFrame(call, scope, labelOf(given), () => copy(...given))
      this.#literals.set(callback, { code: scope.code, root, copy })
      return callback
    },
    helper: (node, helper, isCallback) => {
      const call = this.#rowOf(node)
      if (call < 0 || (!isCallback && this.rows[call].kind !== 'call') || isNative(helper)) return undefined
      const opened = this.#depth < maxCallDepth ? this.#opened(helper) : undefined
      const scope = opened && this.#scopeOf(opened, call)
      if (scope)
        return (...given) =>
          this.#inFrame(call, scope, isCallback ? labelOf(given) : undefined, () => opened.copy(...given))
      const { text } = this.rows[call]
      this.unfollowed.add(isCallback ? `${helper.name || 'a function'} in ${text}` : text)
      return undefined
    },
  })

  constructor(predicate: AnyFunction) {
    this.#predicate = this.#opened(predicate)
  }

  /**
   * Records the values in one state.
   * @returns `undefined` if the function cannot be instrumented
   * @throws any error that the function throws
   */
  run(given: readonly unknown[]): Frame | undefined {
    if (!this.#predicate) return undefined
    const frame = frameOf(undefined)
    this.#scope = this.#scopeOf(this.#predicate, -1)!
    this.#frame = frame
    frame.returned = this.#predicate.copy(...given)
    return frame
  }

  /** Indices of all sub-expressions in source order, each before the expressions nested in it. */
  inOrder(): number[] {
    const children = Map.groupBy(this.rows.keys(), (row) => this.rows[row].parent)
    const below = (row: number): number[] => (children.get(row) ?? []).flatMap((child) => [child, ...below(child)])
    return below(-1)
  }

  /** -1 if the running function has no row for the node. */
  #rowOf = (node: AnyNode): number => {
    const index = this.#scope.indexes.get(node)
    return index === undefined ? -1 : this.#scope.first + index
  }

  #opened(code: AnyFunction): Opened | undefined {
    if (this.#literals.has(code)) return this.#literals.get(code)
    const copy = isUsers(code) && this.#copyOf(code)
    return copy ? { code, root: syntaxOf(code) as FunctionSyntax, copy } : undefined
  }

  /** The closures of one function share their rows. */
  #scopeOf({ code, root }: Opened, call: number): Scope | undefined {
    const table = getOrMake(this.#tables, root, () => subExpressionsOf(code, root))
    const key = `${call} ${root.start} ${table.rows.length} ${sourceOf(code)}`
    if (!this.#firsts.has(key)) {
      if (this.rows.length > maxRows) return undefined
      this.#firsts.set(key, this.rows.length)
      this.rows.push(...rowsBelow(table.rows, call, this.rows.length))
    }
    return { ...table, code, first: this.#firsts.get(key)! }
  }

  #inFrame(call: number, scope: Scope, label: string | undefined, run: () => unknown): unknown {
    const [outerFrame, outerScope] = [this.#frame, this.#scope]
    const frame = frameOf(label)
    appendTo(outerFrame.within, call, frame)
    this.#frame = frame
    this.#scope = scope
    this.#depth++
    try {
      frame.returned = run()
      return frame.returned
    } finally {
      this.#depth--
      this.#frame = outerFrame
      this.#scope = outerScope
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
