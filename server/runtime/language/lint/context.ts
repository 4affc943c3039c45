/** Finds the keys of the context that the functions of a machine read and write. */

import ts from 'typescript'
import type { Effect, Guard, Machine, Transition } from '../machines/machine.js'
import { doneBy, implementationOf, transitionsOf } from '../machines/messages.js'
import { guardUses } from '../machines/reading/effects.js'
import type { Code } from '../machines/reading/place.js'
import { calledName, lastName, operatorOf, unwrapped } from '../syntax.js'
import { type Functions, isFunction } from './functions.js'

/** A key that an `assign` writes, and the expression of its new value. */
export interface Write {
  readonly key: string
  /** Syntax node of the write. It is in another function if the `assign` calls one. */
  readonly at: ts.Node
  readonly value?: ts.Expression
  /** The `assign` that writes the key. */
  readonly assign: Code
}

/** Writes of a list of actions, including named actions. */
export function writesOf(functions: Functions, machine: Machine, effects: readonly Effect[]): Write[] {
  return doneBy(machine, effects).flatMap((effect) =>
    effect.kind === 'assign' ? writesOfAssign(functions, effect) : [],
  )
}

function writesOfAssign(functions: Functions, assign: Code): Write[] {
  const call = assign.node
  const [first] = ts.isCallExpression(call) ? call.arguments : []
  if (!first) return []
  return functions.results(first).flatMap((result) => {
    const object = unwrapped(result)
    if (!ts.isObjectLiteralExpression(object)) return []
    return object.properties.flatMap((property): Write[] => {
      if (!property.name || !(ts.isIdentifier(property.name) || ts.isStringLiteral(property.name))) return []
      const value = ts.isPropertyAssignment(property) ? property.initializer : undefined
      return [{ key: property.name.text, at: property, assign, ...(value && { value }) }]
    })
  })
}

/** Property names that the code, or a function that it calls, reads from any object other than an event. */
export function readsOf(functions: Functions, code: ts.Node): Set<string> {
  const keys = new Set<string>()
  for (const node of functions.within(code)) {
    if (ts.isPropertyAccessExpression(node) && !isEvent(node.expression)) keys.add(node.name.text)
    if (ts.isObjectBindingPattern(node) && !isEventPattern(node)) {
      for (const { propertyName, name } of node.elements) {
        const key = propertyName ?? name
        if (ts.isIdentifier(key)) keys.add(key.text)
      }
    }
  }
  return keys
}

/** Keys that a guard reads, including named guards. */
export const keysAsked = (functions: Functions, machine: Machine, guard: Guard): string[] =>
  codeOfGuard(machine, guard).flatMap((node) => [...readsOf(functions, node)])

/** A guard, and the definitions of the guards that it names. */
export function codeOfGuard(machine: Machine, guard: Guard): ts.Node[] {
  const named = guardUses(guard).flatMap(({ name }) => implementationOf(machine, 'guard', name.name)?.value.node ?? [])
  return [guard.node, ...named]
}

/** Transitions of a machine that handle a message, with their actions. */
export function answersOf(machine: Machine): { transition: Transition; effects: Effect[] }[] {
  return transitionsOf(machine)
    .filter(({ trigger }) => trigger.kind === 'event')
    .map((transition) => ({ transition, effects: doneBy(machine, transition.actions) }))
}

const eventNames = /^(event|message|request|reply|response|ask|msg)$/i

const isEvent = (node: ts.Expression): boolean => {
  const inner = unwrapped(node)
  if (ts.isIdentifier(inner)) return eventNames.test(inner.text)
  return ts.isPropertyAccessExpression(inner) && inner.name.text === 'event'
}

/** True for a pattern that destructures an event, such as `{ term }` in `{ event: { term } }`. */
function isEventPattern({ parent }: ts.ObjectBindingPattern): boolean {
  const key = ts.isBindingElement(parent) ? parent.propertyName : undefined
  return key !== undefined && ts.isIdentifier(key) && eventNames.test(key.text)
}

// Finds counters and lists that grow with each write.

/** True if a write always increments its key or appends to it. False if a condition on the key may stop the growth. */
export function grows(functions: Functions, { key, value }: Write): boolean {
  if (!value) return false
  const isAsked = functions.within(value).some((node) => {
    const condition = conditionOf(node)
    return condition !== undefined && functions.within(condition).some((part) => isNamed(part, key))
  })
  return !isAsked && functions.results(value).some((result) => isIncrement(result, key) || isAppend(result, key))
}

/** True for an increment of `key`, such as `context.votes + 1`. */
export function isIncrement(node: ts.Expression, key: string): boolean {
  const inner = unwrapped(node)
  if (!ts.isBinaryExpression(inner) || inner.operatorToken.kind !== ts.SyntaxKind.PlusToken) return false
  return (
    (isNamed(inner.left, key) && ts.isNumericLiteral(inner.right)) ||
    (isNamed(inner.right, key) && ts.isNumericLiteral(inner.left))
  )
}

/** True for an append to `key`, such as `[...context.log, entry]` or `context.log.concat(entry)`. */
function isAppend(node: ts.Expression, key: string): boolean {
  const inner = unwrapped(node)
  if (ts.isCallExpression(inner) && ts.isPropertyAccessExpression(inner.expression))
    return calledName(inner) === 'concat' && isNamed(inner.expression.expression, key)
  if (!ts.isArrayLiteralExpression(inner) || inner.elements.length < 2) return false
  return inner.elements.some((element) => ts.isSpreadElement(element) && isNamed(element.expression, key))
}

/** True for `context.votes`, and for `votes` if the context is destructured. */
const isNamed = (node: ts.Node, key: string): boolean => lastName(node) === key

/** Condition that decides whether a part of a node runs; `undefined` if there is none. */
function conditionOf(node: ts.Node): ts.Expression | undefined {
  if (ts.isIfStatement(node) || ts.isWhileStatement(node)) return node.expression
  if (ts.isConditionalExpression(node)) return node.condition
  return ts.isBinaryExpression(node) && ['&&', '||'].includes(operatorOf(node)) ? node.left : undefined
}

/** True if a function runs some code only under a condition. */
export function isConditional(code: ts.Node): boolean {
  for (let at = code; at.parent && !isFunction(at); at = at.parent) {
    const condition = conditionOf(at.parent)
    if (condition && condition !== at) return true
  }
  return false
}
