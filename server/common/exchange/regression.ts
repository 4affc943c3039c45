/** A trace as a cell that replays it, so that a counterexample becomes a test. */

import { messagesOf, writtenStep } from '../report/trace/actions.js'
import type { Trace, TraceStep } from '../report/trace/trace.js'
import { l10n } from '../util/l10n.js'
import { literal } from '../wording/expressions.js'
import { type Recorded, recordedStart } from './recorded.js'

/**
 * Text of a cell that replays the trace. That of a counterexample fails until the bug is fixed.
 * @param name of the test, which goes on the first line; line breaks become spaces
 * @param protocol name of the protocol in the notebook, or an expression for it
 * @param imports whether the cell has to import `replay`
 * @throws Error if the steps of the trace do not repeat its run
 */
export function regressionCell(trace: Trace, name: string, protocol: string, imports: boolean): string {
  const simulated = replayabilityIn(trace)
  if (simulated === 'unreplayable' || trace.part?.before)
    throw new Error(
      l10n.t('The steps of this trace alone do not repeat its run. Keep the cell that made it as the test.'),
    )
  // A test that leaves its start open judges all of them.
  const starts = trace.initial.isOneOfTooMany ? startSources(trace) : choicesAtStart(trace)
  const steps = trace.steps.filter((step) => !changesWorld(step)).map((step) => stepSource(trace, step))
  const options = [
    ...tickOf(trace),
    ...(trace.purpose === 'violation' ? [`regression: ${literal(trace.property)}`] : []),
    ...(simulated ? ['simulated: true'] : []),
  ]
  const lines = [
    titleOf(name),
    ...(imports ? ["import { replay } from 'protocol-notebook'", ''] : []),
    ...(trace.loop === undefined
      ? []
      : [`// The stem and one round of the loop, which begins after step ${trace.loop}.`]),
    'await replay(',
    `  ${protocolOf(trace, protocol)},`,
    '  [',
    ...[...starts, ...steps].map((text) => `    ${text},`),
    '  ],',
    ...(options.length > 0 ? [`  { ${options.join(', ')} },`] : []),
    ')',
  ]
  return lines.join('\n')
}

/** The first line of a cell, which names it as a test. */
export const titleOf = (name: string): string => `// ${name.replace(/\s+/g, ' ').trim()}`

/** The field `simulated` of a trace. For reports up to release 0.7.0, it is inferred from the times and the stall. */
export const replayabilityIn = ({ simulated, steps, stall }: Trace): Trace['simulated'] =>
  simulated ?? (steps.every(({ time }) => time === undefined) ? undefined : stall ? 'unreplayable' : 'approximate')

/** The protocol that has the run. @param declared an expression */
function protocolOf({ variant }: Trace, declared: string): string {
  if (!variant) return declared
  return `${/^[\w$.]+$/.test(declared) ? declared : `(${declared})`}.with(${literal(variant)})`
}

/** The option that gives the steps of a trace their own length of a tick, if they need it. */
const tickOf = ({ tick }: Trace): string[] => (tick ? [`tick: ${tick}`] : [])

/** Source text of the steps that name a trace's initial state. */
const startSources = ({ simulated, initial: { nodes, chosen } }: Trace): string[] =>
  Object.entries(nodes).flatMap(([id, state]) =>
    state.up ? literal({ ...recordedStart(id, state), ...(simulated && chosen?.[id] && { chosen: chosen[id] }) }) : [],
  )

/** What the nodes of a simulation have drawn at their start, because a replay cannot try every random number. */
const choicesAtStart = ({ simulated, initial: { chosen = {} } }: Trace): string[] =>
  simulated ? Object.entries(chosen).map(([seen, own]) => literal({ seen, chosen: own })) : []

/** Without time, any message may be late, so a simulated run needs neither its cut links nor its slow nodes. */
const changesWorld = ({ time, action }: TraceStep): boolean =>
  time !== undefined && ['partition', 'heal', 'event'].includes(action.type)

/**
 * Text of a cell in which a reader explores the protocol from a step of the trace on.
 * @param steps number of steps of the trace that are taken first
 * @param protocol name of the protocol in the notebook
 */
export function exploringCell(trace: Trace, steps: number, protocol: string): string {
  const taken = [
    ...(trace.initial.isOneOfSeveral ? startSources(trace) : []),
    ...trace.steps.slice(0, steps).map((step) => stepSource(trace, step, survivedIn(step))),
  ].map((text) => `    ${text},`)
  if (taken.length === 0) return `await explore(${protocol})`
  const tick = tickOf(trace).map((option) => `  ${option},`)
  return [`await explore(${protocol}, {`, ...tick, '  from: [', ...taken, '  ],', '})'].join('\n')
}

/** Source text of one step for `replay`. @param step step of the trace, or one that may follow it */
export function stepSource(trace: Trace, step: TraceStep, more: Recorded = {}): string {
  const { action, chosen, eventSource } = step
  const fields = Object.entries({ ...writtenStep(step, messagesOf(trace)), ...(chosen && { chosen }), ...more })
  return `{ ${fields.map(([key, value]) => `${key}: ${(key === action.type && eventSource) || literal(value)}`).join(', ')} }`
}

/** What a crash has left, because unsynced storage may leave several things. */
const survivedIn = ({ action, nodes }: TraceStep): Recorded =>
  action.type === 'crash' && nodes[action.node] ? { context: nodes[action.node].context } : {}
