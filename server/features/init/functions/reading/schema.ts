/** Finds the SQL that makes the tables of a project: in migrations, in other SQL files, or within its code and texts. */
import { existsSync } from 'node:fs'
import { join, posix } from 'node:path'
import ts from 'typescript'
import type { FileText } from '../../../../common/editor/handlerNotebook.js'
import { foldersFrom, installationRoot } from '../../../../runtime/language/project/packageManager.js'
import { childrenOf } from '../../../../runtime/language/syntax.js'
import { normal } from '../draft.js'
import { drizzleTables } from './drizzleTables.js'
import { prismaTables } from './prismaTables.js'

export type Source = { readonly path: string } | { readonly sql: string }

interface Candidate {
  readonly sources: readonly Source[]
  /** All of its SQL. */
  readonly text: string
}

const maxSchemas = 4

const migrations = /^.*?\/(migrations?|drizzle)(?=\/)/
const creating = /\bcreate\s+(?:unlogged\s+)?table\s+(?:if\s+not\s+exists\s+)?(?:[\w"]+\.)?"?([\w-]+)/gi
const defining =
  /^\s*(create\s+(or\s+replace\s+)?(table|type|unique\s+index|extension|schema|sequence|function|trigger|view)|alter\s+(table|type))\s/im
const ofOtherDatabase = /\bauto_?increment\b|\bengine\s*=|\bnvarchar\b/i
const undoing = /[/._-](down|undo|rollback)[/.]|\/(drop|teardown)\.\w+$/
const ignored = ['node_modules', 'dist', 'build', 'generated', 'coverage'].map((name) => `**/${name}`)

/**
 * The likeliest come first. The package of `folder` is searched, and if it has none, the rest of its repository.
 *
 * @param words those of the function's code, among which are its tables
 */
export function schemasFor(folder: string, words: readonly string[]): (readonly Source[])[] {
  const above = foldersFrom(folder)
  const holding = (name: string) => above.find((each) => existsSync(join(each, name)))
  const ofPackage = holding('package.json') ?? folder
  const used = new Set(words.map(stem))
  const scoreOf = (candidate: Candidate) => tablesOf(candidate).filter((name) => used.has(name)).length
  for (const root of new Set([ofPackage, installationRoot(folder) ?? ofPackage, holding('.git') ?? ofPackage])) {
    const found = candidatesIn(root).filter((each) => tablesOf(each).length > 0)
    const sorted = found.sort((a, b) => scoreOf(b) - scoreOf(a))
    const distinct = new Map(sorted.map(({ sources }) => [JSON.stringify(sources), sources]))
    if (distinct.size > 0) return [...distinct.values()].slice(0, maxSchemas)
  }
  return []
}

function candidatesIn(root: string): Candidate[] {
  const all = ts.sys
    .readDirectory(root, ['.sql', '.psql', '.pgsql', '.md', '.ts', '.js', '.mjs', '.cjs'], ignored, ['**/*'], 7)
    .filter((path) => !path.endsWith('.protocol.md') && !undoing.test(path.slice(root.length)))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((path) => ({ path, text: ts.sys.readFile(path) ?? '' }))
  const files = all.filter(({ text }) => /\b(create|alter)\s/i.test(text) && !ofOtherDatabase.test(text))
  const scripts = files.filter(({ path, text }) => path.endsWith('sql') && defining.test(text))
  const migrationsOf = ({ path }: FileText) =>
    (path.endsWith('.sql') && migrations.exec(path.slice(root.length))?.[0]) || ''
  const folders = groups(scripts.filter(migrationsOf), migrationsOf).map((group) => ({
    sources: [{ path: join(root, migrationsOf(group[0])) }],
    text: group.map(({ text }) => text).join('\n'),
  }))
  const loose = scripts.filter((each) => !migrationsOf(each))
  const folderOf = ({ path }: FileText) => posix.dirname(path)
  const whole = ({ path, text }: FileText): Candidate => ({ sources: [{ path }], text })
  const siblings = groups(loose, folderOf).map((group) => joined(inOrder(group).map(whole)))
  const code = files
    .filter(({ path }) => /[jt]s$/.test(path) && !/\.(test|spec)\./.test(path))
    .map((file) => ({ path: file.path, text: literalsIn(file) }))
    .filter(({ text }) => text)
  const quoted = (text: string): Candidate => ({ sources: [{ sql: text }], text })
  const merged = (group: FileText[]) => quoted(inOrder(group).reduce((all, { text }) => all + text, ''))
  const models = ts.sys.readDirectory(root, ['.prisma'], ignored, ['**/*'], 7).map((path) => ts.sys.readFile(path))
  const drizzle = all.filter(({ path, text }) => /[jt]s$/.test(path) && text.includes('drizzle-orm/pg-core'))
  const isSnakeCase = all.some(({ text }) => /casing: ['"]snake_case/.test(text))
  const pushed = [prismaTables(models.join('\n')), drizzleTables(drizzle.map(parsed), isSnakeCase)].map(quoted)
  // A file of notes may also hold what is no SQL.
  const notes = [...loose, ...files.filter(({ path }) => path.endsWith('.md'))].map(({ text }) =>
    quoted(terminated(text.match(/^ *(create\s+(table|type|unique\s+index)|alter\s+table)\s[^;`]*/gim) ?? [])),
  )
  // Migrations may go on from a first schema.
  const continued = folders.flatMap((folder) =>
    siblings
      .filter((first) => !tablesOf(first).some((name) => tablesOf(folder).includes(name)))
      .map((first) => joined([first, folder])),
  )
  return [
    ...folders,
    ...pushed,
    ...continued,
    ...siblings,
    ...loose.map(whole),
    ...groups(code, folderOf).map(merged),
    merged(code),
    ...notes,
  ]
}

/** The same for the model `orderItem` and the table `order_items`. */
const stem = (name: string): string => normal(name).replace(/(ies|y|e?s|e)$/, '')

function tablesOf({ text }: Candidate): string[] {
  const found = [...text.matchAll(creating), ...text.matchAll(/\brename\s+to\s+"?([\w-]+)/gi)]
  return [...new Set(found.map(([, name]) => stem(name)))]
}

const parsed = ({ path, text }: FileText): ts.SourceFile =>
  ts.createSourceFile(path, text, ts.ScriptTarget.ESNext, true)

const groups = (files: readonly FileText[], keyOf: (file: FileText) => string): FileText[][] =>
  [...new Set(files.map(keyOf))].map((key) => files.filter((file) => keyOf(file) === key))

const joined = (parts: readonly Candidate[]): Candidate => ({
  sources: parts.flatMap(({ sources }) => sources),
  text: parts.map(({ text }) => text).join('\n'),
})

/** A file comes after those that create the tables which it refers to or alters. */
function inOrder(files: readonly FileText[]): FileText[] {
  const ordered = new Set<FileText>()
  const seen = new Set<FileText>()
  const creatorOf = (table: string) =>
    files.find(({ text }) => [...text.matchAll(creating)].some(([, name]) => normal(name) === normal(table)))
  const visit = (file: FileText | undefined): void => {
    if (!file || seen.has(file)) return
    seen.add(file)
    for (const [, table] of file.text.matchAll(/\b(?:references|alter\s+table|on)\s+(?:[\w"]+\.)?"?([\w-]+)/gi))
      visit(creatorOf(table))
    ordered.add(file)
  }
  for (const file of files) visit(file)
  return [...ordered]
}

const terminated = (statements: readonly string[]): string =>
  statements
    .map((text) => text.trim().replace(/;$/, ''))
    .map((text) => `${text}${/--.*$/.test(text) ? '\n' : ''};\n`)
    .join('')

/** The string literals of a file that define something, but not those of a function that undoes a migration. */
function literalsIn(file: FileText): string {
  if (!/\b(create|alter)\s+(table|type|unique)/i.test(file.text)) return ''
  const within = (node: ts.Node): string[] => {
    const name: ts.Node | undefined = ts.isBinaryExpression(node) ? node.left : Object(node).name
    if (name && /(^|\.)down$/.test(name.getText())) return []
    if (ts.isStringLiteralLike(node)) return defining.test(node.text) ? [node.text] : []
    return childrenOf(node).flatMap(within)
  }
  return terminated(within(parsed(file)))
}
