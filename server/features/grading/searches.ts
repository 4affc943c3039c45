/** Says how far the reports of a task go: what was searched completely, and what was only sampled. */
import type { ReportOutput } from '../../common/wire/output.js'
import type { CheckReport } from '../../common/wire/report.js'
import { isSample } from '../../common/wire/samples.js'
import { scopeNotes } from '../../common/wire/scope.js'
import { simulatedText } from '../../common/wire/simulation/simulatedText.js'
import { plural } from '../../common/wire/text/amounts.js'
import { scopeOfHolding } from '../../common/wire/text/headline.js'
import { briefAssumptions } from '../../common/wire/text/smallPrint.js'

export interface Search {
  readonly protocol: string
  /** `complete`: every run of the model is covered. `partial`: the search ended when it had found what it was to find. */
  readonly extent: 'complete' | 'partial' | 'sampled'
  /** The size of the search, and its faults and bounds. */
  readonly text: string
}

/** @returns nothing for a report that is neither a check nor a simulation */
export function searchesOf(output: ReportOutput): Search[] {
  if (output.type === 'check') return [searchOfCheck(output.report)]
  if (output.type !== 'simulation') return []
  const { protocol, world } = output.report
  return [{ protocol, extent: 'sampled', text: [`simulated ${simulatedText(output.report)}`, ...world].join(' · ') }]
}

function searchOfCheck(report: CheckReport): Search {
  const { complete, distinct, hunt, reductions } = report.statistics
  const states = reductions?.proofs ? 'proved from facts about single nodes' : plural(distinct, 'state')
  const extent = complete ? 'complete' : isSample(report) ? 'sampled' : 'partial'
  const size = hunt && !complete ? `a hunt of ${plural(hunt.runs, 'run')} through ${states}` : states
  const text = [size, ...scopeNotes(scopeOfHolding(report)), ...briefAssumptions(report)].join(' · ')
  return { protocol: report.protocol, extent, text }
}
