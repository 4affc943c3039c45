/** Explains in a report with `unknown` verdicts why each stronger search was not used, so the author can act. */

import { ProtocolError } from '../../../../../protocols/model/index.js'
import { type StrongerSearch, searchNames } from '../../../../common/report/obstacles.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { declaredNames } from '../../../properties/index.js'
import { lossesMatter, multiNodeRoles, planOf, ReductionRefused, refusePartialOrder } from '../../../search/index.js'
import { whyNotDroppable } from '../../../semantics/index.js'
import { isResourceLimit } from '../../limits.js'
import type { Attempt } from '../attempt.js'

export function sayWhy(report: CheckReport, attempt: Attempt): CheckReport {
  if (attempt.turns) return report
  const { limits, properties, statistics, growing, large } = report
  const open = declaredNames(attempt.protocol).filter((name) => properties[name].verdict === 'unknown')
  // No other search can exhaust a context that grows forever, and a single node has no interleavings to reduce.
  const isHopeless = (growing?.endless && growing.unit !== 'messages') || isSingleNode(attempt)
  const isRandom = !['breadth-first', 'depth-first', undefined].includes(attempt.options.order)
  if (!limits.some(isResourceLimit) || (open.length === 0 && report.verdict !== 'unknown') || isRandom) return report
  if (!isHopeless) recordDeclaredObstacles(attempt)
  // Name no obstacle for a reduction that was used or is suggested: one role may be symmetric even if another is not.
  const isUsable = (search: StrongerSearch) =>
    (search !== 'proofs' && search in (statistics.reductions ?? {})) || large?.parts.some(({ kind }) => kind === search)
  const searches = isHopeless ? (['growing'] as const) : (Object.keys(searchNames) as StrongerSearch[])
  const obstacles = searches.flatMap((search) =>
    isUsable(search) ? [] : attempt.observations.obstacles.forSearch(search, open),
  )
  return obstacles.length > 0 ? { ...report, obstacles } : report
}

const isSingleNode = ({ protocol }: Attempt): boolean =>
  Object.keys(protocol.nodes).length === 1 && multiNodeRoles(protocol).length === 0

/** Records the obstacles that follow from the declaration alone, as a short check may have tried no reduction. */
function recordDeclaredObstacles({ protocol, options, observations: { borders, obstacles } }: Attempt): void {
  const { model } = borders
  if (multiNodeRoles(protocol).length === 0) obstacles.note('symmetry', 'no role has several nodes')
  const kept = whyNotDroppable.timing(protocol) ?? whyNotDroppable.fifo(protocol)
  if (kept) obstacles.note('looserModel', kept)
  if (!model) return
  for (const reduction of ['symmetry', 'partialOrder']) {
    try {
      planOf(model, { ...options, reductions: { [reduction]: true } })
      if (reduction === 'partialOrder') refusePartialOrder(model)
      if (reduction === 'partialOrder' && model.losses.areAny) obstacles.note(reduction, lossesMatter)
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      if (error instanceof ReductionRefused) obstacles.note(error.reduction, error.why)
    }
  }
}
