/** Rewords the errors of V8, which name no variable, with the code that failed. */
import ts from 'typescript'
import { shortened } from '../../../common/util/amounts.js'
import { assignedBy, calledName, lastName, nodesIn } from '../../language/syntax.js'
import { entriesIn } from './culprit.js'

const maxQuotedChars = 60

/** @param at the node at the top of the error's stack */
export const inAuthorsWords = (message: string, at: ts.Node, isInProperty = false): string =>
  message
    .replace(
      /Cannot read properties of (undefined|null) \(reading '(.*?)'\)/,
      (raw, value: string, key: string) => missingText(at, value, key, isInProperty) ?? raw,
    )
    .replace(
      /Cannot (?:add|assign to read only|delete) property .*?\. (.*)/,
      (raw, rule: string) => changeText(at, rule) ?? raw,
    )

function missingText(at: ts.Node, value: string, key: string, isInProperty: boolean): string | undefined {
  const access = [at, at.parent].find(isAccess)
  if (!access || keyOf(access) !== key) return undefined
  const owner = access.expression
  const text = `${quoted(owner)} is ${value}, so it has no \`${key}\``
  const isNode = isInProperty && ts.isElementAccessExpression(owner) && /^(context|matches|value|up)$/.test(key)
  return isNode && Number(keyOf(owner)) > 0
    ? `${text}. The nodes of a role count from 0: the first is \`${owner.expression.getText()}[0]\`.`
    : text
}

function changeText(at: ts.Node, rule: string): string | undefined {
  const change = ts.findAncestor(at, (node) => ts.isCallExpression(node) || ts.isStatement(node) || !!assignedBy(node))
  const target = change && (ts.isCallExpression(change) ? change.expression : assignedBy(change))
  // `Object.assign` changes its argument.
  if (!isAccess(target) || /^(Object|Reflect)$/.test(target.expression.getText())) return undefined
  const machine = ts.findAncestor(at, ({ parent }) => ts.isSourceFile(parent)) ?? at
  const constant = entriesIn(nodesIn(machine), lastName(target.expression)).find(assignsConstant)
  const changed = `${quoted(target.expression)} is changed in place here`
  return constant
    ? `${changed}, and is a shared constant in ${quoted(constant.parent.parent)}. Use assign with a copy.`
    : `${changed}. ${rule}`
}

/** True for the entry in `assign({ rooms: [] })`, which assigns the same object every time. */
const assignsConstant = (entry: ts.Node): boolean =>
  ts.isPropertyAssignment(entry) &&
  (ts.isArrayLiteralExpression(entry.initializer) || ts.isObjectLiteralExpression(entry.initializer)) &&
  ts.isCallExpression(entry.parent.parent) &&
  calledName(entry.parent.parent) === 'assign'

const isAccess = (node: ts.Node | undefined): node is ts.AccessExpression =>
  node !== undefined && (ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node))

const keyOf = (access: ts.AccessExpression): string =>
  ts.isPropertyAccessExpression(access) ? access.name.text : access.argumentExpression.getText()

const quoted = (node: ts.Node): string => `\`${shortened(node.getText().replace(/\s+/g, ' '), maxQuotedChars)}\``
