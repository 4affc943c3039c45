/** Advice on a slow or unfinished check: what to try, and what has ruled out each stronger search. */

import type { Hint } from '../../common/report/hints.js'
import { type Obstacle, searchNames } from '../../common/report/obstacles.js'
import type { CheckReport } from '../../common/report/report.js'
import { listed, number } from '../../common/util/amounts.js'
import { quoted } from '../../common/wording/caveats/phrases.js'
import type { SearchingAudit } from '../../engine/checker/attempts/attempt.js'
import { isResourceLimit } from '../../engine/checker/limits.js'
import type { Model } from '../../engine/semantics/index.js'
import { placeIn } from '../../engine/traces/index.js'
import { Vacuity } from '../vacuity/vacuity.js'
import { withAdvice } from './nextSteps.js'

export const advice: SearchingAudit = {
  read: (finished) => ({
    annotate(report) {
      const warnings = [...(report.warnings ?? []), ...orderWarnings(finished.search.model)]
      return { ...withAdvice(report, finished), ...(warnings.length > 0 && { warnings }) }
    },
  }),
  // A smaller model is no advice if a property is vacuous in it.
  ofTrial: (smaller) => new Vacuity(smaller, true),
  conclude: withLimitAdvice,
}

/** Names the lines that have slowed a search, because they had to run in every order of a collection. */
function orderWarnings({ values }: Model): string[] {
  const byPlace = new Map<string, number>()
  for (const [stack, orders] of values.forgotten?.costs.orders ?? []) {
    const place = placeIn(stack)
    byPlace.set(place, Math.max(orders, byPlace.get(place) ?? 0))
  }
  return [...byPlace].map(
    ([place, orders]) =>
      `Code that iterates over a Set, a Map or an object${place} slows the check: ` +
      `it runs ${number(orders)} times instead of once, to try every order. ` +
      'Sort the items first, as in `[...set].sort().filter(test)`.',
  )
}

/** Words the hints and obstacles of a report, once all searches are merged. */
function withLimitAdvice(report: CheckReport): CheckReport {
  const { limits, obstacles = [] } = report
  const at = limits.findIndex(isResourceLimit)
  if (at < 0) return report
  const { hints: all = [], ...limit } = limits[at]
  // Neither a reduction nor more memory makes a state space finite.
  const isFutile = ({ kind }: Hint) => report.growing !== undefined && (kind === 'symmetry' || kind === 'memory')
  const hints = all.filter((hint) => !isFutile(hint) && !obstacles.some(({ search }) => search === hint.kind))
  const advice = [limit.advice, ...hints.flatMap((hint) => hintText(hint) ?? []), ...obstacleTexts(obstacles)].join(' ')
  return { ...report, limits: limits.with(at, { ...limit, advice, ...(hints.length > 0 && { hints }) }) }
}

function hintText(hint: Hint): string | undefined {
  switch (hint.kind) {
    case 'loop':
      return `A run of ${hint.role} sleeps and calls ${hint.call} again and again, and each round makes new states.`
    case 'ids':
      return `Each new id of ${listed(hint.roles)} makes new states, because an id that was sent or computed with never comes again.`
    case 'symmetry':
      return `If the nodes of ${quoted(hint.roles)} are interchangeable, add \`reductions: { symmetry: true }\`.`
    case 'hunt':
      return `To look for violations beyond the limit, ${hint.replacesReductions ? 'replace `reductions` with' : 'add'} \`order: 'hunt'\`.`
    default:
      return undefined
  }
}

/** One sentence for each reason: "No proof or message sets: the timing is not asynchronous." */
function obstacleTexts(obstacles: readonly Obstacle[]): string[] {
  const alike = Map.groupBy(obstacles, ({ reason, properties }) => JSON.stringify([reason, properties]))
  return [...alike.values()].map((all) => {
    const [{ reason, properties }] = all
    const searches = all.map(({ search }) => searchNames[search])
    return `No ${listed(searches, 'or')}${properties ? ` for ${quoted(properties)}` : ''}: ${reason}.`
  })
}
