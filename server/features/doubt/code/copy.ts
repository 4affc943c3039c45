/** Copies code with changes. The original stays as it is, so a property that shares a helper with a machine keeps its meaning. */

import type { AnyStateMachine } from 'xstate'
import { withClosure } from '../../../../protocols/model/actions/action.js'
import { exportOf, isMachine } from '../../../engine/code/objects.js'
import { compileUnbound } from '../../../engine/code/recompile.js'
import { type AnyNode, descendantsOf, withChildren, writtenText } from '../../../engine/code/syntax.js'
import type { Code, CodeGraph } from './graph.js'

/** New source text for a node. @param print gives the text of a node inside it */
export type Rewrite = (print: (node: AnyNode) => string) => string

export interface Changes {
  readonly rewrites: ReadonlyMap<AnyNode, Rewrite>
  /** Changes the copy of a machine's configuration. */
  readonly config?: (original: AnyStateMachine, config: AnyStateMachine['config']) => object
  /** Implementations to add to the copy of a machine, unless it has them. Called after `config`. */
  readonly spareActions?: (original: AnyStateMachine) => object
  /** What rewritten code calls as `__probe`. */
  readonly probe?: (...args: never[]) => unknown
  /** Called when a function begins, and in each iteration of a loop, with the number of iterations in this call. */
  readonly tick?: (iterations: number) => void
}

export function copyOf<T>(root: T, graph: CodeGraph, changes: Changes): T {
  const copies = new Map<unknown, object>()
  // Variables are bound last, because functions and machines may refer to each other.
  const bindings: (() => void)[] = []
  const [__probe, __tick] = [changes.probe, changes.tick].map((hook) => hook && opaque(hook))

  function shellOf(value: object, code: Code | undefined): object {
    if (!code) {
      const prototype = Object.getPrototypeOf(value)
      return value instanceof Set ? new Set(value) : prototype ? new prototype.constructor() : Object.create(null)
    }
    const unbound = compileUnbound(rewritten(code, changes), [...code.variables.keys()], { __probe, __tick })
    bindings.push(() => unbound.bind([...code.variables.values()].map(copy)))
    return unbound.copy
  }

  function machineOf(machine: AnyStateMachine): object {
    const StateMachine = machine.constructor as new (config: object, implementations: object) => object
    const config = copy(machine.config)
    const implementations = Object.entries(machine.implementations).map(([key, each]) => [key, copy(each)])
    const { actions, ...others } = Object.fromEntries(implementations)
    const changed = changes.config?.(machine, config) ?? config
    return new StateMachine(changed, { ...others, actions: { ...changes.spareActions?.(machine), ...actions } })
  }

  function copy<V>(given: V): V {
    const value = given as Record<string, unknown>
    if (!graph.copied.has(value)) return given
    if (copies.has(value)) return copies.get(value) as V
    const { code, members } = graph.parts.get(value)!
    if (typeof given === 'function' && !code) return given
    const made = isMachine(given) ? machineOf(given) : shellOf(value, code)
    copies.set(value, made)
    if (isMachine(given)) return made as V
    if (given instanceof Map) for (const [key, item] of given) (made as typeof given).set(key, copy(item))
    for (const key of Reflect.ownKeys(value)) {
      const field = members?.has(key as string)
        ? { value: exportOf(value, key as string), enumerable: true, writable: true }
        : Object.getOwnPropertyDescriptor(value, key)!
      Reflect.defineProperty(made, key, 'value' in field ? { ...field, value: copy(field.value) } : field)
    }
    return made as V
  }

  const result = copy(root)
  for (const bind of bindings) bind()
  return result
}

/** Tells checks that a function of ours holds nothing of the author. Reading its closure would take milliseconds. */
export const unread = <F extends object>(code: F): F => withClosure({}, code)

/** Makes a hook look like a native predicate, so that the analysis of actions does not take it for a side effect. */
export const opaque = <F extends (...args: never[]) => unknown>(hook: F): F =>
  // A proxy hides the source. It is frozen, because the analysis distrusts any other proxy.
  new Proxy(Object.freeze(Object.defineProperty(unread(hook), 'name', { value: 'isHook' })), {})

const isLoop = ({ type }: AnyNode): boolean => /^(For|ForOf|ForIn|While|DoWhile)Statement$/.test(type)

function rewritten({ text, node: root, position }: Code, { rewrites, tick }: Changes): string {
  if (!position) return text
  const print = (node: AnyNode): string => {
    const rewrite = rewrites.get(node)
    if (rewrite) return rewrite(print)
    const body = tick && 'body' in node && node.body
    return withChildren(text, node, (child) => (child === body ? withTick(node, child) : print(child)))
  }
  const withTick = (owner: AnyNode, body: AnyNode): string => {
    const own = print(body)
    if (isLoop(owner)) return `{ __tick(++__iterations); ${own} }`
    if (!('params' in owner)) return own
    if (body.type !== 'BlockStatement') return owner === root ? `(__tick(0), ${own})` : own
    return owner === root || descendantsOf(body).some(isLoop)
      ? `{ let __iterations = 0; __tick(0); ${own.slice(1)}`
      : own
  }
  return text.slice(0, root.start) + print(root) + text.slice(root.end)
}

const maxQuoteChars = 110

export function quoted(text: string): string {
  const line = writtenText({ text }, { start: 0, end: text.length })
  return line.length > maxQuoteChars ? `${line.slice(0, maxQuoteChars - 1)}…` : line
}
