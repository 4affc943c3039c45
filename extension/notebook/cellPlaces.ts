/**
 * Turns places in the files of notebooks into places in cells. VS Code shows the cells of a notebook and not its text,
 * so it cannot go to a line of the file.
 */
import {
  type Definition,
  type DefinitionLink,
  NotebookCellKind,
  type NotebookDocument,
  Range,
  Uri,
  workspace,
} from 'vscode'
import { parseNotebook } from '../../notebooks/format/index.js'
import type { SourceRange } from '../../server/common/report/places.js'
import { textOfNotebook } from './serializer.js'

/** The first line of each code cell in the notebook's file, from 0, by the URI of the cell. */
export function firstLinesOf(notebook: NotebookDocument): Record<string, number> {
  // Only code cells are paired: adjacent cells of prose may be one in the file.
  const cells = notebook.getCells().filter(({ kind }) => kind === NotebookCellKind.Code)
  const written = parseNotebook(textOfNotebook(notebook)).cells.filter(({ kind }) => kind === 'code')
  return Object.fromEntries(
    cells.map(({ document }, index) => [document.uri.toString(), written[index]?.origin?.line ?? 0]),
  )
}

/** Returns the targets of a definition. Targets in the files of notebooks are moved into cells. */
export function targetsInCells(found: Definition | DefinitionLink[]): Promise<DefinitionLink[]> {
  const links = [found].flat().map((each) => ('uri' in each ? { targetUri: each.uri, targetRange: each.range } : each))
  return Promise.all(links.map(linkToCell))
}

async function linkToCell(link: DefinitionLink): Promise<DefinitionLink> {
  const { targetUri, targetRange, targetSelectionRange } = link
  if (targetUri.scheme !== 'file' || !targetUri.path.endsWith('.protocol.md')) return link
  const firstLines = firstLinesOf(await workspace.openNotebookDocument(targetUri))
  const cell = Object.keys(firstLines).findLast((each) => firstLines[each] <= targetRange.start.line)
  if (!cell) return link
  return {
    ...link,
    targetUri: Uri.parse(cell),
    targetRange: rangeOf(targetRange, -firstLines[cell]),
    ...(targetSelectionRange && { targetSelectionRange: rangeOf(targetSelectionRange, -firstLines[cell]) }),
  }
}

/** A range as VS Code needs it, moved down by a number of lines. */
export const rangeOf = ({ start, end }: SourceRange['range'], lines = 0): Range =>
  new Range(start.line + lines, start.character, end.line + lines, end.character)
