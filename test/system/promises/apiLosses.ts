/** Compares the public API of a release with the present one, as a program that was written for the release meets it. */
import path from 'node:path'
import ts from 'typescript'

const folder = path.resolve(import.meta.dirname, '../../../../test/system/promises')

/**
 * Names and fields that a release had and that are gone, and plain data of the release that would be refused now. Types
 * with parameters contain functions of users, which may receive more now than they did.
 *
 * @param then report of the release, as `protocol-notebook.api.md` has it
 * @param now present report
 */
export function apiLosses(then: string, now: string): string[] {
  const declared = exportsOf(then)
  const present = new Set(exportsOf(now).map(({ name }) => name))
  const gone = declared.filter(({ name }) => !present.has(name)).map(({ name }) => `${name} is gone`)
  const lines = declared
    .filter(({ name, isType }) => isType && present.has(name))
    .flatMap(({ name, parameters }) => {
      const given = parameters > 0 ? `<${Array(parameters).fill('any').join(', ')}>` : ''
      const [old, type] = [`Then.${name}${given}`, `Now.${name}${given}`]
      return [
        `export const fieldsOf${name}: keyof ${type} = value as keyof ${old}`,
        ...(parameters === 0 ? [`export const ${name}: ${type} = value as ${old}`] : []),
      ]
    })
  const program = [
    "import type * as Now from './now.js'",
    "import type * as Then from './then.js'",
    'declare const value: unknown',
    ...lines,
  ]
  return [
    ...gone,
    ...errorsIn({ 'then.d.ts': codeOf(then), 'now.d.ts': codeOf(now), 'program.ts': program.join('\n') }),
  ]
}

/** Declarations of a report. Symbols become texts, because the same symbol of two versions would be two. */
const codeOf = (report: string): string =>
  (/```ts\n(.*)```/s.exec(report)?.[1] ?? '').replace(/(const (\w+)): unique symbol/g, "$1: '$2'")

interface Declared {
  readonly name: string
  readonly isType: boolean
  /** Number of type parameters. */
  readonly parameters: number
}

function exportsOf(report: string): Declared[] {
  const { statements } = ts.createSourceFile('api.d.ts', codeOf(report), ts.ScriptTarget.Latest)
  return statements.flatMap((statement): Declared[] => {
    const isExported =
      ts.canHaveModifiers(statement) && statement.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)
    if (!isExported) return []
    if (ts.isVariableStatement(statement))
      return statement.declarationList.declarations.map(({ name }) => ({
        ...{ name: (name as ts.Identifier).text, isType: false, parameters: 0 },
      }))
    const { name, typeParameters } = statement as ts.TypeAliasDeclaration
    const isType = ts.isTypeAliasDeclaration(statement) || ts.isInterfaceDeclaration(statement)
    return [{ name: name.text, isType, parameters: typeParameters?.length ?? 0 }]
  })
}

/** Type errors in the file `program.ts`. */
function errorsIn(files: { readonly [name: string]: string }): string[] {
  const options: ts.CompilerOptions = {
    ...{ module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ES2022, lib: ['lib.es2022.d.ts'] },
    ...{ types: [], strict: true, noEmit: true },
  }
  const host = ts.createCompilerHost(options)
  const textOf = (file: string) => (path.dirname(file) === folder ? files[path.basename(file)] : undefined)
  const { fileExists, readFile, getSourceFile } = host
  host.fileExists = (file) => textOf(file) !== undefined || fileExists(file)
  host.readFile = (file) => textOf(file) ?? readFile(file)
  host.getSourceFile = (file, version) => {
    const text = textOf(file)
    return text === undefined ? getSourceFile(file, version) : ts.createSourceFile(file, text, version)
  }
  const program = ts.createProgram([path.join(folder, 'program.ts')], options, host)
  const source = program.getSourceFile(path.join(folder, 'program.ts'))
  return program
    .getSemanticDiagnostics(source)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))
}
