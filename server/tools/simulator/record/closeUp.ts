/**
 * A closer look at the run that a report shows: samples of the time in which something happens, the steps of a short
 * run, and the pictures of nodes that own their data. Only its end shows if a run needs them, so it is repeated.
 */

import { ProtocolError } from '../../../../protocols/model/index.js'
import { walked } from '../../../common/report/exploring/exploring.js'
import type { RunRecord } from '../../../common/report/simulation/simulation.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { needsClocks } from '../../../engine/confinement/index.js'
import type { Run, RunData } from '../run/run.js'
import { toMicros } from '../run/time.js'
import type { Setting } from '../setting.js'
import { scheduleOf } from '../shrinking/schedule.js'
import { shownRun } from '../shrinking/shownRun.js'
import type { FineSampling } from './measuring.js'

/** Maximum number of actions recorded for the first run, to bound memory. */
export const maxRecorded = 20_000
/** With more events, plots say more than a diagram. */
const maxDrawnEvents = 50
/** A diagram has a lane for each node. */
const maxDrawnNodes = 128
/** A run whose events span fewer samples is sampled more finely. */
const minSamples = 20
const maxFineSamples = 200
/** Fine samples go on for a while after the last event, as the plots do. */
const spanFactor = 1.5

/** What a repetition of a run has to collect; `undefined` if it would add nothing. */
export function closeUpOf(setting: Setting, record: RunRecord): RunData | undefined {
  const { events, violations } = record
  const isDrawn =
    setting.names.length <= maxDrawnNodes &&
    (setting.options.runs ?? 1) === 1 &&
    violations.length === 0 &&
    events > 0 &&
    events <= maxDrawnEvents
  const fine = events <= maxRecorded ? fineSamplingOf(setting, record) : undefined
  const pictured = setting.protocol.picture ? record.scenes.filter(({ pictures }) => !pictures) : []
  if (!isDrawn && !fine && pictured.length === 0) return undefined
  return { ...(isDrawn && { recorded: [] }), ...(fine && { fine }), pictured }
}

function fineSamplingOf(
  { options, sample }: Setting,
  { lastEventAt = 0, times, ended }: RunRecord,
): FineSampling | undefined {
  const active = toMicros(lastEventAt)
  if (options.sample !== undefined || (times.length < 2 * minSamples && ended !== 'goal')) return undefined
  if (active === 0 || active >= minSamples * sample) return undefined
  const until = spanFactor * active
  return { every: roundedUp(until / maxFineSamples), until }
}

/** The first of 1, 2, 5, 10, 20, ... that is not less than a number. */
function roundedUp(least: number): number {
  for (let power = 1; ; power *= 10) {
    const round = [power, 2 * power, 5 * power].find((each) => each >= least)
    if (round) return round
  }
}

/** All steps of a recorded run; `undefined` if they cannot be replayed without time. Yields often. */
export function* traceOfRun(run: Run): Generator<undefined, Trace | undefined> {
  const actions = run.log.recorded
  if (!actions || run.memory.model.localStates.readsClocks) return undefined
  try {
    const schedule = scheduleOf(run, walked, actions)
    const taken = yield* schedule.taken(actions)
    const steps = actions.filter(({ type }) => type !== 'world' && type !== 'partition')
    if (taken.actions.length < steps.length) return undefined
    const text = 'One simulated run. Other seeds may give other runs.'
    const trace = yield* shownRun(schedule, actions, taken, text)
    return trace && { ...trace, purpose: 'witness' }
  } catch (error) {
    // What only the checker refuses must not end a simulation that has succeeded.
    if (needsClocks(error) || error instanceof ProtocolError) return undefined
    throw error
  }
}
