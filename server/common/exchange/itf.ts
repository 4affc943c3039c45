/**
 * Traces as ITF, the Informal Trace Format of Apalache (ADR-015), which Quint and the ITF trace viewer read. Each node
 * is a variable, and so are the network, the cut links and the action.
 */
import { removedBy } from '../report/trace/actions.js'
import { statesOf } from '../report/trace/presentState.js'
import type { NodeId, NodeState, Trace, TraceMessage, TraceStep } from '../report/trace/trace.js'
import type { JsonValue } from '../util/json.js'
import { recordedSteps } from './recorded.js'

/** A value of ITF. Records are plain objects, sequences are arrays; values that JSON lacks are objects with a tag. */
export type ItfValue =
  | boolean
  | number
  | string
  | readonly ItfValue[]
  | { readonly '#bigint': string }
  | { readonly '#tup': readonly ItfValue[] }
  | { readonly '#set': readonly ItfValue[] }
  | { readonly '#map': readonly (readonly [ItfValue, ItfValue])[] }
  | { readonly '#unserializable': string }
  | { readonly [field: string]: ItfValue }

export interface ItfTrace {
  readonly '#meta': { readonly [key: string]: string | number }
  readonly vars: readonly string[]
  /** Each state's `#meta.entry` is the step that led to it, as JSON in the step format of `replay`. */
  readonly states: readonly {
    readonly '#meta': { readonly index: number; readonly entry: string }
    readonly [name: string]: ItfValue
  }[]
  /** For a lasso, the index of the state to which the last state loops back. */
  readonly loop?: number
}

/** @param protocol name of the protocol that the trace belongs to */
export function itfOf(trace: Trace, protocol: string): ItfTrace {
  const nodes = trace.nodes.map(({ id }) => id)
  const entries = recordedSteps(trace)
  const states = momentsOf(trace).map(({ step, nodes: now, inFlight, blocked }, index) => ({
    '#meta': { index, entry: index > 0 ? JSON.stringify(entries[index - 1]) : '' },
    action: step ? step.text : 'start',
    ...Object.fromEntries(nodes.map((id) => [id, nodeValue(now[id])])),
    network: { '#set': inFlight.map(messageValue) },
    blocked: { '#set': blocked.map(([from, to]) => ({ '#tup': [from, to] })) },
  }))
  return {
    '#meta': {
      format: 'ITF',
      'format-description': 'https://apalache-mc.org/docs/adr/015adr-trace.html',
      source: protocol,
      status: trace.purpose === 'violation' ? 'violation' : 'ok',
      description: `${trace.property}: ${trace.text}`,
    },
    vars: ['action', ...nodes, 'network', 'blocked'],
    states,
    ...(trace.loop !== undefined && { loop: trace.loop }),
  }
}

const nodeValue = ({ up, value, context, timers }: NodeState): ItfValue => ({
  up,
  state: itfValue(value),
  context: itfValue(context),
  timers: { '#set': timers },
})

/** A message as an ITF record. Its id keeps equal messages distinct, so that a set of them acts as a multiset. */
const messageValue = ({ id, from, to, event }: TraceMessage): ItfValue => ({ id, from, to, event: itfValue(event) })

/** Converts a plain value. ITF has no fractions, no null and no undefined, so they are written as text. */
export function itfValue(value: JsonValue): ItfValue {
  if (typeof value === 'number') {
    if (!Number.isInteger(value)) return { '#unserializable': String(value) }
    return { '#bigint': String(BigInt(value)) }
  }
  if (value === null) return { '#unserializable': 'null' }
  if (typeof value !== 'object') return value
  if (Array.isArray(value)) return value.map(itfValue)
  const { $undefined, $bigint, $map, $set, ...fields } = value as { readonly [key: string]: JsonValue }
  if ($undefined === true) return { '#unserializable': 'undefined' }
  if (typeof $bigint === 'string') return { '#bigint': $bigint }
  if (Array.isArray($set)) return { '#set': $set.map(itfValue) }
  if (Array.isArray($map)) {
    return { '#map': $map.map((entry) => entryOf(entry).map(itfValue) as [ItfValue, ItfValue]) }
  }
  // ITF reserves keys that begin with `#`, so prefix them with `_`.
  return Object.fromEntries(Object.entries(fields).map(([key, inner]) => [key.replace(/^#/, '_#'), itfValue(inner)]))
}

const entryOf = (entry: JsonValue): readonly JsonValue[] => (Array.isArray(entry) ? entry : [entry, null])

/** The whole state at one moment. */
export interface Moment {
  /** Step that led to the state; `undefined` for the initial state. */
  readonly step?: TraceStep
  readonly nodes: { readonly [id: NodeId]: NodeState }
  /** Messages in the order of sending. A message and its copies count as one. */
  readonly inFlight: readonly TraceMessage[]
  /** The directed links that are cut. */
  readonly blocked: readonly (readonly [NodeId, NodeId])[]
}

/**
 * A trace as a list of whole states, for formats that have states instead of changes.
 * The initial state, and the state after each step.
 */
export function momentsOf(trace: Trace): Moment[] {
  let inFlight = trace.initial.sent
  return statesOf(trace).map(({ nodes, blocked }, number) => {
    const step = trace.steps[number - 1]
    if (step) inFlight = [...inFlight, ...step.sent].filter(({ id }) => !removedBy(step).includes(id))
    return { ...(step && { step }), nodes, inFlight, blocked }
  })
}
