/** The names that a cell could import. TypeScript 7 would offer only those of packages that are installed beside it. */
import { posix } from 'node:path'
import { escapeRegExp, union } from 'es-toolkit'
import ts from 'typescript'
import { InternalSymbolName } from 'typescript-native/ast'
import { SymbolFlags, type Symbol as TypeSymbol } from 'typescript-native/sync'
import { importedValues } from '../imports.js'
import { resolvingOptions } from '../project/findImport.js'
import { tsconfigOf } from '../project/tsconfigs.js'
import type { Style } from '../questions.js'
import { isIdentifier } from '../syntax.js'
import { notebookOf } from '../types/importedNotebooks.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { formatOfNew, preferencesOf } from './style.js'

export interface Importable {
  readonly name: string
  readonly source: string
  readonly symbol: TypeSymbol
}

/** The exports of the libraries, of all that the notebook and its files import, and optionally of Node's modules. */
export function importables(
  program: NotebookProgram,
  { path, cell }: CellModule,
  style?: Style,
  withNode = true,
): Importable[] {
  const { checker, project } = program.types
  const excluded = preferencesOf(program, style).autoImportFileExcludePatterns!.map(patternOf)
  const files = new Map([...program.libraries].map(([source, file]) => [file, source]))
  for (const { moduleName, containingDirectory, result } of program.sources.imports) {
    const file = result.resolvedFileName as string | undefined
    if (!file || files.has(file) || notebookOf(`${moduleName}.ts`) || !project.program.getSourceFileMetadata(file))
      continue
    const relative = posix.relative(posix.dirname(path), `${containingDirectory}/${moduleName}`)
    const written = moduleName.startsWith('.') ? relative.replace(/^(?!\.\.\/)/, './') : moduleName
    const own = cell.imports.find(({ specifier }) => resolved(program, specifier, path)?.resolvedFileName === file)
    files.set(file, own?.specifier ?? respelled(program, written, path, style))
  }
  for (const file of files.keys()) if (excluded.some((pattern) => pattern.test(file))) files.delete(file)
  const ambient = withNode ? checker.getAmbientModules().filter(({ name }) => name.startsWith('"node:')) : []
  const sources = [...files.values(), ...ambient.map(({ name }) => name.slice(1, -1))]
  const exportsOf = (module: TypeSymbol) => {
    const assigned = ambient.includes(module) && module.getExports().get(InternalSymbolName.ExportEquals)
    return union(checker.getExportsOfModule(module), assigned ? program.types.typeOf(assigned).getProperties() : [])
  }
  return [...checker.getSymbolOfSourceFile([...files.keys()]), ...ambient].flatMap((module, index) =>
    (module ? exportsOf(module) : [])
      .map((symbol) => {
        const name = symbol.name === 'default' ? checker.symbolToString(program.types.unaliased(symbol)) : symbol.name
        return { name, source: sources[index], symbol }
      })
      .filter(({ name }) => name !== 'default' && isIdentifier(name)),
  )
}

const resolved = (program: NotebookProgram, specifier: string, from: string): ts.ResolvedModuleFull | undefined =>
  program.resolve(ts.factory.createStringLiteral(specifier), from, ts.ModuleKind.ESNext)

/** The specifier of a user's file as the settings want it. By default, it stays as the user has written it elsewhere. */
function respelled(program: NotebookProgram, written: string, fileName: string, style?: Style): string {
  const { importModuleSpecifierPreference = 'shortest', importModuleSpecifierEnding = 'auto' } =
    style?.preferences ?? {}
  if (importModuleSpecifierPreference === 'shortest' && importModuleSpecifierEnding === 'auto') return written
  const found = resolved(program, written, fileName)
  if (!found || found.isExternalLibraryImport || !program.isAuthored(found.resolvedFileName)) return written
  const config = tsconfigOf(fileName)
  const options = { ...program.options, ...resolvingOptions(config?.options), configFilePath: config?.path }
  const host = { ...program.system, useCaseSensitiveFileNames: () => ts.sys.useCaseSensitiveFileNames }
  // TypeScript offers this in public only through its language service.
  const spell = Reflect.get(ts, 'moduleSpecifiers').getLocalModuleSpecifierBetweenFileNames
  return spell({ fileName }, found.resolvedFileName, options, host, style?.preferences)
}

function patternOf(glob: string): RegExp {
  const parts = glob.replace(/^\.\//, '').split(/\*\*\/?/)
  return new RegExp(`(^|/)${parts.map((part) => escapeRegExp(part).replaceAll('\\*', '[^/]*')).join('.*')}(/|$)`)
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
  const { quotePreference, preferTypeOnlyAutoImports } = preferencesOf(program, style)
  const isType = preferTypeOnlyAutoImports && !(program.types.unaliased(symbol).flags & SymbolFlags.Value)
  const added = isType ? `type ${name}` : name
  const listed = isDefault ? [] : importedValues(program.treeOf(path)!, source)
  const next = listed.find((each) => each.name.text.localeCompare(name) > 0)
  if (next) return insertion(next.getStart(), `${added},${/\r?\n[ \t]*/.exec(next.getFullText())?.[0] ?? ' '}`)
  if (listed.length > 0) return insertion(listed.at(-1)!.end, `, ${added}`)
  const from = quotePreference === 'double' ? `"${source}"` : `'${source}'`
  const end = formatOfNew(program, style).semicolons === 'insert' ? ';' : ''
  return insertion(text.length, `import ${isDefault ? added : `{ ${added} }`} from ${from}${end}`)
}
