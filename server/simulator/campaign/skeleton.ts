/**
 * The causal skeleton of a trace: the kinds of its steps, and which step happened before which. Names of nodes,
 * contents of messages and the order of independent steps are not part of it.
 */
import { directlyBefore } from '../../traces/index.js'
import { actionTraits } from '../../wire/actionKinds.js'
import { messagesOf } from '../../wire/trace/actions.js'
import type { Trace, TraceStep } from '../../wire/trace/trace.js'
import { hashOfText } from '../run/memory.js'

/**
 * @param inOrder whether the network keeps messages in order @returns a text that is equal for traces with the same
 * skeleton
 */
export function skeletonOf(trace: Trace, inOrder: boolean): string {
  const roles = new Map(trace.nodes.map(({ id, role }) => [id, role]))
  const before = directlyBefore(trace, inOrder)
  /** For each step: digest of its label and of everything that happened before it. */
  const pasts: string[] = []
  const inside: string[] = []
  trace.steps.forEach((step, index) => {
    const past = before[index].map((earlier) => pasts[earlier]).sort()
    pasts.push(digest([labelOf(step, roles, trace), ...past].join('\n')))
    if (step.inCone !== false) inside.push(pasts[index])
  })
  return digest(inside.sort().join('\n'))
}

/** Digest of the kinds of steps in a trace, regardless of their order. */
export function eventsOf(trace: Trace): string {
  const roles = new Map(trace.nodes.map(({ id, role }) => [id, role]))
  return digest(
    trace.steps
      .map((step) => labelOf(step, roles, trace))
      .sort()
      .join('\n'),
  )
}

/** The kinds of faults in a trace, each once. */
export function faultsOf({ steps, nodes }: Trace): string {
  const roles = new Map(nodes.map(({ id, role }) => [id, role]))
  const all = steps.flatMap(({ action }) =>
    actionTraits(action.type).isDisruption || action.type === 'event'
      ? [`${action.type} ${'node' in action ? roles.get(action.node) : ''}`]
      : [],
  )
  return [...new Set(all)].sort().join()
}

function labelOf({ action, sent, transitions }: TraceStep, roles: ReadonlyMap<string, string>, trace: Trace): string {
  const role = 'node' in action ? roles.get(action.node) : ''
  switch (action.type) {
    case 'deliver':
    case 'duplicate':
    case 'lose':
      return `${action.type} ${messagesOf(trace).get(action.message)?.type} ${role} ${transitions.join('; ')}`
    case 'timer':
      return `timer ${action.timer} ${role} ${transitions.join('; ')}`
    case 'input':
      return `input ${(action.event as { type?: unknown }).type} ${role}`
    case 'byzantine':
      return `byzantine ${role} ${sent.map(({ type }) => type).join()}`
    default:
      return `${action.type} ${role}`
  }
}

/** Hash of a text with 64 bits, in hexadecimal. */
const digest = (text: string): string =>
  [hashOfText(text), hashOfText(` ${text}`)].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('')
