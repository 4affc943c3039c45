/** What a rewording gets and returns, and how it reads the code around an error. */

import ts from 'typescript'
import { toolsWith } from '../../../../../common/report/tools.js'
import { calledName, isLiteralFunction } from '../../../syntax.js'
import type { TextChange } from '../../../textChanges.js'
import type { Types } from '../../../types/types.js'

/** An error as TypeScript has found it. */
export interface Found {
  readonly types: Types
  /** Paths of the main files of the libraries, by their import names. */
  readonly libraries: ReadonlyMap<string, string>
  /** Syntax trees of all cells. */
  readonly cells: readonly ts.SourceFile[]
  /** The code that TypeScript marks. */
  readonly node: ts.Node
  /** Lines of the message. Each explains the one before it. */
  readonly lines: readonly string[]
  /** The last line, which names the cause. */
  readonly cause: string
  /** The quick fixes that the wording has offered: see `fixes.ts`. */
  readonly fixes: { readonly title: string; readonly changes: readonly TextChange[] }[]
}

/** A reworded message. `at` is the code to underline, if it differs from what TypeScript underlines. */
export type Worded = { readonly message: string; readonly at?: ts.Node | undefined } | undefined

const builders = ['setup', 'createMachine', 'createStateConfig', 'protocol', 'with', 'scenario']
const libraryCalls = [...builders, ...toolsWith('reworded')]

export const isCallOfLibrary = (node: ts.Node): node is ts.CallExpression =>
  ts.isCallExpression(node) && libraryCalls.includes(calledName(node)) && !isWithOfArray(node)

const isWithOfArray = (call: ts.CallExpression): boolean => calledName(call) === 'with' && call.arguments.length === 2

export const isInMachine = (node: ts.Node): boolean => {
  const call = ts.findAncestor(node, isCallOfLibrary)
  return call !== undefined && /^(?:setup|create)/.test(calledName(call))
}

export const isKey = (node: ts.Node): boolean => valueAt(node) !== node

/** If the node is the key of a property, the property's value; otherwise the node itself. */
export function valueAt(node: ts.Node): ts.Node {
  const { parent } = node
  return parent && ts.isPropertyAssignment(parent) && parent.name === node ? parent.initializer : node
}

export const keyOf = ({ parent }: ts.Node): ts.PropertyName | undefined =>
  parent && ts.isPropertyAssignment(parent) ? parent.name : undefined

/** The key of the property that has a value, alone or in a list. */
export const keyAround = (value: ts.Node): string | undefined =>
  keyOf(ts.isArrayLiteralExpression(value.parent) ? value.parent : value)?.getText()

export const calleeOf = ({ expression }: ts.CallExpression): ts.Node =>
  ts.isPropertyAccessExpression(expression) ? expression.name : expression

/** A node and its ancestors, the innermost first. */
export const ancestorsOf = (node: ts.Node): ts.Node[] => (node.parent ? [node, ...ancestorsOf(node.parent)] : [node])

export const functionsAround = (node: ts.Node): (ts.ArrowFunction | ts.FunctionExpression)[] =>
  ancestorsOf(node).filter(isLiteralFunction)

const maxQuotedCharacters = 50

/** The text of a node, for a message. */
export function quoted(node: ts.Node): string {
  const text = node.getText()
  if (text.length <= maxQuotedCharacters && !text.includes('\n')) return text
  return ts.isObjectLiteralExpression(node) ? '{ ... }' : '...'
}
