/** State outside of a machine through which one of its functions tells something to another. */
import type { AnyStateMachine } from 'xstate'
import { stateNodes, transitionsOf } from '../coverage.js'
import { type AnyFunction, withScopes } from '../values/scopes.js'

/** Limit on the walk, which may lead into a large package. */
const mostFunctions = 200

/** What the guards, assigners and delays of a machine read, also in their helpers. */
export interface Read {
  readonly variables: readonly (readonly [name: string, value: unknown])[]
  /** Words in their code. `context` counts only where a function in the context is called. */
  readonly words: ReadonlySet<string>
}

export function readBy({ root, implementations }: AnyStateMachine): Read {
  const functions = new Set<AnyFunction>()
  const meet = (value: unknown): void => {
    if (typeof value !== 'function' || functions.size >= mostFunctions) return
    if (!('resolve' in value || 'check' in value)) functions.add(value as AnyFunction)
    else {
      const { assignment, collect, event, to, delay, guards = [] } = value as unknown as Record<string, object>
      for (const part of [assignment, collect, event, to, delay, ...Object.values({ ...assignment, ...guards })])
        meet(part)
    }
  }
  const states = stateNodes(root)
  const transitions = states.flatMap(transitionsOf)
  const actions = [
    ...Object.values(implementations.actions),
    ...states.flatMap(({ entry, exit }) => [...entry, ...exit]),
    ...transitions.flatMap(({ actions }) => actions),
  ]
  for (const action of actions) if ('resolve' in Object(action)) meet(action)
  for (const each of Object.values({ ...implementations.guards, ...implementations.delays })) meet(each)
  for (const { guard } of transitions) meet(guard)
  return withScopes((scopes) => {
    const read: [string, unknown][] = []
    for (const each of functions) {
      const inside = scopes.inside(each)
      for (let i = inside.length % 2; i < inside.length; i += 2) {
        if (typeof inside[i] === 'string') read.push([inside[i] as string, inside[i + 1]])
        meet(inside[i + 1])
      }
    }
    const code = [...functions].join('\n')
    const words = new Set(code.match(/[\w$]+/g))
    if (!/\bcontext\.[\w$]+(\?\.)?\(/.test(code)) words.delete('context')
    return { variables: read, words }
  })
}
