/** What to try after a search has run out of states, time or memory. */
import { ProtocolError } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/wire/errors.js'
import type { Hint } from '../../common/wire/hints.js'
import { traitsOf } from '../../common/wire/propertyKinds.js'
import type { CheckReport, LimitReport } from '../../common/wire/report.js'
import {
  type CheckOptions,
  defaultMemory,
  type EndedEarly,
  mayReorderSends,
  nodeWithDeadLetters,
  planOf,
  type Search,
  type SearchOptions,
  severalOf,
} from '../../engine/search/index.js'
import { spentIdsIn } from '../../engine/semantics/index.js'
import { handlerLoop } from './handlerLoop.js'

/** After a search of this length, a trial measures what symmetry would save. */
export const minSecondsForTrial = 10

/** A search that has ended, with its verdicts. */
interface Outcome extends Pick<CheckReport, 'properties'>, Pick<EndedEarly, 'large' | 'growing'> {
  readonly search: Search
  readonly options: SearchOptions
  readonly seconds: number
}

export const isLimitOfSize = ({ limit }: LimitReport): boolean =>
  limit === 'states' || limit === 'seconds' || limit === 'memory'

/** Adds hints to the first limit on states, time or memory, or else to the last one. */
export function withNextSteps(limits: readonly LimitReport[], outcome: Outcome): readonly LimitReport[] {
  const ended = limits.find(isLimitOfSize) ?? limits.at(-1)
  if (!ended) return limits
  const finders = [handlerLoop, idBound, deadLetters, setNetwork, mostNodes, symmetry, hunt, moreMemory]
  const hints = finders.flatMap((find) => find(outcome, ended) ?? [])
  return limits.map((limit) => (limit === ended && hints.length > 0 ? { ...limit, hints } : limit))
}

/** A network that is a set holds each message once, so sending again makes no new state. */
export function setNetwork({ search: { model } }: Pick<Outcome, 'search'>): Hint | undefined {
  const { order, duplication } = model.protocol.network
  const mayHelp = model.envelopes.all.length > 0 && order !== 'fifo' && duplication !== 'unbounded'
  return mayHelp ? { kind: 'setNetwork' } : undefined
}

function deadLetters({ search }: Outcome): Hint | undefined {
  const mayHelp = search.isConsistent && !search.model.protocol.faults.crash?.losesMessages
  const node = mayHelp && nodeWithDeadLetters(search)
  return node ? { kind: 'deadLetters', node } : undefined
}

function mostNodes({ search: { model }, properties }: Outcome): Hint | undefined {
  const roles = Object.entries(model.protocol.nodes).map(([role, { count = 1 }]) => ({ role, count }))
  const [most] = roles.sort((one, other) => other.count - one.count)
  const { max = 0, restart } = model.protocol.faults.crash ?? {}
  const awaitsPaths = Object.values(properties).some(
    ({ kind, verdict }) => verdict === 'unknown' && traitsOf(kind).decidedBy === 'path',
  )
  // The advice is to halve them. Without a majority that stays up, a right design may stall too.
  const losesQuorum = awaitsPaths && restart === false && Math.ceil(most.count / 2) <= 2 * Number(max)
  // One node has nobody to race with.
  return most.count > 2 && !losesQuorum ? { kind: 'nodes', ...most } : undefined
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
  const { search, options, large, growing, seconds } = outcome
  // After a long search, a trial has the last word. And no reduction makes a state space finite.
  const hasTrial = large && seconds >= minSecondsForTrial
  if (options.reductions || options.askedFor || search.sampled || growing?.endless || hasTrial) return undefined
  const roles = severalOf(search.model.protocol)
  if (roles.length === 0 || !accepts(outcome, { reductions: { symmetry: true } })) return undefined
  return { kind: 'symmetry', roles }
}

function hunt(outcome: Outcome): Hint | undefined {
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
  if (hasSymmetry && !mayReorderSends(model.protocol, all) && model.localStates.all.some(({ isSending }) => isSending))
    return false
  return unlessThrown(() => planOf(model, all), ProtocolError) !== undefined
}
