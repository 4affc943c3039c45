/** Folding ranges, selection ranges and outline of a cell. They need only its syntax. */

import ts from 'typescript'
import type { DocumentSymbol, FoldingRange, SelectionRange } from 'vscode-languageserver-types'
import type { CellAnswer } from '../types/notebookProgram.js'
import { symbolKindOf, tagsOf } from './kinds.js'
import { offsetAt, positionAt, rangeOfText } from './places.js'
import { barePath, bareService } from './problems/bare.js'

export const foldingOf: CellAnswer<'folding'> = (_, { cell }) => {
  const { text } = cell
  return bareService(text)
    .getOutliningSpans(barePath)
    .flatMap(({ textSpan, kind }): FoldingRange[] => {
      const end = textSpan.start + textSpan.length
      const startLine = positionAt(text, textSpan.start).line
      // The line of a closing bracket stays visible, as in any TypeScript file.
      const endLine = positionAt(text, end).line - (/[}\])`]/.test(text[end - 1] ?? '') ? 1 : 0)
      // TypeScript's other kinds have the same names in LSP.
      const isPlain = kind === ts.OutliningSpanKind.Code
      return endLine > startLine ? [{ startLine, endLine, ...(!isPlain && { kind }) }] : []
    })
}

/** For each position, the innermost range around it. */
export const selectionsAt: CellAnswer<'selection'> = (_, { cell }, { positions }) => {
  const service = bareService(cell.text)
  const selectionOf = ({ textSpan, parent }: ts.SelectionRange): SelectionRange => ({
    range: rangeOfText(cell.text, textSpan),
    ...(parent && { parent: selectionOf(parent) }),
  })
  return positions.map((each) => selectionOf(service.getSmartSelectionRange(barePath, offsetAt(cell.text, each))))
}

export const outlineOf: CellAnswer<'outline'> = (_, { cell }) => {
  const { childItems = [] } = bareService(cell.text).getNavigationTree(barePath)
  return childItems.flatMap((item) => entryOf(cell.text, item))
}

function entryOf(
  text: string,
  { text: name, kind, kindModifiers, nameSpan, spans, childItems }: ts.NavigationTree,
): DocumentSymbol[] {
  const [span] = spans
  const children = (childItems ?? []).flatMap((child) => entryOf(text, child))
  // The outline omits imports, and shows the children of an anonymous function or class in its place.
  if (!span || kind === ts.ScriptElementKind.alias || name === '') return []
  if (name === '<function>' || name === '<class>') return children
  const range = rangeOfText(text, span)
  const selectionRange = rangeOfText(text, nameSpan ?? span)
  return [{ name, kind: symbolKindOf(kind), range, selectionRange, children, ...tagsOf(kindModifiers) }]
}
