/** Says what the folded steps of an abridged trace consist of. */

import { actsOn, messagesOf } from '../../report/trace/actions.js'
import type { Trace, TraceStep } from '../../report/trace/trace.js'
import { inMs } from '../../util/amounts.js'
import { l10n } from '../../util/l10n.js'
import { tickText, timePassingIn } from './mergedTicks.js'

/** A timer that runs out so often at one node makes rounds. */
const minRounds = 2
const maxNames = 3

/** "80 rounds of ping, 8,000 ms", or "9 steps: lookup, found". Steps are numbered from 1. */
export function foldText(trace: Trace, first: number, last: number): string {
  const count = (steps: number) => l10n.count(steps, 'step')
  if (!trace.shown) return l10n.t('{0} not shown', count(last - first + 1))
  const all = trace.steps.slice(first - 1, last)
  const passed = timePassingIn(all)
  const steps = all.filter(({ action }) => action.type !== 'tick')
  if (steps.length === 0) return tickText(passed)
  const nameOf = ({ action, sent }: TraceStep): string => {
    const { type, message, timer, label = timer, event } = Object(action)
    const name = messagesOf(trace).get(message)?.type ?? sent[0]?.type ?? label?.replace(/^\d/, 'after $&')
    return type === 'lose' ? l10n.t('lost {0}', name) : (name ?? event?.type ?? type)
  }
  const namesOf = (some: readonly TraceStep[]) => {
    const names = [...new Set(some.map(nameOf))]
    return names.toSpliced(maxNames, names.length, ...(names[maxNames] ? '…' : '')).join(', ')
  }
  const timers = Map.groupBy(
    steps.filter(({ action }) => action.type === 'timer'),
    ({ action }) => JSON.stringify(action),
  )
  const rounds = Math.max(...[...timers.values()].map(({ length }) => length))
  const alike = Map.groupBy(steps, (step) => [nameOf(step), step.action.type, actsOn(step.action)].join())
  const repeated = [...alike.values()].filter(({ length }) => length >= minRounds).flat()
  const others = steps.length - repeated.length
  const text =
    rounds >= minRounds && repeated.length > others
      ? l10n.t('{0} rounds of {1}', rounds, namesOf(repeated)) + (others > 0 ? ` + ${count(others)}` : '')
      : `${count(all.length)}: ${namesOf(steps)}`
  return passed > 0 ? `${text}, ${inMs(passed)}` : text
}
