/** Verdict on a property that a single state or step decides, with its sentence. */

import { assumptionText } from '../../common/wire/assumptions.js'
import type { PropertyReport } from '../../common/wire/report.js'
import { listed, number, plural } from '../../common/wire/text/amounts.js'
import { distanceText } from '../../common/wire/trace/reason.js'
import { pure } from '../confinement/index.js'
import type { KnownProperty } from '../properties/index.js'
import type { Finding, Search, ShownRun } from '../search/index.js'
import { isMinimal, traceWriter } from '../traces/index.js'
import { timerAssumptions } from './declared/assumptions.js'
import {
  allVisited,
  noneSatisfies,
  provedFrom,
  roundingText,
  searchedSteps,
  sentenceOf,
  stoppedAt,
} from './sentences.js'

/**
 * @param unknown reason why nothing is known if there is no finding; `undefined` if all states are covered
 * @param facts number of facts in the proof, if one covers them
 */
export function findingVerdict(
  search: Search,
  { isGoal }: KnownProperty,
  finding: Finding | undefined,
  unknown: string | undefined,
  chosen: ShownRun | undefined,
  facts: number | undefined,
): Pick<PropertyReport, 'verdict' | 'text' | 'trace'> {
  if (finding) {
    const shown = chosen ?? pure(() => search.runTo(finding))
    const text = sentenceOf(shown.run, shown.finding, isMinimal(shown) ? shown : undefined)
    const trace = traceWriter().traceOf(search, finding, isGoal ? 'witness' : 'violation', text, shown)
    const steps = `${plural(searchedSteps(trace), 'step')}${trace.given ? ` after the ${number(trace.given)} of \`from\`` : ''}`
    const shortest = trace.shortest ? ' There is no shorter way to get there.' : ''
    const length = trace.steps.length > 0 ? distanceText(trace) : ''
    return isGoal
      ? {
          verdict: 'holds',
          text:
            searchedSteps(trace) > 0
              ? `A state that satisfies it is reached in ${steps}.${shortest}${roundingText(search, 'this run')}`
              : `The ${trace.given ? 'state after `from`' : 'initial state'} satisfies it.`,
          trace,
        }
      : { verdict: 'violated', text: `${trace.text}${length}${roundingText(search)}`, trace }
  }
  if (unknown !== undefined) return { verdict: 'unknown', text: unknown }
  const { outside } = search.result.counts
  if (isGoal) {
    const timers = listed(timerAssumptions(search.model.protocol).map(assumptionText))
    const unreached = facts === undefined ? noneSatisfies(search) : `No state satisfies it, ${provedFrom(facts)}`
    const none = `${unreached}${timers && `, as long as ${timers}`}`
    if (outside === 0) return { verdict: 'violated', text: `${none}.` }
    return {
      verdict: 'unknown',
      text: `${none}, but ${stoppedAt(search)}, and a state outside of the bound may satisfy it.`,
    }
  }
  const covered = facts === undefined ? allVisited(search) : `It holds ${provedFrom(facts)}`
  return { verdict: 'holds', text: `${covered}${outside > 0 ? `; ${stoppedAt(search)}` : ''}.` }
}
