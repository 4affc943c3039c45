/**
 * Changes to a protocol under which a search might end. None of them is advice until it has been tried. They make the
 * model smaller, but leave its network and its timing alone: a bug that needs a late message must stay.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Growing } from '../../common/wire/estimate.js'
import type { Hint } from '../../common/wire/hints.js'
import { keyText } from '../../common/wire/text/source.js'
import { type Change, type Condition, ValueBounds, withinOf } from '../../engine/search/growth/valueBounds.js'
import type { Model } from '../../engine/semantics/index.js'

/** Rises of a value, or firings of a timer: enough for a second leader, or for a retry that races with another. */
const rounds = 2

export interface SmallerModel extends Change {
  /** Does it cut runs short? Then it seldom decides a liveness property. */
  readonly cuts?: boolean | undefined
}

const fewMessages: Condition = { member: 'messages', test: '.length <= 5' }

export const noSleeps: SmallerModel = {
  fields: { timers: { sleep: { max: 0 } } },
  code: 'timers: { sleep: { max: 0 } }',
  cuts: true,
}

/**
 * Those that keep most of the question come first. A bound on rising values alone is left to `strategies/ladder`.
 *
 * @param model the one in whose tables the growth probe has left its steps
 */
export function changesFor(
  declared: Protocol,
  model: Model,
  copies: readonly string[],
  growing: readonly Growing[],
  hints: readonly Hint[],
): SmallerModel[] {
  const pilesUp = growing.some(({ unit }) => unit === 'messages')
  const conditions = new ValueBounds(model, copies, growing).conditions(rounds)
  const within = (...all: Condition[]) =>
    [withinOf(declared, all) ?? []].flat().map((each) => ({ ...each, cuts: true }))
  // With a timing, a budget for heartbeats would stop time before the first election.
  const timers = model.clock ? [] : recurringTimers(model, growing[0]?.endless?.with)
  const budgets = timers.length > 0 ? [budgetsFor(timers)] : []
  const bounded = growing.length > 0 ? [...within(...conditions), ...budgets] : []
  const fewerNodes = hints.flatMap((hint) =>
    hint.kind === 'nodes' ? setting(['nodes', hint.role, 'count'], Math.ceil(hint.count / 2)) : [],
  )
  return [
    ...(hints.some((hint) => hint.kind === 'loop' && hint.code) ? [noSleeps] : []),
    ...(pilesUp && !declared.within ? within(...conditions, fewMessages) : []),
    ...budgets,
    ...fewerNodes.map((fewer) => combined([fewer, ...bounded])),
  ]
}

const combined = (all: readonly SmallerModel[]): SmallerModel => ({
  fields: Object.assign({}, ...all.map(({ fields }) => fields)),
  code: all.map(({ code }) => code).join(', '),
  cuts: all.some(({ cuts }) => cuts),
})

function setting([key, ...rest]: readonly string[], value: number): Change {
  if (rest.length > 0) return nested(key, setting(rest, value))
  return { fields: { [key]: value }, code: `${key}: ${value}` }
}

const nested = (key: string, { fields, code }: Change): Change => ({
  fields: { [key]: fields },
  code: `${keyText(key)}: { ${code} }`,
})

const budgetsFor = (timers: readonly string[]): SmallerModel => ({
  ...nested('timers', combined(timers.map((name) => setting([name, 'max'], rounds)))),
  cuts: true,
})

/**
 * Names of the timers without a budget that set themselves again, also through other timers, and add states when they do.
 *
 * @param repeated name of an event or a timer that is known to repeat without end
 */
function recurringTimers({ localStates, mailboxes, timerBudgets }: Model, repeated: string | undefined): string[] {
  /** For each timer, those that its firing sets. */
  const sets = new Map<string, Set<string>>()
  const namesAt = (local: number) => localStates.all[local].timers.map(({ name }) => name)
  for (const { local, timer, step } of localStates.firings()) {
    const { name, outcome, held } = timer
    if (outcome || held !== undefined || timerBudgets.slots.has(timerBudgets.keyOf(name))) continue
    const addsStates = step.next !== local || (step.sent.length > 0 && mailboxes.discipline !== 'set')
    if (!sets.has(name)) sets.set(name, new Set())
    for (const later of addsStates ? namesAt(step.next) : [])
      if (later === name || !namesAt(local).includes(later)) sets.get(name)!.add(later)
  }
  const recurs = (name: string): boolean => {
    const reached = new Set(sets.get(name))
    for (const each of reached) for (const later of sets.get(each) ?? []) reached.add(later)
    return reached.has(name)
  }
  return [...sets.keys()].filter((name) => name === repeated || recurs(name)).sort()
}
