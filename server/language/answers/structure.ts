/** Folding ranges, selection ranges and outline of a cell. They need only its syntax. */
import ts from 'typescript'
import type { Asked, FoldingPart, OutlineEntry, Selection } from '../questions.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { offsetAt, positionAt, rangeOfText } from './places.js'
import { barePath, bareService } from './problems/bare.js'

export function foldingOf(_: NotebookProgram, { cell }: CellModule): FoldingPart[] {
  const { text } = cell
  return bareService(text)
    .getOutliningSpans(barePath)
    .flatMap(({ textSpan, kind }): FoldingPart[] => {
      const end = textSpan.start + textSpan.length
      const startLine = positionAt(text, textSpan.start).line
      // The line of a closing bracket stays visible, as in any TypeScript file.
      const endLine = positionAt(text, end).line - (/[}\])`]/.test(text[end - 1] ?? '') ? 1 : 0)
      const known = foldingKinds[kind]
      return endLine > startLine ? [{ startLine, endLine, ...(known && { kind: known }) }] : []
    })
}

/** For each position, the innermost range around it. */
export function selectionsAt(_: NotebookProgram, { cell }: CellModule, { positions }: Asked<'selection'>): Selection[] {
  const service = bareService(cell.text)
  const selectionOf = ({ textSpan, parent }: ts.SelectionRange): Selection => ({
    range: rangeOfText(cell.text, textSpan),
    ...(parent && { parent: selectionOf(parent) }),
  })
  return positions.map((each) => selectionOf(service.getSmartSelectionRange(barePath, offsetAt(cell.text, each))))
}

export function outlineOf(_: NotebookProgram, { cell }: CellModule): OutlineEntry[] {
  const { childItems = [] } = bareService(cell.text).getNavigationTree(barePath)
  return childItems.flatMap((item) => entryOf(cell.text, item))
}

function entryOf(
  text: string,
  { text: name, kind, kindModifiers, nameSpan, spans, childItems }: ts.NavigationTree,
): OutlineEntry[] {
  const [span] = spans
  const children = (childItems ?? []).flatMap((child) => entryOf(text, child))
  // The outline omits imports, and shows the children of an anonymous function or class in its place.
  if (!span || kind === ts.ScriptElementKind.alias || name === '') return []
  if (name === '<function>' || name === '<class>') return children
  const deprecated = /\bdeprecated\b/.test(kindModifiers)
  const range = rangeOfText(text, span)
  return [{ name, kind, deprecated, range, nameRange: rangeOfText(text, nameSpan ?? span), children }]
}

const foldingKinds: { readonly [kind: string]: FoldingPart['kind'] } = {
  [ts.OutliningSpanKind.Comment]: 'comment',
  [ts.OutliningSpanKind.Imports]: 'imports',
  [ts.OutliningSpanKind.Region]: 'region',
}
