/** What the ranking of notes and fields needs to know of a whole trace. It is gathered once. */

import { keyOfChange } from '../../../report/trace/changes.js'
import type { NodeId, Trace, TraceMessage } from '../../../report/trace/trace.js'
import { appendTo, getOrMake } from '../../../util/collections.js'

type Nodes = Trace['initial']['nodes']

export interface Evidence {
  /** False if nothing says what decides, as in a log or a walk. */
  readonly knowsCauses: boolean
  /** The nodes after each step; 0 is the start. */
  readonly states: readonly Nodes[]
  /** By the id of a message: the step that sends it. */
  readonly sentIn: ReadonlyMap<string, number>
  /** By the id of a message: the last step that delivers or loses it. */
  readonly takenIn: ReadonlyMap<string, number>
  /** The steps for which a message is late. */
  readonly early: ReadonlySet<number | undefined>
  /** The messages by their types. */
  readonly ofType: ReadonlyMap<string, readonly TraceMessage[]>
  /** The context keys, of any node, that the property reads, or that decide and are erased by a crash. */
  readonly centralKeys: ReadonlySet<string>
}

const gathered = new WeakMap<Trace, Evidence>()

export const evidenceOf = (trace: Trace): Evidence => getOrMake(gathered, trace, () => gather(trace))

function gather({ initial, steps, matters, judged = {} }: Trace): Evidence {
  const states = [initial.nodes]
  const [sentIn, takenIn] = [new Map<string, number>(), new Map<string, number>()]
  const ofType = new Map<string, TraceMessage[]>()
  const centralKeys = new Set(Object.values(judged).flat().map(keyOfPath))
  let knowsCauses = matters !== undefined
  for (const [number, { sent }] of [initial, ...steps].entries()) {
    for (const message of sent) {
      sentIn.set(message.id, number)
      appendTo(ofType, message.type, message)
      knowsCauses ||= message.deciding !== undefined
    }
  }
  for (const [index, { action, nodes, changes }] of steps.entries()) {
    states.push({ ...states[index], ...nodes })
    if ('message' in action) takenIn.set(action.message, index + 1)
    if (action.type !== 'crash') continue
    for (const change of changes[action.node] ?? []) if (change.decides) centralKeys.add(keyOfChange(change) ?? '')
  }
  const early = new Set([...ofType.values()].flat().map(({ lateFor }) => lateFor))
  return { knowsCauses, early, states, sentIn, takenIn, ofType, centralKeys }
}

export const isMonitored = ({ initial }: Trace): boolean => initial.watcher?.role === 'monitor'

/** `files` of `files[0].to`. */
export const keyOfPath = (path: string): string => path.split(/[.[]/)[0]

/** Is one of two paths inside the other? */
export const overlaps = (a: string, b: string): boolean => {
  const [outer, inner] = a.length < b.length ? [a, b] : [b, a]
  return inner.startsWith(outer) && /^($|[.[])/.test(inner.slice(outer.length))
}

/** All nodes of a node's role. */
export function peersOf({ nodes }: Trace, node: NodeId): NodeId[] {
  const role = nodes.find(({ id }) => id === node)?.role
  return nodes.flatMap((other) => (other.role === role ? [other.id] : []))
}

/** Has the sender of a message moved on before a step, or has a later message overtaken it? */
export function isLate(trace: Trace, { id, from, to }: TraceMessage, step: number): boolean {
  const since = trace.steps.slice(evidenceOf(trace).sentIn.get(id), step - 1)
  const later = since.flatMap(({ sent }) => sent.filter((each) => each.from === from && each.to === to))
  return since.some(
    ({ action, changes }) =>
      changes[from]?.some(({ path }) => path === 'value' || path === 'up') ||
      ('handled' in action && later.some((each) => each.id === action.message)),
  )
}
