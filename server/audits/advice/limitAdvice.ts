/** The whole advice on a limit, for the details of a report: what to try, and what has ruled out each stronger search. */

import { quoted } from '../../common/wire/assumptions.js'
import { groupBy } from '../../common/wire/collections.js'
import type { Hint } from '../../common/wire/hints.js'
import { type Obstacle, searchNames } from '../../common/wire/obstacles.js'
import type { CheckReport } from '../../common/wire/report.js'
import { listed } from '../../common/wire/text/amounts.js'
import { isLimitOfSize } from './nextSteps.js'

/** Words the hints and obstacles of a report, once all searches are merged. */
export function withLimitAdvice(report: CheckReport): CheckReport {
  const { limits, obstacles = [] } = report
  const at = limits.findIndex(isLimitOfSize)
  if (at < 0) return report
  const { hints: all = [], ...limit } = limits[at]
  const hints = all.filter(({ kind }) => !obstacles.some(({ search }) => search === kind))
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
      return `If the ${listed(hint.roles)} nodes are interchangeable, add \`reductions: { symmetry: true }\`.`
    case 'hunt':
      return `To look for violations beyond the limit, ${hint.replacesReductions ? 'replace `reductions` with' : 'add'} \`order: 'hunt'\`.`
    default:
      return undefined
  }
}

/** One sentence for each reason: `No proof or message sets: the network is FIFO.` */
function obstacleTexts(obstacles: readonly Obstacle[]): string[] {
  const alike = groupBy(obstacles, ({ reason, properties }) => JSON.stringify([reason, properties]))
  return [...alike.values()].map((all) => {
    const [{ reason, properties }] = all
    const searches = all.map(({ search }) => searchNames[search])
    return `No ${listed(searches, 'or')}${properties ? ` for ${quoted(properties)}` : ''}: ${reason}.`
  })
}
