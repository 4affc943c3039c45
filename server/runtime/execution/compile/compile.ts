/**
 * Compiles TypeScript to the JavaScript that the kernel evaluates: bodies of asynchronous functions in the CommonJS
 * form, with source maps.
 */

import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import ts from 'typescript'
import { EncodingError, readText } from '../../../../notebooks/format/index.js'
import type { CellError } from '../../../common/report/output.js'
import { cellFunctions } from '../../../common/report/tools.js'
import { analyseCells, type CellSource, type LinkedCell, meansValue, tooDeep } from '../../language/cells.js'
import { partOfNotebook } from '../../language/notebookFile.js'
import { withoutQuery } from '../../language/project/assets.js'
import { hiddenNames } from '../../language/project/hiddenNames.js'
import { tsconfigOf } from '../../language/project/tsconfigs.js'
import { declaringCells } from '../../language/types/importedNotebooks.js'
import { syntaxErrorOf, syntaxErrorOfFile } from '../errors/cellErrors.js'
import { neededCells } from '../freshness.js'
import type { CompiledCell, CompiledModule, FileGlobals } from '../kernel/kernelMessages.js'
import { cellSpecifier } from '../placeNames.js'
import { assetCode } from './assetCode.js'
import { markEarlyChoices } from './earlyChoices.js'
import { fillEmptyLoops } from './emptyLoops.js'
import { globalsOf } from './fileGlobals.js'
import { expandGlobs } from './globImports.js'
import { rewriteCounters } from './idCounters.js'
import {
  CannotImport,
  cellsOfFile,
  nameImports,
  refuseCircles,
  textOfNames,
  withoutReexports,
  withoutShows,
} from './importedNotebook.js'
import { wrapPackageCalls } from './packageCalls.js'
import { withoutRuns } from './withoutRuns.js'

/**
 * Compiles a cell without syntax errors. The code exports the names that later cells may use.
 *
 * @param omitsChecks true if only the cell's declarations are needed
 * @throws RangeError if the code is nested too deeply
 */
export function compileCell(cell: LinkedCell, omitsChecks = false): CompiledCell {
  const { prefix, text } = moduleOf(cell, cellSpecifier)
  const declaredLast: string[] = []
  const change = (file: ts.SourceFile) =>
    withoutReexports(omitsChecks ? withoutShows(file, ['check']) : showLast(file, declaredLast))
  const { diagnostics: _, ...module } = compile(text, asCell, change)
  return { ...module, prefix, id: cell.id, declaredLast }
}

/** Text of a module that imports what the cell needs, and exports what it declares. `prefix` is the imports' length. */
function moduleOf(cell: LinkedCell, specifierOf: (id: string) => string): { prefix: number; text: string } {
  // The generated imports come first, because TypeScript requires a module at the place of its import. They are on the
  // first line, so that the lines of the cell keep their numbers.
  const imports = neededCells(cell)
    .map(({ cell: from, names }) => `import { ${names.join(', ')} } from ${JSON.stringify(specifierOf(from))};`)
    .join('')
  const exported = cell.declarations.filter((declaration) => !declaration.exported && meansValue(declaration.meaning))
  const exports = `\n;export { ${exported.map(({ name }) => name).join(', ')} };`
  return { prefix: imports.length, text: imports + cell.text + exports }
}

/**
 * Reads and compiles a file that a cell imports, or a part of a notebook.
 *
 * @param file path of the file; for a notebook followed by `#` and its part, see `importedNotebook.ts`; or
 *   followed by the query of the import
 * @param importer path of the notebook that runs
 * @param keepsShows true to keep a notebook's statements such as `await check(...)`, which an import leaves out
 */
export function compileFile(
  file: string,
  importer: string,
  keepsShows = false,
): { compiled: CompiledModule } | { error: CellError } {
  const { file: plain, query } = withoutQuery(file)
  const wanted = partOfNotebook(plain)
  const path = wanted?.notebook ?? plain
  try {
    const code = assetCode(path, query)
    if (code !== undefined) return { compiled: { code, map: '', prefix: 0, requires: [], nestedRequires: [] } }
    const { text, compiled } = wanted ? compilePart(path, wanted.part, importer, keepsShows) : compileText(path)
    const { diagnostics, ...module } = compiled
    const error = syntaxErrorOfFile(path, text, diagnostics)
    return error ? { error } : { compiled: module }
  } catch (error) {
    if (error instanceof RangeError) {
      return { error: { name: 'SyntaxError', message: `${path}: ${tooDeep}`, frames: [] } }
    }
    const { name, message } = error as Error
    if (error instanceof CannotImport) return { error: { name, message, frames: [] } }
    if (!(error instanceof EncodingError) && !(error as NodeJS.ErrnoException).code) throw error
    return { error: { name: 'Error', message: `Cannot read ${path}: ${message}`, frames: [] } }
  }
}

interface Compiled {
  readonly text: string
  readonly compiled: ReturnType<typeof compile>
}

function compileText(path: string): Compiled {
  const text = readText(readFileSync(path), path)
  let globals: FileGlobals = { needed: [], optional: [] }
  let hidden: readonly string[] = []
  const compiled = compile(text, dialectOf(path), (file, context) => {
    globals = globalsOf(file)
    hidden = hiddenNames(file)
    return withoutRuns(file, context, path)
  })
  // Export the hidden names as non-enumerable properties, so that `export *` does not re-export them.
  const offers = hidden.map(
    (name) => `\n;'${name}' in exports || Reflect.defineProperty(exports, '${name}', { get: () => ${name} })`,
  )
  return { text, compiled: { ...compiled, globals, code: compiled.code + offers.join('') } }
}

/** The file name and compiler options with which a text is compiled. */
interface Dialect {
  readonly fileName: string
  readonly options: ts.CompilerOptions
  /** Path of an imported file, from which its glob patterns start. */
  readonly path?: string
}

/** Cells are compiled without the project's options, so that they behave the same in every project. */
const asCell: Dialect = { fileName: 'module.ts', options: {} }

/** The tsconfig options that affect run-time behaviour. All others concern only types or the form of the output. */
const meaningful = [
  'emitDecoratorMetadata',
  'experimentalDecorators',
  'jsxFactory',
  'jsxFragmentFactory',
  'jsxImportSource',
  'useDefineForClassFields',
]

function dialectOf(path: string): Dialect {
  const project = tsconfigOf(path)?.options ?? {}
  const isClassic = project.jsx === ts.JsxEmit.React || (project.jsxFactory !== undefined && !project.jsxImportSource)
  const taken = meaningful.filter((name) => name in project).map((name) => [name, project[name]])
  return {
    path,
    fileName: `module.${/\.[cm]?(js|jsx|tsx)$/.exec(path)?.[1] ?? 'ts'}`,
    options: {
      jsx: isClassic ? ts.JsxEmit.React : ts.JsxEmit.ReactJSX,
      useDefineForClassFields: (project.target ?? ts.ScriptTarget.ES2022) >= ts.ScriptTarget.ES2022,
      ...Object.fromEntries(taken),
    },
  }
}

/** Compiles a cell of a notebook, given by its number, or the module that exports names of the notebook. */
function compilePart(path: string, part: string, importer: string, keepsShows: boolean): Compiled {
  const cells = cellsOfFile(path)
  const cell = cells.find(({ id }) => id === part)
  if (!cell) {
    refuseCircles(path, importer)
    const text = textOfNames(path, cells, part === '' ? [] : part.split(','))
    return { text, compiled: compile(text, asCell) }
  }
  const { text } = moduleOf(cell, (id) => `./${basename(path)}#${id}`)
  const own = declaringCells(cells)
  const shows = keepsShows ? [] : cellFunctions.filter((name) => !own.has(name))
  return { text, compiled: compile(text, asCell, (file) => withoutShows(file, shows)) }
}

function compile(
  text: string,
  { fileName, options, path }: Dialect,
  change = (file: ts.SourceFile, _context: ts.TransformationContext) => file,
): CompiledModule & { diagnostics: readonly ts.Diagnostic[] } {
  const requires: Requires = { all: new Set(), nested: new Set() }
  const lazyImports = new Set<string>()
  const { outputText, sourceMapText, diagnostics } = ts.transpileModule(text, {
    fileName,
    compilerOptions: {
      ...options,
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.CommonJS,
      esModuleInterop: true,
      allowJs: true,
      sourceMap: true,
      inlineSources: true,
    },
    reportDiagnostics: true,
    transformers: {
      before: [
        (context) => (file) => nameImports(change(file, context), context),
        (context) => (file) => fillEmptyLoops(markEarlyChoices(file, context), context),
        (context) => (file) =>
          replaceImports(
            path ? rewriteCounters(expandGlobs(file, context, path), context) : file,
            context,
            lazyImports,
          ),
      ],
      after: [
        (context) => (file) => awaitRequires(file, context, requires),
        (context) => (file) => (path ? wrapPackageCalls(file, context) : file),
      ],
    },
  })
  return {
    code: outputText,
    map: sourceMapText ?? '',
    prefix: 0,
    requires: [...requires.all],
    nestedRequires: [...requires.nested],
    ...(lazyImports.size > 0 && { lazyImports: [...lazyImports] }),
    // Drop diagnostics without a file, which are about the project's compiler options.
    diagnostics: (diagnostics ?? []).filter(({ file }) => file),
  }
}

/**
 * Replaces the last expression `x` by `await __show(x)`. If the cell ends with a declaration, adds its names to
 * `declaredLast`.
 */
function showLast(file: ts.SourceFile, declaredLast: string[]): ts.SourceFile {
  const statements = file.statements.slice(0, -1)
  const at = statements.findLastIndex((statement) => !ts.isEmptyStatement(statement))
  const last = statements[at]
  if (!last) return file
  if (ts.isVariableStatement(last)) {
    for (const { name } of last.declarationList.declarations) if (ts.isIdentifier(name)) declaredLast.push(name.text)
  }
  if (!ts.isExpressionStatement(last)) return file
  const { factory } = ts
  const shown = factory.createAwaitExpression(
    factory.createCallExpression(factory.createIdentifier('__show'), undefined, [last.expression]),
  )
  const statement = ts.setTextRange(factory.createExpressionStatement(shown), last)
  return factory.updateSourceFile(file, file.statements.with(at, statement))
}

/**
 * Replaces `import(x)` by `__import(x)`, and `import.meta` by `__meta`. The kernel provides both. See also
 * {@link withComments}.
 *
 * @param literals receives the specifiers
 */
function replaceImports(file: ts.SourceFile, context: ts.TransformationContext, literals: Set<string>): ts.SourceFile {
  const { factory } = context
  const visit = (node: ts.Node): ts.Node => {
    if (ts.isMetaProperty(node) && node.keywordToken === ts.SyntaxKind.ImportKeyword) {
      return ts.setTextRange(factory.createIdentifier('__meta'), node)
    }
    if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      const args = ts.visitNodes(node.arguments, visit, ts.isExpression)
      if (args[0] && ts.isStringLiteralLike(args[0])) literals.add(args[0].text)
      return ts.setTextRange(factory.createCallExpression(factory.createIdentifier('__import'), undefined, args), node)
    }
    if (ts.isBlock(node) && node.statements.length === 0) return withComments(node, file, factory)
    return ts.visitEachChild(node, visit, context)
  }
  return ts.visitEachChild(file, visit, context)
}

/** Keeps the comments in an otherwise empty function body. TypeScript drops them, but `toString()` should show them. */
function withComments(empty: ts.Block, { text }: ts.SourceFile, factory: ts.NodeFactory): ts.Block {
  const isBody = empty.parent !== undefined && ts.isFunctionLike(empty.parent)
  const comments = isBody ? ts.getTrailingCommentRanges(text, empty.statements.pos) : undefined
  if (!comments) return empty
  const statement = factory.createNotEmittedStatement(factory.createEmptyStatement())
  for (const { kind, pos, end, hasTrailingNewLine } of comments) {
    const inside = text.slice(pos + 2, kind === ts.SyntaxKind.MultiLineCommentTrivia ? end - 2 : end)
    ts.addSyntheticLeadingComment(statement, kind, inside, hasTrailingNewLine)
  }
  return factory.updateBlock(empty, [statement])
}

/** The specifiers in the calls of `require` with a literal. */
interface Requires {
  readonly all: Set<string>
  /** The specifiers that are required inside functions, where loading cannot be awaited. */
  readonly nested: Set<string>
}

const isRequire = (node: ts.Node): node is ts.CallExpression =>
  ts.isCallExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === 'require'

/**
 * The kernel loads modules asynchronously, and `require` returns at once. So each `require` at the top level of a module
 * waits for its module first. Modules then run in the order of CommonJS, on which circular imports rely.
 * Replaces `require(x)` at the top level by `(await __load(x), require(x))`. A `require` that is called only for its
 * side effects is wrapped in `__ran`, which makes sure that the module has run to its end.
 */
function awaitRequires(file: ts.SourceFile, context: ts.TransformationContext, found: Requires): ts.SourceFile {
  const { factory } = context
  const call = (name: string, specifier: string) =>
    factory.createCallExpression(factory.createIdentifier(name), undefined, [factory.createStringLiteral(specifier)])
  const visit = (node: ts.Node, isNested: boolean): ts.Node => {
    if (ts.isExpressionStatement(node) && isRequire(node.expression) && !isNested) {
      const required = visit(node.expression, false) as ts.Expression
      const ran = factory.createCallExpression(factory.createIdentifier('__ran'), undefined, [required])
      return factory.updateExpressionStatement(node, ran)
    }
    if (isRequire(node)) {
      const [specifier] = node.arguments
      if (specifier && ts.isStringLiteralLike(specifier)) {
        found.all.add(specifier.text)
        if (isNested) {
          found.nested.add(specifier.text)
          return node
        }
        // Generated calls (`pos < 0`) use `__require`, because an ES module may declare a `require` of its own.
        const required = node.pos < 0 ? call('__require', specifier.text) : node
        const loaded = factory.createAwaitExpression(call('__load', specifier.text))
        return factory.createParenthesizedExpression(factory.createComma(loaded, required))
      }
    }
    // TypeScript copies the comment above an imported name into the function that exports the name. After `return`, the
    // line break in it would end the statement.
    if (ts.isReturnStatement(node) && node.pos < 0 && node.expression && ts.isIdentifier(node.expression)) {
      const { text, end } = node.expression
      ts.setTextRange(node.expression, { pos: end - text.length, end })
    }
    const isWithin = isNested || ts.isFunctionLike(node) || ts.isClassLike(node)
    return ts.visitEachChild(node, (child) => visit(child, isWithin), context)
  }
  return ts.visitEachChild(file, (child) => visit(child, false), context)
}

// Compiles expressions that the user evaluates in the states of a trace.

/**
 * Compiles a function that has the given parameters and returns the value of the expression. The expression can use all
 * names that a cell below `cell` could use.
 *
 * @param cell id of the cell whose protocol is inspected
 * @param names names of the parameters
 * @throws Error with the message of a syntax error
 */
export function compileExpression(
  cells: readonly CellSource[],
  cell: string,
  expression: string,
  names: readonly string[],
): CompiledCell {
  const id = `${cell}#expression`
  const above = cells.slice(0, cells.findIndex((each) => each.id === cell) + 1)
  const text = `({ ${names.join(', ')} }) => (\n${expression}\n)`
  const [compiled] = analyseCells([...above, { id, text }]).slice(-1)
  const error = syntaxErrorOf(compiled)
  if (error) throw new Error(`“${expression}” is not a valid expression: ${error.message}`)
  return compileCell(compiled)
}
