import { relative } from 'node:path'
import { filePath } from '../../../common/editor/fileAddress.js'
import { cellErrorOf } from '../../../runtime/execution/kernel/stacks.js'

/** Message of an error, with its place in the user's file. */
export function fault(thrown: unknown): string {
  const { message, frames } = cellErrorOf(thrown)
  const position = frames[0]?.position
  const path = position && filePath(position.uri)
  return path ? `${message} (${relative('', path)}:${position.line + 1}:${position.column + 1})` : message
}
