/** The errors of a run's clocks, each with what happens if that clock is right: skew at the start, and drift. */
import { isDeepStrictEqual } from 'node:util'
import type { Clocks } from '../../../common/report/trace/trace.js'
import { inMs } from '../../../common/util/amounts.js'
import { durationOf } from '../../search/index.js'
import { ActionKind, actorOf, anyTime, changeTimers, copyOf, indexIn, isTimeout } from '../../semantics/index.js'
import { code } from '../reason/words.js'
import { timerLabel } from '../shownActions.js'
import type { Run, Suspect } from './run.js'
import type { Moment } from './sideSteps.js'

/** The start of a run with all clocks equal; `undefined` if the protocol has no such start. */
export function exactStartOf({ trace, experiments: { moments, sideSteps } }: Run): Moment | undefined {
  if (skewTexts(trace.initial.clocks).length === 0) return moments[0]
  const { successors, model } = sideSteps
  if (model.prefixRuns) return undefined
  const { configuration, network } = moments[0]
  const { start } = successors.initialiseAt(() => isDeepStrictEqual(copyOf(successors), { configuration, network }))
  const exact = model.starts.withEqualClocks(start)
  if (exact === undefined) return undefined
  successors.initialise(exact)
  return sideSteps.first(copyOf(successors))
}

/** Compares each clock with those that most nodes have. */
export function skewTexts(clocks: Clocks = {}): string[] {
  const groups = [...Map.groupBy(Object.keys(clocks), (id) => clocks[id]).values()]
  const [[reference] = [], ...others] = groups.sort((one, other) => other.length - one.length)
  return others.flat().map((id) => {
    const lead = clocks[id] - clocks[reference]
    return `${id}'s clock starts ${inMs(Math.abs(lead))} ${lead > 0 ? 'ahead of' : 'behind'} ${reference}'s`
  })
}

export function* clockErrors(run: Run, exact: Moment | undefined): Generator<Suspect> {
  const { model } = run.experiments.replayed
  const clocks = skewTexts(run.trace.initial.clocks)
  if (exact && clocks.length > 0)
    yield { step: -1, clocks, isSure: true, at: 0, first: exact, instead: [], dropped: [] }
  if (model.clock?.drifts) yield* model.times ? driftingClocks(run) : driftingTimers(run)
}

/** Where machines read clocks, each tick says how far each clock moves. */
function driftingClocks({ trace }: Run): Suspect[] {
  const gains = new Map<string, number>()
  let [before, elapsed, at] = [trace.initial.clocks!, 0, -1]
  for (const [index, { action, clocks = before }] of trace.steps.entries()) {
    if (action.type === 'tick') {
      elapsed += action.milliseconds
      for (const [id, time] of Object.entries(clocks)) {
        const gain = time - before[id] - action.milliseconds
        gains.set(id, (gains.get(id) ?? 0) + gain)
        if (gain !== 0 && at < 0) at = index
      }
    }
    before = clocks
  }
  const clocks = [...gains].flatMap(([id, gain]) =>
    gain === 0 ? [] : `${id}'s clock ${gain > 0 ? 'gains' : 'loses'} ${inMs(Math.abs(gain))} in ${inMs(elapsed)}`,
  )
  return clocks.length > 0
    ? [{ step: at, clocks, isSure: true, at, hasExactTicks: true, instead: [], dropped: [] }]
    : []
}

/** A pending timer that was set while the timing held. */
interface Watched {
  readonly since: number
  /** The index of its error, once it is overdue. */
  error?: number
}

/** Otherwise drift shows only in timers that run out too soon or too late. Of each clock, the last and the first count. */
function driftingTimers(run: Run): Suspect[] {
  const { moments, replayed, sideSteps } = run.experiments
  const { model, coded } = replayed
  let isTimed = model.clock!.timing.kind === 'synchronous'
  const watch = (since: number): Watched | undefined => (isTimed ? { since } : undefined)
  const pending = model.nodes.map((_, node) => run.timersOf(node, 0).map(() => watch(0)))
  const errors: Suspect[] = []
  for (const [step, { kind, a, b }] of coded.entries()) {
    const { now, trail } = moments[step + 1]
    for (const [node, { id }] of model.nodes.entries())
      for (const [place, timer] of run.timersOf(node, step).entries()) {
        const watched = pending[node][place]
        const fires = kind === ActionKind.timer && a === node && indexIn(b) === place
        if (!watched || !(fires || kind === ActionKind.tick) || !isTimeout(timer) || timer.delay === anyTime) continue
        const [least, most] = [0, 1].map((end) => durationOf(model, timer.delay, node, () => end))
        const ms = now - watched.since
        if (ms <= most && !(fires && ms < least)) continue
        const clock = `${id}'s clock is ${ms < least ? 'fast' : 'slow'}`
        const name = /^\d+$/.test(timer.name!) ? '' : ` ${code(timerLabel(timer))}`
        const which = `its timer${name} of ${inMs(ms < least ? least : most)}`
        const clocks = [`${clock}, so ${which} ${fires ? 'runs out' : 'is still running'} after ${inMs(ms)}`]
        const dropped = fires ? [step] : []
        const onTime = () => (ms < least ? [] : [sideSteps.fire(moments[step], node, place) ?? []].flat())
        watched.error ??= errors.push({ step, clock, isSure: true, at: step, instead: onTime(), dropped }) - 1
        errors[watched.error] = { ...errors[watched.error], clocks, dropped }
      }
    isTimed ||= kind === ActionKind.stabilise
    const actor = actorOf(model, kind, a)
    if (trail.step && actor >= 0) changeTimers(pending[actor], trail.step.timers, () => watch(now))
    // A crash ends the timers without a step.
    for (const [node, timers] of pending.entries()) timers.length = run.timersOf(node, step + 1).length
  }
  const byClock = [...Map.groupBy(errors, ({ clock }) => clock).values()]
  return byClock.flatMap((own) => [...new Set([own.at(-1)!, own[0]])])
}
