/** Finds all that a statement reads, also through views and functions, and refuses what would escape the scheduler. */

import { type CatalogTable, keyOf, type Trigger, triggerBits } from './catalog.js'
import { bypassPolicies, bypassRls, type Database } from './database.js'
import { ownSchema } from './prelude.js'
import {
  identifier,
  isUnsupported,
  literal,
  namesIn,
  nodesIn,
  parse,
  parseExpression,
  parseProcedure,
  type Tree,
  Unsupported,
  unsupported,
} from './syntax.js'

export interface Usage {
  readonly tables: Set<string>
  /** Does it ask for a value or a lock? */
  asks: boolean
  /** May it read the time? */
  isTimed: boolean
  /** Does it have a LIMIT, DISTINCT ON, a window, or an aggregate that makes a list? */
  picksByOrder: boolean
  readsSettings?: boolean
  changesSettings?: boolean
}

export const noUsage = (): Usage => ({ tables: new Set(), asks: false, isTimed: false, picksByOrder: false })

export const writingTypes = ['InsertStmt', 'UpdateStmt', 'DeleteStmt']

const timeFunctions = /^(now|age|timeofday|(transaction|statement|clock)_timestamp)$/

/** As a date or a time, these texts read the clock. */
export const timeWords = /^\s*(now|today|tomorrow|yesterday)\b/i

const harmlessVolatile = /^(pg_notify|clock_timestamp|timeofday)$/

/** These would reveal details of PGlite, or read tables whose names they take as arguments. */
const aboutServer = /^(pg_(?!typeof|notify)|txid_|inet_(client|server))|_to_xml/

const systemColumns = ['ctid', 'xmin', 'xmax', 'cmin', 'cmax', 'tableoid']

/** Statements of PL/pgSQL that do nothing but evaluate the SQL in them. */
const plainStatements = /^(block|assign|if|case|loop|while|fori|fors|foreach_a|exit|return.*|raise|perform|execsql)$/

const moveIt = 'To check its statements, send them from the handler, in a transaction.'

const obstacles: Record<NonNullable<CatalogTable['obstacle']>, string> = {
  partitions: 'partitions or inheritance, which are not modelled. In the schema of the check, make it one plain table.',
  noColumns: 'no columns. Add one in the schema of the check.',
  rules: 'rules, which are not modelled. Add DROP RULE to the schema of the check.',
  forcedPolicies: `FORCE ROW LEVEL SECURITY. ${bypassPolicies}`,
}

const systemColumnAdvice = (name: string): string =>
  name === 'xmax'
    ? 'It is modelled only in RETURNING of an INSERT, compared with 0.'
    : `Use ${name === 'xmin' ? 'a column that counts the versions' : 'the primary key'}.`

export class Inspector {
  readonly #answers = new Map<string, Tree[]>()

  /** Sets the search path of the function that is being inspected, if that has its own. */
  #setPath = ''

  constructor(readonly database: Database) {}

  #ask(question: string): Tree[] {
    const query = this.#setPath + question
    if (!this.#answers.has(query)) this.#answers.set(query, this.database.run(query))
    return this.#answers.get(query) as Tree[]
  }

  /** The table or the view that a name means, unless it is that of a WITH query. */
  relationOf({ schemaname, relname }: Tree): { table?: CatalogTable; view?: string } {
    const name = [schemaname, relname].filter(Boolean).map(identifier).join('.')
    const [[key, kind, view] = []] = this.#ask(`
      select ${keyOf('c.oid')}, relkind, pg_get_viewdef(oid) from pg_class c where oid = to_regclass(${literal(name)})`)
    const table = this.database.table(key)
    if (table?.obstacle)
      unsupported(
        `the table ${key} has ${obstacles[table.obstacle]}`,
        table.obstacle === 'forcedPolicies' ? bypassRls : undefined,
      )
    if (table || !kind || kind === 'm') return { table }
    if (kind === 'v' && !/^(pg_catalog|information_schema)\./.test(key)) return { view }
    return unsupported(`${key} is no table of the schema.`)
  }

  /** @param seen the views and functions that have been inspected */
  usageOf(tree: Tree, usage = noUsage(), seen = new Set()): Usage {
    for (const relation of nodesIn(tree, 'RangeVar')) {
      const { table, view } = this.relationOf(relation)
      if (table) usage.tables.add(table.key)
      if (view && !seen.has(view)) this.#readOnly(`the view ${relation.relname}`, parse(view), usage, seen.add(view))
    }
    for (const { fields } of nodesIn(tree, 'ColumnRef')) {
      const name = namesIn(fields).at(-1) as string
      if (systemColumns.includes(name)) unsupported(`it uses the system column ${name}. ${systemColumnAdvice(name)}`)
    }
    for (const call of nodesIn(tree, 'FuncCall')) this.#call(call, usage, seen)
    usage.picksByOrder ||=
      ['limitCount', 'limitOffset', 'distinctClause', 'over', 'JsonArrayAgg'].some((key) =>
        nodesIn(tree, key).some(Boolean),
      ) || nodesIn(tree, 'SubLink').some(({ subLinkType }) => subLinkType === 'ARRAY_SUBLINK')
    usage.isTimed ||=
      nodesIn(tree, 'SQLValueFunction').some(({ op }) => /TIME|DATE/.test(op)) ||
      nodesIn(tree, 'A_Const').some(({ sval }) => timeWords.test(sval?.sval ?? ''))
    return usage
  }

  /** Adds what a write runs besides its own text. @param defaulted the columns that get their defaults */
  addWrite(
    table: CatalogTable,
    kind: 'insert' | 'update' | 'delete',
    defaulted: (name: string) => boolean,
    usage: Usage,
  ): void {
    const deferrable = table.indexes.find(({ isDeferrable }) => isDeferrable)
    if (deferrable)
      unsupported(`the constraint ${deferrable.name} is DEFERRABLE. Give the check a schema without that.`)
    const triggers = table.triggers.filter(({ type }) => type & triggerBits[kind])
    const defaults = table.columns.flatMap((column) => (defaulted(column.name) && column.default) || [])
    const expressions = [...defaults, ...(kind === 'delete' ? [] : table.checks)].map(parseExpression)
    const conditions = triggers.map(({ definition }) => parse(definition)[0].tree.CreateTrigStmt.whenClause)
    const { tables, isTimed } = this.usageOf([expressions, conditions])
    if (tables.size > 0)
      unsupported(`a default, a check or a trigger of ${table.key} reads ${[...tables].join(' and ')}. ${moveIt}`)
    usage.isTimed ||= isTimed
    // All kinds of writes share the scratch copy, with its triggers.
    for (const trigger of table.triggers) {
      const fires = triggers.includes(trigger)
      const obstacle = this.#obstacleOf(trigger, table, fires ? usage : noUsage())
      if (obstacle) this.database.obstacles.set(trigger, obstacle)
      // A statement trigger would also fire if no row matches, when nothing is evaluated.
      if (obstacle && fires && !(trigger.type & triggerBits.row)) throw obstacle
    }
  }

  /** Why the trigger must not fire. If it may, its usage is added. */
  #obstacleOf(trigger: Trigger, table: CatalogTable, usage: Usage): Unsupported | undefined {
    const subject = `the trigger ${trigger.name}`
    const drop = `drop trigger ${identifier(trigger.name)} on ${table.sql}`
    const advice = `If the properties do not depend on it, add \`${drop}\` to the schema.`
    try {
      if (!(trigger.type & triggerBits.row)) unsupported(`${subject} is for each statement. ${moveIt}`)
      if (trigger.definition.includes(' INITIALLY DEFERRED ')) unsupported(`${subject} is deferred. ${moveIt}`)
      if (/AS '[^']*', \$function\$moddatetime\$/.test(trigger.function)) usage.isTimed = true
      else if (!/AS \$function\$tsvector_update_trigger/.test(trigger.function))
        this.#routine(subject, trigger.function, true, usage, new Set())
      return undefined
    } catch (error) {
      if (!isUnsupported(error)) throw error
      const reason = `${error.message.includes(subject) ? '' : `in ${subject}, `}${error.message} ${advice}`
      return new Unsupported(reason, error.addition ?? drop)
    }
  }

  #call({ funcname, args = [] }: Tree, usage: Usage, seen: Set<unknown>): void {
    const [name, schema] = namesIn(funcname).reverse()
    const overloads = this.#ask(`
      select provolatile = 'v', pg_get_functiondef(p.oid), prosrc like '%${ownSchema}.ask%',
        p.oid >= 16384 and lanname not in ('c', 'internal') and pronamespace <> 'pg_catalog'::regnamespace
      from pg_proc p join pg_language l on l.oid = prolang
      where proname = ${literal(name)} and prokind = 'f' and ${args.length} >= pronargs - pronargdefaults
        and (${args.length} <= pronargs or provariadic <> 0)
        ${schema ? `and pronamespace = to_regnamespace(${literal(identifier(schema))})` : ''}`)
    usage.isTimed ||= timeFunctions.test(name)
    usage.readsSettings ||= name === 'current_setting'
    usage.changesSettings ||= name === 'set_config'
    usage.picksByOrder ||= /_agg|any_value/.test(name)
    for (const [isVolatile, definition, asks, isOwn] of overloads) {
      if (asks === 't') usage.asks = true
      else if (isOwn === 't') this.#routine(`the function ${name}()`, definition, isVolatile === 't', usage, seen)
      else if (aboutServer.test(name) || (isVolatile === 't' && !harmlessVolatile.test(name)))
        unsupported(`${name}() depends on the server, or changes it. Compute the value in the handler.`)
    }
  }

  /** A volatile function takes a snapshot of its own for each statement, so it must not even read. */
  #routine(subject: string, definition: string, isVolatile: boolean, usage: Usage, seen: Set<unknown>): void {
    if (seen.has(definition)) return
    const own: Usage = { ...usage, tables: new Set() }
    const outer = this.#setPath
    const [, path] = /^ SET search_path TO (.*)/m.exec(definition) ?? []
    if (path) this.#setPath = `set local search_path = ${path};`
    try {
      this.#readOnly(subject, bodyOf(subject, definition), own, seen.add(definition))
    } finally {
      this.#setPath = outer
    }
    if (isVolatile && own.tables.size > 0)
      unsupported(`${subject} reads ${[...own.tables].join(' and ')}, and is not STABLE. ${moveIt}`)
    Object.assign(usage, { ...own, tables: usage.tables })
    for (const table of own.tables) usage.tables.add(table)
  }

  #readOnly(subject: string, statements: { tree: Tree }[], usage: Usage, seen: Set<unknown>): void {
    for (const { tree } of statements) {
      const acts = [...writingTypes, 'MergeStmt', 'LockingClause'].some((type) => nodesIn(tree, type).length > 0)
      if (acts || !(tree.SelectStmt || tree.ReturnStmt || tree.NotifyStmt))
        unsupported(`${subject} writes or locks, which is not modelled. ${moveIt}`)
      this.usageOf(tree, usage, seen)
    }
  }
}

/** The SQL in a function. */
function bodyOf(subject: string, definition: string): { tree: Tree }[] {
  const { options, sql_body } = parse(definition)[0].tree.CreateFunctionStmt
  const option = (name: string): string =>
    nodesIn(
      nodesIn(options, 'DefElem').find(({ defname }) => defname === name),
      'String',
    )[0]?.sval
  if (sql_body) return (sql_body.List?.items[0].List?.items ?? [sql_body]).map((tree: Tree) => ({ tree }))
  if (option('language') === 'sql') return parse(option('as'))
  if (option('language') !== 'plpgsql') unsupported(`${subject} is written in ${option('language')}. ${moveIt}`)
  const procedure = parseProcedure(subject, definition)
  const kinds = [...JSON.stringify(procedure).matchAll(/"PLpgSQL_stmt_(\w+)":/g)]
  if (kinds.some(([, kind]) => !plainStatements.test(kind)) || nodesIn(procedure, 'dynquery').length > 0)
    unsupported(`${subject} has a statement whose effects are unknown, such as EXECUTE. ${moveIt}`)
  // Mode 0 is a statement, 2 an expression, and the higher ones are assignments.
  return nodesIn(procedure, 'PLpgSQL_expr').flatMap(({ query, parseMode = 0 }) =>
    parse(parseMode === 0 ? query : `select ${parseMode === 2 ? query : query.replace(/:?=/, ',')}`),
  )
}
