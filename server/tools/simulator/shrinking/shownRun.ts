/**
 * Shows runs of a simulation in the form of the checker's counterexamples, with times and with changes of the world.
 */

import type { Deadline } from '../../../../protocols/model/index.js'
import type { Trace, TraceStep } from '../../../common/report/trace/trace.js'
import { propertyOf, StateSpace } from '../../../engine/properties/index.js'
import { pairOf } from '../../../engine/search/index.js'
import { follow, type Model } from '../../../engine/semantics/index.js'
import { type ShownAction, shownPartition, withCause } from '../../../engine/traces/writer.js'
import { partOf, type RunEntry, traceSteps } from '../../replay/index.js'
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
  const moves = follow(states.successors, pairOf(states, 0), coded)
  // A `step` property is violated by the last step.
  const endsWithStep = propertyOf(model.protocol, property)?.judges === 'steps'
  const entries: RunEntry[] = []
  let [from, count] = [0, 0]
  let blocked: string | undefined
  for (const action of actions) {
    if (endsWithStep && count === steps.length) break
    const time = toMillis(action.at)
    // In virtual time, a change of links, clocks or speed may cause the violation, although no node takes a step.
    const world = worldChangeOf(action, model, blocked)
    if (world) entries.push({ from, world, annotated: (step) => ({ ...step, time }) })
    if (action.type === 'partition') blocked = JSON.stringify(action.blocked)
    if (action !== steps[count]) continue
    const next = moves.next().value
    if (!next) return undefined
    // The schedule knows no partitions. A shrunk run may have none either, and lose the message at random.
    const isCut = action.type === 'lose' && isLostToPartition(action) && blocked !== undefined
    const id = (node: number) => model.nodes[node].id
    const cause = (step: TraceStep) =>
      isCut && !('byCrash' in step.action) && withCause(step, 'partition', id(action.from), id(action.to))
    entries.push({ from, action: next.action, annotated: (step) => ({ ...step, ...cause(step), time }) })
    from = states.add(from)
    count++
    yield
  }
  const trace = yield* traceSteps(
    states,
    entries,
    { purpose: 'violation', property, text },
    0,
    missed && { ...missed, atMs: toMillis(missed.at) },
  )
  const simulated = missed ? 'unreplayable' : replayabilityOf(setting.protocol, trace, steps)
  // The schedule has only the start that the run has drawn.
  const initial = { ...trace.initial, ...(setting.memory.model.starts.areTooMany && { isOneOfTooMany: true as const }) }
  return partOf({ ...trace, simulated, initial })
}

/** @param blocked the links that are cut before the action, as JSON */
function worldChangeOf(action: Happening, model: Model, blocked = '[]'): ShownAction | undefined {
  if (action.type === 'world')
    return { action: { type: 'event', node: model.nodes[action.node].id }, text: action.text }
  const changesLinks = action.type === 'partition' && JSON.stringify(action.blocked) !== blocked
  return changesLinks ? shownPartition(model, action.blocked) : undefined
}
