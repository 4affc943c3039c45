/**
 * Shows runs of a simulation in the form of the checker's counterexamples, with times and with changes of the world.
 */

import type { Deadline } from '../../../../protocols/model/index.js'
import type { Trace, TraceStep } from '../../../common/report/trace/trace.js'
import type { TakenStep } from '../../../engine/following/index.js'
import { StateSpace } from '../../../engine/properties/index.js'
import { pairOf } from '../../../engine/search/index.js'
import { follow, type Model, vectorsOf } from '../../../engine/semantics/index.js'
import { shownPartition, withCause, withDeadlineReason, withTimedStall } from '../../../engine/traces/writer.js'
import { partOf, traceSteps } from '../../replay/index.js'
import { type Happening, isLostToPartition } from '../record/eventLog.js'
import { toMillis } from '../run/time.js'
import { replayabilityOf } from './replayability.js'
import type { Schedule, Taken } from './schedule.js'

/** A goal that a run has not reached in time. */
interface Missed {
  /** In microseconds. */
  readonly at: number
  /** `undefined` if the goal is a property of the protocol. */
  readonly deadline: Deadline<never> | undefined
}

/**
 * The trace of a run. Yields often.
 *
 * @param actions all actions, including those that are not steps of a node
 * @param taken the actions that the checker knows, in the same order
 * @param missed `undefined` if a step violates the property
 * @returns `undefined` if the checker does not know one of the steps
 */
export function* shownRun(
  schedule: Schedule,
  actions: readonly Happening[],
  { actions: steps, coded }: Taken,
  text: string,
  missed?: Missed,
): Generator<undefined, Trace | undefined> {
  const { model, property, setting } = schedule
  const states = new StateSpace(model)
  const taken: TakenStep[] = []
  let from = 0
  for (const next of follow(states.successors, pairOf(states, from), coded)) {
    if (!next) return undefined
    taken.push({ from, action: next.action })
    from = states.add(from)
    yield
  }
  const caption = { purpose: 'violation', property, text } as const
  let trace = yield* traceSteps(states, taken, caption, undefined, 0, missed !== undefined)
  if (missed?.deadline) {
    const visited = [...taken.map((step) => step.from), from].map((state) => vectorsOf(states, state))
    const run = { model, property, states: visited, coded, actions: [], observed: [] }
    trace = yield* withDeadlineReason(trace, run, missed.deadline.predicate)
  }
  const first = trace.part?.before ?? 0
  const timed = trace.steps.map((step, index) => ({ ...step, time: toMillis(steps[first + index].at) }))
  const simulated = missed ? 'unreplayable' : replayabilityOf(setting.protocol, trace, steps)
  // The schedule has only the start that the run has drawn.
  const initial = { ...trace.initial, ...(setting.memory.model.starts.areTooMany && { isOneOfTooMany: true as const }) }
  const shown = withWorld({ ...trace, simulated, initial, steps: timed }, actions, steps.slice(first), model)
  return missed ? partOf(withTimedStall(shown, toMillis(missed.at))) : shown
}

/**
 * Adds changes of links, clocks and the speed of nodes. In virtual time they may cause the violation, although no node
 * takes a step.
 */
function withWorld(trace: Trace, actions: readonly Happening[], shown: readonly Happening[], model: Model): Trace {
  const steps: TraceStep[] = []
  /** Maps each state index of the original trace to its index in the extended one. State 0 is the initial state. */
  const places = [0]
  let blocked = ''
  const start = shown.length > 0 ? actions.indexOf(shown[0]) : 0
  for (const [index, action] of actions.entries()) {
    const added = action.type === 'partition' || action.type === 'world' ? worldStep(action, model, blocked) : undefined
    if (action.type === 'partition') blocked = JSON.stringify(action.blocked)
    if (added && (index >= start || trace.part === undefined)) steps.push(added)
    if (action !== shown[places.length - 1]) continue
    const step = trace.steps[places.length - 1]
    // The schedule knows no partitions. A shrunk run may have none either, and lose the message at random.
    const isCut = action.type === 'lose' && isLostToPartition(action) && blocked !== '' && !('byCrash' in step.action)
    const id = (node: number) => model.nodes[node].id
    steps.push(isCut ? { ...step, ...withCause(step, 'partition', id(action.from), id(action.to)) } : step)
    places.push(steps.length)
  }
  if (steps.length === trace.steps.length) return { ...trace, steps }
  const { explanation, operations, part } = trace
  return {
    ...trace,
    steps,
    ...(part && { part: { before: part.before, of: part.of + steps.length - trace.steps.length } }),
    ...(explanation && {
      explanation: {
        ...explanation,
        state: places[explanation.state],
        expressions: explanation.expressions.map((expression) => ({
          ...expression,
          values: expression.values.map((value) => ({ ...value, state: places[value.state] })),
        })),
      },
    }),
    ...(operations && {
      operations: operations.map((operation) => ({
        ...operation,
        invoked: places[operation.invoked],
        ...(operation.responded !== undefined && { responded: places[operation.responded] }),
      })),
    }),
  }
}

function worldStep(
  action: Happening & { readonly type: 'partition' | 'world' },
  model: Model,
  before: string,
): TraceStep | undefined {
  const nothing = { nodes: {}, changes: {}, sent: [], observed: [], transitions: [], inCone: true }
  const time = toMillis(action.at)
  if (action.type === 'world') {
    return { time, action: { type: 'event', node: model.nodes[action.node].id }, text: action.text, ...nothing }
  }
  if (JSON.stringify(action.blocked) === (before || '[]')) return undefined
  return { time, ...shownPartition(model, action.blocked), ...nothing }
}
