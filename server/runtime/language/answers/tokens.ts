/** Semantic highlighting and inlay hints. */

import ts from 'typescript'
import { type InlayHint, InlayHintKind } from 'vscode-languageserver-types'
import type { Asked, Token } from '../questions.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { positionAt, tsSpan } from './places.js'
import { preferencesOf } from './style.js'

/** Semantic tokens of a cell. Without a span, those of the whole cell. */
export function tokensOf(program: NotebookProgram, module: CellModule, { span }: Asked<'tokens'>): Token[] {
  const { text } = module.cell
  const { length } = text
  const wanted = tsSpan(span ? { start: span.start, end: Math.min(span.end, length) } : { start: 0, end: length })
  const { spans } = program.service.getEncodedSemanticClassifications(
    module.path,
    wanted,
    ts.SemanticClassificationFormat.TwentyTwenty,
  )
  const tokens: Token[] = []
  for (let index = 0; index + 2 < spans.length; index += 3) {
    const [start = 0, size = 0, encoded = 0] = spans.slice(index, index + 3)
    const type = (encoded >> 8) - 1
    if (type >= 0 && start + size <= length)
      tokens.push({ ...positionAt(text, start), length: size, type, modifiers: encoded & 255 })
  }
  return tokens.sort((a, b) => a.line - b.line || a.character - b.character)
}

export function inlayHintsIn(
  program: NotebookProgram,
  module: CellModule,
  { span, style }: Asked<'inlayHints'>,
): InlayHint[] {
  const { text } = module.cell
  const wanted = tsSpan({ start: span.start, end: Math.min(span.end, text.length) })
  return program.service
    .provideInlayHints(module.path, wanted, preferencesOf(program, style))
    .filter(({ position }) => position <= text.length)
    .map(({ position, text: words, displayParts, kind, whitespaceBefore = false, whitespaceAfter = false }) => ({
      position: positionAt(text, position),
      label: displayParts ? displayParts.map((part) => part.text).join('') : words,
      paddingLeft: whitespaceBefore,
      paddingRight: whitespaceAfter,
      ...(kind === ts.InlayHintKind.Type && { kind: InlayHintKind.Type }),
      ...(kind === ts.InlayHintKind.Parameter && { kind: InlayHintKind.Parameter }),
    }))
}
