/** Finds a handler that tries again after a sleep. A run remembers all its rounds, so each makes new states. */
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import type { HistoryEntry, Recording } from '../../../protocols/model/roles/asyncRuntime.js'
import { groupBy } from '../../common/wire/collections.js'
import type { Hint } from '../../common/wire/hints.js'
import { shortened } from '../../common/wire/text/amounts.js'
import type { Search } from '../../engine/search/index.js'
import { noSleeps } from '../../audits/advice/smallerModels.js'

/** A run that has slept and made one call so often is probably in a loop. */
const least = { sleeps: 2, calls: 4 }
const maxArgumentChars = 16

export function handlerLoop({ search: { model } }: { readonly search: Search }): Hint | undefined {
  const { protocol, nodes, localStates, timerBudgets } = model
  // With a timing, a budget for sleeps would stop time.
  const mayBound = !model.clock && !timerBudgets.slots.has(timerBudgets.keyOf('sleep'))
  const bound = mayBound && { code: `.with({ ${noSleeps.code} })` }
  const loops = new Map<string, Hint>()
  for (const { node, context } of localStates.all) {
    const { role } = nodes[node]
    if (!asyncTraitsOf(protocol.nodes[role].machine)?.handler) continue
    const { runs = [] } = context as { readonly runs?: readonly Recording[] }
    for (const call of runs.flatMap(({ history }) => repeatedCalls(history)))
      loops.set(`${role} ${call}`, { kind: 'loop', role, call, ...bound })
  }
  // The order of local states depends on the threads.
  return loops.get([...loops.keys()].sort()[0])
}

function repeatedCalls(history: readonly HistoryEntry[]): string[] {
  if (history.filter((entry) => 'sleepMs' in entry).length < least.sleeps) return []
  const calls = history.flatMap((entry) => {
    if (!('method' in entry)) return []
    const [first] = entry.args
    const shown = typeof first === 'string' && !first.includes('`') ? [shortened(first, maxArgumentChars)] : []
    return `${entry.service}.${entry.method}(${[...shown, ...(entry.args.length > shown.length ? ['…'] : [])].join(', ')})`
  })
  return [...groupBy(calls, (call) => call)].flatMap(([call, { length }]) => (length >= least.calls ? call : []))
}
