/** Takes a step of a random program again in plain XState, and notes each value of each expression. It uses only the engine's parser. */

import assert from 'node:assert/strict'
import { runInThisContext } from 'node:vm'
import { type AnyStateMachine, enqueueActions, transition } from 'xstate'
import { actsOn, messagesOf } from '../../../../server/common/report/trace/actions.js'
import { nodesAfter } from '../../../../server/common/report/trace/presentState.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { parseScript } from '../../../../server/engine/code/scripts.js'
import type { AnyNode } from '../../../../server/engine/code/syntax.js'
import { fromJson } from '../../reference/replay.js'
import { xstateCreators } from '../random/programs.js'

/** One evaluation of an expression. */
export interface Seen {
  readonly code: string
  readonly line: number
  readonly type: AnyNode['type']
  /** As {@link plainText} writes it. */
  readonly value: string
  /** For a comparison: its last evaluated operands. */
  readonly operands: readonly Seen[]
}

/** A value as explanations write it, without spaces and quotation marks. */
export function plainText(value: unknown): string {
  if (value instanceof Set) return `Set{${[...value].map(plainText)}}`
  if (Array.isArray(value)) return `[${value.map(plainText)}]`
  if (typeof value !== 'object' || value === null) return String(value)
  return `{${Object.entries(value).map(([key, part]) => `${key}:${plainText(part)}`)}}`
}

const childrenOf = (node: AnyNode): [key: string, child: AnyNode][] =>
  Object.entries(node)
    .flatMap(([key, parts]) => [parts].flat().flatMap((part): [string, AnyNode][] => (part?.type ? [[key, part]] : [])))
    .sort(([, a], [, b]) => a.start - b.start)

/** Is a child read as a value, rather than declared, assigned, called or used as a name? */
const isRead = (parent: AnyNode, key: string): boolean =>
  !/^(id|key|callee)$/.test(key) &&
  (key !== 'property' || Object(parent).computed) &&
  (key !== 'left' || /^(Binary|Logical)/.test(parent.type)) &&
  parent.type !== 'UpdateExpression'

/** The source with each expression inside a call of `see`, whose first argument is its index in `nodes`. */
function watched(source: string, node: AnyNode, nodes: AnyNode[], isValue = false): string {
  if (/Pattern$/.test(node.type)) return source.slice(node.start, node.end)
  let [text, end] = ['', node.start]
  for (const [key, child] of childrenOf(node)) {
    text += source.slice(end, child.start) + watched(source, child, nodes, key !== 'params' && isRead(node, key))
    end = child.end
  }
  text += source.slice(end, node.end)
  const isSeen = isValue && /^(Identifier|Literal|(?!Arrow)\w+Expression)$/.test(node.type)
  return isSeen ? `see(${nodes.push(node) - 1}, ${text})` : text
}

/** @returns a function that gives all evaluations of a step, in order */
export function observerOf(source: string): (trace: Trace, step: number) => Seen[] {
  const nodes: AnyNode[] = []
  const text = watched(source, parseScript(source)!, nodes)
  let seen: Seen[] = []
  const last = new Map<AnyNode, Seen>()
  const see = (index: number, value: unknown) => {
    const node = nodes[index]
    const operands = node.type === 'BinaryExpression' ? [last.get(node.left)!, last.get(node.right)!] : []
    const [code, line] = [source.slice(node.start, node.end), source.slice(0, node.start).split('\n').length]
    // While the machines are made, values are their cyclic parts.
    if (machines) last.set(node, { code, line, type: node.type, value: plainText(value), operands })
    if (machines) seen.push(last.get(node)!)
    return value
  }
  const reply = (message: (given: unknown) => unknown) => enqueueActions((given) => void message(given))
  const creators = { ...xstateCreators, reply, send: (_: string, message: never) => reply(message) }
  let machines: Record<string, AnyStateMachine> | undefined
  machines = runInThisContext(`(see) => ${text}`)(see)(creators)
  return (trace, step) => {
    const { action } = trace.steps[step - 1]
    const id = actsOn(action)!
    const [before, after] = [step - 1, step].map((at) => nodesAfter(trace, at)[id])
    const machine = machines![id[0]]
    const message = messagesOf(trace).get(Object(action).message)
    const event = message
      ? { ...Object(message.event), from: message.from }
      : (Object(action).event ?? { type: machine.states[before.value as string].after[0].eventType })
    const state = machine.resolveState({ value: before.value as string, context: fromJson(before.context) })
    seen = []
    const [next] = transition(machine, state, event)
    assert.deepEqual([next.value, next.context], [after.value, fromJson(after.context)], `step ${step} goes otherwise`)
    return seen
  }
}
