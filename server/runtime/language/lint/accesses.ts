/** Lists the objects that actions send and change, in the order in which XState runs their code. */
import ts from 'typescript'
import type { Effect, Machine, Sending } from '../machines/machine.js'
import type { MachineIndex } from '../machines/machineIndex.js'
import { implementationOf } from '../machines/messages.js'
import { argumentOf, type Frame, type Value } from '../machines/reading/follow.js'
import {
  assignedBy,
  calledName,
  childrenOf,
  lastName,
  nodesIn,
  nodesOutside,
  stringOf,
  unwrapped,
  valueNode,
} from '../syntax.js'

/** `'context'`, `'event'` or the declaration of a variable, followed by keys. A computed key is its text in brackets. */
type Path = readonly (string | ts.Node)[]

/** Ends the path of a spread, whose copy still refers to all the items. */
export const anyKey = '*'

const isSpread = (node: ts.Node) => ts.isSpreadElement(node) || ts.isSpreadAssignment(node)

export interface Access {
  /**
   * - `send`: a message refers to the value at the path.
   * - `read`: a function computes a message from it.
   * - `method`: a method such as `push` changes it.
   * - `write`: an operator such as `=` replaces it, which changes the object that holds it.
   * - `assign`: XState's `assign` replaces it, in a new context.
   */
  readonly kind: 'send' | 'read' | 'method' | 'write' | 'assign'
  readonly path: Path
  readonly node: ts.Node
  /** The calls of functions and of `enqueue` that lead to the access, and lastly its own code. */
  readonly stack: readonly ts.Node[]
}

export const contextKeyOf = ({ path: [root, key] }: Access): string | undefined =>
  root === 'context' && typeof key === 'string' ? key : undefined

const changingMethods = /^(?:push|pop|shift|unshift|splice|sort|reverse|fill|copyWithin|add|set|delete|clear)$/

/** Calls are followed only so deep, because each level can multiply the work. */
const maxCallDepth = 5

export function accessesOf(index: MachineIndex, machine: Machine, actions: readonly Effect[]): Access[] {
  const { follower } = index.reader
  const found: Access[] = []

  function note(kind: Access['kind'], value: Value, node: ts.Node, stack: readonly ts.Node[]): void {
    const path = pathOf(index, value)
    if (path) found.push({ kind, path, node, stack })
  }

  function run(effect: Effect, stack: readonly ts.Node[], names: readonly string[], frame?: Frame): void {
    const { node } = effect
    if (effect.kind === 'named') {
      const { name } = effect.use.name
      const effects = names.includes(name) ? [] : (implementationOf(machine, 'action', name)?.effects ?? [])
      for (const each of effects) run(each, stack, [...names, name])
    } else if (effect.kind === 'send-message') {
      const message = messageOf(effect, frame)
      for (const result of message ? follower.results(message) : []) {
        noteSent(result, [...stack, node])
        for (const part of nodesIn(result.node).filter(ts.isPropertyAccessExpression))
          note('read', { node: part, frame: result.frame }, part, [...stack, node])
      }
    } else if (effect.kind === 'inline') walk({ node, frame }, stack, [])
    else if (effect.kind === 'assign') {
      walk({ node, frame }, stack, [])
      for (const key of effect.keys)
        found.push({ kind: 'assign', path: key ? ['context', key] : ['context'], node, stack })
    } else if (effect.kind === 'enqueue') {
      const body = argumentOf({ node, frame }, 0)
      const queue = body
        ? walk(follower.follow(body), stack, effect.effects)
        : effect.effects.map((each) => ({ effect: each, stack, frame }))
      for (const each of queue) run(each.effect, each.stack, names, each.frame)
    }
  }

  function messageOf({ node, how }: Sending, frame: Frame | undefined): Value | undefined {
    const message = argumentOf({ node, frame }, how === 'send' || how === 'sendTo' ? 1 : 0)
    return message && follower.follow(message)
  }

  /** Notes the parts of a literal. Any other expression that is no path makes a value of its own. */
  function noteSent(value: Value, stack: readonly ts.Node[], outer: readonly ts.Node[] = []): void {
    for (const { node, frame } of follower.alternatives(value)) {
      if (outer.includes(node)) continue
      const isList = ts.isArrayLiteralExpression(node)
      const parts = isList ? node.elements : ts.isObjectLiteralExpression(node) ? node.properties.map(valueNode) : []
      for (const part of parts) {
        const inner = isSpread(part) ? part.expression : part
        note('send', { node: part, frame }, inner, stack)
        noteSent({ node: inner, frame }, stack, [...outer, node])
      }
    }
  }

  /** Notes the accesses of some code. @returns those of `effects` that it enqueues, which run after all of it */
  function walk(value: Value, stack: readonly ts.Node[], effects: readonly Effect[]): Enqueued[] {
    const { node, frame } = value
    const queue = enqueuedBy(value, stack, effects)
    if (queue.length > 0) {
      // The arguments are evaluated now, but the functions among them only when the action runs.
      for (const part of nodesOutside(node, ts.isFunctionLike)) noteChange({ node: part, frame }, stack)
      for (const { effect, frame: inner } of queue) {
        const message = effect.kind === 'send-message' && messageOf(effect, inner)
        if (message) noteSent(message, [...stack, node])
      }
      return queue
    }
    // A local function runs when it is called.
    const isDeclared = (child: ts.Node) =>
      ts.isFunctionDeclaration(child) || (ts.isFunctionLike(child) && ts.isVariableDeclaration(node))
    for (const child of childrenOf(node))
      if (!isDeclared(child)) queue.push(...walk({ node: child, frame }, stack, effects))
    noteChange(value, stack)
    const called = stack.length < maxCallDepth && follower.calledFunction(value)
    return called ? [...queue, ...walk(called, [...stack, node], effects)] : queue
  }

  function noteChange(value: Value, stack: readonly ts.Node[]): void {
    const { node, frame } = value
    const target = assignedBy(node)
    if (target) note('write', { node: target, frame }, node, [...stack, node])
    const method = follower.method(value)
    if (method && changingMethods.test(method.name)) note('method', method.receiver, node, [...stack, node])
    else if (method?.name === 'assign' && lastName(method.receiver.node) === 'Object')
      note('method', argumentOf(value, 0) ?? value, node, [...stack, node])
  }

  function enqueuedBy(call: Value, stack: readonly ts.Node[], effects: readonly Effect[]): Enqueued[] {
    if (!ts.isCallExpression(call.node)) return []
    const action = calledName(call.node) === 'enqueue' && argumentOf(call, 0)
    const isShorthand = lastName(follower.method(call)?.receiver.node ?? call.node) === 'enqueue'
    return (action ? follower.alternatives(action) : isShorthand ? [call] : []).flatMap(({ node, frame }) => {
      const effect = effects.find((each) => each.node === node)
      return effect ? { effect, frame, stack: [...stack, call.node] } : []
    })
  }

  for (const action of actions) run(action, [], [])
  return found
}

interface Enqueued {
  readonly effect: Effect
  readonly frame: Frame | undefined
  readonly stack: readonly ts.Node[]
}

/** Follows constants and parameters. @param outer the expressions on the way, which end a circular definition */
function pathOf(index: MachineIndex, value: Value, outer: readonly ts.Node[] = []): Path | undefined {
  const node = unwrapped(value.node)
  if (outer.includes(node)) return undefined
  const below = (whole: ts.Node, keys: readonly (string | number)[], frame: Frame | undefined) =>
    pathOf(index, { node: whole, frame }, [...outer, node])?.concat(keys.map(String))
  const keyOf = (key: ts.Node) => stringOf(key) ?? `[${key.getText()}]`
  const { frame } = value
  if (isSpread(node)) return below(node.expression, [anyKey], frame)
  if (ts.isPropertyAccessExpression(node)) return below(node.expression, [node.name.text], frame)
  if (ts.isElementAccessExpression(node)) return below(node.expression, [keyOf(node.argumentExpression)], frame)
  const method = index.reader.follower.method({ node })
  const key = argumentOf({ node }, 0)
  if (key && (method?.name === 'get' || method?.name === 'at'))
    return below(method.receiver.node, [keyOf(key.node)], frame)
  const declared = index.reader.sources.declarationOf(node)
  if (declared?.kind === 'variable') return below(declared.from, declared.path, frame) ?? [declared.name]
  if (declared?.kind === 'element') return [declared.name]
  if (declared?.kind === 'other') return [declared.node]
  if (declared?.kind !== 'parameter') return undefined
  if (declared.path[0] === 'context' || declared.path[0] === 'event') return declared.path.map(String)
  let call = frame
  while (call && call.of !== declared.of) call = call.outer
  const argument = call?.args[declared.index]
  // The `args` of `args.context` adds nothing to the path.
  if (!argument) return lastName(node.parent) === 'context' ? [] : [declared.name]
  return below(argument.node, declared.path, argument.frame)
}
