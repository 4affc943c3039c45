/** Evaluates queries on given rows, and remembers the results. Nothing that a query does stays in PGlite. */

import type * as scheduled from '../../../library/stores/transactions/plan.js'
import { withCleanup } from '../../../model/cleanups.js'
import type { CatalogTable, Trigger } from './catalog.js'
import { type Contents, type GivenRows, load } from './loading.js'
import { Engine, type Field, type Response } from './pglite.js'
import { ownCode, ownSchema } from './prelude.js'
import { type Parameter, parametersOf, pathOf } from './settings.js'
import type { Schema } from './sources.js'
import { type Cell, cellsOf, identifier, literal, nodesIn, type Unsupported, unsupported } from './syntax.js'

export interface Query extends scheduled.Query {
  readonly text: string
  /** Types of the query's parameters. */
  readonly types: readonly string[]
  /** The table whose scratch copy it changes. */
  readonly writes?: string
  /** For each of its last columns, the table whose `ctid` it is, if any. The result has the row's id instead. */
  readonly ctids?: readonly (string | undefined)[]
}

export type Request = scheduled.Request<Query, string>

type Evaluation = scheduled.Evaluation<Cell>

/** The schema that an engine holds, and what has been made for it since. */
interface Loaded {
  readonly key: string
  readonly contents: Contents
  readonly oids: Map<string, number>
  readonly scratches: Set<string>
  /** An estimate of the bytes of dead rows, by table. */
  readonly garbage: Map<string, number>
}

const loaded = new WeakMap<Engine, Loaded>()

const maxEvaluations = 50_000
const evaluationsPerCheckpoint = 2000
/** While a table has a single page, rows are scanned in the order of their insertion. */
const pageBytes = 8000

export const bypassRls = 'alter role current_user bypassrls'
export const bypassPolicies = `Policies are not modelled. If they hide none of the rows that you give, add \`${bypassRls}\` to the schema.`

export const scratchSchemaOf = ({ schema }: CatalogTable): string => `scratch ${schema}`

const scratchOf = (table: CatalogTable): string => `${identifier(scratchSchemaOf(table))}.${identifier(table.name)}`

export class Database {
  readonly contents: Contents
  /** What the schema sets for each connection. */
  readonly parameters: readonly Parameter[]
  /** The search path. */
  readonly path: readonly string[]
  /** Why a trigger must not fire. It has to be known before the first write to its table is planned. */
  readonly obstacles = new Map<Trigger, Unsupported>()
  readonly #evaluations = new Map<string, Evaluation>()
  readonly #engine: Engine
  readonly #load: () => Contents
  readonly #key: string

  private constructor(engine: Engine, schema: Schema, rows: GivenRows) {
    this.#engine = engine
    this.parameters = parametersOf(schema.flat())
    this.path = pathOf(this.parameters)
    this.#load = () => load(engine, schema, this.path, rows)
    const texts = schema.map((file) => file.map(({ text }) => text))
    this.#key = JSON.stringify([texts, rows], (_, v) => (typeof v === 'bigint' ? `${v}` : v))
    this.contents = this.#loaded().contents
  }

  static async open(schema: Schema, rows: GivenRows): Promise<Database> {
    const extensions = nodesIn(schema, 'CreateExtensionStmt').map(({ extname }) => extname)
    // The body of a DO block is only a text.
    for (const { text } of schema.flat().filter(({ tree }) => tree.DoStmt))
      for (const [, name] of text.matchAll(/create extension (?:if not exists )?"?([\w-]+)/gi)) extensions.push(name)
    return new Database(await Engine.with(extensions), schema, structuredClone(rows))
  }

  /** Databases share an engine, so another one may have loaded its schema. */
  #loaded(): Loaded {
    if (loaded.get(this.#engine)?.key !== this.#key) {
      loaded.delete(this.#engine)
      const contents = this.#load()
      loaded.set(this.#engine, { key: this.#key, contents, oids: new Map(), scratches: new Set(), garbage: new Map() })
    }
    return loaded.get(this.#engine) as Loaded
  }

  table(key: string): CatalogTable {
    return this.contents.catalog.tables.find((table) => table.key === key) as CatalogTable
  }

  /** Runs statements of ours. */
  run(script: string, now?: number): Cell[][] {
    this.#loaded()
    return succeeded(this.#engine.script(script, now)).rows
  }

  /** Would these statements leave the schema as it is? Only a transaction that writes gets a number. */
  isNeedless(script: string): boolean {
    this.#loaded()
    const probe = `begin; ${script}\n; select pg_current_xact_id_if_assigned() is null`
    return this.#undoing(() => this.#engine.script(probe).rows.at(-1)?.[0] === 't')
  }

  parseArray(text: string, parseItem: (item: string) => unknown): unknown[] {
    return this.#engine.library.types.arrayParser(text, parseItem)
  }

  /** @param types of the parameters, by name or oid. PostgreSQL infers those that are 0 or missing. */
  describe(text: string, types: readonly (string | number)[], writes?: string): { fields: Field[]; oids: number[] } {
    this.#loaded()
    if (writes) this.#makeScratch(this.table(writes))
    const { fields, parameterTypes } = succeeded(this.#engine.describe(text, this.#oidsOf(types)))
    return { fields, oids: parameterTypes }
  }

  nameOfType(oid: number, modifier = -1): string {
    return this.run(`select format_type(${oid}, ${modifier})`)[0][0] as string
  }

  /** The indexes in which an INSERT looks for conflicts, as the planner infers them. */
  arbitersOf(table: CatalogTable, insert: string, types: readonly string[]): string[] {
    const oid = `${literal(table.sql)}::regclass`
    const oids = this.#oidsOf(types)
    return this.#undoing(() => {
      this.run(`begin; update pg_index set indislive = true, indisready = true, indisvalid = true where indrelid = ${oid};
        update pg_class set relhasindex = relhasindex where oid = ${oid}`)
      const nulls = oids.map(() => null)
      const [[plan]] = succeeded(this.#engine.query(`explain (format json) ${insert}`, oids, nulls)).rows
      return JSON.parse(plan as string)[0].Plan['Conflict Arbiter Indexes']
    })
  }

  evaluate(request: Request): Evaluation {
    const key = JSON.stringify(request)
    let evaluation = this.#evaluations.get(key)
    if (evaluation) return evaluation
    this.#refusePolicies(request)
    evaluation = this.#evaluateAnew(request)
    const [, unset] = /^setting (.*)/s.exec(evaluation.question ?? '') ?? []
    if (unset !== undefined) evaluation = this.#evaluateWithout(unset, request)
    if (this.#evaluations.size === maxEvaluations) this.#evaluations.clear()
    this.#evaluations.set(key, evaluation)
    // Nothing else frees the write-ahead log, which is in memory.
    if (this.#evaluations.size % evaluationsPerCheckpoint === 0) this.run('checkpoint')
    return evaluation
  }

  /** The handler is taken for the owner of the tables, but one that names its tenant expects the policies to apply. */
  #refusePolicies({ query: { reads, writes }, settings = {} }: Request): void {
    const isOfSchema = (name: string): boolean =>
      this.parameters.some(([each, value]) => each.toLowerCase() === name && value === settings[name])
    const own = Object.keys(settings).find((name) => settings[name] && !isOfSchema(name))
    const guarded = [...reads, writes].find((key) => key && this.table(key).hasRowSecurity)
    if (own && guarded)
      unsupported(`${own} is set, and the table ${guarded} has row security. ${bypassPolicies}`, bypassRls)
  }

  /** A new connection lacks the setting. One on which an earlier transaction has set it gives an empty text. */
  #evaluateWithout(name: string, request: Request): Evaluation {
    if (!name.includes('.')) unsupported(`the setting ${name} depends on the server. Write its value in its place.`)
    const given = (value: Cell): Evaluation =>
      this.evaluate({ ...request, settings: { ...request.settings, [name]: value } })
    if (request.settings?.[name] !== null && JSON.stringify(given(null)) === JSON.stringify(given(''))) return given('')
    const addition = `alter database app set ${identifier(name)} = ''`
    return unsupported(
      `it reads ${name}, which its transaction has not set, so the result depends on who has used the connection ` +
        `before. Use SET LOCAL, or add \`${addition}\` to the schema.`,
      addition,
    )
  }

  #evaluateAnew({ query, values, snapshot, target, answers = [], times = [0, 0], settings = {} }: Request): Evaluation {
    const tables = query.reads.map((key) => this.table(key))
    const written = query.writes === undefined ? undefined : this.table(query.writes)
    const oids = this.#oidsOf(query.types)
    if (written) this.#makeScratch(written)
    const texts = snapshot.map((rows) => rows.map(({ text }) => text))
    const fills = [
      ...tables.map((table, at) => this.#fill(table.sql, table, texts[at])),
      written ? this.#fill(scratchOf(written), written, target ? [target] : []) : '',
      written?.triggers.length ? 'set local session_replication_role = origin' : '',
    ]
    return this.#undoing(() => {
      const ctids = this.run(['begin', ...fills, ...settingsFor(answers, settings)].join(';'), times[0]).flat()
      const { rows, notices, error } = this.#engine.query(query.text, oids, values, times[1])
      const ids = snapshot.map((each) => new Map(each.map(({ id }) => [ctids.shift(), id])))
      for (const row of rows)
        for (const [at, table] of query.ctids?.entries() ?? []) {
          const column = row.length - (query.ctids?.length ?? 0) + at
          if (table) row[column] = ids[query.reads.indexOf(table)].get(row[column]) ?? null
        }
      const emitted = notices.filter(({ code }) => code === ownCode).map(({ message }) => cellsOf(message))
      const result = written ? emitted : rows
      if (error?.hint === ownSchema) return { rows: result, question: error.message }
      // A handler might catch such an error, although the real server would never raise it.
      if (error && /^(42|0A|25|3F|5|XX)/.test(error.code)) {
        const reason = `${error.message}.`
        unsupported(reason, [...this.obstacles.values()].find(({ message }) => message === reason)?.addition)
      }
      return {
        rows: result,
        ...(error && { error: error.schema && written ? { ...error, schema: written.schema } : error }),
      }
    })
  }

  #undoing<T>(work: () => T): T {
    return withCleanup(work, () => this.#engine.script('rollback'))
  }

  /** Empties the table of dead rows, if it needs that. @returns the statement that puts the rows into it */
  #fill(name: string, { sql, columns }: CatalogTable, texts: readonly string[]): string {
    const { garbage } = this.#loaded()
    const bytes = texts.reduce((sum, text) => sum + 32 + 8 * columns.length + text.length, name === sql ? 0 : 100)
    const before = garbage.get(name) ?? pageBytes
    const isFull = before + bytes > pageBytes
    if (isFull) this.run(`truncate only ${name}`)
    garbage.set(name, (isFull ? 0 : before) + bytes)
    if (texts.length === 0) return ''
    const list = columns.flatMap((column) => (column.isGenerated ? [] : identifier(column.name))).join()
    return `insert into ${name} (${list}) overriding system value
      select ${list} from unnest(array[${texts.map(literal)}]::${sql}[]) returning ctid`
  }

  /** The copy has the defaults, checks and triggers of the table. Its unique and foreign keys are left to us. */
  #makeScratch(table: CatalogTable): void {
    const { scratches } = this.#loaded()
    if (scratches.has(table.key)) return
    const name = scratchOf(table)
    const identities = table.columns.filter(({ isIdentity }) => isIdentity)
    const statements = [
      `create schema if not exists ${identifier(scratchSchemaOf(table))}`,
      `create table ${name} (like ${table.sql} including defaults including constraints including generated)`,
      ...identities.map(
        (each) => `alter table ${name} alter ${identifier(each.name)} set default nextval(${literal(each.sequence!)})`,
      ),
      ...table.triggers.map((each) => this.#definitionOf(each).replace(` ON ${table.sql} `, () => ` ON ${name} `)),
    ]
    this.run(statements.join(';'))
    scratches.add(table.key)
  }

  /** One that must not fire keeps its events, its columns and its condition, and ends the check when they are met. */
  #definitionOf(trigger: Trigger): string {
    const reason = this.obstacles.get(trigger)?.message.replace(/\.$/, '')
    if (!reason) return trigger.definition
    return trigger.definition
      .replace(' INITIALLY DEFERRED ', ' ')
      .replace(/ EXECUTE FUNCTION .*/s, () => ` execute function ${ownSchema}.refuse(${literal(reason)})`)
  }

  #oidsOf(types: readonly (string | number)[]): number[] {
    const { oids } = this.#loaded()
    return types.map((type) => {
      if (typeof type === 'number') return type
      if (!oids.has(type)) oids.set(type, Number(this.run(`select ${literal(type)}::regtype::oid`)[0][0]))
      return oids.get(type) as number
    })
  }
}

/** An extension reads its settings itself, so they are also set for real. */
function settingsFor(answers: readonly string[], settings: Readonly<Record<string, Cell>>): string[] {
  const own = Object.entries({ answers, settings }).map(([name, value]) => [
    `${ownSchema}.${name}`,
    JSON.stringify(value),
  ])
  return [...Object.entries(settings), ...own].flatMap(([name, value]) =>
    name && value ? `set local ${name.split('.').map(identifier).join('.')} = ${literal(value)}` : [],
  )
}

function succeeded(response: Response): Response {
  const { error } = response
  return error ? unsupported(`${error.message}.${error.hint ? ` ${error.hint}` : ''}`) : response
}
