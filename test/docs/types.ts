/** Type errors in the code of notebooks. */
import { basename, dirname, join } from 'node:path'
import ts from 'typescript'
import { analyseCells, moduleText } from '../../server/runtime/language/cells.js'
import { ImportedNotebooks } from '../../server/runtime/language/types/importedNotebooks.js'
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
  const program = programOf(texts)
  return notebooks.flatMap((cells) => {
    const { id } = cells.at(-1)!
    const [page, first] = id.split(':')
    const source = program.getSourceFile(fileOf(id))!
    return [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)].map(
      ({ start = 0, messageText }) => {
        const line = source.getLineAndCharacterOfPosition(start).line + Number(first)
        return `${page}:${line}: ${ts.flattenDiagnosticMessageText(messageText, '\n')}`
      },
    )
  })
}

/** @param texts texts of files that exist in memory only, by path */
function programOf(texts: ReadonlyMap<string, string>): ts.Program {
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
    paths: {
      'protocol-notebook': [join(root, 'out/server/api.d.ts')],
      'protocol-notebook/drivers': [join(root, 'out/protocols/drivers/index.d.ts')],
      pg: [join(clientsFolder(), 'node_modules/@types/pg')],
      'drizzle-orm': [join(clientsFolder(), 'node_modules/drizzle-orm')],
      'drizzle-orm/*': [join(clientsFolder(), 'node_modules/drizzle-orm/*')],
    },
  }
  const host = ts.createCompilerHost(options)
  // Comments are most of the text of the libraries.
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone
  const { readFile, fileExists } = host
  const notebooks = new ImportedNotebooks(readFile)
  host.readFile = (file) => texts.get(file) ?? notebooks.moduleAt(file)?.text ?? readFile(file)
  host.fileExists = (file) => texts.has(file) || fileExists(file)
  host.resolveModuleNameLiterals = (literals, from) =>
    literals.map(({ text }) => {
      const resolvedFileName = notebooks.resolve(join(dirname(from), text))
      return resolvedFileName === undefined
        ? ts.resolveModuleName(text, from, options, host)
        : { resolvedModule: { resolvedFileName, extension: ts.Extension.Ts } }
    })
  host.getCurrentDirectory = () => root
  return ts.createProgram({ rootNames: [...texts.keys()], options, host })
}
