/**
 * Without a `timing`, a timeout may beat its answer in every round. Such a loop is often the shortest counterexample of
 * liveness, but seldom the bug that the author is looking for. Under `prematureTimeouts`, no loop has such a timeout.
 */
import type { Protocol } from '../../../../../protocols/model/index.js'
import type { PropertyReport } from '../../../../common/report/report.js'
import type { Trace } from '../../../../common/report/trace/trace.js'
import { unlessThrown } from '../../../../common/util/errors.js'
import { inTask, pure } from '../../../confinement/index.js'
import { baselineOf } from '../../../properties/index.js'
import { acceptedAmong } from '../../gate/evidence.js'
import type { Attempt, FollowUp } from '../attempt.js'
import { acceptsTrialTraces, briefTrial, counterexampleOf } from '../trialRuns.js'

/** Replaces a loop that has a premature timeout with one that has none, or else says that the loop needs it. */
export const preferTimelyLoops: FollowUp = async (report, attempt) => {
  const { declared, options } = attempt
  const mayBound = declared.timing.kind === 'asynchronous' && declared.prematureTimeouts === undefined
  if (!mayBound || options.from || baselineOf(declared.properties)) return report
  const properties = { ...report.properties }
  for (const [name, found] of Object.entries(properties))
    if (found.trace && (await repeatsPrematureTimeout(found.trace, declared)))
      properties[name] = await withTimelyLoop(found, name, attempt)
  return { ...report, properties }
}

async function repeatsPrematureTimeout(trace: Trace, declared: Protocol): Promise<boolean> {
  const { steps, loop = steps.length, part } = trace
  if (part || !steps.slice(loop).some(({ action }) => action.type === 'timer' && !action.isOutcome)) return false
  const { followInEdited } = await import('../../../following/index.js')
  const follow = () => followInEdited(declared.with({ prematureTimeouts: steps.length }), trace)
  const run = await inTask(() => unlessThrown(() => pure(follow)))
  return run?.same === steps.length && run.after.steps.slice(loop).some(({ action }) => 'isPremature' in action)
}

async function withTimelyLoop(found: PropertyReport, name: string, attempt: Attempt): Promise<PropertyReport> {
  const { declared, earlier } = attempt
  const tried = (version: Protocol, prematureTimeouts: number) =>
    briefTrial(attempt, version.with({ prematureTimeouts }), name)
  let holds = false
  for (const budget of acceptsTrialTraces(attempt) ? [0, 1] : []) {
    const trial = await tried(declared, budget)
    const [timely] = await acceptedAmong(counterexampleOf(trial, name), attempt)
    if (timely) return timely.found
    if (trial.report?.properties[name].verdict !== 'holds') break
    holds = budget > 0
  }
  const faulty = holds ? earlier?.versionOf(name) : undefined
  const hasOtherBug = faulty && (await tried(faulty, 1)).report?.properties[name].trace
  const sentences = [
    'Each round needs a premature timeout.',
    ...(holds ? ['With `prematureTimeouts: 1`, the property holds.'] : []),
    ...(hasOtherBug ? [`This is not the bug of “${faulty.name}”, which is violated with that bound too.`] : []),
  ].join(' ')
  const trace = found.trace!
  return {
    ...found,
    text: `${found.text} ${sentences}`,
    trace: trace.reason ? { ...trace, reason: `${trace.reason} ${sentences}` } : trace,
  }
}
