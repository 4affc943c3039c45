/**
 * Changes to a protocol under which a search might end. None of them is advice until it has been tried. They make the
 * model smaller, but leave its network and its timing alone: a bug that needs a late message must stay.
 */
import { compileFunction } from 'node:vm'
import type { Protocol } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/wire/errors.js'
import type { Growing } from '../../common/wire/estimate.js'
import { baseName, type Hint } from '../../common/wire/hints.js'
import { keyText } from '../../common/wire/text/source.js'
import type { Rises } from '../../engine/search/index.js'
import type { Model } from '../../engine/semantics/index.js'
import { type Condition, ValueBounds } from './valueBounds.js'

/** Rises of a value, or firings of a timer: enough for a second leader, or for a retry that races with another. */
const rounds = 2
/** The numbers of rises that are tried in turn. With terms, each further one multiplies the states. */
const risesToTry = [1, 2, 3, 4, 5, 7, 10, 20, 50, 100]

export interface Change {
  /** The argument of `with`, and its source text without the braces. */
  readonly fields: object
  readonly code: string
  /** Does it cut runs short? Then it seldom decides a liveness property. */
  readonly cuts?: boolean | undefined
}

/** Changes that give ever larger models. */
export type Series = readonly Change[]

const fewMessages: Condition = { member: 'messages', test: '.length <= 5' }

export const noSleeps: Change = {
  fields: { timers: { sleep: { max: 0 } } },
  code: 'timers: { sleep: { max: 0 } }',
  cuts: true,
}

/** What random runs have seen grow, and the model in whose tables they have left their steps. */
export interface Surveyed extends Pick<Rises, 'growing' | 'copies'> {
  readonly model: Model | undefined
}

/** A bound on the others also bounds the copies. */
export function withoutCopies({ copies }: Surveyed, growing: readonly Growing[]): readonly Growing[] {
  const others = growing.filter(({ of }) => !copies.includes(of))
  return others.some(({ unit }) => unit === 'value') ? others : growing
}

/** Those that keep most of the question come first. */
export function changesFor(
  declared: Protocol,
  surveyed: Surveyed,
  growing: readonly Growing[],
  hints: readonly Hint[],
): Series[] {
  const { model, copies } = surveyed
  if (!model) return []
  const pilesUp = growing.some(({ unit }) => unit === 'messages')
  const own = new ValueBounds(model, copies, withoutCopies(surveyed, growing))
  const all = new ValueBounds(model, copies, growing)
  const rising = (bounds: ValueBounds, ...more: Condition[]): Series =>
    (bounds.size === 0 ? [0] : bounds.differAtStart ? [0, ...risesToTry] : risesToTry).flatMap((rises) =>
      withinOf(declared, [...bounds.conditions(rises), ...more]),
    )
  // With a timing, a budget for heartbeats would stop time before the first election.
  const timers = model.clock ? [] : recurringTimers(model, growing[0]?.endless?.with)
  const budgets = timers.length > 0 ? [budgetsFor(timers)] : []
  const bounded = growing.length > 0 ? [...withinOf(declared, own.conditions(rounds)), ...budgets] : []
  const fewerNodes = hints.flatMap((hint) =>
    hint.kind === 'nodes' ? setting(['nodes', hint.role, 'count'], Math.ceil(hint.count / 2)) : [],
  )
  return [
    hints.some((hint) => hint.kind === 'loop' && hint.code) ? [noSleeps] : [],
    rising(own),
    all.size > own.size ? rising(all) : [],
    pilesUp && !declared.within ? rising(own, fewMessages) : [],
    budgets,
    ...fewerNodes.map((fewer) => [combined([fewer, ...bounded])]),
  ].filter((series) => series.length > 0)
}

const combined = (all: readonly Change[]): Change => ({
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

const budgetsFor = (timers: readonly string[]): Change => ({
  ...nested('timers', combined(timers.map((name) => setting([name, 'max'], rounds)))),
  cuts: true,
})

/** A `within` that keeps the author's. The trial runs the very code that is advised. */
function withinOf(declared: Protocol, all: readonly Condition[]): Change[] {
  if (all.length === 0) return []
  const tests = (owner: string) => all.map(({ member, test }) => `${owner}${member}${test}`).join(' && ')
  const source = (nonNull: string) =>
    declared.within
      ? `(state) => ${baseName}.within${nonNull}(state) && ${tests('state.')}`
      : `({ ${all.map(({ member }) => member).join(', ')} }) => ${tests('')}`
  // The name of a role may be a reserved word.
  const within = unlessThrown(() => compileFunction(`return ${source('')}`, [baseName])(declared))
  return within ? [{ fields: { within }, code: `within: ${source('!')}`, cuts: true }] : []
}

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
