/** Says what the folded steps of an abridged trace consist of. */

import { messagesOf } from '../../report/trace/actions.js'
import type { Trace, TraceStep } from '../../report/trace/trace.js'
import { moment } from '../../util/amounts.js'
import { sumOf } from '../../util/collections.js'
import { l10n } from '../../util/l10n.js'

/** A timer that runs out so often at one node makes rounds. */
const minRounds = 2
const maxNames = 3

/** "80 rounds of ping, 8 s", or "9 steps: lookup, found". Steps are numbered from 1. */
export function foldText(trace: Trace, first: number, last: number): string {
  const count = (steps: number) => l10n.count(steps, 'step')
  if (!trace.shown) return l10n.t('{0} not shown', count(last - first + 1))
  const all = trace.steps.slice(first - 1, last)
  const passed = sumOf(all, ({ action }) => (action.type === 'tick' ? action.milliseconds : 0))
  const steps = all.filter(({ action }) => action.type !== 'tick')
  if (steps.length === 0) return l10n.t('Time passes: {0} ms', passed)
  const nameOf = ({ action, sent }: TraceStep): string =>
    'message' in action
      ? messagesOf(trace).get(action.message)!.type
      : (sent[0]?.type ?? Object(action).timer?.replace(/^\d/, 'after $&') ?? Object(action).event?.type ?? action.type)
  const byName = [...Map.groupBy(steps, nameOf)]
  const timers = Map.groupBy(
    steps.filter(({ action }) => action.type === 'timer'),
    ({ action }) => JSON.stringify(action),
  )
  const [rounds = []] = [...timers.values()].sort((a, b) => b.length - a.length)
  const others = byName.filter(([, { length }]) => length < minRounds).length
  const names = byName.map(([name]) => name)
  const repeated = rounds.length >= minRounds && l10n.t('{0} rounds of {1}', rounds.length, nameOf(rounds[0]))
  const text = repeated
    ? `${repeated}${others > 0 ? ` + ${count(others)}` : ''}`
    : `${count(all.length)}: ${[...names.slice(0, maxNames), ...(names.length > maxNames ? ['…'] : [])].join(', ')}`
  return passed > 0 ? `${text}, ${moment(passed)}` : text
}
