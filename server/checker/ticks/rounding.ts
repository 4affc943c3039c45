/**
 * The firing intervals of drifting timers are rounded outward to whole ticks. Rounding never loses a run, but it can
 * add one. So a run that disappears with a finer tick is spurious.
 */

import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import type { CheckOptions } from '../../search/index.js'
import { clockOf, withTick } from '../../semantics/index.js'
import { type Assumption, withAssumptions } from '../../wire/assumptions.js'
import type { CheckReport, PropertyReport } from '../../wire/report.js'
import { withVerdicts } from '../report.js'
import { type Decide, LaterSearches } from './laterSearches.js'
import { exhaustive, Premises } from './premises.js'
import { roundedAwayText } from './sentences.js'

/** Refining stops once the tick is this many times finer, because a real run would survive every refinement. */
const finest = 10

/** The report, without the runs that a finer tick refutes. A tick that the author has chosen is kept. */
export async function withLessRounding(
  protocol: Protocol,
  options: CheckOptions,
  decide: Decide,
  report: CheckReport,
  first: Premises,
): Promise<CheckReport> {
  const { tick, timing } = clockOf(protocol)!
  if (timing.tick !== undefined) return report
  const searches = new LaterSearches(options, decide, report, first)
  const verdicts: Record<string, Pick<PropertyReport, 'verdict' | 'text' | 'trace'>> = {}
  const notes: Assumption[] = []
  let open = withRuns(report)
  for (const finer of finerTicks(tick)) {
    if (open.length === 0) break
    const premises = new Premises()
    const found = await searches.run(withTick(protocol, finer), open, premises)
    if (found instanceof ProtocolError) break
    for (const name of exhaustive(found)) {
      const { verdict, text } = found.properties[name]
      verdicts[name] = { verdict, text: `${text} ${roundedAwayText(finer)}`, trace: undefined }
      notes.push({ kind: 'finerTick', tick: finer })
    }
    open = premises.isRounded ? withRuns(found) : []
  }
  return {
    ...(notes.length > 0 ? withAssumptions(withVerdicts(report, verdicts), notes) : report),
    statistics: { ...report.statistics, seconds: searches.seconds },
  }
}

/** Names of the properties that a run has decided. */
const withRuns = ({ properties }: CheckReport): string[] =>
  Object.keys(properties).filter((name) => properties[name].trace)

/** Divisors of a tick, each at most half of the one before. */
function* finerTicks(tick: number): Iterable<number> {
  for (let last = tick, next = tick - 1; next >= 1 && finest * last > tick; next--) {
    if (tick % next !== 0 || 2 * next > last) continue
    last = next
    yield next
  }
}
