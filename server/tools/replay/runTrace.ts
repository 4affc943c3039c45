/** Makes a trace of a run that was followed. */

import type { Deadline } from '../../../protocols/model/index.js'
import { removedBy } from '../../common/report/trace/actions.js'
import type { Trace, TraceMessage, TraceStep } from '../../common/report/trace/trace.js'
import { number, plural } from '../../common/util/amounts.js'
import { runToEnd } from '../../common/util/collections.js'
import type { TakenStep } from '../../engine/following/index.js'
import type { StateSpace } from '../../engine/properties/index.js'
import { vectorsOf } from '../../engine/semantics/index.js'
import { lanesOf } from '../../engine/traces/index.js'
import {
  explained,
  Replay,
  type ShownAction,
  timedStall,
  withDeadlineReason,
  withHistory,
  withSlice,
} from '../../engine/traces/writer.js'
import type { LoggedStep } from './logSteps.js'

/** Maximum number of steps in a trace. A longer run is cut to its end for a violation, and otherwise to its start. */
const maxSteps = 2000
/** The part of a stalled run has this many steps after those that explain the stall. */
const stepsAfterStall = 200

/** Purpose, property and sentence of a trace. */
type Caption = Pick<Trace, 'purpose' | 'property' | 'text'>

/** A step of the protocol, or a change of a simulated world. `annotated` adds what only the caller knows of it. */
export type RunEntry = (TakenStep | { readonly from: number; readonly world: ShownAction }) & {
  annotated?(step: TraceStep): TraceStep
}

/** The steps of a system's log, each of which names its place in it. */
export const withPlaces = (steps: readonly TakenStep[], entries: readonly LoggedStep[]): RunEntry[] =>
  steps.map((taken) => {
    const place = taken.entry === undefined ? 'not in the log' : entries[taken.entry].place
    return { ...taken, annotated: (step) => ({ ...step, text: `${step.text} (${place})` }) }
  })

/** Trace of a short run. */
export function traceOf(states: StateSpace, steps: readonly TakenStep[], caption: Caption): Trace {
  return runToEnd(traceSteps(states, steps, caption))
}

/**
 * Makes a trace step by step, and pauses after each step.
 *
 * @param caption purpose, property and sentence of the trace
 * @param earlier number of steps before the first one, if the run begins in the middle of a longer one. Default: 0.
 * @param missed set if the run misses a goal. It then keeps all its steps, so that the caller can choose a part with
 *   {@link partOf}.
 */
export function* traceSteps(
  states: StateSpace,
  steps: readonly RunEntry[],
  caption: Caption,
  earlier = 0,
  missed?: { readonly atMs: number; readonly deadline: Deadline<never> | undefined },
): Generator<undefined, Trace> {
  const replay = new Replay(states, caption.property)
  const start = steps[0]?.from ?? states.start
  const first = caption.purpose === 'violation' && !missed ? Math.max(0, steps.length - maxSteps) : 0
  const part = new Part(earlier > 0 ? replay.resume(vectorsOf(states, start)) : replay.initial(start))
  const shown: TraceStep[] = []
  for (const [index, entry] of (missed ? steps : steps.slice(0, first + maxSteps)).entries()) {
    const step = 'world' in entry ? replay.stutter(entry.world) : replay.step(entry.from, entry.action)
    if (index < first) part.pass(step)
    else shown.push(entry.annotated?.(step) ?? step)
    yield
  }
  const { protocol } = states.model
  const trace: Trace = { ...caption, shortest: false, ...lanesOf(protocol), initial: part.initial(), steps: shown }
  const [before, of] = [earlier + first, earlier + steps.length]
  // Only properties of the protocol have a causal cone. For other verdicts, such as that the run can
  // be taken, every step matters.
  const isOfProperty = caption.property in protocol.properties
  if (shown.length < of) {
    const reasoned = replay.withReason({ ...trace, part: { before, of } })
    const result = isOfProperty ? yield* withSlice(reasoned, replay) : reasoned
    const which = `the ${before > 0 ? 'last' : 'first'} ${number(shown.length)}`
    return { ...result, text: `${result.text} Of ${plural(of, 'step')} ${which} are shown.` }
  }
  const stallOf = (reasoned: Trace) => missed && timedStall(reasoned, missed.atMs)
  const deadline = missed?.deadline?.predicate
  if (!deadline && of <= maxSteps)
    return isOfProperty ? yield* explained(replay, withHistory(replay, trace), stallOf) : trace
  const reasoned = deadline ? withDeadlineReason(trace, replay, deadline) : replay.withReason(trace)
  return yield* withSlice(reasoned, replay, stallOf(reasoned))
}

/** The part of a long violation that explains its stall, or else its end. */
export function partOf(trace: Trace): Trace {
  const { steps, stall, reasonSteps, shown, conditions = [], rules = [] } = trace
  if (steps.length <= maxSteps) return trace
  const lastShown = Math.max(stall?.progress ?? 0, stall?.round ?? 0, conditions.at(-1)?.step ?? 0)
  const before = Math.max(0, (stall ? Math.min(lastShown + stepsAfterStall, steps.length) : steps.length) - maxSteps)
  const part = new Part(trace.initial)
  for (const step of steps.slice(0, before)) part.pass(step)
  const range = `steps ${number(before + 1)} to ${number(before + maxSteps)}`
  const which = before + maxSteps === steps.length ? `the last ${number(maxSteps)}` : range
  const inPart = (step: number) => (step > before && step <= before + maxSteps ? [step - before] : [])
  const shifted = stall && {
    ...stall,
    progress: Math.max(0, stall.progress - before),
    ...(stall.round !== undefined && { round: stall.round - before }),
  }
  const rowsInPart = <Row extends { readonly step: number }>(rows: readonly Row[]) =>
    rows.flatMap((row) => inPart(row.step).map((step) => ({ ...row, step })))
  return {
    ...trace,
    text: `${trace.text} Of ${plural(steps.length, 'step')} ${which} are shown.`,
    initial: part.initial(),
    steps: steps.slice(before, before + maxSteps),
    part: { before, of: steps.length },
    ...(reasonSteps && { reasonSteps: reasonSteps.flatMap(inPart) }),
    ...(shown && { shown: shown.flatMap(inPart) }),
    ...(trace.conditions && { conditions: rowsInPart(conditions) }),
    rules: rowsInPart(rules),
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
