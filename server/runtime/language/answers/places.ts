/** Converts TypeScript's spans to the positions of editors. Generated text has no position. */

import type ts from 'typescript'
import { TextDocument } from 'vscode-languageserver-textdocument'
import type { Location, Position, Range, TextEdit } from 'vscode-languageserver-types'
import { fileAddress } from '../../../common/editor/fileAddress.js'
import type { TextSpan } from '../cell.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'

export interface FilePlace {
  readonly path: string
  readonly offset: number
}

/** Cell or file, and range, of a span; `undefined` if the span touches generated text. */
export function placeOf(program: NotebookProgram, path: string, span: ts.TextSpan): Location | undefined {
  const document = documentAt(program, path)
  if (!document || !(program.isFile(path) || isOwn(document.text, span))) return undefined
  return { uri: document.uri, range: rangeOfText(document.text, span) }
}

/** URI and text of the cell or file that an editor shows for a path; `undefined` if the file cannot be read. */
export function documentAt(program: NotebookProgram, path: string): { uri: string; text: string } | undefined {
  const cell = program.moduleAt(path)?.cell
  if (cell) return { uri: cell.id, text: cell.text }
  const imported = program.importedAt(path)
  if (imported) return { uri: fileAddress(imported.notebook), text: imported.code }
  const text = program.isFile(path) ? program.analysedText(path) : undefined
  return text === undefined ? undefined : { uri: fileAddress(path), text }
}

/** Range of a span in its cell; `undefined` if any part of the span is outside the cell's own text. */
export function rangeIn({ cell }: CellModule, span: ts.TextSpan): Range | undefined {
  return isOwn(cell.text, span) ? rangeOfText(cell.text, span) : undefined
}

/**
 * Location of a whole declaration, clipped to the cell's text, because TypeScript may treat generated text as part of
 * the last statement.
 */
export function extentOf(program: NotebookProgram, path: string, span: ts.TextSpan): Location | undefined {
  const text = program.moduleAt(path)?.cell.text ?? program.importedAt(path)?.code
  const length = text === undefined ? span.length : Math.min(span.length, text.length - span.start)
  return length < 0 ? undefined : placeOf(program, path, { start: span.start, length })
}

export function isOwn(text: string, { start, length }: ts.TextSpan): boolean {
  return start + length <= text.length
}

/** The offset, clamped to the cell's text. */
export function within({ cell }: CellModule, offset: number): number {
  return Math.max(0, Math.min(offset, cell.text.length))
}

/** Range of a span, clamped to the cell's text. */
export function rangeWithin(module: CellModule, { start, end }: TextSpan): Range {
  return rangeOfText(module.cell.text, tsSpan({ start: within(module, start), end: within(module, end) }))
}

export function spanOf({ start, length }: ts.TextSpan): TextSpan {
  return { start, end: start + length }
}

export function tsSpan({ start, end }: TextSpan): ts.TextSpan {
  return { start, length: end - start }
}

export function rangeOfText(text: string, { start, length }: ts.TextSpan): Range {
  return { start: positionAt(text, start), end: positionAt(text, start + length) }
}

export const changesIn = (text: string, changes: readonly ts.TextChange[]): TextEdit[] =>
  changes.map(({ span, newText }) => ({ range: rangeOfText(text, span), newText }))

export const offsetAt = (text: string, position: Position): number => documentOf(text).offsetAt(position)

/** TypeScript's own function recognises two more kinds of line break than LSP. */
export const positionAt = (text: string, offset: number): Position => documentOf(text).positionAt(offset)

/** Several requests in a row concern the same text. */
let latest: TextDocument | undefined

export function documentOf(text: string): TextDocument {
  if (latest?.getText() !== text) latest = TextDocument.create('', '', 0, text)
  return latest
}
