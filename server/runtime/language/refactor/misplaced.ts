/** Moves a key of a state out of `on`, where XState takes it for an event. */
import ts from 'typescript'
import type { Fix } from '../lint/rule.js'
import type { Code } from '../machines/reading/place.js'
import { propertyNamed } from '../syntax.js'
import { indentAt, inserted } from './refactoring.js'

export const isKeyBesideOn = (name: string): boolean => /^(?:after|always|entry|exit|invoke)$/.test(name)

/** @returns `undefined` if the state has that key already, or if `on` is written elsewhere */
export function movedOutOfOn({ node: state, source }: Code, key: string): Fix | undefined {
  if (!ts.isObjectLiteralExpression(state) || propertyNamed(state, key)) return undefined
  const on = propertyNamed(state, 'on')
  const entry = on && ts.isPropertyAssignment(on) && propertyNamed(on.initializer, key)
  if (!on || !entry) return undefined
  const file = state.getSourceFile()
  const title = `Move "${key}" out of "on"`
  const text = entry.getText().replaceAll(`\n${indentAt(file, entry.getStart())}`, '\n')
  const { properties } = entry.parent as ts.ObjectLiteralExpression
  const hasComments = /\/[/*]/.test(on.getText().replace(entry.getText(), ''))
  if (properties.length === 1 && !hasComments) {
    const indented = text.replaceAll('\n', `\n${indentAt(file, on.getStart())}`)
    return { title, edits: [{ source, start: on.getStart(), end: on.end, text: indented }] }
  }
  const next = properties[properties.indexOf(entry) + 1]
  // The entry goes with its comma, and with the space before it, unless what follows would then be part of a comment.
  const end = next?.pos ?? properties.end
  const space = file.text.slice(0, entry.getStart()).trimEnd().length
  const needsBreak = space > entry.pos && !/^[ \t]*\r?\n/.test(file.text.slice(end))
  const removed = { source, start: needsBreak ? entry.getStart() : space, end, text: '' }
  return { title, edits: [removed, inserted(source, state, text)] }
}
