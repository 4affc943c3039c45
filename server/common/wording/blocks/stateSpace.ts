/** The state space of a check: its size, what inflates it, and the parts of the model that it never exercised. */

import type { RandomSearchReport } from '../../report/randomSearch.js'
import { type CheckReport, partsOfGap, type ReductionReport } from '../../report/report.js'
import { bytes, duration, listed, number, rounded } from '../../util/amounts.js'
import { sumOf } from '../../util/collections.js'
import { l10n } from '../../util/l10n.js'
import { factorText, measuredText, partText, remedyText } from '../largeParts.js'
import { milestonesText } from '../randomSearch.js'
import { neverTaken } from '../transitions.js'
import { type Block, type List, line, muted, type Some, section } from './block.js'

export function stateSpace(report: CheckReport): Some<Block> {
  const { hunt, distinct } = report.statistics
  // A history is judged without a search of states.
  const title = distinct > 0 ? l10n.t('State space, {0}', extentText(report)) : undefined
  return [
    section('statistics', [figures(report), hunt && randomSearchSection(hunt)], title),
    largeParts(report),
    vacuity(report),
  ]
}

const isCut = ({ limits }: CheckReport): boolean => limits.some(({ limit }) => limit !== 'fingerprints')

function extentText(report: CheckReport): string {
  const { storage, complete, reductions, hunt } = report.statistics
  if (complete) return l10n.t(reductions?.proofs ? 'explored in part; proofs cover the rest' : 'explored completely')
  if (hunt) return l10n.t('searched for violations')
  if (isCut(report)) return l10n.t('truncated by a limit')
  if (storage) return l10n.t('explored with fingerprints, so a state may be missing')
  const hints = Object.values(report.properties).flatMap((each) => each.hints ?? [])
  if (hints.some(({ kind }) => kind === 'afterViolation')) return l10n.t('explored until soon after a violation')
  return l10n.t('explored until every property was decided')
}

function figures(report: CheckReport): Block {
  const { distinct, generated, depth, seconds, memoryBytes, complete, outside, bounds, reductions } = report.statistics
  // A search that stopped at its first state has nothing to count.
  const hasCounts = distinct > 1 || complete
  return {
    type: 'figures',
    figures: [
      hasCounts && {
        label: l10n.t(
          reductions?.symmetry ? 'orbits of states' : distinct === 1 ? 'distinct state' : 'distinct states',
        ),
        labelAt: 'after',
        text: number(distinct),
        tooltip: reductions?.symmetry
          ? l10n.t('Distinct reachable states. States that differ only in the names of nodes count as one.')
          : l10n.t('Distinct reachable states, including the initial state'),
      },
      hasCounts && {
        label: l10n.t(generated === 1 ? 'step' : 'steps'),
        labelAt: 'after',
        text: number(generated),
        tooltip: l10n.t('The initial state and all computed successors, including repeated ones'),
      },
      hasCounts && {
        label: l10n.t('depth'),
        text: number(depth),
        tooltip: l10n.t('Breadth-first levels. The first level is the initial state.'),
      },
      {
        label: l10n.t('time'),
        labelAt: 'nowhere',
        text: duration(seconds),
        tooltip: seconds > 0 ? l10n.t('{0} states per second', rounded(distinct / seconds, 3)) : '',
      },
      {
        label: l10n.t('memory'),
        labelAt: 'nowhere',
        text: bytes(memoryBytes),
        tooltip:
          distinct < 100_000
            ? l10n.t('Memory of the tables. An empty table already needs about one megabyte.')
            : l10n.t('{0} per state', bytes(memoryBytes / distinct)),
      },
    ],
    notes: [
      ...storageNotes(report),
      ...(reductions ? reductionNotes(reductions) : []),
      outside > 0 && l10n.t('{0} beyond {1}', number(outside), listed(bounds ?? ['`within`'])),
    ],
  }
}

function storageNotes(report: CheckReport): Some<string> {
  if (!report.statistics.storage) return []
  const { bits, bytesPerState, diskBytes, missProbability } = report.statistics.storage
  // A search that has hit a limit has certainly missed states.
  const risk = isCut(report) ? '' : l10n.t('; a state is missed with probability {0}', rounded(missProbability, 2))
  return [
    l10n.t('fingerprints of {0} bits ({1} bytes per state{2})', bits, rounded(bytesPerState, 3), risk),
    diskBytes > 0 && l10n.t('{0} on disk', bytes(diskBytes)),
  ]
}

const sizeText = (states: number, steps = 0): string => `${l10n.count(states, 'state')}, ${l10n.count(steps, 'step')}`

function reductionNotes(reductions: ReductionReport): Some<string> {
  const { symmetry, messageSets, macroSteps, proofs, partialOrder, full, fullAbove, refused = [] } = reductions
  return [
    symmetry && l10n.t('symmetry of {0}: {1} renamings', symmetry.roles.join(', '), number(symmetry.renamings)),
    messageSets && l10n.t('only the largest sets of messages were kept'),
    macroSteps && l10n.t('macro steps skipped what no property can notice'),
    proofs && l10n.t('proofs from {0} cover the other states', l10n.count(proofs.localStates, 'local state')),
    partialOrder && partialOrderText(partialOrder),
    full && l10n.t('without reductions {0}, the same verdicts', sizeText(full.distinct, full.generated)),
    !!fullAbove && l10n.t('the search without reductions was stopped at {0}', l10n.count(fullAbove, 'state')),
    ...refused.map((why) => why.replace(/\.$/, '')),
  ]
}

function partialOrderText({ reduced, distinct, generated }: NonNullable<ReductionReport['partialOrder']>): string {
  const where = l10n.t('partial order: only some nodes acted first in {0}', l10n.count(reduced, 'state'))
  if (distinct === undefined) return l10n.t('{0}, so this report cannot list parts that were never used', where)
  return l10n.t('{0}, which left {1}', where, sizeText(distinct, generated))
}

/** Which search of a random search found a violation, the runs, and how coverage grew. */
function randomSearchSection({
  foundBy,
  seed,
  threads,
  runs,
  steps,
  members,
  news,
  milestones,
}: RandomSearchReport): Block {
  const by = members.filter(({ runs }) => runs > 0).map(({ name, runs }) => `${name} (${number(runs)})`)
  const start = l10n.t(
    threads > 1 ? 'random search with seed {0} in {1} threads' : 'random search with seed {0}',
    seed,
    threads,
  )
  const growth = l10n.t('new combinations of machine states and new kinds of steps, in each tenth of the search')
  return section('hunt', [
    muted(foundBy ? l10n.t('found by {0} with seed {1}', foundBy.member, foundBy.seed) : start),
    milestones && muted(milestonesText(milestones)),
    muted(l10n.t('{0}, which expanded {1}: {2}', l10n.count(runs, 'run'), l10n.count(steps, 'state'), listed(by))),
    news && line(`${growth}: ${news.map(number).join(', ')}`, { isMuted: true, bars: news }),
  ])
}

function largeParts({ large, statistics }: CheckReport): Block | undefined {
  if (!large) return undefined
  const terms = large.parts.map((part) => {
    return { label: factorText(part), text: `${partText(part)}.`, link: part, advice: remedyText(part) }
  })
  const title = l10n.t('What inflates the state space, {0}', measuredText(large, statistics.distinct))
  return section('large', [{ type: 'terms', terms }], title)
}

/** `on leave (queue)` for `queue: on leave`, because a list of names with colons is hard to read. */
const rolesLast = (names: readonly string[] = [], quote = ''): string[] =>
  names.map(partsOfGap).map(([role, part]) => `${quote}${part}${quote} (${role})`)

function vacuity(report: CheckReport): Block | false {
  const found = report.vacuity
  const list = (title: string, items: readonly string[] = []): List => ({ type: 'list', title, items })
  const lists = [
    list(l10n.t('conditions that were never true'), found.antecedents),
    list(l10n.t('states never entered'), rolesLast(found.states)),
    list(l10n.t('transitions never taken'), rolesLast(neverTaken(report))),
    list(l10n.t('guards that were never true'), rolesLast(found.guards, '"')),
    list(l10n.t('guards that were never false'), rolesLast(found.neverFalse)),
    list(l10n.t('messages sent but never handled'), found.unhandledMessages),
    list(l10n.t('messages sent but never delivered'), found.undeliveredMessages),
    list(l10n.t('messages that a role handles but never received'), found.unreceivedMessages),
    list(l10n.t('messages handled but never sent'), found.unsentMessages),
    list(l10n.t('observations expected but never made'), found.unseenObservations),
  ].filter(({ items }) => items.length > 0)
  const count = sumOf(lists, ({ items }) => items.length)
  const part = partSearched(report)
  return count > 0 && section('vacuity', [part && muted(`${part}:`), ...lists], l10n.t('Never exercised ({0})', count))
}

/** Describes the explored part of an incomplete or bounded search. */
function partSearched({ verdict, statistics, limits }: CheckReport): string | false {
  if (statistics.complete) return statistics.outside > 0 && l10n.t('Within the declared bound')
  const isFound = verdict === 'violated' && limits.length === 0
  return l10n.t(isFound ? 'Up to the counterexample, where the search ended' : 'Up to where the search ended')
}

/** The work of a tool that runs many checks. */
export function effortText({ checks, distinct, seconds }: Record<'checks' | 'distinct' | 'seconds', number>): string {
  const states = l10n.t('{0} distinct states in total', number(distinct))
  return `${l10n.count(checks, 'check')}, ${states}, ${duration(seconds)}`
}
