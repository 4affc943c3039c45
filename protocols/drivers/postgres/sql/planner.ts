/** Takes a statement apart into queries that PGlite can evaluate without locking or keeping anything. */
import { type Mode, modes, type Source } from '../../../library/stores/transactions/plan.js'
import type { CatalogTable } from './catalog.js'
import { type Database, type Query, scratchSchemaOf } from './database.js'
import { type Inspector, noUsage, writingTypes } from './inspection.js'
import type { Field } from './pglite.js'
import type { Insert, Plan, Scan, SqlPart } from './plan.js'
import { ownSchema } from './prelude.js'
import { correlatedColumns, defaultedColumns, fixedColumns, fromItemsOf, nameOfItem, negationsIn } from './shapes.js'
import {
  contentOf,
  identifier,
  namesIn,
  nodesIn,
  parseExpression,
  parseSelect,
  print,
  replace,
  type Tree,
  typeOf,
  unsupported,
} from './syntax.js'

const strengths: Record<string, Mode> = {
  LCS_FORKEYSHARE: modes.keyShare,
  LCS_FORSHARE: modes.share,
  LCS_FORNOKEYUPDATE: modes.noKeyUpdate,
  LCS_FORUPDATE: modes.update,
}

const statementTypes = ['SelectStmt', ...writingTypes]

const writes = (node: Tree): boolean => writingTypes.includes(typeOf(node))

const plainSelect = { limitOption: 'LIMIT_OPTION_DEFAULT', op: 'SETOP_NONE' }

/** A part, and the query that describes its result. A write has the new row before that. */
type Planned = readonly [part: SqlPart, fields: readonly Field[]]

export class Planner {
  readonly #database: Database
  readonly #parts: SqlPart[] = []
  /** The writing WITH queries that nothing reads, with the queries that they may refer to. */
  readonly #unread: [node: Tree, scope: Tree[]][] = []
  readonly #usage = noUsage()
  #types: string[] = []

  constructor(
    readonly inspector: Inspector,
    readonly tree: Tree,
  ) {
    this.#database = inspector.database
  }

  /** @param given the types of parameters that the client has fixed */
  plan(text: string, given: readonly number[]): Plan {
    const { tree } = this
    const { fields, oids } = this.#database.describe(text, given)
    if (nodesIn(tree, 'MergeStmt').length > 0) unsupported('it has MERGE. Use INSERT ... ON CONFLICT, or UPDATE.')
    if (nodesIn(tree, 'intoClause').length > 0) unsupported('it makes a table. Put that into the schema.')
    this.#types = [...oids.map((oid) => this.#database.nameOfType(oid)), 'jsonb', 'jsonb']
    this.#separateWithin(tree, [])
    const main = this.#parts.length
    if (writes(tree) || tree.SelectStmt.lockingClause) this.#add(tree, [])
    else {
      const [query] = this.#query(tree, {}, main + this.#unread.length === 0 ? text : undefined)
      this.#parts.push({ kind: 'select', query, isPinned: query.reads.length === 0 })
    }
    // PostgreSQL runs these at the end, the last one first.
    for (const [node, scope] of this.#unread.reverse()) {
      this.#separateWithin(node, scope)
      this.#add(node, scope)
    }
    const { changesSettings, readsSettings, tables } = this.#usage
    if (changesSettings && (readsSettings || tables.size > 0))
      unsupported('it calls set_config(), and also uses a table or a setting. Call that in a SELECT of its own.')
    const command = typeOf(tree).replace('Stmt', '').toUpperCase() as Plan['command']
    const isTimed = this.#usage.isTimed || this.#mayCascadeIntoCode()
    return { parts: this.#parts, main, command, fields, oids, tables: [...tables], isTimed }
  }

  /** The action of a foreign key may fire a trigger, or set a default, which may read the time. */
  #mayCascadeIntoCode(): boolean {
    const runsCode = this.#database.contents.catalog.foreignKeys.some(({ child, onUpdate, onDelete }) =>
      (this.#database.table(child).triggers.length > 0 ? /[cnd]/ : /d/).test(onUpdate + onDelete),
    )
    return (
      runsCode && this.#parts.some((part) => part.kind === 'delete' || ('assigned' in part && part.assigned.length))
    )
  }

  get #results(): string {
    return `$${this.#types.length - 1}`
  }

  get #sourceRows(): string {
    return `$${this.#types.length}`
  }

  /** Makes a part of each statement inside this one that locks or writes. @param outer the WITH queries around it */
  #separateWithin(statement: Tree, outer: Tree[]): void {
    const { withClause, ...clauses } = contentOf(statement)
    const scope = [...outer]
    const before = this.#parts.length + this.#unread.length
    for (const cte of withClause?.ctes ?? []) {
      const { ctename, ctequery } = cte.CommonTableExpr
      const isRead = nodesIn(statement, 'RangeVar').some((each) => each.relname === ctename && !each.schemaname)
      if (isRead) this.#separate(ctequery, scope)
      else if (writes(ctequery)) this.#unread.push([ctequery, [...scope]])
      if (isRead) scope.push(cte)
    }
    const ctes = scope.slice(outer.length)
    if (withClause) contentOf(statement).withClause = ctes.length > 0 ? { ...withClause, ctes } : undefined
    this.#separate(clauses, scope)
    if (withClause?.recursive && this.#parts.length + this.#unread.length > before)
      unsupported('it locks or writes inside WITH RECURSIVE. Split it into several statements.')
  }

  #separate(tree: Tree, scope: Tree[]): void {
    if (typeof tree !== 'object' || tree === null) return
    if (!statementTypes.includes(typeOf(tree))) {
      for (const child of Object.values(tree)) this.#separate(child, scope)
      return
    }
    this.#separateWithin(tree, scope)
    if (!writes(tree) && !tree.SelectStmt.lockingClause) return
    const columns = this.#add(tree, scope).map(
      ({ name, dataTypeID, dataTypeModifier }, at) =>
        `(r ->> ${at})::${this.#database.nameOfType(dataTypeID, dataTypeModifier)} as ${identifier(name)}`,
    )
    const rows = `jsonb_array_elements(${this.#results} -> ${this.#parts.length - 1}) r`
    replace(tree, { SelectStmt: parseSelect(`${columns} from ${rows}`) })
  }

  /** @returns the fields of its result */
  #add(statement: Tree, scope: Tree[]): readonly Field[] {
    const body = structuredClone(contentOf(statement))
    const ctes = [...structuredClone(scope), ...(body.withClause?.ctes ?? [])]
    if (ctes.length > 0) body.withClause = { ...body.withClause, ctes }
    if ((scope.length > 0 || body.onConflictClause?.targetList) && this.inspector.usageOf(ctes).asks)
      unsupported('a WITH query of it has a random value, a sequence or an advisory lock. Get that first.')
    const type = typeOf(statement)
    const [part, fields] = type === 'InsertStmt' ? this.#insert(body) : this.#scan(type, body)
    this.#parts.push(part)
    return fields
  }

  #query(tree: Tree, more: Partial<Query> = {}, text = print(tree)): [Query, Field[]] {
    const { tables, picksByOrder } = this.inspector.usageOf(tree)
    this.inspector.usageOf(tree, this.#usage)
    const { fields } = this.#database.describe(text, this.#types, more.writes)
    return [{ text, types: this.#types, reads: [...tables], picksByOrder, ...more }, fields]
  }

  /** The statement on the scratch copy of its table. It emits its rows one by one, so that an error loses none. */
  #write(type: string, body: Tree, table: CatalogTable): [Query, Field[]] {
    const kind = type.replace('Stmt', '').toLowerCase() as 'insert' | 'update' | 'delete'
    this.inspector.addWrite(table, kind, defaultedColumns(kind, body, table), this.#usage)
    this.#usage.tables.add(table.key)
    const alias = identifier(body.relation.alias?.aliasname ?? table.name)
    const exprs = [...parseSelect(`row(${alias}.*)::text`).targetList, ...(body.returningClause?.exprs ?? [])]
    const relation = { ...body.relation, schemaname: scratchSchemaOf(table) }
    const tree = { [type]: { ...body, relation, returningClause: { ...body.returningClause, exprs } } }
    dropSchema(tree, table)
    const [query, fields] = this.#query(tree, { writes: table.key })
    const text = `with written as (${query.text}) select ${ownSchema}.emit(row(written.*)::text) from written`
    return [{ ...query, text }, fields.slice(1)]
  }

  #targetOf({ relation }: Tree): CatalogTable {
    const { table } = this.inspector.relationOf(relation)
    return table ?? unsupported(`it writes to the view ${relation.relname}. Write to its table.`)
  }

  #insert({ onConflictClause: conflict, ...body }: Tree): Planned {
    const table = this.#targetOf(body)
    if (body.override === 'OVERRIDING_USER_VALUE') unsupported('it has OVERRIDING USER VALUE. Leave the column out.')
    const [proposals, fields] = this.#write('InsertStmt', withXmax(body, 0), table)
    const arbiters = conflict ? this.#arbitersOf(table, body.relation, conflict.infer) : []
    const part: Insert = { kind: 'insert', table: table.key, proposals, arbiters, assigned: assignedIn(conflict) }
    if (conflict?.action !== 'ONCONFLICT_UPDATE') return [{ ...part, isPinned: proposals.reads.length === 0 }, fields]
    const { targetList, whereClause } = conflict
    const excluded = `((${this.#sourceRows} ->> 0)::${table.sql})`
    forEachNode([targetList, whereClause], 'ColumnRef', (node) => {
      const [first, column] = namesIn(node.ColumnRef.fields)
      if (first === 'excluded')
        replace(node, parseExpression(column && column !== '*' ? `${excluded}.${identifier(column)}` : excluded))
    })
    const { relation, returningClause, withClause } = withXmax(body, 3)
    const [update] = this.#write(
      'UpdateStmt',
      { relation, targetList, whereClause, returningClause, withClause },
      table,
    )
    return [{ ...part, update, isPinned: proposals.reads.length + update.reads.length === 0 }, fields]
  }

  #arbitersOf(table: CatalogTable, relation: Tree, infer: Tree): string[] {
    if (!infer || infer.conname) return infer ? [infer.conname] : table.indexes.map(({ name }) => name)
    const selectStmt = { SelectStmt: parseSelect('where false') }
    const onConflictClause = { action: 'ONCONFLICT_NOTHING', infer }
    const probe = { InsertStmt: { relation, selectStmt, onConflictClause, override: 'OVERRIDING_NOT_SET' } }
    return this.#database.arbitersOf(table, print(probe), this.#types)
  }

  #scan(type: string, body: Tree): Planned {
    const kind = type === 'SelectStmt' ? 'lock' : type === 'UpdateStmt' ? 'update' : 'delete'
    const target = kind === 'lock' ? undefined : this.#targetOf(body)
    const { withClause, whereClause, lockingClause = [], limitCount, limitOffset, sortClause } = body
    if (body.limitOption === 'LIMIT_OPTION_WITH_TIES') unsupported('it locks WITH TIES. Use LIMIT.')
    // A WITH query could have the name of the table.
    const own = target ? [{ RangeVar: { ...body.relation, schemaname: target.schema } }] : []
    const fromClause = [...own, ...(body.fromClause ?? body.usingClause ?? [])]
    const items = fromItemsOf(fromClause)
    const sources = items.map((item, at): Source => {
      if (target && at === 0) return { table: target.key }
      return this.#sourceOf(item, withClause?.ctes ?? [], nodesIn(lockingClause, 'LockingClause'))
    })
    const names = items.map((item) => identifier(nameOfItem(item)))
    const identities = names.map((name, at) => (sources[at].table ? `${name}.ctid` : `row(${name}.*)::text`))
    const unlimited = { lockingClause: undefined, limitCount: undefined, limitOffset: undefined, ...plainSelect }
    const found = target ? { withClause, whereClause, fromClause, ...plainSelect } : { ...body, ...unlimited }
    const keys = parseSelect(identities.map((each, at) => `${each} as "source ${at}"`).join()).targetList ?? []
    const text = print({ SelectStmt: { ...found, targetList: [...(found.targetList ?? []), ...keys] } })
    const [candidates] = this.#query(
      { SelectStmt: found },
      { ctids: sources.map(({ table }) => table), isSet: !sortClause },
      text,
    )
    const subqueries = [withClause, nodesIn(body, 'SubLink'), nodesIn(body, 'RangeSubselect')]
    if (this.inspector.usageOf([found, subqueries]).asks)
      unsupported('it finds the rows to lock with a random value, a sequence or an advisory lock. Get that first.')
    const tables = sources.flatMap(({ table }) => (table ? this.#database.table(table) : []))
    const fixed = fixedColumns(whereClause)
    const isPinned =
      items.length === 1 &&
      subqueries.flat().every((each) => !each) &&
      Boolean(tables[0]?.indexes.some(({ isKey, columns }) => isKey && columns.every((each) => fixed.includes(each))))
    // If a fixed column changes, the row no longer matches, whatever the plan.
    const [correlated, negated] = [[whereClause, fromClause], negationsIn([whereClause, fromClause])].map(
      (conditions) =>
        correlatedColumns(conditions, (relation) => this.inspector.relationOf(relation).table).filter(
          (column) => items.length > 1 || !fixed.includes(column),
        ),
    )
    const bounds = [limitCount, limitOffset].map((value) => withOperand('0::bigint', value ?? parseExpression('null')))
    const targetList = bounds.map((val) => ({ ResTarget: { val } }))
    const limits =
      (limitCount || limitOffset) && this.#query({ SelectStmt: { withClause, targetList, ...plainSelect } })[0]

    const pinned = { ...body, whereClause: this.#pin(body, items, sources, target ? 1 : 0) }
    const [single, fields] = target
      ? this.#write(type, pinned, target)
      : this.#query({ SelectStmt: { ...pinned, ...unlimited, sortClause: undefined } })
    const assigned = kind === 'update' ? assignedIn(body) : []
    const scan: Scan = {
      kind,
      sources,
      candidates,
      single,
      limits,
      isOrdered: Boolean(sortClause),
      correlated,
      negated,
      assigned,
    }
    return [{ ...scan, isPinned }, fields]
  }

  #sourceOf(item: Tree, ctes: Tree[], lockings: Tree[]): Source {
    const { RangeVar: relation, RangeSubselect: subquery } = item
    const isCte = !relation?.schemaname && ctes.some((cte) => cte.CommonTableExpr.ctename === relation?.relname)
    const { table, view } =
      relation && !isCte ? this.inspector.relationOf(relation) : { table: undefined, view: undefined }
    const own = lockings.filter(
      ({ lockedRels }) => lockedRels?.some((each: Tree) => each.RangeVar.relname === nameOfItem(item)) ?? true,
    )
    if (subquery?.lateral || (own.length > 0 && (view || subquery)))
      unsupported('it locks through a view, a subquery in FROM or LATERAL. Name the tables, as in FOR UPDATE OF users.')
    if (!table || own.length === 0) return { table: table?.key }
    const has = (policy: string): boolean => own.some(({ waitPolicy }) => waitPolicy === policy)
    const mode = Math.max(...own.map(({ strength }) => strengths[strength])) as Mode
    return {
      table: table.key,
      lock: { mode, policy: has('LockWaitError') ? 'nowait' : has('LockWaitSkip') ? 'skip' : 'wait' },
    }
  }

  /** Restricts each item of FROM to one given row. @returns the new condition */
  #pin(body: Tree, items: Tree[], sources: readonly Source[], first: number): Tree {
    const conditions: Tree[] = []
    for (let at = first; at < items.length; at++) {
      const name = identifier(nameOfItem(items[at]))
      const row = `(${this.#sourceRows} ->> ${at})`
      const table = this.#database.table(sources[at].table as string)
      if (table) {
        const [item] = parseSelect(`from (select (${row}::${table.sql}).* where ${row} is not null) ${name}`).fromClause
        item.RangeSubselect.alias = items[at].RangeVar.alias ?? item.RangeSubselect.alias
        replace(items[at], item)
        dropSchema(body, table)
      } else conditions.push(parseExpression(`row(${name}.*)::text = ${row}`))
    }
    if (conditions.length === 0) return body.whereClause
    const own = body.whereClause ? [body.whereClause] : []
    const args = [...conditions, ...own]
    return args.length === 1 ? args[0] : { BoolExpr: { boolop: 'AND_EXPR', args } }
  }
}

const assignedIn = (clause: Tree): string[] => (clause?.targetList ?? []).map((each: Tree) => each.ResTarget.name)

/** Parses a cast, and puts another operand into it. */
function withOperand(cast: string, arg: Tree): Tree {
  return { TypeCast: { ...parseExpression(cast).TypeCast, arg } }
}

function forEachNode(tree: Tree, type: string, visit: (node: Tree) => void): void {
  if (typeof tree !== 'object' || tree === null) return
  if (type in tree) visit(tree)
  else for (const child of Object.values(tree)) forEachNode(child, type, visit)
}

/**
 * An INSERT returns 0 as the `xmax` of a new row. A row that ON CONFLICT has updated keeps the lock that it took, and
 * so has the number of a transaction. There are no such numbers here, so only a comparison with 0 gets a value.
 */
function withXmax(insert: Tree, xmax: number): Tree {
  const returningClause = structuredClone(insert.returningClause)
  const target = insert.relation.alias?.aliasname ?? insert.relation.relname
  const uncast = (node: Tree): Tree => (node?.TypeCast ? uncast(node.TypeCast.arg) : node)
  const isZero = ({ A_Const: value }: Tree = {}): boolean =>
    (value?.ival && !value.ival.ival) || value?.sval?.sval === '0'
  const isXmax = ({ ColumnRef: column }: Tree = {}): boolean =>
    column && ['xmax', `${target}.xmax`].includes(namesIn(column.fields).join('.'))
  const inner = nodesIn(nodesIn(returningClause, 'subselect'), 'A_Expr')
  for (const comparison of nodesIn(returningClause, 'A_Expr')) {
    const sides = [comparison.lexpr, comparison.rexpr].map(uncast)
    const column = sides.find(isXmax)
    if (column && sides.some(isZero) && /^[<=>]+$/.test(namesIn(comparison.name).join()) && !inner.includes(comparison))
      replace(column, parseExpression(`'${xmax}'::xid`))
  }
  return { ...insert, returningClause }
}

/** Turns `public.users.id` into `users.id`, which also fits whatever takes the place of the table. */
function dropSchema(tree: Tree, { schema, name }: CatalogTable): void {
  for (const { fields } of nodesIn(tree, 'ColumnRef')) {
    const names = namesIn(fields)
    if (names.length === 3 && names[0] === schema && names[1] === name) fields.shift()
  }
}
