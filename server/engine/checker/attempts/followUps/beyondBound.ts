/** Adds to a report the violations that lie just beyond its bound. */

import { guaranteesOf } from '../../../../common/report/guarantees.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { withAssumptions } from '../../../../common/wording/assumptions.js'
import { distanceText } from '../../../../common/wording/trace/reason.js'
import { type Hurriable, hurriedBy, pure, substitutionsOf } from '../../../confinement/index.js'
import { propertiesOf } from '../../../properties/index.js'
import { assertPrepared, BeyondSearch, type BeyondTask, type RunBeyond, stepFactsOf } from '../../../search/index.js'
import { Model } from '../../../semantics/index.js'
import { loadTraceWriter, traceWriter } from '../../../traces/index.js'
import { hitsChildLimit } from '../../bounds.js'
import type { Draft, DraftVerdict } from '../../gate/draft.js'
import { moreMessagesText, roundingText, sentenceOf } from '../../sentences.js'
import { type Attempt, unlessTimedOut } from '../attempt.js'
import type { OutsideBoundFindings } from '../observations.js'
import { noteInterruption } from '../reports.js'

/** State budgets of the search beyond the bound: `min` plus `share` times the check's state count, up to `max`. */
const stateBudgets = {
  /** For reaching a possibly violating step out of the bound. Generous, as the check may have used reductions. */
  real: { min: 200_000, share: 100, max: Number.POSITIVE_INFINITY },
  /** Like `real`, for a step that was seen only among abstract states, and so may be unreachable. */
  covering: { min: 10_000, share: 0.005, max: 1_000_000 },
  moreMessages: { min: 500, share: 2, max: 5000 },
  /** For exceeding the limit on child actors. Small, because steps with many children are slow and uncached. */
  moreChildren: { min: 100, share: 0.01, max: 500 },
}

/** Searches for violations in the states just outside the bound. @throws Restart if the check must restart */
export async function lookBeyondBound(report: CheckReport, { observations, options, clock }: Attempt): Promise<Draft> {
  const { borders, checkedBeyondBound = [] } = observations
  if (!borders.protocol.within || report.statistics.outside === 0) return report
  const task = beyondTaskOf(report, borders, checkedBeyondBound)
  if (task.names.length === 0 || (task.maxStatesBeyond === 0 && task.sought.length === 0)) return report
  const model = borders.model ?? pure(() => new Model(borders.protocol))
  const search = pure(() => new BeyondSearch(model, task))
  await unlessTimedOut(clock.runProbe(search))
  assertPrepared(model)

  const { runs, isComplete } = search
  if (runs.length > 0) await loadTraceWriter()
  const noted = withAssumptions(options.signal?.aborted ? noteInterruption(report) : report, substitutionsOf(model))
  const properties: Record<string, DraftVerdict> = { ...noted.properties }
  for (const run of runs)
    properties[run.shown.finding.property] = await hurriedBy(options.signal, verdictOf(run, report))
  for (const name of isComplete ? [] : task.sought)
    if (properties[name]?.verdict === 'holds') properties[name] = unknownAtBound(properties[name])
  return { ...noted, properties }
}

function unknownAtBound({ kind, bounds }: DraftVerdict): DraftVerdict {
  const text =
    'No run inside the bound violates it, but a step that leaves the bound may. The search for such a run did not finish.'
  return { kind, verdict: 'unknown', text, ...(bounds && { bounds }), hints: [{ kind: 'border' }] }
}

/** @param judged the properties for which another attempt has already searched outside the bound */
function beyondTaskOf(report: CheckReport, borders: OutsideBoundFindings, judged: readonly string[]): BeyondTask {
  const { properties, statistics } = report
  const { distinct } = statistics
  const safety = propertiesOf(borders.protocol).flatMap(([name, { decidedBy, isGoal }]) =>
    decidedBy !== 'path' && !isGoal && !judged.includes(name) ? name : [],
  )
  const holding = safety.filter((name) => properties[name].verdict === 'holds')
  const sought = safety.filter((name) =>
    holding.includes(name)
      ? borders.has('violated', name) || borders.has('unjudged', name)
      : properties[name].verdict === 'unknown' && borders.has('violated', name),
  )
  const statesFor = (purpose: keyof typeof stateBudgets) => {
    const { min, share, max } = stateBudgets[purpose]
    return Math.min(max, Math.ceil(min + share * distinct))
  }
  const countsMessages = borders.read === 'count'
  const needsMessages = countsMessages && holding.some((name) => !properties[name].anyMessages)
  return {
    names: [...new Set([...holding, ...sought])],
    sought,
    countsMessages,
    isRelative: borders.isRelative,
    maxInsideStates: statesFor(guaranteesOf(statistics).states === 'covering' ? 'covering' : 'real'),
    maxStatesBeyond: hitsChildLimit(report) ? statesFor('moreChildren') : needsMessages ? statesFor('moreMessages') : 0,
  }
}

const exceededBoundNotes: Record<RunBeyond['exceeds'], string> = {
  declared: 'The violation lies in the first state beyond the bound, which limits the search and not the protocol.',
  messages: moreMessagesText,
  children: 'This run has more live children than the default `max`.',
}

function* verdictOf({ shown, exceeds }: RunBeyond, report: CheckReport): Hurriable<DraftVerdict> {
  const { run, finding } = shown
  const trace = yield* traceWriter().traceOfRun(shown, 'violation', sentenceOf(run, finding))
  const rounding = roundingText({ model: run.model, stepFacts: stepFactsOf(run.model) })
  return {
    kind: report.properties[finding.property].kind,
    verdict: 'violated',
    text: `${trace.text}${distanceText(trace)}${rounding} ${exceededBoundNotes[exceeds]}`,
    trace,
    ...(exceeds === 'messages' && { anyMessages: true }),
  }
}
