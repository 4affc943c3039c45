/** The names that a cell could import. TypeScript 7 would offer only those of packages that are installed beside it. */
import { posix } from 'node:path'
import type ts from 'typescript'
import type { Symbol as TypeSymbol } from 'typescript-native/sync'
import { importedValues } from '../imports.js'
import type { Style } from '../questions.js'
import { isIdentifier } from '../syntax.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { formatOfNew, preferencesOf } from './style.js'

export interface Importable {
  readonly name: string
  readonly source: string
  readonly symbol: TypeSymbol
}

/** The exports of the libraries, of all that the notebook and its files import, and optionally of Node's modules. */
export function importables(program: NotebookProgram, { path }: CellModule, withNode = true): Importable[] {
  const { checker, project } = program.types
  const files = new Map([...program.libraries].map(([source, file]) => [file, source]))
  for (const { moduleName, containingDirectory, result } of program.sources.imports) {
    const file = result.resolvedFileName as string | undefined
    if (!file || files.has(file) || program.moduleAt(file) || !project.program.getSourceFileMetadata(file)) continue
    const relative = posix.relative(posix.dirname(path), `${containingDirectory}/${moduleName}`)
    files.set(file, moduleName.startsWith('.') ? relative.replace(/^(?!\.\.\/)/, './') : moduleName)
  }
  const ambient = withNode ? checker.getAmbientModules().filter(({ name }) => name.startsWith('"node:')) : []
  const sources = [...files.values(), ...ambient.map(({ name }) => name.slice(1, -1))]
  return [...checker.getSymbolOfSourceFile([...files.keys()]), ...ambient].flatMap((module, index) =>
    (module ? checker.getExportsOfModule(module) : [])
      .map((symbol) => {
        const name = symbol.name === 'default' ? checker.symbolToString(program.types.unaliased(symbol)) : symbol.name
        return { name, source: sources[index], symbol }
      })
      .filter(({ name }) => name !== 'default' && isIdentifier(name)),
  )
}

/** The change of a cell's module that imports a name. A sorted list of names stays sorted. */
export function importOf(
  program: NotebookProgram,
  { path, text }: CellModule,
  { name, source, symbol }: Importable,
  style?: Style,
): ts.TextChange {
  const insertion = (start: number, newText: string) => ({ span: { start, length: 0 }, newText })
  const isDefault = symbol.name === 'default'
  const listed = isDefault ? [] : importedValues(program.treeOf(path)!, source)
  const next = listed.find((each) => each.name.text.localeCompare(name) > 0)
  if (next) return insertion(next.getStart(), `${name},${/\r?\n[ \t]*/.exec(next.getFullText())?.[0] ?? ' '}`)
  if (listed.length > 0) return insertion(listed.at(-1)!.end, `, ${name}`)
  const from = preferencesOf(program, style).quotePreference === 'double' ? `"${source}"` : `'${source}'`
  const end = formatOfNew(program, style).semicolons === 'insert' ? ';' : ''
  return insertion(text.length, `import ${isDefault ? name : `{ ${name} }`} from ${from}${end}`)
}
