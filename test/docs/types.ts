/** Type errors in the code of notebooks. */
import { basename, dirname, join } from 'node:path'
import ts from 'typescript'
import type { API, Project, RawCompilerOptions } from 'typescript-native/sync'
import { analyseCells, moduleText } from '../../server/runtime/language/cells.js'
import { startCompiler } from '../../server/runtime/language/types/compiler.js'
import { ImportedNotebooks } from '../../server/runtime/language/types/importedNotebooks.js'
import { NativeProject } from '../../server/runtime/language/types/nativeProject.js'
import { sourcesFrom } from '../../server/runtime/language/types/sources.js'
import { clientsFolder } from '../protocols/drivers/clients.js'
import { type Block, root } from './pages.js'

/**
 * Errors in the last cell of each notebook, with their places. All notebooks are one program, so that TypeScript reads
 * the libraries only once.
 */
export function typeErrors(notebooks: readonly (readonly Block[])[]): string[] {
  const fileOf = (id: string) => join(root, `${id.replace(':', '.')}.ts`)
  const texts = new Map<string, string>()
  for (const cell of notebooks.flatMap((cells) => analyseCells(cells))) {
    texts.set(
      fileOf(cell.id),
      moduleText(cell, (id) => `./${basename(fileOf(id))}`),
    )
  }
  const compiler = startCompiler()
  const { program } = projectOf(compiler, texts)
  const errors = notebooks.flatMap((cells) => {
    const { id } = cells.at(-1)!
    const [page, first] = id.split(':')
    return [...program.getSyntacticDiagnostics(fileOf(id)), ...program.getSemanticDiagnostics(fileOf(id))].map(
      ({ startPosition, text }) => `${page}:${startPosition!.line + Number(first)}: ${text}`,
    )
  })
  compiler.close()
  return errors
}

/** @param texts texts of files that exist in memory only, by path */
function projectOf(compiler: API, texts: ReadonlyMap<string, string>): Project {
  const options: ts.CompilerOptions = {
    target: ts.ScriptTarget.ESNext,
    lib: ['lib.es2023.d.ts'],
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    moduleDetection: ts.ModuleDetectionKind.Force,
    allowImportingTsExtensions: true,
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
    paths: {
      'protocol-notebook': [join(root, 'out/server/api.d.ts')],
      'protocol-notebook/drivers': [join(root, 'out/protocols/drivers/index.d.ts')],
      pg: [join(clientsFolder(), 'node_modules/@types/pg')],
      'drizzle-orm': [join(clientsFolder(), 'node_modules/drizzle-orm')],
      'drizzle-orm/*': [join(clientsFolder(), 'node_modules/drizzle-orm/*')],
    },
  }
  const notebooks = new ImportedNotebooks(ts.sys.readFile)
  const host = { ...ts.sys, fileExists: (file: string) => texts.has(file) || ts.sys.fileExists(file) }
  const sources = sourcesFrom([...texts.keys()], {
    treeOf: (file) => {
      const text = texts.get(file) ?? notebooks.moduleAt(file)?.text
      return text === undefined ? undefined : ts.createSourceFile(file, text, ts.ScriptTarget.ESNext, true)
    },
    resolve: ({ text }, from) =>
      notebooks.resolve(join(dirname(from), text)) ??
      ts.resolveModuleName(text, from, options, host).resolvedModule?.resolvedFileName,
    isCopy: () => false,
  })
  return new NativeProject(compiler, options as RawCompilerOptions, new Map(), sources).project
}
