/** Makes a trace of a run that was followed. */

import { removedBy } from '../../common/report/trace/actions.js'
import type { Trace, TraceMessage, TraceStep } from '../../common/report/trace/trace.js'
import { number, plural } from '../../common/util/amounts.js'
import { runToEnd } from '../../common/util/collections.js'
import type { TakenStep } from '../../engine/following/index.js'
import type { StateSpace } from '../../engine/properties/index.js'
import { vectorsOf } from '../../engine/semantics/index.js'
import { lanesOf } from '../../engine/traces/index.js'
import { explained, Replay, withHistory } from '../../engine/traces/writer.js'
import type { LoggedStep } from './logSteps.js'

/** Maximum number of steps in a trace. A longer run is cut to its end for a violation, and otherwise to its start. */
const maxSteps = 2000
/** The part of a stalled run has this many steps after those that explain the stall. */
const stepsAfterStall = 200

/** Purpose, property and sentence of a trace. */
type Caption = Pick<Trace, 'purpose' | 'property' | 'text'>

/** Trace of a short run. */
export function traceOf(states: StateSpace, steps: readonly TakenStep[], caption: Caption): Trace {
  return runToEnd(traceSteps(states, steps, caption))
}

/**
 * Makes a trace step by step, and pauses after each step.
 *
 * @param caption purpose, property and sentence of the trace
 * @param entries entries of a system's log, if there is one; each step of the trace then names its place in the log
 * @param earlier number of steps before the first one, if the run begins in the middle of a longer one. Default: 0.
 * @param isUncut whether a long violation keeps all its steps, so that the caller can choose a part with {@link partOf}
 */
export function* traceSteps(
  states: StateSpace,
  steps: readonly TakenStep[],
  caption: Caption,
  entries?: readonly LoggedStep[],
  earlier = 0,
  isUncut = false,
): Generator<undefined, Trace> {
  const replay = new Replay(states, caption.property)
  const start = steps[0]?.from ?? states.start
  const first = caption.purpose === 'violation' ? Math.max(0, steps.length - maxSteps) : 0
  const part = new Part(earlier > 0 ? replay.resume(vectorsOf(states, start)) : replay.initial(start))
  const initial = part.initial()
  const passed: TraceStep[] = []
  const shown: TraceStep[] = []
  const last = Math.min(steps.length, first + maxSteps)
  for (let index = 0; index < last; index++) {
    const { from, action, entry } = steps[index]
    const step = replay.step(from, action)
    const place = entry === undefined ? 'not in the log' : entries?.[entry].place
    if (index < first && isUncut) passed.push(step)
    if (index < first) part.pass(step)
    else shown.push(entries ? { ...step, text: `${step.text} (${place})` } : step)
    yield
  }
  const { protocol } = states.model
  const trace: Trace = { ...caption, shortest: false, ...lanesOf(protocol), initial: part.initial(), steps: shown }
  // Only properties of the protocol have a causal cone. For other verdicts, such as that the run can
  // be taken, every step matters.
  if (shown.length === steps.length && earlier === 0)
    return caption.property in protocol.properties ? yield* explained(replay, withHistory(replay, trace)) : trace
  const [before, of] = [earlier + first, earlier + steps.length]
  const result = yield* replay.withReason(trace)
  if (isUncut) return { ...result, initial, steps: [...passed, ...result.steps] }
  const text = `${result.text} Of ${plural(of, 'step')} the ${before > 0 ? 'last' : 'first'} ${number(shown.length)} are shown.`
  return { ...result, text, part: { before, of } }
}

/** The part of a long violation that explains its stall, or else its end. */
export function partOf(trace: Trace): Trace {
  const { steps, stall } = trace
  // A trace that is explained as a whole refers to its steps by their numbers.
  if (steps.length <= maxSteps || trace.cone || trace.explanation || trace.operations) return trace
  const lastShown = Math.max(stall?.progress ?? 0, ...(stall?.shown ?? []))
  const before = Math.max(0, (stall ? Math.min(lastShown + stepsAfterStall, steps.length) : steps.length) - maxSteps)
  const part = new Part(trace.initial)
  for (const step of steps.slice(0, before)) part.pass(step)
  const range = `steps ${number(before + 1)} to ${number(before + maxSteps)}`
  const which = before + maxSteps === steps.length ? `the last ${number(maxSteps)}` : range
  const shifted = stall && {
    ...stall,
    progress: Math.max(0, stall.progress - before),
    ...(stall.round !== undefined && { round: stall.round - before }),
    shown: stall.shown?.flatMap((step) => (step > before ? step - before : [])),
  }
  return {
    ...trace,
    text: `${trace.text} Of ${plural(steps.length, 'step')} ${which} are shown.`,
    initial: part.initial(),
    steps: steps.slice(before, before + maxSteps),
    part: { before, of: steps.length },
    ...(shifted && { stall: shifted }),
  }
}

/** State before the steps that the trace shows. */
class Part {
  #state: Omit<Trace['initial'], 'sent'>
  readonly #inFlight: Map<string, TraceMessage>

  constructor({ sent, ...state }: Trace['initial']) {
    this.#state = { ...state, nodes: { ...state.nodes } }
    this.#inFlight = new Map(sent.map((message) => [message.id, message]))
  }

  pass(step: TraceStep): void {
    const before = this.#state
    const { nodes, sent, watcher, picture } = step
    for (const message of sent) this.#inFlight.set(message.id, message)
    for (const id of removedBy(step)) this.#inFlight.delete(id)
    this.#state = {
      nodes: { ...before.nodes, ...nodes },
      watcher: watcher ?? before.watcher,
      picture: picture ?? before.picture,
    }
  }

  initial(): Trace['initial'] {
    const { nodes, chosen, watcher, picture } = this.#state
    const sent = [...this.#inFlight.values()]
    return { nodes, sent, ...(chosen && { chosen }), ...(watcher && { watcher }), ...(picture && { picture }) }
  }
}
