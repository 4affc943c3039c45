/** Finds the author's function that writes a key of the context. */

import { pure } from '../../../engine/confinement/index.js'
import { actionBetween, pairOf, pathTo, type Search } from '../../../engine/search/index.js'
import {
  type CodePath,
  type LocalEvent,
  localEventOf,
  type Model,
  recordCodePath,
  type VectorPair,
} from '../../../engine/semantics/index.js'

type AuthorFunction = (given: object) => unknown

/** Number of paths through the stored states that are scanned for a step that changes the key. */
const ways = 4

/** The function that gave a key its value in a step of the search; `undefined` if none was found. */
export function writerOf(search: Search, role: string, key: string): AuthorFunction | undefined {
  const { model, states, storage, reductions } = search
  if (storage || reductions || model.relative || !search.isConsistent) return undefined
  const nodes = model.nodes.flatMap((node, number) => (node.role === role ? [number] : []))
  return pure(() => {
    for (let way = 0; way < ways; way++) {
      const past = statesUpTo(search, states.size - 1 - Math.floor((way * states.size) / ways))
      const valueAt = (at: number, node: number) =>
        (model.localStates.all[past[at].configuration[node]].context as Record<string, unknown>)[key]
      for (let at = past.length - 2; at >= 0; at--) {
        const node = nodes.find((each) => !Object.is(valueAt(at, each), valueAt(at + 1, each)))
        const action = node === undefined ? undefined : actionBetween(search.successors, past[at], past[at + 1])
        const event = action && localEventOf(model, action, past[at].configuration)
        if (!event || event.node !== node) continue
        const writer = writerIn(codePathOf(model, past[at].configuration[node], event), key)
        if (writer) return writer
      }
    }
    return undefined
  })
}

function writerIn(codePath: ReturnType<typeof codePathOf>, key: string): AuthorFunction | undefined {
  for (const step of codePath?.toReversed() ?? []) {
    if (!('action' in step)) continue
    const { assignment, collect } = step.action as { assignment?: unknown; collect?: unknown }
    const writer =
      typeof assignment === 'object' ? (assignment as Record<string, unknown>)[key] : (assignment ?? collect)
    if (typeof writer === 'function') return writer as AuthorFunction
  }
  return undefined
}

// The functions of the author that a node's step runs.

/** Guards and actions that a local state runs on an event; `undefined` if they do not determine the step. */
export function codePathOf({ localStates, nodes }: Model, local: number, { event }: LocalEvent): CodePath | undefined {
  const { node, snapshot } = localStates.all[local]
  return snapshot && recordCodePath(nodes[node].stepper, snapshot, event)
}

/** The last 400 states on the search's path to the state `last`. */
export const statesUpTo = (search: Search, last: number): VectorPair[] =>
  pathTo(search.states, last)
    .slice(-400)
    .map((state) => pairOf(search, state))
