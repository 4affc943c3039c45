/** Questions about the clauses of a statement. */
import type { CatalogTable } from './catalog.js'
import { contentOf, namesIn, nodesIn, type Tree, unsupported } from './syntax.js'

/** The items of FROM, without the joins between them. */
export const fromItemsOf = (list: Tree[]): Tree[] =>
  list.flatMap((item) => (item.JoinExpr ? fromItemsOf([item.JoinExpr.larg, item.JoinExpr.rarg]) : item))

function nameIfAny(item: Tree): string | undefined {
  const { alias, relname, functions } = contentOf(item)
  return alias?.aliasname ?? relname ?? namesIn(nodesIn(functions, 'FuncCall')[0]?.funcname ?? []).at(-1)
}

export const nameOfItem = (item: Tree): string => nameIfAny(item) ?? unsupported('an item of its FROM needs an alias.')

const columnsIn = (tree: Tree): string[][] => nodesIn(tree, 'ColumnRef').map(({ fields }) => namesIn(fields).reverse())

/** The columns that a condition compares with a constant, whatever else it asks for. */
export function fixedColumns(condition: Tree): string[] {
  if (condition?.BoolExpr?.boolop === 'AND_EXPR') return condition.BoolExpr.args.flatMap(fixedColumns)
  const { kind, name, lexpr, rexpr } = condition?.A_Expr ?? {}
  const isOne = kind === 'AEXPR_OP' || (kind === 'AEXPR_IN' && rexpr.List.items.length === 1)
  const isFixed = isOne && namesIn(name).join() === '=' && lexpr?.ColumnRef && columnsIn(rexpr).length === 0
  return isFixed ? [columnsIn(lexpr)[0][0]] : []
}

export const negationsIn = (tree: Tree): Tree[] =>
  nodesIn(tree, 'BoolExpr').filter(({ boolop }) => boolop === 'NOT_EXPR')

/** The outer columns on which an IN or an EXISTS depends. PostgreSQL may turn such a subquery into a join. */
export function correlatedColumns(condition: Tree, tableOf: (relation: Tree) => CatalogTable | undefined): string[] {
  const joinable = nodesIn(condition, 'SubLink').filter(({ subLinkType }) => /^(ANY|EXISTS)_/.test(subLinkType))
  return joinable.flatMap(({ testexpr, subselect }) => {
    const items = fromItemsOf(nodesIn(subselect, 'fromClause').flat())
    const own = items.flatMap(({ RangeVar }) => (RangeVar && tableOf(RangeVar)?.columns) || [])
    const isInner = ([column, item]: string[]): boolean =>
      item ? items.some((each) => nameIfAny(each) === item) : own.some(({ name }) => name === column)
    return [...columnsIn(testexpr), ...columnsIn(subselect).filter((each) => !isInner(each))].map(([column]) => column)
  })
}

/** Tells whether a write may give a column its default. */
export function defaultedColumns(kind: string, body: Tree, table: CatalogTable): (column: string) => boolean {
  const targets: Tree[] = (body.cols ?? body.targetList ?? []).map(contentOf)
  if (kind !== 'insert')
    return (column) => targets.some((each) => each.name === column && nodesIn(each, 'SetToDefault').length > 0)
  const rows: Tree[] | undefined = body.selectStmt?.SelectStmt.valuesLists
  const names = (body.cols ? targets : rows ? table.columns : []).map(({ name }) => name)
  return (column) => {
    const values = rows?.map(({ List }) => List.items[names.indexOf(column)])
    return values ? values.some((value) => !value || value.SetToDefault) : !names.includes(column)
  }
}
