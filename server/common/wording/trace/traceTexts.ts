/** Texts about a trace as a whole: its title, its length and its loop. */
import { walked } from '../../report/exploring/exploring.js'
import type { Trace, TraceStep } from '../../report/trace/trace.js'
import { inMs, number } from '../../util/amounts.js'
import { l10n } from '../../util/l10n.js'
import { lengthText } from './mergedTicks.js'

/** Returns the title of a trace: `Counterexample: election safety`, `Log: run.jsonl`, `A walk`. */
export const traceTitle = ({ purpose, property }: Pick<Trace, 'purpose' | 'property'>): string =>
  purpose === 'witness' && property === walked ? l10n.t('A walk') : `${purposeText(purpose)}: ${property}`

const purposeText = (purpose: Trace['purpose']): string =>
  ({ violation: l10n.t('Counterexample'), witness: l10n.t('Witness'), record: l10n.t('Log') })[purpose]

// Descriptions of a trace's length, and of whether a shorter one exists.

/** Returns `no shorter one exists`; empty if this is not known. */
export const shortestText = ({ shortest }: Pick<Trace, 'shortest'>): string =>
  shortest ? l10n.t('no shorter one exists') : ''

/** Returns `12 steps; no shorter one exists.`; empty if the trace has only its initial state. */
export function lengthSentence(trace: Pick<Trace, 'steps' | 'loop' | 'shortest'>): string {
  if (trace.steps.length === 0) return ''
  const loop = loopTexts(trace)
  return loop ? `${loop.length}.` : `${[lengthText(trace), shortestText(trace)].filter(Boolean).join('; ')}.`
}

/** Text at the round of steps that a simulated run repeats. */
export const roundText = (): string => l10n.t('repeats until the end')

/** Text at the last step that makes progress. */
export const progressText = (): string => l10n.t('last progress')

interface LoopTexts {
  /** Length of the trace: `3 steps, then 4 that repeat forever`. */
  readonly length: string
  /** Text before the first step of the loop. */
  readonly begins: string
  /** Text after the last step. */
  readonly ends: string
}

/**
 * Descriptions of a trace's loop, for texts and drawings.
 * Returns the descriptions; `undefined` if the trace has no loop.
 */
export function loopTexts(trace: Pick<Trace, 'steps' | 'loop' | 'raised' | 'deadLetters'>): LoopTexts | undefined {
  const { steps, loop, raised, deadLetters } = trace
  if (loop === undefined) return undefined
  const repeated = steps.length - loop
  const stem = l10n.count(loop, 'step')
  if (repeated === 0) return { length: stem, begins: '', ends: l10n.t('this state lasts forever') }
  const isOne = repeated === 1
  return {
    length:
      loop === 0
        ? l10n.t(isOne ? '1 step that repeats forever' : '{0} steps that repeat forever', number(repeated))
        : l10n.t(isOne ? '{0}, then 1 that repeats forever' : '{0}, then {1} that repeat forever', stem, repeated),
    begins: l10n.t('repeats forever'),
    ends: raised
      ? l10n.t('and again, with larger {0}', raised.join(', '))
      : deadLetters
        ? l10n.t('and again, with more undeliverable messages')
        : l10n.t(loop === 0 ? 'back to the initial state' : 'back to the state after step {0}', loop),
  }
}

/** For a diagram, which does not set code apart. */
/** Only a guard refuses. A transition that is taken may still have no effect. */
export const refusalWord = ({ transitions }: TraceStep): string =>
  transitions.length > 0 ? l10n.t('no effect') : l10n.t('refused')

export const refusalText = (step: TraceStep): string =>
  `${refusalWord(step)}: ${step.refusal!.text.replaceAll('`', '')}`

/** For a diagram: the condition of the named rule, at its step. */
export const conditionTexts = ({ rules: [rule] = [] }: Trace, step: number): string[] =>
  rule?.step === step && rule.note ? [l10n.t('because {0}', rule.note.replace(/`(context\.)?/g, ''))] : []

/** The time of a step. A recorded one keeps all its digits, because calls in a real system are microseconds apart. */
export const momentIn = ({ purpose }: Trace, time: number): string =>
  purpose === 'record' ? `${Number(time.toFixed(6))} ms` : inMs(time)
