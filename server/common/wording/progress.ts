/** The progress of a running cell, in words. */

import type { LogProgress } from '../report/progress.js'
import type { CheckProgress, SearchKind } from '../report/report.js'
import type { SimulationProgress } from '../report/simulation/simulation.js'
import { inSeconds, number, timeSpan } from '../util/amounts.js'
import { l10n } from '../util/l10n.js'

/** Describes how far a log was followed: `1,234 entries of run.jsonl so far, up to line 1,240`. */
export function followingText({ file, entries, place }: LogProgress): string {
  if (place === undefined) return l10n.t('waiting for {0}', file)
  return l10n.t('{0} of {1} so far, up to {2}', l10n.count(entries, 'entry'), file, place)
}

/**
 * Describes a running check in one line, which begins with its searches: `trying a proof and message sets; 961 k states`.
 *
 * @param states the number of states, with its noun
 * @param alone describes a search in detail. While others take turns with it, its queue and speed say nothing of the end.
 */
export function checkingText({ searches = [], stage }: CheckProgress, states: string, alone: () => string): string {
  const names = searches.flatMap((kind) => (kind === 'allStates' ? [] : searchText(kind)))
  const isNamed = stage?.doing === 'proving' && searches.includes('proofs')
  const state = stage && !isNamed ? `${states}, ${stageText(stage)}` : searches.length > 1 ? states : alone()
  const last = names.pop()
  if (last === undefined) return state
  return l10n.t('trying {0}; {1}', names.length > 0 ? l10n.t('{0} and {1}', names.join(', '), last) : last, state)
}

/** Says when a long check will end, or that this is unknown. `undefined` for a short one, and after its last search. */
export function endingText({ endsBy, estimate, searches = [], queue, stage }: CheckProgress): string | undefined {
  if (!endsBy) return undefined
  const { seconds, states, givingUp } = endsBy
  // While other searches take turns with it, the speed of a search says nothing of the end.
  const expected = searches.length > 1 ? undefined : estimate?.seconds
  if (expected && expected[1] < (seconds ?? Number.POSITIVE_INFINITY) && states === undefined)
    return l10n.t('The search should end within {0}.', waitText(expected[1]))
  if (seconds !== undefined) return l10n.t('The check reaches its time limit in {0}.', waitText(seconds))
  if (states !== undefined)
    return l10n.t('The check ends at its limit of {0}, or earlier.', l10n.count(states, 'state'))
  if (givingUp !== undefined)
    return l10n.t('The states seem endless. If that stays so, the check gives up in {0}.', waitText(givingUp))
  if (stage && queue === 0) return undefined
  return l10n.t('No end is in sight yet, and the check has no time limit.')
}

/** Rounds up, to seconds, minutes or hours. */
function waitText(seconds: number): string {
  const unit = seconds > 7200 ? 3600 : seconds > 120 ? 60 : 1
  return timeSpan(1000 * unit * Math.max(1, Math.ceil(seconds / unit)))
}

const searchText = (kind: Exclude<SearchKind, 'allStates'>): string =>
  ({
    proofs: l10n.t('a proof'),
    messageSets: l10n.t('any number of retries'),
    macroSteps: l10n.t('macro steps'),
    growing: l10n.t('counters of any size'),
    looserModel: l10n.t('a looser model'),
    finerTick: l10n.t('a finer tick'),
    partialOrder: l10n.t('partial order'),
    symmetry: l10n.t('symmetry'),
    hunt: l10n.t('random runs'),
    walks: l10n.t('random walks'),
  })[kind]

/** Describes a stage of a check other than the search itself, such as checking liveness or saving a checkpoint. */
function stageText(stage: NonNullable<CheckProgress['stage']>): string {
  if (stage.doing === 'paths') return l10n.t('checking liveness properties')
  if (stage.doing === 'minimising') return l10n.t('looking for smaller counterexamples')
  if (stage.doing === 'doubting')
    return l10n.t('{0} of {1} mutants tried, {2} survived', stage.done, stage.total, stage.survivors.length)
  if (stage.doing === 'proving') return l10n.t('looking for a proof')
  if (stage.doing === 'serialOrders') return l10n.t('searching the serial orders')
  if (stage.doing === 'saving') return l10n.t('writing the checkpoint')
  return l10n.t('memory is full: storing fingerprints instead ({0}%)', Math.floor(100 * stage.share))
}

/**
 * Describes a running simulation in one line: `12.5 of 60 s, 310 k events/s`; `run 3 of 20, 1 with a violation, ...`;
 * `violated at 0.34 s; looking for a smaller counterexample, 808 steps so far`.
 */
export function simulatingText(progress: SimulationProgress): string {
  const { run, runs, time, duration, eventsPerSecond, violating = 0, nothingNew = 0, violated, shrinking } = progress
  const found =
    runs === 1
      ? violated && l10n.t('violated at {0}', secondsText(violated.at))
      : violating > 0 && l10n.t('{0} with a violation', number(violating))
  if (shrinking) return `${found || l10n.t('violated')}; ${shrinkingText(shrinking)}`
  const speed = speedText(eventsPerSecond)
  if (runs === 1)
    return `${found ? `${found}; ` : ''}${l10n.t('{0} of {1}', secondsText(time, ''), secondsText(duration))}${speed}`
  const news = nothingNew >= 100 ? l10n.t(', nothing new in the last {0} runs', number(nothingNew)) : ''
  return `${l10n.t('run {0} of {1}', number(run), number(runs))}${found ? `, ${found}` : ''}${news}${speed}`
}

function shrinkingText({ steps, searched }: NonNullable<SimulationProgress['shrinking']>): string {
  if (searched !== undefined) return l10n.t('looking for a shorter run, {0} so far', l10n.count(searched, 'state'))
  const soFar = steps === undefined ? '' : l10n.t(', {0} so far', l10n.count(steps, 'step'))
  return l10n.t('looking for a smaller counterexample{0}', soFar)
}

/** Describes the speed. Empty if nothing is simulated at the moment. */
function speedText(eventsPerSecond: number): string {
  const perSecond = Math.round(eventsPerSecond)
  if (perSecond === 0) return ''
  return perSecond < 10_000 ? `, ${number(perSecond)} events/s` : `, ${number(Math.round(perSecond / 1000))} k events/s`
}

/** Formats milliseconds of virtual time as seconds. */
const secondsText = (milliseconds: number, unit = ' s'): string =>
  `${inSeconds(milliseconds, milliseconds < 10_000 ? 2 : 1)}${unit}`
