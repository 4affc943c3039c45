/** Reason of a violated liveness property: what never comes true, and what repeats forever. */
import { actionKinds, actionTraits, kindsWithNode, type NameAbout } from '../../../common/report/actionKinds.js'
import { shortened } from '../../../common/util/amounts.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { KnownProperty } from '../../properties/index.js'
import { clausesOf } from './clauses.js'
import type { Predicate } from './deciding.js'
import { type Fact, isSameIn, keyOf, nodeIn, type StateView } from './facts.js'
import type { Reason, Story } from './story.js'
import { code, few, groupsOf, namesIn, placeKey } from './words.js'

type Liveness = Exclude<Extract<KnownProperty, { decidedBy: 'path' }>, { demand: 'possible' }>

/** Is this a value on which `settles` may settle? */
export const hasValue = (value: unknown): boolean => value !== undefined && value !== null && value !== false

/** What goes wrong forever, as the body of a sentence. @param loop number of the first state of the loop */
export function neverTrue(story: Story, property: Liveness, loop: number): Reason | undefined {
  if (property.kind === 'settles') return unsettled(story, property.value, loop)
  const { states } = story
  const at = states.findLastIndex((state) => !property.predicate(state as never))
  if (at < loop) return undefined
  const wrong = lasting(story, property.predicate, at, loop)
  if (!wrong || property.kind !== 'leadsTo') return wrong && withStart(wrong)
  const fulfilled = states.findLastIndex((state) => property.predicate(state as never))
  const asked = states.findIndex((state, index) => index > fulfilled && property.antecedent(state as never))
  const condition = asked < 0 ? undefined : story.why(property.antecedent, asked)
  const isSaid = condition && namesIn(condition.text)?.every((name) => wrong.text.includes(name))
  if (!condition || isSaid) return withStart(wrong)
  const when = asked === 0 ? 'at the start' : `after step ${asked}`
  const then =
    wrong.since === undefined ? 'again and again' : wrong.since > asked ? `from step ${wrong.since} on` : 'from then on'
  return {
    ...wrong,
    text: `${condition.text} ${when}, but ${then} ${wrong.text}`,
    facts: [...wrong.facts, ...condition.facts],
    steps: wrong.since !== undefined && wrong.since > asked ? [asked, wrong.since] : [asked],
  }
}

interface Lasting extends Reason {
  /** Index of the state from which the statement stays true; `undefined` if it is only true infinitely often. */
  readonly since: number | undefined
}

function withStart(why: Lasting): Reason {
  const { since, text } = why
  const start = since === undefined ? 'again and again, ' : since > 0 ? `from step ${since} on, ` : ''
  return { ...why, text: `${start}${text}`, steps: [since ?? 0] }
}

function lasting(story: Story, predicate: Predicate, at: number, loop: number): Lasting | undefined {
  const { states } = story
  const facts = story.decision(predicate, [at], states.slice(loop))?.facts
  if (!facts) return undefined
  const sinceOf = (isSame: (state: StateView) => boolean) => states.findLastIndex((state) => !isSame(state)) + 1
  const held = sinceOf((state) => facts.every((fact) => isSameIn(fact, state, states[at])))
  // "Never in X" is worded as "stays in Y", so find when the node entered Y, which may be later.
  const placeSince = ({ node }: Fact) =>
    sinceOf((state) => placeKey(nodeIn(state, node!)) === placeKey(nodeIn(states[at], node!)))
  const lacks = facts.filter((fact) => (fact.kind === 'matches' || fact.kind === 'hasTag') && !fact.valueIn(states[at]))
  const settled = lacks.map(placeSince).filter((state) => state <= loop)
  const since = held > loop ? undefined : Math.max(held, ...settled)
  const text = clausesOf(
    facts,
    since === undefined ? { tense: 'now', states: [states[at]] } : { tense: 'for ever', states: states.slice(since) },
  )
  if (!text) return undefined
  // Use the earlier start if the sentence would be the same from there.
  const isEarlier = since !== undefined && clausesOf(facts, { tense: 'for ever', states: states.slice(held) }) === text
  return { text, facts, state: at, since: isEarlier ? held : since }
}

const noValue = ' (`undefined`, `null` and `false` count as no value)'

function unsettled(story: Story, value: (state: never) => unknown, loop: number): Reason | undefined {
  const values = story.states.map((state, index) => (index < loop ? undefined : value(state as never)))
  const first = values.findIndex(hasValue)
  if (first < 0) {
    const none = lasting(story, (state: never) => hasValue(value(state)), story.last, loop)
    if (!none) return { text: `the property has no value${noValue}`, facts: [], state: story.last }
    return withStart({ ...none, text: `${none.text}${noValue}` })
  }
  const differs = (other: unknown, index: number) => index >= loop && keyOf(other) !== keyOf(values[first])
  const another = values.findIndex((other, index) => differs(other, index) && hasValue(other))
  const [one, other] = [first, another < 0 ? values.findIndex(differs) : another].map((at) =>
    at < 0 ? undefined : story.why((state: never) => keyOf(unlessThrown(() => value(state))) === keyOf(values[at]), at),
  )
  if (!one || !other) return undefined
  const text = `again and again, ${one.text}, and then ${other.text}${another < 0 ? noValue : ''}`
  return { ...one, text, facts: [...one.facts, ...other.facts] }
}

const maxStepChars = 90

/**
 * Sentence about the steps of a loop. If the loop has several steps, it names the faults and timers that keep the loop
 * going.
 */
export function repeatedText(story: Story, loop: number): string {
  const { trace, replayed } = story
  const actions = replayed.actions.slice(loop).filter((action) => action !== undefined)
  if (actions.length === 0) return story.haveRunsEnded ? 'All runs have ended.' : 'Nothing more has to happen.'
  const steps = trace.steps.slice(loop).filter(({ action }) => action.type !== 'tick')
  if (steps.length === 0) return 'Only time passes.'
  if (steps.length === 1) return `What repeats forever: ${shortened(steps[0].text, maxStepChars)}.`
  const names = (texts: readonly string[]) => [...new Set(texts)]
  const messages = (what: string, ...types: string[]) => {
    const all = names(
      actions.flatMap((each) => ('from' in each && types.includes(each.type) ? code(each.message.type) : [])),
    )
    return all.length > 0 ? [`${few(all)} ${all.length > 1 ? 'are' : 'is'} ${what}`] : []
  }
  const nodes = (type: NameAbout<'node'>) => {
    const ids = names(actions.flatMap((each) => (each.type === type && 'node' in each ? each.node : [])))
    return ids.length > 0 ? [`${few(ids)} ${ids.length > 1 ? type : actionKinds[type].words.verb}`] : []
  }
  const timers = steps.flatMap(({ action }) =>
    action.type === 'timer' && !action.isOutcome ? { ...action, timer: action.label ?? action.timer } : [],
  )
  const inputs = actions.flatMap((each) => (each.type === 'input' ? each : []))
  const parts = [
    ...kindsWithNode.filter((kind) => actionTraits(kind).isFault).flatMap(nodes),
    ...(actions.some(({ type }) => type === 'partition') ? ['the network splits'] : []),
    ...(actions.some(({ type }) => type === 'disconnect') ? ['a connection breaks'] : []),
    ...timersText(timers),
    ...names(steps.flatMap(({ action }) => (action.type === 'timer' && action.isOutcome ? code(action.timer) : []))),
    ...groupsOf(inputs, ({ event }) => event.type).map(([{ node, event }]) => `${node} gets ${code(event.type)}`),
    ...messages('lost', 'lose'),
    ...messages('delivered', 'deliver', 'duplicate'),
  ]
  if (parts.length === 0) return `The last ${actions.length} steps repeat forever.`
  return `What repeats forever: ${parts.slice(0, 3).join('; ')}.`
}

function timersText(timers: readonly { readonly node: string; readonly timer: string }[]): string[] {
  const [ids, names] = (['node', 'timer'] as const).map((key) => [...new Set(timers.map((each) => each[key]))])
  if (ids.length === 0) return []
  return [`${names.length > 1 ? 'timers fire' : `the timer ${code(names[0])} fires`} at ${few(ids)}`]
}
