/** Finds a handler that tries again after a sleep. A run remembers all its rounds, so each makes new states. */
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import type { HistoryEntry, Recording } from '../../../protocols/model/roles/asyncRuntime.js'
import { noSleeps } from '../../audits/advice/smallerModels.js'
import type { Hint } from '../../common/wire/hints.js'
import type { LimitReport } from '../../common/wire/report.js'
import { shortened } from '../../common/wire/text/amounts.js'
import { isLimitOfSize } from '../../engine/checker/limits.js'
import type { Model } from '../../engine/semantics/index.js'

/** A run that has slept and made one call so often is probably in a loop. */
const min = { sleeps: 2, calls: 4 }
const maxArgumentChars = 16

export function withLoopHint(limits: readonly LimitReport[], model: Model): readonly LimitReport[] {
  const ended = limits.find(isLimitOfSize) ?? limits.at(-1)
  const hint = ended && loopIn(model)
  return limits.map((limit) => (hint && limit === ended ? { ...limit, hints: [hint] } : limit))
}

function loopIn(model: Model): Hint | undefined {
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
  if (history.filter((entry) => 'sleepMs' in entry).length < min.sleeps) return []
  const calls = history.flatMap((entry) => {
    if (!('method' in entry)) return []
    const [first] = entry.args
    const shown = typeof first === 'string' && !first.includes('`') ? [shortened(first, maxArgumentChars)] : []
    return `${entry.service}.${entry.method}(${[...shown, ...(entry.args.length > shown.length ? ['…'] : [])].join(', ')})`
  })
  return [...Map.groupBy(calls, (call) => call)].flatMap(([call, { length }]) => (length >= min.calls ? call : []))
}
