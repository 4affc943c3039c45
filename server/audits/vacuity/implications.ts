/** The premises inside a predicate. Its source shows where they are, and its instrumented copy whether they are met. */
import { type AnyFunction, syntaxOf } from '../../engine/code/functions.js'
import { isOfKernel } from '../../engine/code/originals.js'
import type { AnyNode } from '../../engine/code/syntax.js'
import { functionsReachedBy } from '../../engine/semantics/index.js'
import {
  type Callable,
  instrumenter,
  isOrdinary,
  rowsBelow,
  type SubExpression,
  subExpressionsOf,
} from '../../engine/traces/index.js'

/** The operand number `index` of `count`, in the conjunction that is the sub-expression `of`. */
export interface Conjunct {
  readonly of: number
  readonly index: number
  readonly count: number
}

export type Condition = (state: never) => boolean

export interface NamedCondition {
  readonly text: string
  readonly conjunct?: Conjunct | undefined
  readonly condition: Condition
}

/** The conditions in `!p || q`, `a !== b || q`, `list.every(q)`, `p ? q : true` and `if (p) return q`. Empty outside a notebook. */
export function implications(predicate: Condition): NamedCondition[] {
  const rows: SubExpression[] = []
  const own = inlined([predicate], -1, rows)
  if (!own) return []
  const when = (at: number, text: string, isMet: IsMet): NamedCondition => ({
    text,
    condition: sometimes(own, isMet),
    conjunct: conjunctAt(rows, at),
  })
  return [
    ...choicesIn(rows).map(({ test, demands }) => {
      const { text, isInequality = false } = rows[test]
      const isMet: IsMet = (row, value) => (row === test ? Boolean(value) !== isInequality : demands.includes(row))
      return when(test, isInequality ? asEquality(text) : text, isMet)
    }),
    ...rows.flatMap(({ kind, text, owner }, call) =>
      kind === 'every' && owner < 0 && rows.some((each) => each.owner === call)
        ? when(call, `${text.split(/\s*\.every\(/)[0]} has an item`, (row) => rows[row].owner === call)
        : [],
    ),
    ...countedIn(rows).map((list) =>
      when(list, `${rows[list].text} has an item`, (row, value) => row === list && Object(value).length > 0),
    ),
  ]
}

const asEquality = (text: string): string => (text.split('!=').length === 2 ? text.replace('!=', '==') : `!(${text})`)

/** Source text of the result of a function, if it has only one. */
export function resultTextOf(condition: Condition): string | undefined {
  const results = tableOf(condition)?.rows.filter(({ result, owner }) => result && owner < 0) ?? []
  return results.length === 1 ? results[0].text : undefined
}

/** Only a kernel knows that the running code has the shape in which it was written. A bundler may have changed it. */
function tableOf(code: AnyFunction): ReturnType<typeof subExpressionsOf> | undefined {
  const root = isOfKernel(code) ? syntaxOf(code) : undefined
  return isOrdinary(root) ? subExpressionsOf(code, root) : undefined
}

/** A function whose sub-expressions are among the rows of a predicate. */
interface Inlined {
  readonly code: AnyFunction
  readonly rowOf: (node: AnyNode) => number | undefined
  /** By the row of the call that names them. */
  readonly callbacks: ReadonlyMap<number | undefined, Inlined>
}

/**
 * Adds the rows of a function, as if the callbacks that it names were written in place.
 * @param path the function, and those whose callback it is
 */
function inlined(path: readonly AnyFunction[], call: number, rows: SubExpression[]): Inlined | undefined {
  const [code] = path
  const [table, first] = [tableOf(code), rows.length]
  if (!table) return undefined
  rows.push(...rowsBelow(table.rows, call, first))
  const helpers = table.rows.some(({ callback }) => callback) ? functionsReachedBy([code]) : []
  const callbacks = new Map<number, Inlined>()
  for (const [index, { callback }] of table.rows.entries()) {
    const helper = helpers.find((each) => each.name === callback && !path.includes(each))
    const inner = helper && inlined([helper, ...path], first + index, rows)
    if (inner) callbacks.set(first + index, inner)
  }
  return { code, callbacks, rowOf: (node) => (table.indexes.has(node) ? first + table.indexes.get(node)! : undefined) }
}

/** A result of a function, or a branch of `?:`, where a literal has no row. */
type Branch = number | boolean

/**
 * The choices between `true` and a demand, whether `||`, `?:` or `if` makes them: those of the function, of a callback of
 * `every`, of an operand of `&&` and of a constant. A choice that may give `false` tests something without that demand.
 *
 * The premise is only the first test, without its negations. A later one may be what the protocol prevents, as in
 * `!isTake || !stays(from) || !stays(to)`.
 */
function choicesIn(rows: readonly SubExpression[]): { test: number; demands: number[] }[] {
  const all = [...rows.keys()]
  const partsOf = (row: number, slot?: string) =>
    all.filter((each) => rows[each].parent === row && rows[each].slot === slot)
  const branchesOf = (row: number): Branch[] => {
    const { kind, text, isTrue } = rows[row]
    if (kind === 'or') return [true, ...partsOf(row).slice(1).flatMap(branchesOf)]
    if (!isTrue) return [text === 'true' || (text !== 'false' && row)]
    const parts = partsOf(row, 'branch')
    const inner = parts.flatMap(branchesOf)
    if (parts.length === 2) return inner
    if (parts.length === 0 || !isTrue.includes(true)) return [false]
    return isTrue[0] ? [true, ...inner] : [...inner, true]
  }
  const firstTestOf = (row: number | undefined): number | undefined => {
    const kind = rows[row!]?.kind
    if (kind === 'if') return firstTestOf(partsOf(row!, 'condition')[0])
    return kind === 'or' || kind === 'not' ? firstTestOf(partsOf(row!)[0]) : row
  }
  // In the callback of another method, `true` need not mean that all is well.
  const results = all.filter((row) => rows[row].result && (rows[rows[row].owner]?.kind ?? 'every') === 'every')
  const isOperand = (row: number) =>
    rows[rows[row].parent]?.kind === 'and' || rows.some((each) => each.declared === row)
  const operands = all.filter((row) => /^(if|or)$/.test(rows[row].kind) && isOperand(row))
  const choices = [...Map.groupBy(results, (row) => rows[row].owner).values(), ...operands.map((row) => [row])]
  return choices.flatMap((roots) => {
    const branches = roots.flatMap(branchesOf)
    const demands = branches.filter((each) => typeof each === 'number')
    if (demands.length === 0 || !branches.includes(true) || branches.includes(false)) return []
    const test = firstTestOf(roots.length > 1 ? partsOf(rows[roots[0]].owner, 'condition')[0] : roots[0])
    return test === undefined ? [] : { test, demands }
  })
}

/** The operand of the outermost `&&` that contains a sub-expression. */
function conjunctAt(rows: readonly SubExpression[], row: number): Conjunct | undefined {
  const chain = [row]
  for (let at = row; at >= 0; chain.unshift(at)) at = rows[at].parent >= 0 ? rows[at].parent : rows[at].owner
  const of = chain.slice(0, -1).find((at) => rows[at]?.kind === 'and')
  if (of === undefined) return undefined
  const operandsOf = (at: number): number[] =>
    rows[at].kind === 'and' ? [...rows.keys()].filter((each) => rows[each].parent === at).flatMap(operandsOf) : [at]
  const operands = operandsOf(of)
  return { of, index: operands.findIndex((each) => chain.includes(each)), count: operands.length }
}

/** The filters in `filter(p).length <= 1`, where one item is allowed. States are left to `ingredientsOf`. */
const countedIn = (rows: readonly SubExpression[]): number[] =>
  rows.flatMap(({ parent, declared }, row) => {
    const { kind, text } = rows[declared ?? row]
    const rest = rows[rows[parent]?.parent]?.text.replace(rows[row].text, '') ?? ''
    const isBounded = /^ ?\.length (<= [1-9]|< [2-9]|< \d\d)\d*$/.test(rest)
    const code = [text, ...rows.flatMap((each) => (each.owner === (declared ?? row) ? each.text : []))]
    return kind === 'filter' && isBounded && !/\.(matches|hasTag)\(/.test(String(code)) ? (declared ?? row) : []
  })

type IsMet = (row: number, value: unknown) => boolean

/** Builds a condition that is true if some sub-expression meets a test at least once during a call. */
function sometimes(predicate: Inlined, isMet: IsMet): Condition {
  let isTrue = false
  const copy = copyOf(predicate, (row, value) => {
    isTrue ||= isMet(row, value)
  })
  return (state) => {
    isTrue = false
    copy?.(state)
    // Without a copy, nothing shows that the premise is missing.
    return isTrue || !copy
  }
}

function copyOf(
  { code, rowOf, callbacks }: Inlined,
  note: (row: number, value: unknown) => void,
): Callable | undefined {
  const copies = new Map([...callbacks].map(([call, callback]) => [call, copyOf(callback, note)]))
  return instrumenter({
    value(node, value) {
      const row = rowOf(node)
      if (row !== undefined) note(row, value)
    },
    helper: (call, helper) => (callbacks.get(rowOf(call))?.code === helper ? copies.get(rowOf(call)) : undefined),
  })(code)
}
