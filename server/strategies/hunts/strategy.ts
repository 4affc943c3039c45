import { type Attempt, propose, type Rule } from '../../engine/checker/attempts/attempt.js'
import { noEvidence } from '../../engine/checker/attempts/evidence.js'
import { dropPremise } from '../../engine/checker/attempts/rules/beginAgain.js'
import type { Strategy } from '../../engine/checker/attempts/scheduler/strategy.js'
import { prepared, unprepared } from '../../engine/search/index.js'
import { TooManyStarts } from '../../engine/semantics/index.js'
import type { Sample } from './sample.js'
import { inheritedOptions, sampledIn } from './shared.js'

function isHuntRuledOut({ options, turns }: Attempt): boolean {
  const { order = 'breadth-first', reductions, checkpoint, cluster, complete } = options
  const wantsAllStates =
    reductions === 'none' || reductions === 'verify' || checkpoint !== undefined || cluster || complete
  return order !== 'breadth-first' || Boolean(wantsAllStates || turns)
}

/** Finds the bug that needs a long run but few mishaps, and gives an `unknown` its scope. */
export const mishaps: Strategy = {
  isRuledOut: (attempt) =>
    isHuntRuledOut(attempt) || attempt.options.depth !== undefined || attempt.options.inFlight !== undefined,
  from: ({ thresholds }) => thresholds.first,
  gives: 'runs',
  begin: async (attempt) => new (await import('./contender.js')).Hunts(attempt, true),
  joins: 'fewMishaps',
}

/** Finds the deep bug to which a search that multiplies never gets. */
export const hunt: Strategy<'sharedHunt'> = {
  isRuledOut: isHuntRuledOut,
  // A very low limit on states asks for a check that ends at once.
  from: ({ options, thresholds: { first, few } }) => (options.states && options.states <= few ? few : first),
  gives: 'runs',
  begin: async (attempt) => new (await import('./contender.js')).Hunts(attempt),
  joins: 'randomRuns',
  // `mishaps` uses this purpose and this search, too.
  purposes: {
    sharedHunt: {
      rules: [dropPremise],
      inherits: inheritedOptions,
      isSpeculative: true,
    },
  },
  search: {
    isNeeded: (plan) => plan.order === 'hunt',
    load: async () => (await import('./search.js')).hunts,
  },
}

/** Measures the hunt by the bug of an earlier version. */
export const sample: Strategy = {
  isRuledOut: (attempt) =>
    isHuntRuledOut(attempt) || attempt.options.from !== undefined || sampledIn(attempt).length === 0,
  from: (attempt) => hunt.from(attempt),
  gives: 'runs',
  begin: async (attempt) => new (await import('./sample.js')).Sample(attempt),
  joins: 'sample',
}

/** A hunt that the author has asked for takes no turns, so the sample comes first, in at most a third of the time. */
export const sampleBeforeHunt: Rule = (attempt, secondsLeft) => {
  const { order, from, seconds = 0, signal } = attempt.options
  if (order !== 'hunt' || from || attempt.turns || sampledIn(attempt).length === 0) return undefined
  let taken: Sample | undefined
  const load = async () => {
    taken = new (await import('./sample.js')).Sample(attempt)
  }
  return {
    *prepare() {
      yield { load }
      yield* taken!.takeAllTurns(() => !signal?.aborted && (secondsLeft() ?? 0) >= (2 / 3) * seconds)
    },
    amend: (report) => taken!.merge(report),
  }
}

/** No search of all states can begin if the initial ones are too many to list. A hunt draws some of them. */
export const drawStarts: Rule = (attempt) => ({
  onError(error) {
    if (!(error instanceof TooManyStarts) || isHuntRuledOut(attempt)) throw error
    const protocol = prepared(unprepared(attempt.protocol), attempt.declared, ['manyIds', 'freshIds'])
    const options = { order: 'hunt', reductions: undefined, storage: undefined } as const
    return propose({ purpose: 'incident', protocol, options, evidence: noEvidence(protocol) })
  },
})
