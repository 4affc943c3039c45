/** Declarations, implementations, uses and callers of a name. */

import ts from 'typescript'
import {
  type CallHierarchyIncomingCall,
  type CallHierarchyItem,
  type CallHierarchyOutgoingCall,
  DocumentHighlightKind,
  type Location,
  type LocationLink,
  type Range,
  SymbolKind,
  type WorkspaceSymbol,
} from 'vscode-languageserver-types'
import { filePath } from '../../../common/editor/fileAddress.js'
import { distinctBy } from '../../../common/util/collections.js'
import { assignedBy, nodeAt } from '../syntax.js'
import type { CellAnswer, NotebookProgram } from '../types/notebookProgram.js'
import { symbolKindOf, tagsOf } from './kinds.js'
import { extentOf, type FilePlace, offsetAt, placeOf, rangeIn, tsSpan, within } from './places.js'
import { barePath, bareService } from './structure.js'

export const definitionAt: CellAnswer<'definition'> = (program, module, { offset }) => {
  const found = program.service.getDefinitionAndBoundSpan(module.path, within(module, offset))
  const origin = found && rangeIn(module, found.textSpan)
  return origin ? linksTo(program, found.definitions).map((link) => ({ ...link, originSelectionRange: origin })) : null
}

export const typeDefinitionAt: CellAnswer<'typeDefinition'> = (program, module, { offset }) =>
  namesOf(program, program.service.getTypeDefinitionAtPosition(module.path, within(module, offset)))

export const implementationAt: CellAnswer<'implementation'> = (program, module, { offset }) =>
  namesOf(program, program.service.getImplementationAtPosition(module.path, within(module, offset)))

/** All references to the name at an offset of a cell. With `declaration`, its declarations, too. */
export const referencesAt: CellAnswer<'references'> = (program, module, { offset, declaration }) => {
  const at = within(module, offset)
  const entries = (program.service.findReferences(module.path, at) ?? []).flatMap(({ references }) => references)
  // TypeScript marks the import of a name as its declaration, so the real declarations are looked up.
  const declared = declaration ? [] : (program.service.getDefinitionAtPosition(module.path, at) ?? [])
  return distinctBy(
    entries
      .filter((entry) => !declared.some((each) => isSame(each, entry)))
      .flatMap(({ fileName, textSpan }) => placeOf(program, fileName, textSpan) ?? []),
  )
}

export const highlightsAt: CellAnswer<'highlights'> = (program, module, { offset }) => {
  const { types } = program
  const name = nodeAt(program.treeOf(module.path)!, within(module, offset))
  const highlight = (span: ts.TextSpan, isWritten = false) => {
    const range = rangeIn(module, span)
    return range ? { range, kind: isWritten ? DocumentHighlightKind.Write : DocumentHighlightKind.Read } : []
  }
  if (!isWord(name)) {
    // Keywords that belong together, such as `if` and `else`.
    const [found] = bareService(module.text).getDocumentHighlights(barePath, within(module, offset), [barePath]) ?? []
    return found?.highlightSpans.flatMap(({ textSpan }) => highlight(textSpan)) ?? []
  }
  const node = types.native(name)
  const found = types.project.languageService.getReferencedSymbolsForNode(node, name.getStart())
  const own = found.flatMap(({ references }) => references).filter(({ path }) => path === node.getSourceFile().path)
  const uses = new Set(own.flatMap((each) => types.syntaxOf(each) ?? []).filter(isWord))
  return [...uses].flatMap((use) => {
    const quote = ts.isStringLiteralLike(use) ? 1 : 0
    return highlight(tsSpan({ start: use.getStart() + quote, end: use.end - quote }), isWritten(use))
  })
}

const isWord = (node: ts.Node): boolean => ts.isMemberName(node) || ts.isStringLiteralLike(node)

function isWritten(node: ts.Node): boolean {
  const { parent } = node
  if ((parent as ts.NamedDeclaration).name !== node) return assignedBy(parent) === node
  return ts.isPropertyAccessExpression(parent) ? isWritten(parent) : !ts.isTypeElement(parent)
}

const isSame = (a: ts.DocumentSpan, b: ts.DocumentSpan): boolean =>
  a.fileName === b.fileName && a.textSpan.start === b.textSpan.start

/** Targets of a "Go to" request, without duplicates. Declarations in generated text are left out. */
function linksTo(program: NotebookProgram, found: readonly ts.DocumentSpan[] | undefined): LocationLink[] {
  return distinctBy(
    (found ?? []).flatMap(({ fileName, textSpan, contextSpan }): LocationLink[] => {
      const name = placeOf(program, fileName, textSpan)
      if (!name) return []
      const whole = contextSpan && extentOf(program, fileName, contextSpan)
      return [{ targetUri: name.uri, targetRange: whole?.range ?? name.range, targetSelectionRange: name.range }]
    }),
  )
}

const namesOf = (program: NotebookProgram, found: readonly ts.DocumentSpan[] | undefined): Location[] =>
  linksTo(program, found).map(({ targetUri: uri, targetSelectionRange: range }) => ({ uri, range }))

/** Maximum number of results of a symbol search. */
const maxSymbols = 256

/** @param query letters that the name contains in this order */
export function symbolsNamed(program: NotebookProgram, query: string): WorkspaceSymbol[] {
  return program.service.getNavigateToItems(query, maxSymbols, undefined, true).flatMap((item): WorkspaceSymbol[] => {
    const location = item.kind === 'alias' ? undefined : placeOf(program, item.fileName, item.textSpan)
    const { name, kind, containerName, kindModifiers } = item
    return location ? [{ name, kind: symbolKindOf(kind), containerName, location, ...tagsOf(kindModifiers) }] : []
  })
}

// Call hierarchy: callers and callees of a function.

export const callablesAt: CellAnswer<'callables'> = (program, module, { offset }) => {
  const found = program.service.prepareCallHierarchy(module.path, within(module, offset))
  return [found ?? []].flat().flatMap((item) => callableOf(program, item) ?? [])
}

/** The callers of a function. */
export function incomingCalls(program: NotebookProgram, callable: CallHierarchyItem): CallHierarchyIncomingCall[] {
  const at = locate(program, callable)
  const calls = at ? program.service.provideCallHierarchyIncomingCalls(at.path, at.offset) : []
  return calls.flatMap(({ from, fromSpans }) => {
    const other = callableOf(program, from)
    const ranges = rangesOf(program, from.file, fromSpans)
    // The generated imports and exports of a cell are not calls.
    return other && ranges.length > 0 ? [{ from: { ...other, data: callable.data }, fromRanges: ranges }] : []
  })
}

/** The functions that a function calls. */
export function outgoingCalls(program: NotebookProgram, callable: CallHierarchyItem): CallHierarchyOutgoingCall[] {
  const at = locate(program, callable)
  const calls = at ? program.service.provideCallHierarchyOutgoingCalls(at.path, at.offset) : []
  return calls.flatMap(({ to, fromSpans }) => {
    const other = callableOf(program, to)
    const ranges = rangesOf(program, at?.path ?? '', fromSpans)
    return other && ranges.length > 0 ? [{ to: { ...other, data: callable.data }, fromRanges: ranges }] : []
  })
}

function callableOf(program: NotebookProgram, item: ts.CallHierarchyItem): CallHierarchyItem | undefined {
  const module = program.moduleAt(item.file)
  const kind = symbolKindOf(item.kind)
  if (module && kind === SymbolKind.Module) {
    // Code outside all functions belongs to the cell.
    const whole = placeOf(program, item.file, { start: 0, length: module.cell.text.length })
    const name = placeOf(program, item.file, { start: 0, length: 0 })
    return whole && name && { ...whole, selectionRange: name.range, name: '(cell)', kind }
  }
  const name = placeOf(program, item.file, item.selectionSpan)
  const whole = extentOf(program, item.file, item.span)
  return name && { ...(whole ?? name), selectionRange: name.range, name: item.name, kind, detail: item.containerName }
}

const rangesOf = (program: NotebookProgram, path: string, spans: readonly ts.TextSpan[]): Range[] =>
  spans.flatMap((span) => placeOf(program, path, span)?.range ?? [])

/** File path and offset of a function's name; `undefined` if the file cannot be read. */
function locate(program: NotebookProgram, { uri, selectionRange }: CallHierarchyItem): FilePlace | undefined {
  const path = program.module(uri)?.path ?? filePath(uri)
  const text = path && program.read(path)
  return text ? { path, offset: offsetAt(text, selectionRange.start) } : undefined
}
