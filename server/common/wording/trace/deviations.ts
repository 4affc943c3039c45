/** What went wrong in a counterexample: its faults, late messages and early timeouts. */
import { actionTraits } from '../../report/actionKinds.js'
import { actionName, actsOn, messagesOf, writtenStep } from '../../report/trace/actions.js'
import type { Trace, TraceAction, TraceMessage, TraceTiming } from '../../report/trace/trace.js'
import { inMs } from '../../util/amounts.js'
import { getOrMake } from '../../util/collections.js'
import { l10n } from '../../util/l10n.js'
import { stepClause } from '../steps.js'

export interface Deviation {
  readonly step: number
  readonly text: string
  /** The messages that are late for the step, and those that it sends again because of that. */
  readonly late: readonly TraceMessage[]
}

/** A line with more deviations is no summary. */
const maxNamed = 6

/** What the line of causes names, and the diagram stresses. */
export const namedDeviations = (trace: Trace): Deviation[] => deviationsOf(trace).slice(0, maxNamed)

/** The lines between the reason and the diagram, with names of code in backticks. */
export function causeLines(trace: Trace): string[] {
  const { blame, stall } = trace
  if (blame?.inputs) {
    const inputs = blame.inputs.slice(0, maxNamed).join(', ')
    const lead = l10n.t('No fault or delay is needed for this.')
    return [inputs ? `${lead} ${l10n.t('The inputs: {0}.', inputs)}` : lead]
  }
  const stepsOf = (same: readonly Deviation[]) =>
    same.length === 1 ? l10n.t('step {0}', same[0].step) : l10n.t('steps {0}', same.map(({ step }) => step).join(', '))
  const texts = [...Map.groupBy(namedDeviations(trace), ({ text }) => text)].map(
    ([text, same]) => `${text} (${stepsOf(same)})`,
  )
  const named = [...(blame?.clocks ?? []), ...texts].join('; ') + (deviationsOf(trace).length > maxNamed ? '; …' : '')
  return [named && l10n.t('What goes wrong: {0}.', named), (!blame && stall?.text) || ''].filter(Boolean)
}

/** Older traces have no `blame`, and name all their faults. None for a simulated run, whose faults may be hundreds, or for a schedule, whose reason has them. */
export function deviationsOf(trace: Trace): Deviation[] {
  if (trace.purpose !== 'violation' || trace.services || trace.part || trace.steps[0]?.time !== undefined) return []
  const messages = messagesOf(trace)
  const lateByStep = Map.groupBy([...messages.values()], ({ lateFor }) => lateFor)
  const firstArrivals = new Map<string, number>()
  return trace.steps.flatMap(({ action, sent }, index) => {
    const step = index + 1
    const late = lateByStep.get(step) ?? []
    const said = (fault: string): Deviation => {
      const text = late.length > 0 ? l10n.t('{0}, with {1} still in flight', fault, namesOf(late)) : fault
      return { step, text, late }
    }
    const message = messages.get(Object(action).message)
    const isAgain = 'handled' in action && getOrMake(firstArrivals, action.message, () => index) < index
    if (trace.blame && !trace.blame.steps.includes(step)) return []
    const timing = trace.blame?.timings?.find((each) => each.step === step)
    if (timing) return { step, text: timingText(timing, actsOn(action)!, message), late }
    if (action.type === 'partition') return said(l10n.t('the network is cut'))
    if (isAgain) return said(l10n.t('{0} gets {1} again', action.node, typeText(message)))
    if (action.type !== 'duplicate' && actionTraits(actionName(action)).isFault)
      return said(stepClause(writtenStep({ action, sent }, messages, typeText)))
    if (late.length === 0) return trace.blame ? { step, text: stepClause(writtenStep({ action, sent })), late } : []
    const race = raceText(action, message, late)
    const isSentAgain = ({ id, from, to, type }: TraceMessage) =>
      [...messages.values()].find((each) => each.from === from && each.to === to && each.type === type)!.id !== id
    const again = action.type === 'timer' ? sent.filter(isSentAgain) : []
    if (again.length === 0) return { step, text: race, late }
    return { step, text: l10n.t('{0}, and sends {1} again', race, typeText(again[0])), late: [...late, ...again] }
  })
}

const typeText = (event: unknown): string => `\`${Object(event).type}\``
const nameOf = (message: TraceMessage): string => l10n.t("{0}'s {1}", message.from, typeText(message))
const namesOf = (messages: readonly TraceMessage[]): string => [...new Set(messages.map(nameOf))].join(', ')

function timingText({ ms, beats }: TraceTiming, node: string, message: TraceMessage | undefined): string {
  if (!beats) return l10n.t('{0} takes {1} to reach {2}', nameOf(message!), inMs(ms), node)
  const [long, short] = [inMs(ms), inMs(beats.ms)]
  return l10n.t("{0}'s timer of {1} runs out before {2}'s of {3}", node, long, beats.node, short)
}

/** Says that an action, which may deliver a message, comes before the messages that are late for it. */
function raceText(action: TraceAction, message: TraceMessage | undefined, late: readonly TraceMessage[]): string {
  const [{ from, to }] = late
  const names = namesOf(late)
  if (action.type === 'timer' && action.node !== to)
    return from === action.node
      ? l10n.t('{0} times out before {1} gets its {2}', from, to, typeText(late[0]))
      : l10n.t('{0} times out before {1} gets {2}', action.node, to, names)
  if (action.type === 'timer' && !action.isOutcome) return l10n.t('{0} times out before it gets {1}', to, names)
  const first = message ? nameOf(message) : action.type === 'input' && typeText(action.event)
  if (first === names) return l10n.t('{0} gets {1} out of order', to, names)
  return first ? l10n.t('{0} gets {1} before {2}', to, first, names) : l10n.t('{0} has yet to get {1}', to, names)
}
