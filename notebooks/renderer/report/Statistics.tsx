/** Statistics of a check: the size of the state space, and the time and memory of the search. */

import type { ComponentChildren } from 'preact'
import { type HuntReport, milestonesText } from '../../../server/common/wire/hunt.js'
import type { CheckReport, ReductionReport } from '../../../server/common/wire/report.js'
import { bytes, duration, number, rounded } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { Code } from './Code.js'

export function Statistics({ report: { statistics, limits } }: { report: CheckReport }) {
  const { storage, complete, reductions, hunt } = statistics
  const isCut = limits.some(({ limit }) => limit !== 'fingerprints')
  const cut = isCut
    ? l10n.t('cut by a limit')
    : storage
      ? l10n.t('explored with fingerprints, so a state may be missing')
      : l10n.t('explored until every property was decided')
  const covered = reductions?.proofs ? l10n.t('explored in part; proofs cover the rest') : l10n.t('explored completely')
  const extent = complete ? covered : hunt ? l10n.t('searched for violations') : cut
  return (
    <section class="pn-statistics">
      <h4>{l10n.t('State space, {0}', extent)}</h4>
      <dl>
        {entriesOf(statistics, isCut, Math.max(0, ...limits.map(({ cut }) => cut))).map(
          ([name, value, meaning]) =>
            value !== undefined && (
              <div title={meaning}>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ),
        )}
      </dl>
      {reductions?.refused?.map((why) => (
        <p class="pn-muted">
          <Code text={why} />
        </p>
      ))}
    </section>
  )
}

type Entry = [name: string, value: ComponentChildren | undefined, meaning: string]

/** The numbers, each with its name and its meaning. An entry without a number is not shown. */
function entriesOf(statistics: CheckReport['statistics'], isCut: boolean, unexplored: number): Entry[] {
  const { distinct, generated, depth, seconds, memoryBytes, outside, missProbability, storage, reductions, hunt } =
    statistics
  return [
    reductions?.symmetry
      ? [
          l10n.t('orbits of states'),
          number(distinct),
          l10n.t('Distinct reachable states. States that differ only in the names of nodes count as one.'),
        ]
      : [l10n.t('distinct states'), number(distinct), l10n.t('Distinct reachable states, including the initial state')],
    [
      l10n.t('generated'),
      number(generated),
      l10n.t('The initial state and all computed successors, including repeated ones'),
    ],
    [l10n.t('depth'), number(depth), l10n.t('Breadth-first levels. The first level is the initial state.')],
    [l10n.t('time'), duration(seconds), l10n.t('Wall time of the search')],
    [
      l10n.t('states/s'),
      seconds > 0 ? rounded(distinct / seconds, 3) : undefined,
      l10n.t('Distinct states per second'),
    ],
    // In a small state space, most of the memory is the initial size of the tables.
    distinct < 100_000
      ? [
          l10n.t('memory'),
          bytes(memoryBytes),
          l10n.t('Memory of the tables. An empty table already needs about one megabyte.'),
        ]
      : [l10n.t('memory per state'), bytes(memoryBytes / distinct), l10n.t('{0} in total', bytes(memoryBytes))],
    [
      l10n.t('fingerprints'),
      storage && l10n.t('{0} each', bytes(storage.bytesPerState)),
      l10n.t('Memory for each visited state. Only a hash of the state is stored.'),
    ],
    [
      l10n.t('on disk'),
      storage?.diskBytes ? bytes(storage.diskBytes) : undefined,
      l10n.t('States that are not expanded yet, and the path to each state'),
    ],
    [
      l10n.t('outside the bound'),
      outside > 0 ? number(outside) : undefined,
      l10n.t('Successors outside `within`. They are not explored.'),
    ],
    [l10n.t('not explored'), unexplored > 0 ? number(unexplored) : undefined, l10n.t('States cut off by a limit')],
    [
      l10n.t('chance of a missed state'),
      // Omit the probability if the search hit a limit, because it has then certainly missed states.
      missProbability > 0 && !isCut ? rounded(missProbability, 2) : undefined,
      l10n.t('States are stored as fingerprints'),
    ],
    ...(reductions ? reduced(reductions) : []),
    ...(hunt ? hunted(hunt) : []),
  ]
}

/** Entries about a hunt: its runs, and how its coverage grew. */
function hunted({ foundBy, seed, threads, runs, members, news, milestones }: HuntReport): Entry[] {
  const most = Math.max(1, ...news)
  return [
    [
      l10n.t('runs'),
      number(runs),
      members
        .filter((member) => member.runs > 0)
        .map((member) => `${member.name}: ${number(member.runs)}`)
        .join('\n'),
    ],
    [l10n.t('threads'), threads > 1 ? number(threads) : undefined, l10n.t('Each thread has its own seed.')],
    [l10n.t('seed'), `${foundBy?.seed ?? seed}`, l10n.t('The same seed gives the same hunt.')],
    [
      l10n.t('milestones passed'),
      milestones && `${milestones.filter(({ states }) => states > 0).length} / ${milestones.length}`,
      milestonesText(milestones ?? []),
    ],
    [l10n.t('found by'), foundBy?.member, l10n.t('The search that found the first violation')],
    [
      l10n.t('new over time'),
      news.length > 0 && (
        <span class="pn-news" role="img" aria-label={news.map(number).join(', ')}>
          {news.map((count) => (
            <i style={{ height: `${(100 * Math.sqrt(count / most)).toFixed()}%` }} />
          ))}
        </span>
      ),
      l10n.t(
        'New combinations of machine states and new kinds of steps, in each tenth of the hunt: {0}. If the last bars are not small, a longer hunt will see more.',
        news.map(number).join(', '),
      ),
    ],
  ]
}

/** Entries about reductions, with the size of the full state space if it was compared. */
function reduced(reductions: ReductionReport): Entry[] {
  const { symmetry, partialOrder, macroSteps, messageSets, proofs, full, fullAbove } = reductions
  const size = (states: number, generated: number) =>
    l10n.t('{0} states, {1} generated', number(states), number(generated))
  return [
    [
      l10n.t('symmetry'),
      symmetry && l10n.t('{0}: {1} renamings', symmetry.roles.join(', '), number(symmetry.renamings)),
      l10n.t('Properties are compared on all renamings'),
    ],
    [
      l10n.t('partial order'),
      partialOrder &&
        (partialOrder.distinct === undefined
          ? l10n.t('in {0} states', number(partialOrder.reduced))
          : size(partialOrder.distinct, partialOrder.generated ?? 0)),
      l10n.t('Partial-order reduction skipped some interleavings, so this report cannot list unused parts.'),
    ],
    [
      l10n.t('macro steps'),
      macroSteps && l10n.t('used'),
      l10n.t('Steps that no property can notice have no state of their own.'),
    ],
    [
      l10n.t('message sets'),
      messageSets && l10n.t('with any number of messages'),
      l10n.t('Only the largest sets of messages were kept.'),
    ],
    [
      l10n.t('local states in proofs'),
      proofs && number(proofs.localStates),
      l10n.t('A proof works with the states of single nodes.'),
    ],
    [
      l10n.t('without reductions'),
      full ? size(full.distinct, full.generated) : fullAbove && l10n.t('more than {0}', l10n.count(fullAbove, 'state')),
      full
        ? l10n.t('The check without reductions gave the same verdicts.')
        : l10n.t('The check without reductions was stopped there.'),
    ],
  ]
}
