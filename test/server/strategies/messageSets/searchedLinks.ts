import type { Protocol } from '../../../../protocols/model/index.js'
import { pathVerdict } from '../../../../server/engine/checker/pathVerdict.js'
import { atOnce } from '../../../../server/engine/confinement/index.js'
import { propertiesOf } from '../../../../server/engine/properties/index.js'
import { isLivenessIn, Liveness, planOf } from '../../../../server/engine/search/index.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { type LinkPrecision, LinkTask, precisions } from '../../../../server/strategies/messageSets/task.js'
import { searchOf } from '../searches.js'

/**
 * Searches the links of a protocol to the end, without a check around it.
 *
 * @returns the properties of which it has ruled out every run, and those of which it has found one
 */
export function searchedLinks(protocol: Protocol, states: number, precision: LinkPrecision = precisions[0]) {
  const task = new LinkTask(protocol.within, precision)
  const model = new Model(protocol)
  const options = { states, complete: true, task }
  const search = searchOf(model, options, planOf(model, options))
  search.run(() => 0, 1)
  const found = search.findings.map(({ property }) => property)
  const liveness = new Liveness(search)
  // A check would go on to look for a run to the first states beyond the bound.
  const { violated, unjudged } = search.border.facts
  const open = [...found, ...violated, ...unjudged]
  const ruledOut = propertiesOf(protocol).flatMap(([name, { demand }]) => {
    if (!search.done || task.mayHaveMissedStates || task.abandoned.has(name) || open.includes(name)) return []
    return !isLivenessIn(model, name) || atOnce(pathVerdict(liveness, name, demand!, undefined)).verdict === 'holds'
      ? name
      : []
  })
  return { search, found, ruledOut }
}
