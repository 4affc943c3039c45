/** Result of a simulation in words, for the terminal and the renderer. */

import type { Cause } from '../report/simulation/campaign.js'
import type { SimulatedProperty, SimulationReport } from '../report/simulation/simulation.js'
import { inSeconds, listed, moment, number, percent, timeSpan } from '../util/amounts.js'
import { l10n } from '../util/l10n.js'

/** The phrase of a report's `world` that limits what its verdicts mean. */
export const notSimulatedText = (names: readonly string[]): string => `declared but not simulated: ${listed(names)}`

/** `50% fast`, `1% slow`. */
export const paceText = (drift: number): string => `${percent(Math.abs(drift), 6)} ${drift < 0 ? 'slow' : 'fast'}`

/**
 * Summarises the judgements, before the simulated time: `no violation`; `2 properties violated, as expected,`;
 * `no violation, 1 property not judged`.
 */
export function foundText(report: SimulationReport): string {
  const all = Object.values<SimulatedProperty>(report.properties)
  const violated = all.filter(({ judgement }) => judgement === 'violated').length
  const unjudged = all.filter(({ asExpected, judgement }) => !asExpected && judgement === 'not judged').length
  const found = violated === 0 ? l10n.t('no violation') : l10n.t('{0} violated', l10n.count(violated, 'property'))
  const open = unjudged === 0 ? '' : l10n.t(', {0} not judged', l10n.count(unjudged, 'property'))
  return `${found}${open}${report.asExpected && violated > 0 ? l10n.t(', as expected,') : ''}`
}

/**
 * Describes the simulated time: `in 60 s of virtual time (seed 1)`; `in 3.2 of 60 s of virtual time (seed 1)` if the
 * run ended early; `in 60 s of virtual time (stopped after 31 of 5,000 runs from seed 1, 3 of which ended early)`. Or
 * names the programs that took part: `with server: node server.js (seed 1)`.
 */
export function simulatedText(report: SimulationReport): string {
  const { run, runs, duration, count, asked, seed, endedEarly = 0, driven } = report
  const whole = timeSpan(duration)
  const isShort = run.time < duration && (run.ended === 'cancelled' || (asked === 1 && run.ended !== 'nothing left'))
  const time = isShort
    ? l10n.t('{0} of {1}', `${inSeconds(run.time)}${whole.endsWith(' s') ? '' : ' s'}`, whole)
    : asked > 1 && runs.some(({ ended }) => ended === 'goal')
      ? l10n.t('up to {0}', whole)
      : whole
  if (driven) {
    const programs = Object.entries(driven.commands).map(([role, command]) => `${role}: ${command}`)
    const names = programs.join(', ')
    if (asked === 1) return l10n.t('with {0} (seed {1})', names, seed)
    return l10n.t('with {0} ({1} of {2} from seed {3})', names, count, l10n.count(asked, 'run'), seed)
  }
  const { ended, lastEventAt = duration } = run
  if (asked === 1 && ended === 'nothing left' && lastEventAt < duration / 2)
    return l10n.t('in a run that is idle after {0} (seed {1})', moment(lastEventAt, 2), seed)
  if (asked === 1) return l10n.t('in {0} of virtual time (seed {1})', time, seed)
  const early = endedEarly === 0 ? '' : l10n.t(', {0} of which ended early', number(endedEarly))
  const [made, all] = [number(count), number(asked)]
  return count < asked
    ? l10n.t('in {0} of virtual time (stopped after {1} of {2} runs from seed {3}{4})', time, made, all, seed, early)
    : l10n.t('in {0} of virtual time ({1} runs from seed {2}{3})', time, all, seed, early)
}

/**
 * Describes the representative of a group of violating runs:
 * `Seed 4 at 1.2 s, reduced from 412 steps to 9, which end within 0.3 s.`; `Seed 4 at 1.2 s.` if it could not be
 * reduced.
 */
export function runText({ seed, at, steps, trace }: Cause): string {
  const when = l10n.t('Seed {0} at {1} s', seed, inSeconds(at))
  const length = trace?.part?.of ?? trace?.steps.length
  if (length === undefined) {
    return l10n.t(
      '{0}. There is no trace, because the run has too many steps, machines read clocks, or the simulation was stopped. Run it again with this seed.',
      when,
    )
  }
  if (length >= steps) return `${when}.`
  const end = trace?.steps.at(-1)?.time ?? at
  const earlier = end < at ? l10n.t(', which end within {0} s', inSeconds(Math.max(1, Math.ceil(end)))) : ''
  return l10n.t('{0}, reduced from {1} steps to {2}{3}.', when, number(steps), number(length), earlier)
}
