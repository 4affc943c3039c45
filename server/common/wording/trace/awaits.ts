/** Reads the calls of async handlers in a trace. */
import type { StepPlace } from '../../report/places.js'
import type { FailedCall, TraceAwait, TraceMessage, TraceStep } from '../../report/trace/trace.js'
import type { JsonValue } from '../../util/json.js'
import { l10n } from '../../util/l10n.js'
import { shortStatement } from '../statements.js'
import { eventText, itemText, shownArgs } from '../values.js'

type Awaiting = Pick<TraceStep, 'awaits' | 'awaited'>

/** Where a step leaves its handler waiting, or else the call that the step is about. */
export const awaitsOf = ({ awaits, awaited }: Awaiting): readonly TraceAwait[] => awaits ?? (awaited ? [awaited] : [])

/** Such as `billing.ts:6`; empty if the line is not known. */
export const awaitLine = ({ place }: TraceAwait): string => place?.text.replace(/^.*[\\/]/, '') ?? ''

export const awaitPlaces = (step: Awaiting): StepPlace[] =>
  awaitsOf(step).flatMap(({ call, place }) => {
    if (!place?.at) return []
    const start = { line: place.at.line, character: place.at.column }
    return { kind: 'await', words: call, uri: place.at.uri, range: { start, end: start } }
  })

/** Labels of a handler's request or of its reply, the longest first. */
export function callLabels({ type, from, event, awaited }: TraceMessage): string[] {
  const args = shownArgs<JsonValue>(Object(event).args ?? [])
  const textOf = (value: JsonValue) => (typeof value === 'string' && shortStatement(value)) || itemText(value)
  const callWith = (shown: readonly JsonValue[]) => `${type}(${shown.map(textOf).join(', ')})`
  const statement = from === awaited?.node && typeof args[0] === 'string' && shortStatement(args[0])
  if (statement) {
    const starts = [60, 40, 24].flatMap((length) =>
      statement.length > length + 1 ? `${statement.slice(0, length)}…` : [],
    )
    return [callWith(args), statement, ...starts]
  }
  const reply = eventText(event)
  // The last argument is most often the value that is written.
  const [whole, short] =
    from === awaited?.node
      ? [callWith(args), callWith(args.length > 1 ? ['…', ...args.slice(-1)] : args)]
      : [reply, reply.replace(/^.*?(?=→)/, '')]
  const shortest = short.replace(/([([{]).{4,}(.)$/s, '$1…$2')
  return [...new Set([whole, short, shortest])]
}

/** Is it one of the choices by which a handler decides whether and how a call is going to fail? */
export const isAboutFailure = (choice: JsonValue): boolean =>
  /^(success|failure|re(quest|ply) lost)$/.test(String(choice))

/** Leaves out whether each call fails. One that does makes another choice, which says how. */
export const shownChoices = (chosen: readonly JsonValue[] | undefined, { awaits }: Awaiting): JsonValue[] | undefined =>
  chosen?.filter((choice) => !awaits || (choice !== 'success' && choice !== 'failure'))

/** Such as `charge() fails, but has taken effect`. */
export function failedCallText({ call, timedOut, effect }: FailedCall): string {
  const failure = l10n.t(timedOut ? '{0} times out' : '{0} fails', call)
  if (effect === 'earlier') return l10n.t('{0}, but has taken effect', failure)
  if (effect === 'later') return l10n.t('{0}, but takes effect later', failure)
  if (effect === 'none') return l10n.t('{0}; it arrives, but changes nothing', failure)
  return l10n.t(effect === 'never' ? '{0}, without effect' : '{0}, and may still take effect', failure)
}

/** Such as `; run #1 awaits db.save (billing.ts:6)`. */
export function awaitsText({ awaits, awaited }: Pick<TraceStep, 'awaits' | 'awaited'>): string {
  const lineOf = (each: TraceAwait) => (each.place ? ` (${awaitLine(each)})` : '')
  if (!awaits) return awaited ? `, for run #${awaited.run}${lineOf(awaited)}` : ''
  const texts = awaits.map((each, index) => {
    const lead = each.run === awaits[index - 1]?.run ? ',' : `; run #${each.run} awaits`
    return `${lead} ${each.call}${lineOf(each)}`
  })
  return texts.join('')
}
