/** What to try after a search has run out of states, time or memory. */

import { ProtocolError } from '../../../protocols/model/index.js'
import type { Hint } from '../../common/report/hints.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport, LimitReport } from '../../common/report/report.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { FinishedSearch } from '../../engine/checker/audit.js'
import { withBound, withoutBound } from '../../engine/checker/growthAdvice.js'
import { isResourceLimit } from '../../engine/checker/limits.js'
import {
  type CheckOptions,
  defaultMemory,
  estimateOf,
  isLivenessIn,
  mayReorderSends,
  multiNodeRoles,
  nodeWithDeadLetters,
  planOf,
  type Search,
  type SearchOptions,
} from '../../engine/search/index.js'
import { spentIdsIn } from '../../engine/semantics/index.js'

/** A search that has ended, with its verdicts. */
interface Outcome extends Pick<CheckReport, 'properties'> {
  readonly search: Search
  readonly options: SearchOptions
}

export function withAdvice(
  report: CheckReport,
  { search, options, ended, seconds, isComplete }: FinishedSearch,
): CheckReport {
  const { limits, properties } = report
  const { counts, levelEnds } = search.result
  // If a limit keeps states out, the sizes of the levels say nothing about the whole state space.
  const isUncut = search.shortest && !counts.cutByDepth && !counts.cutByInFlight
  const estimate =
    isUncut && limits.length > 0 && !search.done && !ended.growing
      ? estimateOf([0, ...levelEnds], counts.distinct, seconds > 0 ? counts.distinct / seconds : 0)
      : undefined
  const open = Object.keys(properties).filter((name) => properties[name].verdict === 'unknown' && properties[name].text)
  const hidesLiveness = open.length > 0 && open.every((name) => isLivenessIn(search.model, name))
  const growing = ended.growing && { ...ended.growing, ...(hidesLiveness && { hidesLiveness }) }
  const advised = limits.map((limit) => (hidesLiveness ? withoutBound(limit, growing) : withBound(limit, growing)))
  return {
    ...report,
    limits: withNextSteps(advised, { search, options, properties }),
    estimate,
    large: limits.length > 0 || isComplete ? ended.large : undefined,
    growing: limits.length > 0 ? growing : undefined,
  }
}

/** Adds hints to the first limit on states, time or memory, or else to the last one. */
function withNextSteps(limits: readonly LimitReport[], outcome: Outcome): readonly LimitReport[] {
  const ended = limits.find(isResourceLimit) ?? limits.at(-1)
  if (!ended) return limits
  const finders = [idBound, deadLetters, manyNodes, symmetry, randomSearch, moreMemory]
  const hints = [...(ended.hints ?? []), ...finders.flatMap((find) => find(outcome, ended) ?? [])]
  return limits.map((limit) => (limit === ended && hints.length > 0 ? { ...limit, hints } : limit))
}

function deadLetters({ search }: Outcome): Hint | undefined {
  const mayHelp = search.isConsistent && !search.model.losses.ofDeadLetters
  const node = mayHelp && nodeWithDeadLetters(search)
  return node ? { kind: 'deadLetters', node } : undefined
}

function manyNodes({ search: { model } }: Outcome): Hint | undefined {
  const roles = Object.entries(model.protocol.nodes).map(([role, { count = 1 }]) => ({ role, count }))
  const [most] = roles.sort((one, other) => other.count - one.count)
  return most.count > 2 ? { kind: 'nodes', ...most } : undefined
}

function moreMemory({ options: { memory = defaultMemory } }: Outcome, { limit }: LimitReport): Hint | undefined {
  const isScarce = (limit === 'memory' || limit === 'fingerprints') && memory < defaultMemory
  return isScarce ? { kind: 'memory', bytes: Math.min(10 * memory, defaultMemory) } : undefined
}

/** A node that has used up this many ids probably makes them in a loop. */
const minIdsOfLoop = 4

function idBound({ search: { model } }: Outcome): Hint | undefined {
  const looping = model.localStates.all.filter(({ chart }) => spentIdsIn(chart) >= minIdsOfLoop)
  const roles = [...new Set(looping.map(({ node }) => model.nodes[node].role))].sort()
  return roles.length > 0 ? { kind: 'ids', roles } : undefined
}

function symmetry(outcome: Outcome): Hint | undefined {
  const { search, options } = outcome
  if (options.reductions || options.askedFor || search.sampled) return undefined
  const roles = multiNodeRoles(search.model.protocol)
  if (roles.length === 0 || !accepts(outcome, { reductions: { symmetry: true } })) return undefined
  return { kind: 'symmetry', roles }
}

function randomSearch(outcome: Outcome): Hint | undefined {
  const verdicts = Object.values(outcome.properties).flatMap(({ kind, verdict }) =>
    traitsOf(kind).isGoal ? [] : [verdict],
  )
  const isOpen = verdicts.includes('unknown') && !verdicts.includes('violated')
  if (!isOpen || outcome.search.sampled) return undefined
  if (accepts(outcome, { order: 'hunt' })) return { kind: 'hunt', replacesReductions: false }
  const isPossible = accepts(outcome, { order: 'hunt', reductions: undefined })
  return isPossible ? { kind: 'hunt', replacesReductions: true } : undefined
}

/** Do more options go together with the protocol, and with those of the check? */
function accepts({ search: { model }, options }: Outcome, more: CheckOptions): boolean {
  const all = { ...options, reductions: options.askedFor, ...more }
  const hasSymmetry = typeof all.reductions === 'object' && all.reductions.symmetry
  const ordersSends = () => model.localStates.all.some((each) => each.isSending && !model.nodes[each.node].onlyAtSyncs)
  if (hasSymmetry && !mayReorderSends(model.protocol, all) && ordersSends()) return false
  return unlessThrown(() => planOf(model, all), ProtocolError) !== undefined
}
