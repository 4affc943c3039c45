/** What a diagram of characters says of messages and nodes: the cause of the verdict, and little else. */

import type { NodeState, Trace, TraceMessage, TraceStep } from '../report/trace/trace.js'
import type { JsonValue } from '../util/json.js'
import { callLabels, failedCallText, isAboutFailure } from '../wording/trace/awaits.js'
import { evidenceOf, isLate } from '../wording/trace/notes/evidence.js'
import { notedWrites } from '../wording/trace/notes/notedWrites.js'
import { payloadLabels } from '../wording/trace/notes/payloads.js'
import { watcherNote } from '../wording/trace/notes/watcherNote.js'
import { isSetBack, writeText } from '../wording/trace/notes/writes.js'
import { emittedIn } from '../wording/trace/skippedActions.js'
import { numberOf } from '../wording/trace/stepNumbers.js'
import { changesText, eventText, itemText, nodeText } from '../wording/values.js'
import { cut } from './columns.js'

const valueWidth = 60

/** Text of a value in a line with changes. */
export const shortText = (value: JsonValue): string => cut(itemText(value), valueWidth)

/** Labels of a message, the longest first. Even the last one has the fields that decide. */
export function messageLabels(trace: Trace, message: TraceMessage): string[] {
  const { from, awaited } = message
  if (!awaited) return payloadLabels(trace, message)
  const labels = callLabels(message)
  // What a request writes is noted at the service, but an answer is nowhere else.
  return from === awaited.node ? labels : labels.filter((label, index) => index === 0 || !label.includes('…'))
}

/**
 * An arrow is drawn at its delivery. That misleads if the sender has moved on, or if a later message has overtaken it.
 * @param index of the step that takes the message
 * @returns texts that say when it was sent, the longest first; none if that does not matter
 */
export function latenessTexts(trace: Trace, message: TraceMessage, index: number): string[] {
  return message.lateFor || isLate(trace, message, index + 1) ? sentTexts(trace, message) : []
}

/** Texts that say when a message was sent, the longest first. */
export function sentTexts(trace: Trace, message: TraceMessage): string[] {
  const sending = numberOf(trace, evidenceOf(trace).sentIn.get(message.id) ?? 0)
  return sending === 0 ? ['sent at the start', 'sent at 0'] : [`sent in step ${sending}`, `sent at ${sending}`]
}

/** The state that a node has entered; of parallel regions, only those that have changed. */
export function enteredText(before: NodeState, after: NodeState): string {
  const [was, is] = [before, after].map((state) => nodeText(state).split(' | '))
  return is.filter((region) => !was.includes(region)).join(' | ')
}

/** The changes of a node that a step notes, apart from that of its state. @param number of the step, from 1 */
export function changesNote(trace: Trace, number: number, node: string): string {
  const writes = notedWrites(trace, number, node)
  const noted = writes.flatMap((write) => (isSetBack(write) ? [] : write.changes))
  const own = trace.steps[number - 1].changes[node] ?? []
  const shown = own.filter((change) => noted.includes(change) || /^(clock|error)$/.test(change.path))
  return [...writes.filter(isSetBack).map(writeText), changesText(shown, shortText)].filter(Boolean).join(', ')
}

/** What the acting node chooses and reports. @param number of the step, from 1 */
export function outputNotes(trace: Trace, step: TraceStep, number: number, node: string): string[] {
  const { operations, initial } = trace
  const { action, chosen = [], awaits, failedCalls = [] } = step
  const choices = chosen.filter((choice) => !awaits || !isAboutFailure(choice))
  const own = (operations ?? []).filter(({ process }) => process === node)
  const isOfHandler = step.awaited?.node === node
  // A handler reports its end. Other events matter only to a monitor.
  const events = isOfHandler || initial.watcher ? emittedIn(step).map(eventText) : []
  return [
    ...(action.type === 'timer' ? [] : failedCalls.map(failedCallText)),
    choices.length > 0 ? `chooses ${choices.map(shortText).join(', ')}` : '',
    ...own.flatMap(({ responded, text, result }) =>
      responded === number ? `${text} returns ${result ?? ''}`.trimEnd() : [],
    ),
    ...own.flatMap(({ invoked, text }) => (invoked === number ? `calls ${text}` : [])),
    ...events.map((text) => (isOfHandler ? text : `emits ${text}`)),
    watcherNote(trace, step),
  ]
}
