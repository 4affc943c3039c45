/** Finds the cells that `--grep` asks for. */

import ts from 'typescript'
import { callsAny } from '../../../common/editor/cellFacts.js'
import { toolsWith } from '../../../common/report/tools.js'
import { appendTo } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { factsOf, importsRuns, runFunctions } from '../../../runtime/language/cellFacts.js'
import { Bindings, baseOf, constantValue } from '../../../runtime/language/sideEffects/bindings.js'
import { assignsMember, isLibrary } from '../../../runtime/language/sideEffects/effects.js'
import { withChangingCells } from '../../../runtime/language/sideEffects/neededCells.js'
import { calledName, childrenOf, nodesIn } from '../../../runtime/language/syntax.js'
import { dependenciesOf } from '../dependencies/dependencies.js'
import { machineIndexOf } from '../machineIndexOf.js'
import type { FileCell } from '../notebookFile.js'

/**
 * Cells that run a protocol whose name contains a text, whatever the case of its letters, and the cells above them that
 * may change what they find. A cell also matches if its text does not show the name, because leaving out a check by
 * mistake is worse than running one more.
 *
 * @param parts folder with the sources of the library's machines
 */
export function matchingCells(file: string, cells: readonly FileCell[], text: string, parts: string): FileCell[] {
  // If the code is nested too deeply to analyse, skip no cell, and let the run report the error.
  return unlessThrown(() => matching(file, cells, text.toLowerCase(), parts), RangeError) ?? [...cells]
}

function matching(file: string, cells: readonly FileCell[], wanted: string, parts: string): FileCell[] {
  const { files, checks, replays, experiments } = machineIndexOf(cells, parts)
  const { modules, logs, unknowns } = dependenciesOf(file, cells)
  const trees = cells.map(({ id, text }) => files.get(id) ?? parsed('cell.ts', text))
  const bindings = new Bindings(trees)
  // The machine index sees only a protocol's declared name, so it is unreliable if any cell assigns to `.name`.
  const areNamesFixed = !trees.some((tree) => assignsMember(tree, 'name'))
  const names = new Map<ts.Node, (string | undefined)[]>()
  for (const { node, protocol } of [...checks, ...replays, ...experiments])
    appendTo(names, node, protocol && !mayRunOthers(node, protocol.node) ? protocol.title?.name : undefined)
  const moduleTrees = [...modules].map(([path, text]) => parsed(path, text))
  const mayModulesRun = moduleTrees.some(importsRuns)
  /** Names of the protocols that a part of the text runs; `undefined` if a name is not known. */
  const namesIn = (node: ts.Node, seen: Set<ts.Node>): (string | undefined)[] => {
    const callee = ts.isCallExpression(node) ? node.expression : undefined
    const imported = callee && bindings.importOf(callee)
    const isRun = names.has(node) || runFunctions.includes(imported?.name ?? callee?.getText() ?? '')
    const found = isRun ? [...((areNamesFixed && names.get(node)) || [undefined])] : []
    const isVariant = ts.isCallExpression(node) && calledName(node) === 'with'
    if (mayModulesRun && imported && !isLibrary(imported.from) && !isVariant) found.push(undefined)
    const isUsed = ts.isIdentifier(node) && ts.isCallExpression(node.parent)
    if (isPassedRun(node, bindings)) found.push(undefined)
    const called = isUsed ? bindings.functionOf(node) : callee && holderOf(callee, bindings)
    if (called && !seen.has(called)) found.push(...namesIn(called, seen.add(called)))
    for (const child of childrenOf(node)) found.push(...namesIn(child, seen))
    // An `await` without a known run may hide a function that runs a protocol, so count it as a run of an unknown name.
    return ts.isAwaitExpression(node) && found.length === 0 ? [undefined] : found
  }
  const fits = (name: string | undefined) => name === undefined || name.toLowerCase().includes(wanted)
  const matches = trees.map((tree) => namesIn(tree, new Set()).some(fits))
  const last = matches.lastIndexOf(true)
  const readsFiles =
    logs.size > 0 || unknowns.has('files') || trees.some((tree, index) => matches[index] && leavesFiles(tree))
  const asked = cells.filter((_, index) => matches[index] || (index < last && readsFiles && leavesFiles(trees[index])))
  return withChangingCells(cells, asked, { modules: moduleTrees, areComplete: !unknowns.has('files') })
}

/** Does a cell have a call or an option that may write files? */
function leavesFiles(tree: ts.SourceFile): boolean {
  const facts = factsOf({ tree })
  return callsAny(facts, ...toolsWith('hasEffects')) || facts.names.includes('checkpoint')
}

/** True if a call may run a protocol whose name differs from the one in `declaration`. */
function mayRunOthers(call: ts.Node, declaration: ts.Node): boolean {
  if (!ts.isCallExpression(call)) return false
  const [subject, options] = call.arguments
  const [fields] = ts.isCallExpression(declaration) ? declaration.arguments : []
  const members = fields && ts.isObjectLiteralExpression(fields) ? [...fields.properties] : []
  const isOverridden =
    members.findLastIndex(ts.isSpreadAssignment) > members.findIndex(({ name }) => name?.getText() === 'name')
  // Each point of a sweep is `{ protocol, options }`, so a point may substitute another protocol.
  const points = options && calledName(call) === 'sweep' ? nodesIn(options) : []
  const namesProtocol = points.some((node) => 'text' in node && node.text === 'protocol')
  const showsOptions = points.some((node) => ts.isPropertyAssignment(node) && node.name.getText() === 'options')
  const hasVariants = points.length > 0 && (namesProtocol || !showsOptions)
  const subjects = subject ? (ts.isArrayLiteralExpression(subject) ? subject.elements : [subject]) : []
  return isOverridden || hasVariants || subjects.some((each) => baseOf(each) !== each)
}

/** True for a function such as `check` that is used as a value: `protocols.map(check)`. */
function isPassedRun(node: ts.Node, bindings: Bindings): boolean {
  if (!ts.isIdentifier(node) && !ts.isPropertyAccessExpression(node)) return false
  const { name, expression } = node.parent as { readonly name?: ts.Node; readonly expression?: ts.Node }
  const isName = name === node && !ts.isShorthandPropertyAssignment(node.parent)
  if (isName || ts.isImportSpecifier(node.parent) || (ts.isCallExpression(node.parent) && expression === node))
    return false
  return runFunctions.includes(bindings.importOf(node)?.name ?? '')
}

/** The value of `suite` for the callee `suite.run`, or the value of an alias. */
function holderOf(callee: ts.Expression, bindings: Bindings): ts.Node | undefined {
  const base = baseOf(callee)
  const declared = ts.isIdentifier(base) ? bindings.declarationOf(base) : undefined
  const value = declared && constantValue(declared)
  return value && (ts.isObjectLiteralExpression(value) || ts.isIdentifier(baseOf(value))) ? value : undefined
}

const parsed = (path: string, text: string): ts.SourceFile =>
  ts.createSourceFile(path, text, ts.ScriptTarget.ESNext, true)
