/** Reads from a statement which rows it looks for. */
import { type Draft, type Scalar, times } from '../draft.js'
import type { Json, Statement } from './runs.js'
import { type Column, cellOf, isNumeric, isTime, type Schema, valuesFor } from './schema.js'

interface Source {
  readonly table: string
  readonly alias: string
  readonly cells: Record<string, Scalar>
}

interface Place {
  readonly source: Source
  readonly column: Column
}

const partsIn = (tree: Json, key: string): Json[] =>
  typeof tree === 'object' && tree !== null
    ? Object.entries(tree).flatMap(([name, part]) =>
        name === 'lockedRels' ? [] : [...(name === key ? [part] : []), ...partsIn(part, key)],
      )
    : []

const namesIn = (list: Json[] = []): string[] => list.map((part) => part.String?.sval)

const mirrored: Record<string, string> = { '<': '>', '>': '<', '<=': '>=', '>=': '<=' }

const dayMs = 86_400_000

/** One row for each table that the statement reads, such that its conditions hold, as far as they are simple. */
export function lookupsOf({ tree, values }: Statement, schema: Schema, draft: Draft): Source[] {
  const changed = ['UpdateStmt', 'DeleteStmt'].flatMap((type) => partsIn(tree, type)).map(({ relation }) => relation)
  const sources = [...changed, ...partsIn(tree, 'RangeVar')].flatMap(
    ({ schemaname = 'public', relname, alias }): Source[] => {
      const table = schemaname === 'public' ? relname : `${schemaname}.${relname}`
      return schema.columnsOf(table).length > 0 ? [{ table, alias: alias?.aliasname ?? relname, cells: {} }] : []
    },
  )
  const links: [Place, Place][] = []

  /** Looks through casts, and functions such as `lower()`. */
  const core = (node: Json): Json => {
    const inner =
      node?.TypeCast?.arg ??
      node?.FuncCall?.args?.[0] ??
      node?.CoalesceExpr?.args[0] ??
      node?.A_ArrayExpr?.elements?.[0]
    return inner ? core(inner) : node
  }
  const placeOf = (node: Json): Place | undefined => {
    const [name, alias] = namesIn(core(node)?.ColumnRef?.fields).reverse()
    return sources
      .filter((source) => alias === undefined || source.alias === alias)
      .flatMap((source) =>
        schema.columnsOf(source.table).flatMap((column) => (column.name === name ? { source, column } : [])),
      )[0]
  }
  const valueIn = (node: Json): Scalar | undefined => {
    const { ParamRef: parameter, A_Const: constant, FuncCall, SQLValueFunction, A_Expr: sum } = core(node) ?? {}
    if (parameter) return values[parameter.number - 1]
    if (FuncCall || SQLValueFunction) return times.now
    if (sum) return valueIn(sum.lexpr)
    if (constant?.boolval) return Boolean(constant.boolval.boolval)
    return constant?.ival ? (constant.ival.ival ?? 0) : (constant?.sval?.sval ?? constant?.fval?.fval)
  }
  const set = (place: Place | undefined, value: Scalar | undefined): void => {
    if (place && value !== undefined && !(place.column.name in place.source.cells))
      place.source.cells[place.column.name] = cellOf(place.column, value)
  }
  const someValue = ({ column }: Place, except?: Scalar) =>
    valuesFor(column, draft).find((each) => each !== undefined && String(each) !== String(except)) as Scalar

  function compare(place: Place, operator: string, value: Scalar | undefined): void {
    const { column } = place
    if (value === undefined || value === null || column.isArray || /^json/.test(column.type)) return
    const direction = operator.startsWith('>') ? 1 : -1
    if (operator === '<>')
      set(place, column.default === null && !column.isRequired ? someValue(place, value) : undefined)
    else if (!(operator in mirrored)) set(place, /~~/.test(operator) ? String(value).replaceAll('%', '') : value)
    else if (isNumeric(column)) set(place, Number(value) + (operator.endsWith('=') ? 0 : direction))
    else if (isTime(column) && Date.parse(String(value).slice(0, 10)))
      set(place, new Date(Date.parse(String(value).slice(0, 10)) + direction * dayMs).toISOString().slice(0, 10))
  }

  function satisfy(node: Json): void {
    const { BoolExpr: logic, NullTest: test, BooleanTest: truth, A_Expr: comparison } = node
    if (logic?.boolop === 'NOT_EXPR') set(logic.args[0].ColumnRef && placeOf(logic.args[0]), false)
    else if (logic) for (const each of logic.boolop === 'OR_EXPR' ? logic.args.slice(0, 1) : logic.args) satisfy(each)
    else if (truth) set(placeOf(truth.arg), /^IS_(TRUE|NOT_FALSE)$/.test(truth.booltesttype))
    else if (test) {
      const place = placeOf(test.arg)
      if (test.nulltesttype === 'IS_NULL') set(place, null)
      else if (place && !place.column.isRequired) set(place, someValue(place))
    } else if (comparison) {
      const { kind, lexpr, rexpr } = comparison
      const operator = /BETWEEN/.test(kind) ? '>=' : (namesIn(comparison.name).at(-1) as string)
      const [left, right] = [placeOf(lexpr), placeOf(rexpr)]
      const value = valueIn(rexpr?.List?.items[0] ?? rexpr)
      const item = kind === 'AEXPR_OP_ANY' && typeof value === 'string' ? value.replace(/^\{"?|"?[,}].*$/g, '') : value
      if (left && right && operator === '=') links.push([left, right])
      else if (left && !right) compare(left, operator, item)
      else if (right && !left) compare(right, mirrored[operator] ?? operator, valueIn(lexpr))
    } else if (node.ColumnRef) set(placeOf(node), true)
  }

  for (const condition of [...partsIn(tree, 'whereClause'), ...partsIn(tree, 'quals')]) satisfy(condition)
  for (const pair of links) {
    const value = pair
      .map(({ source, column }) => source.cells[column.name])
      .find((each) => each !== undefined && each !== null)
    for (const place of pair) set(place, value ?? someValue(pair[0]))
  }
  // In an outer join, a null in a required column asks that there be no such row.
  const isWanted = ({ table, cells }: Source) =>
    !schema.columnsOf(table).some(({ name, isRequired }) => isRequired && cells[name] === null)
  return sources.filter(isWanted)
}
