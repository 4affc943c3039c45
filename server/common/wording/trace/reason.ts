/** The headline reason of a trace, and helpers that keep the surrounding text from repeating it. */
import type { SourceLink } from '../../report/sourcePosition.js'
import { reasonedText } from '../../report/trace/explanation.js'
import { type Abridged, isNeedless, storyOf } from '../../report/trace/shownSteps.js'
import type { Trace } from '../../report/trace/trace.js'
import { listed, number, plural } from '../../util/amounts.js'
import { storedErrorPlace } from '../storedReports.js'

type Reasoned = Pick<Trace, 'text' | 'reason' | 'explanation'>

/** The sentence that a trace leads with. Identifiers are in backticks. */
export const reasonOf = (trace: Reasoned): string => trace.reason ?? reasonedText(trace)

/** The place of an unhandled error, as the trace's text names it. */
export function errorLinkOf(trace: Pick<Trace, 'text' | 'thrownAt' | 'thrownAtText'>): SourceLink | undefined {
  const { text, thrownAt, thrownAtText } = trace
  if (!thrownAt) return undefined
  const place = thrownAtText ?? storedErrorPlace(text)
  return place ? { place, at: thrownAt } : undefined
}

/** Splits a text after each full stop that is outside of quotes and brackets. */
export const sentencesOf = (text: string): string[] =>
  text.match(/(?=\S)(?:“[^”]*”|`[^`]*`|"[^"]*"|\([^()]*\)|.)+?(?:(?<=\.)(?=\s)|$)/gs) ?? ['']

/** The sentences of a trace's text that do not already appear in its reason. */
export const remarksOf = ({ text, reason = '' }: Reasoned): string =>
  sentencesOf(text)
    .filter((sentence) => !reason.includes(sentence))
    .join(' ')

/** Text of a verdict, with the reason of its counterexample in place of the sentence that the property is false. */
export function verdictText({ text, trace }: { readonly text: string; readonly trace?: Trace | undefined }): string {
  if (trace?.reason === undefined || trace.purpose !== 'violation') return text
  const [caption] = sentencesOf(trace.text)
  return `${trace.reason} ${remarksOf({ ...trace, text: text.replace(caption, '') })}`.trim()
}

/** The sentences of a verdict that say how many steps lead to the violation, or to its loop. Each follows a space. */
export function distanceText({ steps, loop, shortest, given, part }: Trace): string {
  // The text of a part has the length of the whole run.
  if (part) return ''
  if (given)
    return ` It takes ${plural((loop ?? steps.length) - given, 'step')} after the ${number(given)} of \`from\`.`
  return loop === undefined
    ? ` It takes ${plural(steps.length, 'step')}.${shortest ? ' There is no shorter way to get there.' : ''}`
    : ` It takes ${plural(loop, 'step')} to get there.${shortest ? ' There is no shorter way.' : ''}`
}

/** Maximum number of steps outside the causal cone to list. If there are more, only their count is given. */
const maxNamed = 3

/**
 * Names the steps outside the causal cone in one sentence. Empty if there are none, or if the cone was not computed.
 */
export function idleText(trace: Abridged & Pick<Trace, 'purpose'>): string {
  const { steps, purpose } = trace
  const idle = steps.flatMap((step, index) => (isNeedless(step) ? [index + 1] : []))
  if (idle.length === 0 || storyOf(trace)) return ''
  const which =
    idle.length > maxNamed
      ? `${plural(idle.length, 'step')} of ${number(steps.length)}`
      : `${idle.length === 1 ? 'Step' : 'Steps'} ${listed(idle.map(String))}`
  // In a run with times, the text must not claim that the steps could be left out: without them, other steps might be
  // due.
  if (steps.some(({ time }) => time !== undefined)) return `${which} ${idle.length === 1 ? 'plays' : 'play'} no part.`
  const without = `without ${idle.length === 1 ? 'it' : 'them'}, too`
  return `${which} could be left out: ${purpose === 'violation' ? 'the property is violated' : 'the goal is reached'} ${without}.`
}
