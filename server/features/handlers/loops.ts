/** Finds a handler that tries again after a sleep. A run remembers all its rounds, so each makes new states. */
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import type { HistoryEntry, Recording } from '../../../protocols/model/roles/asyncRuntime.js'
import type { Hint } from '../../common/report/hints.js'
import type { CheckReport, LimitReport } from '../../common/report/report.js'
import { withHints } from '../../common/report/withHints.js'
import { shortened } from '../../common/util/amounts.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { hasVacuousProperty, trialHint, trialOf } from '../../engine/checker/attempts/trialRuns.js'
import { isResourceLimit } from '../../engine/checker/limits.js'
import { baselineOf, declaredNames } from '../../engine/properties/index.js'
import { graceAfter } from '../../engine/search/index.js'
import type { Model } from '../../engine/semantics/index.js'

/** A run that has slept and made one call so often is probably in a loop. */
const min = { sleeps: 2, calls: 4 }
const maxArgumentChars = 16

const noSleeps = { fields: { timers: { sleep: { max: 0 } } }, code: 'timers: { sleep: { max: 0 } }' }
/** The portions of work for a trial without sleeps. */
const maxPortions = 32

/** Advises a model without sleeps, if its check ends soon. A faulty version might hold there too, so a fix gets none. */
export async function tryWithoutSleeps(report: CheckReport, attempt: Attempt): Promise<CheckReport> {
  const { declared, options, thresholds, earlier } = attempt
  const isLoop = report.limits.some(({ hints }) => hints?.some((hint) => hint.kind === 'loop' && hint.code))
  if (!isLoop || earlier || options.from || baselineOf(declared.properties)) return report
  const names = declaredNames(declared).filter((name) => report.properties[name]?.verdict === 'unknown')
  const seconds = options.seconds && graceAfter(options.seconds)
  const turns = trialOf(attempt, declared.with(noSleeps.fields), names, { seconds })
  while (!turns.hasEnded && turns.work < maxPortions * thresholds.portion) await turns.runTurn()
  const trial = turns.report
  await turns.stop()
  if (!trial || hasVacuousProperty(trial, attempt)) return report
  return withHints(report, (name) => [trialHint(trial, name, noSleeps.code) ?? []].flat())
}

export function withLoopHint(limits: readonly LimitReport[], model: Model): readonly LimitReport[] {
  const ended = limits.find(isResourceLimit) ?? limits.at(-1)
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
