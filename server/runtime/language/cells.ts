/**
 * Declarations, uses and imports of a notebook's code cells. They are found with the TypeScript parser alone, without
 * types or files, so that the language service and the kernel agree on which cell depends on which.
 *
 * A cell is a module. The names that it declares at its top level are visible in the cells below it, until one of these
 * declares the name again. A cell never sees the cells below it.
 */
import ts from 'typescript'
import { appendTo, getOrMake } from '../../common/util/collections.js'
import type {
  CellSource,
  Declaration,
  Link,
  LinkedCell,
  Meaning,
  ParsedCell,
  Reference,
  TextSpan,
  Visible,
  VisibleNames,
} from './cell.js'
import { freeNames } from './freeNames.js'
import { listedBy } from './imports.js'
import { declaredMeaning, hoistedFrom, namesDeclaredBy } from './scopes.js'
import { hasModifier } from './syntax.js'

export type * from './cell.js'

/**
 * Analyses the code cells of a notebook, in their order. Cells that come parsed keep their trees.
 * @param previous latest analysis of the same notebook. Cells with an unchanged text are not parsed again.
 */
export function analyseCells(
  cells: readonly (CellSource | ParsedCell)[],
  previous: readonly ParsedCell[] = [],
): LinkedCell[] {
  const known = new Map(previous.map((cell) => [cell.id, cell]))
  return linkCells(
    cells.map((cell) => {
      const before = 'tree' in cell && cell.tree.text === cell.text ? cell : known.get(cell.id)
      return before?.text === cell.text ? before : parseCell(cell)
    }),
  )
}

/** Parses one cell by itself. Never throws, whatever the text. */
export function parseCell(cell: CellSource): ParsedCell {
  try {
    return parsed(cell)
  } catch (error) {
    // Code that is nested some hundred levels deep overflows the parser's stack.
    if (!(error instanceof RangeError)) throw error
    const syntax = [{ start: 0, end: 0, message: tooDeep, code: 0 }]
    return { ...parsed({ id: cell.id, text: '' }), text: cell.text, syntax }
  }
}

/** Message for code that is nested too deeply for the parser or the compiler. */
export const tooDeep = 'The code is nested more than 150 levels deep. Move inner parts into variables.'

function parsed({ id, text }: CellSource): ParsedCell {
  const file = ts.createSourceFile(
    'cell.ts',
    text,
    {
      languageVersion: ts.ScriptTarget.ESNext,
      // A cell is a module even without imports and exports, so that its top level may use `await`.
      setExternalModuleIndicator: (source) => Object.assign(source, { externalModuleIndicator: true }),
    },
    true,
    // This function also parses the files that cells import, which may contain JSX.
    /\.(?:[cm]?js|[jt]sx)$/.test(id) ? ts.ScriptKind.TSX : ts.ScriptKind.TS,
  ) as ts.SourceFile & { readonly parseDiagnostics: readonly ts.DiagnosticWithLocation[] }
  return {
    id,
    text,
    tree: file,
    declarations: declarationsOf(file),
    reexports: reexportsOf(file),
    ...freeNames(file),
    syntax: file.parseDiagnostics.map(({ start, length, messageText, code }) => ({
      start,
      end: start + length,
      message: ts.flattenDiagnosticMessageText(messageText, '\n'),
      code,
    })),
    closers: closersOf(file),
  }
}

/** Links the free names of each cell to the cells that declare them. */
function linkCells(cells: readonly ParsedCell[]): LinkedCell[] {
  const byName = declarationsByName(cells)
  const values = new Map<string, string>()
  const types = new Map<string, string>()
  return cells.map((cell, index) => {
    const visible = visibleAt(index, byName)
    const uses = links(cell.references, ({ name, meaning }) => {
      const exact = meaning === 'value' ? values.get(name) : meaning === 'type' ? types.get(name) : undefined
      return exact ?? visible.get(name)?.cell
    })
    const mistakes = links(cell.references, ({ name }) =>
      visible.has(name) ? undefined : byName.get(name)?.find((at) => at.index > index)?.cell,
    )
    const linked: LinkedCell = { ...cell, uses, later: mistakes, visible }
    for (const { name, meaning } of cell.declarations) {
      if (meansValue(meaning)) values.set(name, cell.id)
      if (meansType(meaning)) types.set(name, cell.id)
    }
    return linked
  })
}

/**
 * Text of the module that stands for a cell: the cell's own text at the same offsets, then generated imports and
 * exports.
 * @param specifierOf returns the module specifier of another cell by its id
 * @param importsAll true to import all visible names, so that completion and spelling suggestions know also those that
 *   the cell does not mention
 */
export function moduleText(cell: LinkedCell, specifierOf: (id: string) => string, importsAll = true): string {
  const own = new Map(cell.declarations.map((declaration) => [declaration.name, declaration.meaning]))
  const imports = new Map<string, string[]>()
  const mentioned = () => new Set([...cell.references, ...cell.declarations].map(({ name }) => name))
  for (const name of importsAll ? cell.visible.keys() : mentioned()) {
    const visible = cell.visible.get(name)
    if (!visible) continue
    const { cell: id, meaning } = visible
    const redeclared = own.get(name)
    if (redeclared && !merges(meaning, redeclared)) continue
    appendTo(imports, id, name)
  }
  const exports = cell.declarations.filter(({ exported }) => !exported).map(({ name }) => name)
  return [
    // Two newlines, because a trailing backslash in an unterminated string would escape the first.
    `${cell.text}\n\n${cell.closers};`,
    ...[...imports].map(([id, names]) => `import { ${names.join(', ')} } from ${JSON.stringify(specifierOf(id))};`),
    `export { ${exports.join(', ')} };`,
  ].join('')
}

/**
 * True if an earlier declaration of a name stays visible beside a new one, as in a module: one declares a value, the
 * other a type.
 */
function merges(before: Meaning, now: Meaning): boolean {
  return before !== 'both' && now !== 'both' && before !== now
}

/** A declaration as later cells see it. `index` is the position of the declaring cell among the code cells. */
interface Declared extends Visible {
  readonly index: number
}

/** For each name, all its declarations in the order of the cells. */
function declarationsByName(cells: readonly ParsedCell[]): Map<string, Declared[]> {
  const byName = new Map<string, Declared[]>()
  cells.forEach(({ id, declarations }, index) => {
    for (const { name, meaning } of declarations) {
      const known = getOrMake(byName, name, () => [])
      const before = known.at(-1)
      known.push({ index, cell: id, meaning: before && merges(before.meaning, meaning) ? 'both' : meaning })
    }
  })
  return byName
}

function visibleAt(index: number, byName: ReadonlyMap<string, readonly Declared[]>): VisibleNames {
  const has = (name: string) => (byName.get(name)?.[0].index ?? index) < index
  return {
    has,
    get: (name) => byName.get(name)?.findLast((declared) => declared.index < index),
    keys: () => [...byName.keys()].filter(has),
  }
}

function links(references: readonly Reference[], cellOf: (reference: Reference) => string | undefined): Link[] {
  const found = new Map<string, { name: string; cell: string; typeOnly: boolean; spans: TextSpan[] }>()
  for (const reference of references) {
    const cell = cellOf(reference)
    if (cell === undefined) continue
    const { name, typeOnly, start, end } = reference
    const link = getOrMake(found, `${name} ${cell}`, () => ({ name, cell, typeOnly, spans: [] }))
    link.typeOnly &&= typeOnly
    link.spans.push({ start, end })
  }
  return [...found.values()]
}

/** The closing text for each opening token. */
const closers = new Map(Object.entries({ '{': '}', '(': ')', '[': ']', '<': '>' }))

/**
 * Closes half-typed code, so that text after it is parsed as statements of its own.
 * Text that closes all comments, templates and brackets that a file leaves open, the innermost first.
 */
function closersOf(file: ts.SourceFile & { readonly parseDiagnostics: readonly ts.Diagnostic[] }): string {
  if (file.parseDiagnostics.length === 0) return ''
  const open: string[] = []
  const visit = (node: ts.Node, isComparison: boolean): void => {
    if (node.kind >= ts.SyntaxKind.FirstNode) {
      for (const child of node.getChildren(file)) visit(child, ts.isBinaryExpression(node))
      return
    }
    if (node.end === node.pos || isComparison) return
    const token = ts.tokenToString(node.kind) ?? ''
    const closer = ts.isTemplateHead(node) ? '}`' : closers.get(token)
    if (closer) open.push(closer)
    // A closing bracket also closes everything that is open within its pair, as in the parser.
    const place = open.lastIndexOf(ts.isTemplateTail(node) ? '}`' : token)
    if (place >= 0) open.length = place
  }
  visit(file, false)
  return literalCloser(file) + open.reverse().join('')
}

function literalCloser(file: ts.SourceFile & { readonly parseDiagnostics: readonly ts.Diagnostic[] }): string {
  const codes = new Set(file.parseDiagnostics.map(({ code }) => code))
  if (codes.has(1010)) return '*/' // "'*/' expected."
  if (codes.has(1160)) return '`' // "Unterminated template literal."
  return ''
}

// Finds the names that a cell declares and exports.

export const meansValue = (meaning: Meaning): boolean => meaning !== 'type'
const meansType = (meaning: Meaning): boolean => meaning !== 'value'

/** Names that a cell declares at its top level, each once. */
function declarationsOf(file: ts.SourceFile): Declaration[] {
  const found = new Map<string, Declaration>()
  const exportedNames = namesExportedByLists(file)
  for (const statement of file.statements) {
    const has = (kind: ts.ModifierSyntaxKind) => hasModifier(statement, kind)
    // `export default function f` exports the function as `default`, not as `f`.
    const exported = has(ts.SyntaxKind.ExportKeyword) && !has(ts.SyntaxKind.DefaultKeyword)
    const imported = ts.isImportDeclaration(statement) || ts.isImportEqualsDeclaration(statement)
    for (const identifier of [...namesDeclaredBy(statement), ...hoistedFrom(statement)]) {
      const { text: name, end } = identifier
      if (name === '') continue
      const meaning = declaredMeaning(identifier)
      const known = found.get(name)
      found.set(name, {
        ...(known ?? { name, imported, start: identifier.getStart(file), end }),
        meaning: known && known.meaning !== meaning ? 'both' : meaning,
        exported: known?.exported || exported || exportedNames.has(name),
      })
    }
  }
  return [...found.values()]
}

/** Names that a cell passes on from other modules. */
const reexportsOf = (file: ts.SourceFile): Pick<Declaration, 'name' | 'meaning'>[] =>
  file.statements
    .flatMap((node) => (ts.isExportDeclaration(node) && node.moduleSpecifier && listedBy(node)) || [])
    .map((each) => ({ name: each.name.text, meaning: ts.isTypeOnlyExportDeclaration(each) ? 'type' : 'both' }))

/** Names in export lists, as other modules see them: `a` and `c` for `export { a, b as c }`. */
function namesExportedByLists(file: ts.SourceFile): Set<string> {
  const clauses = file.statements.filter(ts.isExportDeclaration).flatMap(({ exportClause }) => exportClause ?? [])
  const named = clauses.flatMap((each) =>
    ts.isNamespaceExport(each) ? each.name : each.elements.map(({ name }) => name),
  )
  return new Set(named.map(({ text }) => text))
}
