/** Reads a schema: SQL, a file, or a folder of migrations. */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join, resolve, sep } from 'node:path'
import { readText } from '../../../../notebooks/format/encoding.js'
import { failIn } from '../../../library/stores/store.js'
import { type Cure, withCure } from '../../../model/errorSubject.js'
import { ProtocolError } from '../../../model/refusal.js'
import { folderOfProject } from '../../project.js'
import { parse, type Tree } from './syntax.js'

export const fail = failIn('postgres')

export function failWith(cure: Cure | undefined, message: string): never {
  throw withCure(new ProtocolError(`postgres(): ${message}`), cure)
}

export interface SchemaStatement {
  readonly tree: Tree
  readonly text: string
  /** Its file and line. */
  readonly place: string
  readonly mayFail?: boolean
}

/** The statements of each file. */
export type Schema = readonly (readonly SchemaStatement[])[]

export const readSchema = (sources: readonly string[], mayFail: readonly string[] = []): Schema =>
  sources
    .flatMap(readSource)
    .map((file) => file.map((each) => (mayFail.includes(each.place) ? { ...each, mayFail: true } : each)))

const dumpAdvice = 'Give SQL: a folder of migrations, or the output of pg_dump --schema-only.'

function readSource(source: string): Schema {
  const path = resolve(folderOfProject(), source)
  if (!existsSync(path))
    return /\s/.test(source) && !/\.sql$/.test(source) ? [statementsOf(source, 'schema')] : fail(`there is no ${path}.`)
  if (!statSync(path).isDirectory()) {
    if (/\.(prisma|[cm]?[jt]s)$/.test(path)) fail(`${source} is no SQL. ${dumpAdvice}`)
    return [statementsIn(path, source)]
  }
  const files = migrationsAmong(readdirSync(path, { recursive: true, encoding: 'utf8' }))
  if (files.length === 0) fail(`${source} has no .sql file. ${dumpAdvice}`)
  return files.map((file) => statementsIn(join(path, file), join(source, file)))
}

const statementsIn = (path: string, name: string): SchemaStatement[] =>
  statementsOf(readText(readFileSync(path), name), name)

/** The SQL files that migrate up, in their order. */
function migrationsAmong(paths: readonly string[]): string[] {
  const files = paths.map((path) => path.replaceAll(sep, '/')).filter((file) => file.endsWith('.sql'))
  const has = (pattern: RegExp): boolean => files.some((file) => pattern.test(file))
  // The name of a migration may also end with such a word, as drill_down does.
  const hasTwin = (file: string): boolean => files.includes(file.replace(/[_-](down|undo|rollback)\.sql$/, '.sql'))
  const undoes = (file: string): boolean =>
    /(^|[/.])(down|undo|rollback)[/.]/.test(file) ||
    (/[_-](down|undo|rollback)\.sql$/.test(file) && (hasTwin(file) || has(/[_-](up|do)\.sql$/))) ||
    (/(^|\/)(revert|verify)\//.test(file) && has(/(^|\/)deploy\//)) ||
    (/(^|\/)U[\d._]+__/.test(file) && files.some((other) => versionOf(other) === versionOf(file).replace('U', 'V')))
  const isRepeatable = (file: string): number => Number(/(^|\/)R__/.test(file))
  return files
    .filter((file) => !undoes(file))
    .sort((a, b) => isRepeatable(a) - isRepeatable(b) || a.localeCompare(b, 'en', { numeric: true }))
}

/** In Flyway's names, such as `V1_2__users.sql`. */
const versionOf = (file: string): string => basename(file).split('__')[0]

/** How migration tools begin the part of a file that undoes it. */
const undoing =
  /^\s*--+\s*(migrate:down|down migration|\+(goose|migrate) down|!downs|\/\/\s*@undo|create above \/ drop below)/im

/** Commands of psql that do nothing to the schema. */
const ofPsql = /^\\((un)?restrict|c|connect|echo|encoding|pset|timing|set ON_ERROR_\w+)\b.*/gm

function statementsOf(content: string, file: string): SchemaStatement[] {
  const script = content.split(undoing)[0].replace(ofPsql, '')
  const placeAfter = (before: string): string => `${file}:${before.split('\n').length}`
  try {
    const bytes = Buffer.from(script)
    return parse(script).map(({ tree, text, offset }) => ({
      tree,
      text,
      place: placeAfter(bytes.toString('utf8', 0, offset)),
    }))
  } catch (error) {
    const { message, sqlDetails } = Object(error)
    return fail(`${placeAfter(script.slice(0, sqlDetails?.cursorPosition))}: ${message}.`)
  }
}
