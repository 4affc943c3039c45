/** Changes to a protocol under which a search might end. None of them is advice until it has been tried. */
import { type Machines, synchronous, type View } from '../../../protocols/model/index.js'
import { groupBy } from '../../common/wire/collections.js'
import type { Growing } from '../../common/wire/estimate.js'
import type { Hint } from '../../common/wire/hints.js'
import { keyText } from '../../common/wire/text/source.js'
import type { Model } from '../../engine/semantics/index.js'

/** Rises of a value, or firings of a timer: enough for a second leader, or for a retry that races with another. */
const rounds = 2
const maxInFlight = 5

export interface Change {
  /** The argument of `with`, and its source text without the braces. */
  readonly fields: object
  readonly code: string
  /** Does it cut runs short? Then it seldom decides a liveness property. */
  readonly cuts?: boolean | undefined
}

/** A part of a `within`, which reads one member of the state. */
interface Condition {
  readonly member: string
  readonly code: string
  test(state: View<Machines>): boolean
}

const fewMessages: Condition = {
  member: 'messages',
  code: `messages.length <= ${maxInFlight}`,
  test: ({ messages }) => messages.length <= maxInFlight,
}

const instantMessages: Change = {
  fields: { timing: synchronous({ delta: 0 }) },
  code: 'timing: synchronous({ delta: 0 })',
}

export const noSleeps: Change = {
  fields: { timers: { sleep: { max: 0 } } },
  code: 'timers: { sleep: { max: 0 } }',
  cuts: true,
}

/** Those that keep most of the question come first. */
export function changesFor(model: Model, growing: readonly Growing[], hints: readonly Hint[]): Change[] {
  const pilesUp = growing.some(({ unit }) => unit === 'messages')
  const maySetHelp = pilesUp && growing.length === 1 && hints.some(({ kind }) => kind === 'setNetwork')
  // A second `within` would replace the author's.
  const within = (all: readonly Condition[]) => (model.protocol.within || all.length === 0 ? [] : [withinOf(all)])
  const conditions = conditionsOn(model, growing)
  const values = within(conditions)
  // With a timing, a budget for heartbeats would stop time before the first election.
  const timers = model.clock ? [] : recurringTimers(model, growing[0]?.endless?.with)
  const budgets = timers.length > 0 ? [budgetsFor(timers)] : []
  const fewerNodes = hints.flatMap((hint) =>
    hint.kind === 'nodes' ? setting(['nodes', hint.role, 'count'], Math.ceil(hint.count / 2)) : [],
  )
  const combinations = [
    hints.some((hint) => hint.kind === 'loop' && hint.code) ? [noSleeps] : [],
    values,
    maySetHelp ? [setting(['network', 'duplication'], 'unbounded')] : [],
    pilesUp ? within([...conditions, fewMessages]) : [],
    timers.length > 0 && model.envelopes.all.length > 0 ? [instantMessages, ...values] : [],
    budgets,
    ...fewerNodes.map((fewer) => [fewer, ...(growing.length > 0 ? [...values, ...budgets] : [])]),
  ]
  return combinations.filter((all) => all.length > 0).map(combined)
}

const combined = (all: readonly Change[]): Change => ({
  fields: Object.assign({}, ...all.map(({ fields }) => fields)),
  code: all.map(({ code }) => code).join(', '),
  cuts: all.some(({ cuts }) => cuts),
})

function setting([key, ...rest]: readonly string[], value: string | number): Change {
  if (rest.length > 0) return nested(key, setting(rest, value))
  return { fields: { [key]: value }, code: `${key}: ${typeof value === 'string' ? `'${value}'` : value}` }
}

const nested = (key: string, { fields, code }: Change): Change => ({
  fields: { [key]: fields },
  code: `${keyText(key)}: { ${code} }`,
})

const budgetsFor = (timers: readonly string[]): Change => ({
  ...nested('timers', combined(timers.map((name) => setting([name, 'max'], rounds)))),
  cuts: true,
})

const withinOf = (all: readonly Condition[]): Change => ({
  fields: { within: (state: View<Machines>) => all.every(({ test }) => test(state)) },
  code: `within: ({ ${all.map(({ member }) => member).join(', ')} }) => ${all.map(({ code }) => code).join(' && ')}`,
  cuts: true,
})

/** For each role, a bound on the keys of its context that are growing numbers or collections. */
function conditionsOn({ localStates, nodes }: Model, growing: readonly Growing[]): Condition[] {
  const bounds = growing.flatMap(({ site }) => {
    if (!site || ![site.role, site.path].every((name) => /^[a-z_$][\w$]*$/i.test(name))) return []
    const { role, path: key } = site
    const first = localStates.all.find(({ node }) => nodes[node].role === role)?.context ?? {}
    const value = Reflect.get(first, key)
    const member = ['length', 'size'].find((name) => value?.[name] !== undefined)
    const sizeIn = (context: object): number => (member ? Reflect.get(context, key)[member] : Reflect.get(context, key))
    if (typeof sizeIn(first) !== 'number') return []
    const most = sizeIn(first) + rounds
    return { role, sizeIn, most, code: `context.${key}${member ? `.${member}` : ''} <= ${most}` }
  })
  return [...groupBy(bounds, ({ role }) => role)].map(([role, own]) => ({
    member: role,
    code: `${role}.every(({ context }) => ${own.map(({ code }) => code).join(' && ')})`,
    test: (state) => state[role].every(({ context }) => own.every(({ sizeIn, most }) => sizeIn(context) <= most)),
  }))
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
