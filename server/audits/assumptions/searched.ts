/** What the verdicts of a search assume: the declared model, and what the search adds. */

import { type Assumption, assuming } from '../../common/wire/assumptions.js'
import { clockStart } from '../../common/wire/text/times.js'
import type { Audit } from '../../engine/checker/audit.js'
import { assumptionsOf } from '../../engine/checker/declared/assumptions.js'
import { pure, substitutionsOf } from '../../engine/confinement/index.js'
import { propertiesOf } from '../../engine/properties/index.js'
import { type Search, unprepared } from '../../engine/search/index.js'
import { type Model, mayHit } from '../../engine/semantics/index.js'
import { impossibleFaultsIn } from './impossibleFaults.js'

export const assumptions: Audit = {
  read: (finished) => ({
    annotate(report) {
      const { search } = finished
      const { protocol, nodes } = search.model
      const impossible = impossibleFaultsIn(finished)
      // The bound on children has its own record, and only if some state was excluded.
      const declared = { ...protocol, within: unprepared(protocol).within }
      const assumed = assumptionsOf(declared, search.stepFacts.sendsSeveral, impossible, nodes)
      return {
        ...report,
        ...assuming([...assumed, ...searchAssumptions(search)]),
        ...(impossible.length > 0 && { impossibleFaults: impossible }),
      }
    },
  }),
}

/** What a search has replaced, skipped or sampled. Its traces must have been made, because their steps count. */
function* searchAssumptions(search: Search): Iterable<Assumption> {
  const { model, result, stepFacts, isRelative } = search
  // Leave out an unfinished level: which of its steps were computed depends on threads and workers.
  const isAtDepthLimit = result.counts.cutByDepth > 0 && !result.endedInLevel
  const { localSteps } = isAtDepthLimit ? stepFacts : result.counts
  yield* substitutionsOf(model, isAtDepthLimit || result.endedInLevel ? localSteps : undefined)
  if (result.counts.outside > 0 && model.coverage.excesses.size > 0) yield { kind: 'childBound' }
  if (sendsBeforeCrashes(search)) yield { kind: 'certainStart' }
  const { twice } = model.localStates.runs
  if (localSteps > twice) yield { kind: 'sampledReruns', after: twice }
  if (model.clock?.timing.skew !== undefined && !isRelative) yield { kind: 'startDate', start: clockStart }
  if (model.clock && propertiesOf(model.protocol).some(([, { demand }]) => demand === 'possible'))
    yield { kind: 'wholeTicks' }
  if (model.values.forgotten?.trust?.isAssumed) yield { kind: 'pureCallbacks' }
  if (model.callNumbers) yield { kind: 'reusedCalls' }
  if (model.clock?.ways.isRounded || stepFacts.rounding) yield { kind: 'roundedTimes' }
}

/** Could a crash that comes earlier than the messages of a start make a difference? It breaks a connection, too. */
function sendsBeforeCrashes({ model: { protocol, nodes }, successors }: Search): boolean {
  const { faults, membership, network } = protocol
  const mayVanish = (node: Model['nodes'][number]) =>
    (node.mayCrash && !faults.crash?.midStep) ||
    (faults.crash?.max && network.connections) ||
    (membership?.leave?.max && mayHit(membership.leave.nodes, node))
  if (!nodes.some(mayVanish) || network.loss === 'unbounded') return false
  return pure(() => successors.initialise()).some(({ sent }, node) => sent.length > 0 && mayVanish(nodes[node]))
}
