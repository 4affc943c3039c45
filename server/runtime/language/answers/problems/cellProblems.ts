/** TypeScript's diagnostics of a cell. All ranges are in the cell's own text. */

import { dirname } from 'node:path'
import ts from 'typescript'
import { distinctBy } from '../../../../common/util/collections.js'
import { isOwnModule } from '../../../../common/util/ownModules.js'
import { usedElsewhere } from '../../affectedCells.js'
import type { LinkedCell, TextSpan } from '../../cell.js'
import { declarationMeantBy } from '../../freeNames.js'
import { findImport } from '../../project/findImport.js'
import { xstateRefusalOf } from '../../project/importGraph.js'
import { plugAndPlayFault } from '../../project/plugAndPlay.js'
import { isXState } from '../../project/xstateCopy.js'
import type { CellProblem, RelatedPlace } from '../../questions.js'
import { namesDeclaredBy } from '../../scopes.js'
import { isReference, nodesAround, nodesIn } from '../../syntax.js'
import { bareObjectIn, syntaxFaultOf } from '../../syntaxFault.js'
import { compilerPath } from '../../types/compilerPath.js'
import type { CellModule, NotebookProgram } from '../../types/notebookProgram.js'
import { errorsIn } from './causes.js'

/** Cannot find name '{0}'. */
const cannotFindName = 2304

/** Cannot find module '{0}' or its corresponding type declarations. */
const cannotFindModule = 2307

/** Codes of diagnostics about an unknown name. */
const unknownName = new Set([
  cannotFindName,
  2503, // Cannot find namespace '{0}'.
  2552, // Cannot find name '{0}'. Did you mean '{1}'?
  2663, // Cannot find name '{0}'. Did you mean the instance member 'this.{0}'?
  18004, // No value exists in scope for the shorthand property '{0}'.
])

/** By `ts.DiagnosticCategory`. */
const severities: readonly CellProblem['severity'][] = ['warning', 'error']

const plainError = { severity: 'error', unnecessary: false, deprecated: false, related: [] } as const

/**
 * Problems of a cell, in the order of its text.
 * @param errorsOnly true to leave out suggestions, which take time
 * @throws ts.OperationCanceledException if the program's cancellation token is cancelled
 */
export function problemsOf(program: NotebookProgram, id: string, errorsOnly = false): CellProblem[] {
  const module = program.module(id)
  if (!module) return []
  const { cell, path } = module
  // With an unsupported XState version, all other diagnostics would be misleading.
  const otherXState = otherXStateIn(cell, path)
  if (otherXState) return [otherXState]
  const fault = syntaxFaultOf(cell)
  const problems: CellProblem[] = fault ? [{ ...fault, ...plainError }] : []
  if (!compilerPath()) return problems
  // TypeScript would complain about the labels and commas of the block.
  if (bareObjectIn(cell)) return problems
  const add = (diagnostic: ts.Diagnostic) => {
    const span = isOfNestedImport(diagnostic) ? undefined : spanIn(module, diagnostic)
    if (span) problems.push(withPackageFault(problemOf(program, cell, diagnostic, span), module))
  }
  errorsIn(program, path).forEach(add)
  for (const suggestion of errorsOnly ? [] : program.types.suggestionsIn(path)) {
    // Only unused and deprecated code is reported, because the other suggestions propose rewritings. Half-typed code
    // does not show which names are used.
    const isUnused = suggestion.reportsUnnecessary && cell.syntax.length === 0
    if (isUnused || suggestion.reportsDeprecated) add(suggestion)
  }
  if (!errorsOnly) problems.push(...unusedImportsOf(program, cell))
  const distinct = distinctBy(problems, ({ start, code, message }) => `${start} ${code} ${message}`)
  return distinct.sort((a, b) => a.start - b.start || a.end - b.end)
}

/** Adds the reason to "Cannot find module", if no package can be found at all. */
function withPackageFault(problem: CellProblem, { cell, path }: CellModule): CellProblem {
  const isOfPackage = problem.code === cannotFindModule && cell.text[problem.start + 1] !== '.'
  const fault = isOfPackage && plugAndPlayFault(dirname(path))
  return fault ? { ...problem, message: `${problem.message} ${fault}` } : problem
}

/** An import within a block is an error in itself. TypeScript also calls its module missing, even if it exists. */
function isOfNestedImport({ code, file, start }: ts.Diagnostic): boolean {
  if (code !== cannotFindModule || !file || start === undefined) return false
  return nodesAround(file, { start, end: start + 1 }).some(
    (node) => (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) && !ts.isSourceFile(node.parent),
  )
}

/**
 * Range of a diagnostic in the cell's text. A diagnostic about a name in generated text is moved to that name's
 * declaration. Returns `undefined` if this cell does not declare the name: another cell then shows the diagnostic.
 */
function spanIn({ cell, text }: CellModule, { start, length }: ts.Diagnostic): TextSpan | undefined {
  if (start === undefined || length === undefined) return { start: 0, end: 0 }
  if (start < cell.text.length) return { start, end: Math.min(start + length, cell.text.length) }
  const name = text.slice(start, start + length)
  return cell.declarations.find((declaration) => declaration.name === name)
}

function problemOf(program: NotebookProgram, cell: LinkedCell, diagnostic: ts.Diagnostic, span: TextSpan): CellProblem {
  const { start, end } = span
  const { code, category, relatedInformation } = diagnostic
  const later = unknownName.has(code)
    ? cell.later.find(({ spans }) => spans.some((use) => use.start === start && use.end === end))
    : undefined
  return {
    start,
    end,
    // Use a fixed error code: TypeScript's own varies with the spelling suggestions that it has looked for before.
    code: later ? cannotFindName : code,
    message: later
      ? `'${later.name}' is declared in a later cell; move this cell below it`
      : readable(ts.flattenDiagnosticMessageText(diagnostic.messageText, '\n')),
    severity: severities[category] ?? 'suggestion',
    unnecessary: diagnostic.reportsUnnecessary !== undefined,
    deprecated: diagnostic.reportsDeprecated !== undefined,
    related: later
      ? placeOfDeclaration(program, later.cell, later.name)
      : (relatedInformation ?? []).flatMap((related) => placeOf(program, related)),
  }
}

function placeOfDeclaration(program: NotebookProgram, id: string, name: string): RelatedPlace[] {
  const found = program.module(id)?.cell.declarations.find((declaration) => declaration.name === name)
  return found ? [{ cell: id, start: found.start, end: found.end, message: `'${name}' is declared here` }] : []
}

/**
 * Converts a diagnostic's related information to a location in a cell. Locations in libraries are dropped, because the
 * user cannot edit them.
 */
function placeOf(
  program: NotebookProgram,
  { file, start, length, messageText }: ts.DiagnosticRelatedInformation,
): RelatedPlace[] {
  const module = file && program.moduleAt(file.fileName)
  if (!module || start === undefined || start >= module.cell.text.length) return []
  const message = readable(ts.flattenDiagnosticMessageText(messageText, '\n'))
  return [{ cell: module.cell.id, start, end: Math.min(start + (length ?? 0), module.cell.text.length), message }]
}

/** Message without the names of virtual modules. TypeScript writes them before types of other cells. */
function readable(message: string): string {
  return message.replace(/import\("[^"]*\.cell-[0-9a-f]{12}"\)\./g, '')
}

/**
 * The first import of a file that uses an unsupported XState, with the same message that running the cell gives.
 * @param path path of the cell's module
 */
function otherXStateIn({ imports }: LinkedCell, path: string): CellProblem | undefined {
  for (const { specifier, typeOnly, start, end } of imports) {
    if (typeOnly || isOwnModule(specifier) || isXState(specifier)) continue
    const found = findImport(specifier, path)
    const message = found.kind === 'file' && xstateRefusalOf(found.path)
    // Runs omit this code from their type errors, and report the import themselves.
    if (message) return { start, end, message, code: cannotFindModule, ...plainError }
  }
  return undefined
}

/** TypeScript cannot tell, because a cell's module exports all its imports. Its quick fixes need its codes and spans. */
function unusedImportsOf(program: NotebookProgram, { id, tree, syntax }: LinkedCell): CellProblem[] {
  const imports = tree.statements.filter(ts.isImportDeclaration)
  if (imports.length === 0 || syntax.length > 0) return []
  const elsewhere = usedElsewhere(program.cells).get(id)
  const nodes = nodesIn(tree).flatMap((node) => [node, ...linkedBy(node)])
  const used = new Set(nodes.filter(ts.isIdentifier).filter(isUse).map(declarationMeantBy))
  return imports.flatMap((statement) => {
    const names = namesDeclaredBy(statement)
    const unused = names.filter((name) => !used.has(name) && !elsewhere?.has(name.text) && !name.text.startsWith('_'))
    if (names.length > 1 && unused.length === names.length)
      return hintAt(statement, 6192, 'All imports in import declaration are unused.')
    return unused.map((name) =>
      hintAt(names.length > 1 ? name : statement, 6133, `'${name.text}' is declared but its value is never read.`),
    )
  })
}

/** The nodes within the links of a node's documentation comments. */
const linkedBy = ({ jsDoc = [] }: ts.Node & { jsDoc?: ts.JSDoc[] }): ts.Node[] =>
  jsDoc.flatMap(nodesIn).filter(ts.isJSDocLinkLike).flatMap(nodesIn)

const isUse = (name: ts.Identifier): boolean => isReference(name) || ts.isJSDocLinkLike(name.parent)

const hint = { severity: 'suggestion', unnecessary: true, deprecated: false, related: [] } as const

function hintAt(node: ts.Node, code: number, message: string): CellProblem {
  return { ...hint, start: node.getStart(), end: node.end, code, message }
}

/** Text of a cell, followed by an export of the names that other cells use. */
export function withExports(program: NotebookProgram, { id, text, declarations }: LinkedCell): string {
  const used = usedElsewhere(program.cells).get(id)
  const names = declarations.filter(({ name, exported }) => !exported && used?.has(name))
  return `${text}\nexport { ${names.map(({ name }) => name).join(', ')} }`
}
