/**
 * The firing intervals of drifting timers are rounded outward to whole ticks. Rounding never loses a run, but it can
 * add one. So a run that disappears with a finer tick is spurious.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { clockOf, withTick } from '../../../semantics/index.js'
import { foundAssumptions, withAssumptions } from '../../../wire/assumptions.js'
import { roundedAwayText } from '../../sentences.js'
import { catchProtocolError, only, propose, type Rule } from '../attempt.js'
import { noEvidence } from '../evidence.js'
import { exhaustive, mergeVerdicts, shownByRun } from '../merge.js'
import { withFinerRuns } from './beyondBound.js'
import { laterOptions } from './finerTicks.js'

/** Refining stops once the tick is this many times finer, because a real run would survive every refinement. */
const maxRefinement = 10

/** Takes back the runs that a finer tick refutes. A tick that the author has chosen is kept. */
export const roundLess: Rule = (attempt) => ({
  *onReport(first) {
    const clock = attempt.evidence.isRounded && clockOf(attempt.protocol)
    if (!clock || clock.timing.tick !== undefined) return first
    const options = laterOptions(attempt, first)
    let report = first
    let open = Object.keys(shownByRun(first))
    for (const tick of finerTicks(clock.tick)) {
      if (open.length === 0) break
      const protocol = only(withTick(attempt.protocol, tick), open)
      const evidence = noEvidence(protocol)
      const found = yield* catchProtocolError(propose({ purpose: 'lessRounding', protocol, options, evidence }))
      if (found instanceof ProtocolError) break
      for (const name of exhaustive(found)) {
        const refuted = { ...found.properties[name], text: `${found.properties[name].text} ${roundedAwayText(tick)}` }
        report = withAssumptions(mergeVerdicts(report, { [name]: refuted }), [
          ...foundAssumptions(found),
          { kind: 'finerTick', tick },
        ])
      }
      report = withFinerRuns(report, found, tick)
      open = evidence.isRounded ? Object.keys(shownByRun(found)) : []
    }
    return report
  },
})

/** Divisors of a tick, each at most half of the one before. */
function* finerTicks(tick: number): Iterable<number> {
  for (let last = tick, next = tick - 1; next >= 1 && maxRefinement * last > tick; next--) {
    if (tick % next !== 0 || 2 * next > last) continue
    last = next
    yield next
  }
}
