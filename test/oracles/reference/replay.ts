/**
 * Replays a trace of the checker in the reference: the trace must be a run of the protocol, and its end must decide the
 * property.
 */

import assert from 'node:assert/strict'
import type { Action, Property, Protocol } from '../../../protocols/model/index.js'
import type { NodeState, Trace, TraceAction, TraceMessage } from '../../../server/common/report/trace/trace.js'
import type { JsonValue } from '../../../server/common/util/json.js'
import { isOverdrawn, isProgress, successors } from './actions.js'
import { withoutDeadLetters } from './deadLetters.js'
import { type Envelope, type GlobalState, idsOf, isSet } from './globalState.js'
import { initialStates } from './initialStates.js'
import { isViolation } from './judging/fairPaths.js'
import { isUnexplained } from './judging/histories.js'
import { isViolating } from './judging/monitors.js'
import { partsOf } from './judging/parts.js'
import { startsRight } from './judging/refinement.js'
import { isTrap } from './judging/traps.js'
import { keyOfLocal } from './localStep.js'
import { breaks, decides } from './search.js'
import type { Successor } from './successor.js'
import { areAlike, keyOf } from './values.js'
import { type AnyView, viewOf } from './view.js'

interface Run {
  readonly before: GlobalState
  readonly action?: Action
  readonly state: GlobalState
  /** All states from the initial one on, and the actions between them. */
  readonly path: readonly GlobalState[]
  readonly actions: readonly Action[]
}

/** @throws AssertionError if the trace is no run of the protocol, or if its end does not decide the property */
export function replay(protocol: Protocol, trace: Trace): void {
  const property = protocol.properties[trace.property] as unknown as Property<AnyView>
  const last = followed(protocol, trace)
  const { loop } = trace
  if (loop !== undefined) {
    const violates = ({ path, actions }: Run) => isViolation(protocol, trace.property, path, actions, loop)
    assert.ok(last.some(violates), `the path does not violate "${trace.property}", is not fair, or does not repeat`)
    return
  }
  assert.ok(
    last.some(({ before, action, state }) => {
      const view = viewOf(protocol, state)
      if (action && breaks(property, viewOf(protocol, before), view, action)) return true
      if (property.kind === 'alwaysPossible')
        return partsOf(property).some(({ predicate }) =>
          isTrap(protocol, predicate, state, (each) => stepsWithFewDeadLetters(protocol, each)),
        )
      if (property.kind === 'refines') return !action && !startsRight(property, view)
      if (property.kind === 'monitor') return isViolating(state.monitors[trace.property]!)
      if (property.kind === 'linearizable') return isUnexplained(protocol, trace.property, state.histories)
      return decides(property, view, !successors(protocol, state).some(isProgress))
    }),
    `the end of the trace does not decide "${trace.property}"`,
  )
}

/** Dead letters may pile up without end. So many are kept that a goal which counts messages still sees them. */
function stepsWithFewDeadLetters(protocol: Protocol, before: GlobalState): Successor[] {
  return successors(protocol, before).map((step) => {
    const rest = withoutDeadLetters(protocol, step.state)
    return step.state.network.length - rest.network.length > 8 ? { ...step, state: rest } : step
  })
}

/**
 * Runs that match a trace. There may be several.
 *
 * @throws AssertionError if there is none
 */
export function followed(protocol: Protocol, trace: Trace): readonly Run[] {
  const starts = initialStates(protocol).filter((state) => shows(protocol, state, trace.initial.nodes))
  const messages = new Map<string, TraceMessage>()
  const send = (sent: readonly TraceMessage[]) => {
    for (const message of sent) messages.set(message.id, message)
  }
  send(trace.initial.sent)
  let inFlight = [...messages.keys()]
  assert.ok(starts.length > 0, 'the initial state differs')

  // A step of the trace may match several actions (for example two timers of one node), so there may be several states.
  let last: Run[] = starts.map((first) => ({ before: first, state: first, path: [first], actions: [] }))
  for (const [index, step] of trace.steps.entries()) {
    send(step.sent)
    inFlight = [...remaining(protocol, inFlight, step.action, messages), ...step.sent.map(({ id }) => id)]
    inFlight = inFlight.filter((id) => !step.lost?.includes(id))
    const network = inFlight.map((id) => messages.get(id) as TraceMessage)
    const fits = (before: GlobalState, { action, state }: Successor) =>
      keyOf(describe(action)) === keyOf(describeTrace(protocol, step.action, messages)) &&
      shows(protocol, state, step.nodes, before) &&
      (vanishes(protocol) ||
        keyOf(contents(protocol, state.network)) === keyOf(contents(protocol, network.map(decoded) as Envelope[])))
    last = last.flatMap(({ state: before, path, actions }) =>
      successors(protocol, before)
        .filter((successor) => !isOverdrawn(successor) && fits(before, successor))
        .map((successor) => ({
          before,
          ...successor,
          path: [...path, successor.state],
          actions: [...actions, successor.action],
        })),
    )
    assert.ok(last.length, `step ${index + 1} of the trace is no action of the protocol: ${step.text}`)
  }
  return last
}

const decoded = ({ from, to, event }: TraceMessage) => ({
  from,
  to,
  event: fromJson(event),
})

/**
 * Messages in flight: a multiset, or a set if the network is one. Traces do not contain the remaining time of messages.
 */
function contents(protocol: Protocol, network: readonly Pick<Envelope, 'from' | 'to' | 'event'>[]): unknown {
  const keys = network.map(({ from, to, event }) => keyOf({ from, to, event: asSent(event) })).sort()
  return isSet(protocol) ? new Set(keys) : keys
}

/** A trace has a notice as it was sent, before its connection was replaced. */
const asSent = (event: object): object => (Object(event).type === 'disconnected' ? { type: 'disconnected' } : event)

/** In a timed set of messages, messages vanish with time, and two can become equal. A trace does not show which. */
const vanishes = (protocol: Protocol) => isSet(protocol) && protocol.timing.kind !== 'asynchronous'

/** The messages of a trace that are still in flight after an action. */
function remaining(
  protocol: Protocol,
  inFlight: readonly string[],
  action: TraceAction,
  messages: ReadonlyMap<string, TraceMessage>,
) {
  if (vanishes(protocol)) return inFlight
  const gone = action.type === 'lose' || (action.type === 'deliver' && !isSet(protocol)) ? action.message : undefined
  if (gone === undefined) return inFlight
  assert.ok(inFlight.includes(gone), `${gone} is not in flight`)
  const content = (id: string) => keyOf(decoded(messages.get(id) as TraceMessage))
  return inFlight.filter((id) => id !== gone && !(isSet(protocol) && content(id) === content(gone)))
}

/** Do the nodes look as in the trace, and all others as before? */
function shows(
  protocol: Protocol,
  state: GlobalState,
  nodes: Readonly<Record<string, NodeState>>,
  before?: GlobalState,
) {
  const views = Object.values(viewOf(protocol, state))
    .flat()
    .filter((part) => typeof part === 'object')
  return idsOf(protocol).every((id) => {
    const shown = nodes[id]
    if (!shown) return before !== undefined && areAlike(before.nodes[id]!, state.nodes[id]!, keyOfLocal)
    const view = views.find((view) => 'id' in view && view.id === id) as AnyView[string][number]
    const { up, value, status, context } = view as never as NodeState
    const local = state.nodes[id]!
    return (
      keyOf({ up, value, status }) === keyOf({ up: shown.up, value: shown.value, status: shown.status }) &&
      (!up || keyOf(context) === keyOf(fromJson(shown.context))) &&
      (local.up ? local.timers.length : 0) === shown.timers.length
    )
  })
}

/** An action of the reference, without the parts that traces do not contain. */
function describe(action: Action): unknown {
  switch (action.type) {
    case 'deliver':
    case 'duplicate':
      return {
        type: action.type,
        to: action.node,
        from: action.from,
        event: asSent(unstamped(action.message)),
      }
    case 'lose':
      return {
        type: action.type,
        to: action.to,
        from: action.from,
        event: unstamped(action.message),
        ...(action.turnedAway && { turnedAway: true }),
      }
    case 'timer':
      return { type: action.type, node: action.node }
    case 'partition':
      return { type: action.type, blocked: new Set(action.blocked) }
    case 'byzantine':
      return { type: action.type, node: action.node, to: action.to }
    default:
      return action
  }
}

function describeTrace(protocol: Protocol, action: TraceAction, messages: ReadonlyMap<string, TraceMessage>): unknown {
  switch (action.type) {
    case 'deliver':
    case 'duplicate':
    case 'lose': {
      const { from, to, event } = decoded(messages.get(action.message) as TraceMessage)
      // Each delivery from a set leaves a copy: traces call it `duplicate`, properties see `deliver`.
      const type = action.type === 'duplicate' && isSet(protocol) ? 'deliver' : action.type
      return { type, to, from, event, ...(action.type === 'lose' && 'node' in action && { turnedAway: true }) }
    }
    case 'timer':
      return { type: action.type, node: action.node }
    case 'input':
      return { ...action, event: fromJson(action.event) }
    case 'crash':
      return { type: action.leaves ? 'leave' : 'crash', node: action.node }
    case 'restart':
      return { type: action.joins ? 'join' : 'restart', node: action.node }
    case 'partition':
      return { type: action.type, blocked: new Set(action.blocked) }
    default:
      return action
  }
}

function unstamped(message: object): object {
  const { from: _, ...event } = message as { from?: unknown }
  return event
}

/** Decodes a JSON value of a trace. */
export function fromJson(json: JsonValue): unknown {
  if (typeof json !== 'object' || json === null) return json
  if (Array.isArray(json)) return json.map(fromJson)
  const { $undefined, $bigint, $map, $set } = json as Record<string, never>
  if ($undefined) return undefined
  if ($bigint !== undefined) return BigInt($bigint)
  if ($map) return new Map(($map as [JsonValue, JsonValue][]).map(([key, value]) => [fromJson(key), fromJson(value)]))
  if ($set) return new Set(($set as JsonValue[]).map(fromJson))
  return Object.fromEntries(Object.entries(json).map(([key, value]) => [key, fromJson(value)]))
}
