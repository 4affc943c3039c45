/**
 * The firing intervals of drifting timers are rounded outward to whole ticks. Rounding never loses a run, but it can
 * add one. So a run that disappears with a finer tick is spurious.
 */
import { ProtocolError } from '../../../../../protocols/model/index.js'
import { traitsOf } from '../../../../common/report/propertyKinds.js'
import type { CheckReport, PropertyReport } from '../../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../../common/wording/assumptions.js'
import { clockOf, withTick } from '../../../semantics/index.js'
import { finerRandomDelayText, roundedAwayText } from '../../sentences.js'
import {
  type Attempt,
  catchProtocolError,
  deriveAttempt,
  executionOptions,
  type FollowUp,
  forProtocol,
  withOnlyProperties,
} from '../attempt.js'
import { noteUntested } from '../reports.js'
import { finerTickOptions } from './finerTicks.js'

/** Largest factor by which the tick is refined. A limit is needed because a real run survives every refinement. */
const maxTickRefinementFactor = 10

/** Rechecks found runs with finer ticks, and replaces refuted verdicts. An explicit `tick` is never refined. */
export const recheckRounding: FollowUp = async (first, attempt) => {
  const clock = attempt.observations.isRounded && clockOf(attempt.protocol)
  if (!clock) return first
  let report = first
  let open = namesWithExistentialVerdict(first)
  for (const tick of clock.timing.tick === undefined ? finerTicks(clock.tick) : []) {
    if (open.length === 0) break
    const [found, observations] = await checkWithTick(attempt, first, tick, open)
    if (found instanceof ProtocolError) break
    const isRefuted = (name: string) =>
      ![first.properties[name].verdict, 'unknown'].includes(found.properties[name].verdict)
    for (const name of open.filter(isRefuted)) {
      const { text, trace } = found.properties[name]
      const refuted = {
        ...found.properties[name],
        text: `${text} ${roundedAwayText(tick)}`,
        ...(trace && { trace: { tick, ...trace } }),
      }
      report = withAssumptions({ ...report, properties: { ...report.properties, [name]: refuted } }, [
        ...foundAssumptions(found),
        { kind: 'finerTick', tick },
      ])
    }
    open = observations.isRounded ? open.filter((name) => !isRefuted(name)) : []
    if (open.every((name) => found.properties[name].verdict === 'unknown')) break
  }
  const holding = open.filter((name) => {
    const { verdict, trace } = report.properties[name]
    return verdict === 'holds' && (trace?.steps.some(({ action }) => action.type === 'timer') ?? true)
  })
  return noteUntested(
    report,
    holding.map((name) => [name, [{ kind: 'roundedTimes' }]]),
  )
}

async function checkWithTick(attempt: Attempt, first: CheckReport, tick: number, names: readonly string[]) {
  const changes = {
    ...forProtocol(withOnlyProperties(withTick(attempt.protocol, tick), names)),
    options: finerTickOptions(attempt, first),
  }
  const inherits = [...executionOptions, 'inFlight', 'memory', 'untilViolation', 'askedFor'] as const
  const finer = deriveAttempt(attempt, { ...changes, isSpeculative: true, shownAs: 'finerTick' }, inherits)
  return [await catchProtocolError(attempt.checker.check(finer, recheckRounding)), finer.observations] as const
}

/** The properties whose verdict claims that some run exists. For `alwaysPossible`, that is a path to its goal. */
const namesWithExistentialVerdict = ({ properties }: CheckReport): string[] =>
  Object.keys(properties).filter((name) => {
    const { kind, verdict, trace } = properties[name]
    return trace || (verdict === 'holds' && traitsOf(kind).demand === 'possible')
  })

/** Yields divisors of a tick length in decreasing order, each at most half of the previous divisor. */
function* finerTicks(tick: number): Iterable<number> {
  for (let last = tick, next = tick - 1; next >= 1 && maxTickRefinementFactor * last > tick; next--) {
    if (tick % next !== 0 || 2 * next > last) continue
    last = next
    yield next
  }
}

// Random delays are drawn in whole ticks, which can cause a spurious violation (see `betweenTicks.ts`). The property is
// then checked again with a finer tick, recursively, down to 1 ms.

/** The tick to try next, if the verdict is unknown because random delays were drawn in whole ticks. */
const nextTickOf = ({ hints = [] }: PropertyReport): number | undefined =>
  hints.flatMap((hint) => (hint.kind === 'tick' && hint.isOfDraws ? [hint.next] : []))[0]

export const recheckRandomDelays: FollowUp = async (first, attempt) => {
  const open = Object.keys(first.properties).filter((name) => nextTickOf(first.properties[name]))
  // A finer tick has more states, so it would hit the same limit.
  if (open.length === 0 || first.limits.length > 0) return first
  const tick = nextTickOf(first.properties[open[0]])!
  const [finer, observations] = await checkWithTick(attempt, first, tick, open)
  if (finer instanceof ProtocolError) return first
  attempt.observations.decidedByFinerTick = open.filter((name) => finer.properties[name].verdict !== 'unknown')
  const verdicts = open.flatMap((name) => {
    const found = finer.properties[name]
    if (found.verdict === 'unknown') return nextTickOf(found) ? [[name, found] as const] : []
    const isFinest = !observations.decidedByFinerTick?.includes(name)
    const text = isFinest ? `${found.text} This is with \`tick: ${tick}\`, ${finerRandomDelayText}.` : found.text
    return [[name, { ...found, text, ...(found.trace && { trace: { tick, ...found.trace } }) }] as const]
  })
  const properties = { ...first.properties, ...Object.fromEntries(verdicts) }
  return withAssumptions({ ...first, properties }, [...foundAssumptions(finer), { kind: 'finerTick', tick }])
}
