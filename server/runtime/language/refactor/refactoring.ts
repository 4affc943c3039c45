/** Type of a refactoring, and edits of object literals. */
import type ts from 'typescript'
import type { Edit } from '../lint/rule.js'
import type { Place } from '../machines/reading/place.js'

export interface Refactoring {
  /** Title in a menu: `Add state "candidate"`. */
  readonly title: string
  readonly kind: 'quickfix' | 'refactor.extract' | 'refactor.rewrite'
  readonly edits: readonly Edit[]
  /** The edit whose text starts with a quoted placeholder name, which the editor then prompts the user to rename. */
  readonly names?: Edit
  /** Reason why the refactoring is not available here, in a sentence. The refactoring is shown with it. */
  readonly disabled?: string
}

/** Selected range of a source. Usually empty. */
export type Span = Place

export const touches = (place: Place, { source, start, end }: Span): boolean =>
  place.source === source && place.start <= end && place.end >= start

/** Adds a property to the end of an object literal. The property gets a line of its own if the last one has its own. */
export function inserted(source: string, object: ts.ObjectLiteralExpression, text: string): Edit {
  const { properties } = object
  const last = properties.at(-1)
  if (!last) return { source, start: object.getStart() + 1, end: object.end - 1, text: ` ${text} ` }
  const file = object.getSourceFile()
  const indent = indentAt(file, last.getStart())
  const isBroken = lineOf(file, object.getStart()) !== lineOf(file, last.getStart())
  const at = properties.hasTrailingComma ? properties.end : last.end
  const own = isBroken ? `\n${indent}${text.replaceAll('\n', `\n${indent}`)}` : ` ${text}`
  return { source, start: at, end: at, text: `${properties.hasTrailingComma ? '' : ','}${own}${isBroken ? ',' : ''}` }
}

const lineOf = (file: ts.SourceFile, position: number): number => file.getLineAndCharacterOfPosition(position).line

export function indentAt(file: ts.SourceFile, position: number): string {
  const start = file.getPositionOfLineAndCharacter(lineOf(file, position), 0)
  return /^[ \t]*/.exec(file.text.slice(start))?.[0] ?? ''
}
