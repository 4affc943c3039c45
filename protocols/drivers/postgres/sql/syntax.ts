/** Syntax trees of SQL. PostgreSQL's own parser makes them, and checks each text that is printed from one. */

/** A node is an object with one key, its type, as in `{ RangeVar: { relname: 'users' } }`. */
// biome-ignore lint/suspicious/noExplicitAny: the grammar has hundreds of types, and we walk through most of them blindly.
export type Tree = any

/** Thrown for what cannot be scheduled faithfully. The message says why, and what to do. */
export class Unsupported extends Error {
  /** @param addition a statement that lifts the refusal if it is added to the schema */
  constructor(
    reason: string,
    readonly addition?: string,
  ) {
    super(reason)
  }
}

export function unsupported(reason: string, addition?: string): never {
  throw new Unsupported(reason, addition)
}

/** A mistake in a text counts, too. */
export const isUnsupported = (error: unknown): error is Error & { readonly addition?: string } =>
  error instanceof Unsupported || Object(error).sqlDetails !== undefined

let parser: typeof import('libpg-query')
let printer: typeof import('pgsql-deparser')

export async function loadParser(): Promise<void> {
  parser ??= await import('libpg-query')
  printer ??= await import('pgsql-deparser')
  await parser.loadModule()
}

/** The statements of a script, each with its text and its offset in bytes. */
export function parse(script: string): { tree: Tree; text: string; offset: number }[] {
  const bytes = Buffer.from(script)
  const { stmts = [] } = script.trim() ? parser.parseSync(script) : {}
  return stmts.map(({ stmt, stmt_location: offset = 0, stmt_len: length }) => ({
    tree: stmt,
    text: bytes.toString('utf8', offset, length ? offset + length : undefined),
    offset,
  }))
}

export function parseProcedure(subject: string, definition: string): Tree {
  try {
    return parser.parsePlPgSQLSync(definition)
  } catch (error) {
    return unsupported(`${subject} cannot be parsed: ${Object(error).message}.`)
  }
}

export const parseSelect = (clauses: string): Tree => parse(`select ${clauses}`)[0].tree.SelectStmt

export const parseExpression = (text: string): Tree => parseSelect(text).targetList[0].ResTarget.val

/** Equal for trees that differ only in their positions, and in the order of keys. */
const shapeOf = (tree: Tree): string =>
  JSON.stringify(tree, (key, value) => {
    if (/location$|_(start|end)$/.test(key)) return undefined
    return value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort(byKey)) : value
  })

const byKey = ([a]: [string, unknown], [b]: [string, unknown]): number => (a < b ? -1 : 1)

export function print(tree: Tree): string {
  // The printer does not quote the name of a WITH query.
  const copy = JSON.stringify(tree, (key, value) => (key === 'ctename' ? identifier(value) : value))
  const text = printer.deparseSync(JSON.parse(copy), { pretty: false })
  if (shapeOf(parse(text)[0].tree) === shapeOf(tree)) return text
  return unsupported(`its syntax cannot be taken apart safely: it would become ${text}. Write it in another way.`)
}

/** The contents of all nodes of a type, at any depth. */
export function nodesIn(tree: Tree, type: string): Tree[] {
  if (typeof tree !== 'object' || tree === null) return []
  // FOR UPDATE OF names aliases, not tables.
  const children = Object.entries(tree).filter(([key]) => key !== 'lockedRels')
  return children.flatMap(([key, child]) => [...(key === type ? [child] : []), ...nodesIn(child, type)])
}

export const typeOf = (node: Tree): string => Object.keys(node)[0]

export const contentOf = (node: Tree): Tree => node[typeOf(node)]

/** Turns a node into another, in place. */
export function replace(node: Tree, other: Tree): void {
  delete node[typeOf(node)]
  Object.assign(node, other)
}

/** The parts of a dotted name. */
export const namesIn = (list: Tree[]): string[] => list.map((part) => part.String?.sval ?? '*')

export const identifier = (name: string): string => `"${name.replaceAll('"', '""')}"`

export const literal = (text: string): string => `'${text.replaceAll("'", "''")}'`

/** A value in PostgreSQL's text format. */
export type Cell = string | null

/** Splits the text of a row, such as `(1,"a b",)`. */
export function cellsOf(record: string): Cell[] {
  return [...record.matchAll(/[(,](?:"((?:[^"]|"")*)"|([^,)]*))/g)].map(([, quoted, plain]) =>
    quoted === undefined ? plain || null : quoted.replace(/(["\\])\1/g, '$1'),
  )
}
