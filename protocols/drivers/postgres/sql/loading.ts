/** Loads a schema and its first rows into PGlite, takes the rows out, and leaves the tables empty. */

import { type Catalog, type CatalogTable, catalogQuery } from './catalog.js'
import { migrate } from './migrations.js'
import type { Engine, Response } from './pglite.js'
import { afterSchema, ownSchema, prelude, reset, resetSettings } from './prelude.js'
import { fail, failWith, type Schema } from './sources.js'
import { identifier, literal, nodesIn, type Tree } from './syntax.js'

export type GivenRows = { readonly [table: string]: readonly object[] | undefined }

export interface Contents {
  readonly catalog: Catalog
  /** The text of each row, by the key of its table. */
  readonly rows: Readonly<Record<string, readonly string[]>>
  /** The last number that each has given out. Those that do not count in steps of 1 are left out. */
  readonly sequences: Readonly<Record<string, number>>
}

export function load(engine: Engine, schema: Schema, path: readonly string[], given: GivenRows): Contents {
  const run = (text: string): Response['rows'] => {
    const { rows, error } = engine.script(text)
    return error ? fail(`PGlite fails to prepare the schema: ${error.message}.`) : rows
  }
  // An earlier schema may have failed in a transaction.
  run('rollback')
  if (!run(`select to_regnamespace('${ownSchema}')`)[0][0]) run(prelude)
  run(reset)
  migrate(engine, schema)
  run(`${resetSettings}; set search_path = ${[...path, 'extensions'].map(identifier)}`)
  if (bypassesPolicies(schema)) run('update pg_class set relrowsecurity = false where relrowsecurity')
  const catalog: Catalog = JSON.parse(run(catalogQuery)[0][0] as string)
  insertRows(engine, catalog, given)
  const rows = catalog.tables.map(({ key, sql }) => [key, run(`select row(t.*)::text from ${sql} t`).flat()])
  const sequences = run(`
    select seqrelid::regclass, coalesce(pg_sequence_last_value(seqrelid), seqstart - 1)
    from pg_sequence where seqincrement = 1 and seqcache = 1`)
  run(afterSchema)
  const filled = catalog.tables.filter((_, at) => rows[at][1].length > 0)
  for (const { sql } of filled) run(`delete from only ${sql}`)
  return {
    catalog,
    rows: Object.fromEntries(rows),
    sequences: Object.fromEntries(sequences.map(([name, last]) => [name, Number(last)])),
  }
}

/** Does the schema say that no policy applies to the handler? */
const bypassesPolicies = (schema: Schema): boolean =>
  schema
    .flat()
    .some(({ tree: { AlterRoleStmt: { role, options } = {} } }) =>
      nodesIn(options, 'DefElem').some(
        ({ defname, arg }) => defname === 'bypassrls' && arg.Boolean.boolval && !role.rolename,
      ),
    )

function insertRows(engine: Engine, { tables, foreignKeys }: Catalog, given: GivenRows): void {
  const keys = tables.map(({ key }) => key)
  const unknown = Object.keys(given).find((key) => !keys.includes(key))
  if (unknown !== undefined)
    failWith({ kind: 'changeRows' }, `rows.${unknown} is no table. The schema has ${keys.join(', ') || 'none'}.`)
  const seen = new Set<string>()
  const fill = (key: string): void => {
    if (seen.has(key)) return
    seen.add(key)
    for (const { child, parent } of foreignKeys) if (child === key) fill(parent)
    for (const [at, row] of (given[key] ?? []).entries()) insertRow(engine, tables[keys.indexOf(key)], row, at)
  }
  for (const key of Object.keys(given)) fill(key)
}

function insertRow(engine: Engine, { key, sql, columns }: CatalogTable, row: object, at: number): void {
  const names = Object.keys(row).filter((name) => Object(row)[name] !== undefined)
  const cure = { kind: 'changeRows', table: key } as const
  const known = columns.map(({ name }) => name)
  const unknown = names.find((name) => !known.includes(name))
  if (unknown !== undefined)
    failWith(cure, `rows.${key}[${at}]: there is no column "${unknown}", only ${known.join(', ')}.`)
  const list = names.map(identifier).join()
  const insert = `
    insert into ${sql} ${list && `(${list}) overriding system value`}
    select ${list} from jsonb_populate_record(null::${sql}, ${literal(JSON.stringify(row, toJson))})`
  // The sequence goes on after a number that is given.
  const skips = columns.flatMap(({ name, sequence }) =>
    sequence && names.includes(name)
      ? `select setval(${literal(sequence)}, max(${identifier(name)})) from ${sql} having max(${identifier(name)}) > 0`
      : [],
  )
  const { error } = engine.script([insert, ...skips].join(';'))
  if (error) failWith(cure, `rows.${key}[${at}]: ${error.message}.${error.detail ? ` ${error.detail}` : ''}`)
}

function toJson(this: Tree, key: string, value: unknown): unknown {
  if (this[key] instanceof Uint8Array) return `\\x${Buffer.from(this[key]).toString('hex')}`
  return typeof value === 'bigint' ? String(value) : value
}
