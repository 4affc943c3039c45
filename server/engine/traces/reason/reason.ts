/** Gives a trace its reason: why the property has its value, in the words of the protocol or of its author. */

import { omit } from 'es-toolkit'
import { finished } from '../../../../protocols/model/results.js'
import { messagesOf } from '../../../common/report/trace/actions.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { listed, shortened } from '../../../common/util/amounts.js'
import { failedCallText } from '../../../common/wording/trace/awaits.js'
import { payloadLabels } from '../../../common/wording/trace/notes/payloads.js'
import { sentencesOf } from '../../../common/wording/trace/reason.js'
import { numberOf } from '../../../common/wording/trace/stepNumbers.js'
import { eventText, stateText, valueText } from '../../../common/wording/values.js'
import { pure } from '../../confinement/index.js'
import { baselineOf, hasOnlyExpiries, type KnownProperty } from '../../properties/index.js'
import { Causality, type Seen, watchObject } from '../../semantics/index.js'
import { decidedIn, instanceIn } from '../explain/replayed.js'
import { narratorOf } from '../narrator.js'
import { clausesOf } from './clauses.js'
import { apart, type Predicate } from './deciding.js'
import { nodeIn, placesIn } from './facts.js'
import { hasValue, neverTrue, repeatedText } from './forEver.js'
import { withJudged } from './judged.js'
import { spentInputText } from './spentInputs.js'
import { type Reason, Story } from './story.js'
import { unfairText } from './unfair.js'
import { code, differingIn, few, groupsOf, keyWithValue, placeKey, placeText } from './words.js'

/**
 * @param replayed the run, of which the trace may show only the end
 * @param failure sentences about a node that has stopped with an error; `undefined` if none has
 */
export function withReason(trace: Trace, replayed: Story['replayed'], failure: string | undefined): Trace {
  const property = decidedIn(replayed)
  if (!property) return trace
  const story = new Story(trace, replayed)
  const whole = replayed.model.protocol.properties[replayed.property]
  const { label, property: declared = whole } = whole.instances?.[instanceIn(replayed)] ?? {}
  const isAboutErrors = property.kind === 'noUnhandledError'
  const { loop } = trace
  const unfair =
    loop === undefined
      ? undefined
      : apart(() => unfairText(story, property, loop) ?? spentInputText(story, property, loop))
  // The advice on fairness already says what could still happen.
  const repeated = loop === undefined || (unfair && loop === story.last) ? '' : ` ${repeatedText(story, loop)}`
  const why = isAboutErrors ? undefined : apart(() => derived(story, property, repeated))
  // Properties without a predicate already have an informative text, so use its first sentence as a fallback.
  const caption = property.judges === undefined ? sentencesOf(trace.text)[0] : undefined
  const own = why?.text ?? caption
  const withError = own && failure && `${sentencesOf(own)[0]} ${sentencesOf(failure)[0]}`
  const { reason: written, fault } = authored(story, property, declared.because, why?.state)
  const misreported = lastMisreported(trace)
  const more = [unfair, misreported?.text]
  const lead = withError ?? own ?? failure
  const plain = written ?? (lead && joined(lead, stuckText(trace), waitsText(replayed), ...more))
  const reason = label ? naming(label, plain ?? sentencesOf(trace.text)[0]) : plain
  const reasonSteps = written || !lead ? [] : [...(why?.steps ?? []), misreported?.step ?? 0].filter(Boolean)
  return {
    ...withJudged(trace, story, why?.facts ?? []),
    text: joined(trace.text, fault, ...(written || !lead ? more : [])),
    ...(reason && { reason }),
    ...(reasonSteps.length > 0 && { reasonSteps }),
  }
}

/** Says which instance of a `forEach` a reason is about, unless it begins with that node. */
const naming = (label: string, reason: string): string =>
  reason.startsWith(`${label} `) || reason.startsWith(`${label}'s `) ? reason : `For ${label}: ${reason}`

const joined = (...sentences: (string | undefined)[]): string => sentences.filter(Boolean).join(' ')

/** A sentence about the last message that never arrives, of those from or to a node that decides the verdict. */
function stuckText(trace: Trace): string | undefined {
  const decides = (id: string) => trace.cone?.nodes.includes(id) ?? true
  const message = [...messagesOf(trace).values()].findLast(
    ({ stuck, from, to }) => stuck && stuck !== 'queued' && (decides(from) || decides(to)),
  )
  if (!message) return undefined
  const { stuck, from, to } = message
  const what = `${code(payloadLabels(trace, message).at(-1)!)} from ${from}`
  if (stuck === 'refused') return `${to} does not accept ${what}.`
  return `${what} cannot reach ${to}, which is ${stuck === 'down' ? 'down' : 'cut off'}.`
}

/** Sentences about what waits inside the nodes in the last state. */
function waitsText({ model, states }: Story['replayed']): string {
  const { locals } = states.at(-1)!
  return joined(...model.nodes.flatMap((_, node) => narratorOf(model).waits?.(model, locals[node]) ?? []))
}

/** A sentence about the last call in the cone that takes effect although it fails. */
function lastMisreported(trace: Trace): { step: number; text: string } | undefined {
  const texts = trace.steps.flatMap(({ action, failedCalls = [], inCone }, index) =>
    failedCalls.flatMap((failed) => {
      if (inCone === false || !('node' in action) || (failed.effect !== 'earlier' && failed.effect !== 'later'))
        return []
      const call = failedCallText({ ...failed, call: code(failed.call) })
      return { step: index + 1, text: `In step ${numberOf(trace, index + 1)}, ${action.node}'s ${call}.` }
    }),
  )
  return texts.at(-1)
}

/** As {@link withReason}, for a deadline of a simulation. @param awaited what had to become true */
export function withDeadlineReason(trace: Trace, replayed: Story['replayed'], awaited: Predicate): Trace {
  const story = new Story(trace, replayed)
  const why = apart(() => overdue(story, awaited))
  return why ? { ...omit(withJudged(trace, story, why.facts), ['reasonSteps']), reason: why.text } : trace
}

/** The time limit that a simulated run has missed, and what is wrong in its last state. */
function overdue(story: Story, awaited: Predicate): Reason | undefined {
  const why = awaited(story.states[story.last] as never) ? undefined : story.why(awaited, story.last)
  return why && { ...why, text: `${sentencesOf(story.trace.text)[0]} At the end, ${why.text}.` }
}

/** The step that puts the goal of `alwaysPossible` out of reach, and what is wrong after it. */
function trapped(story: Story, goal: Predicate): Reason {
  const { text, steps } = story.trace
  const step = steps.length > 0 ? `: ${shortened(steps.at(-1)!.text, maxStepChars)}` : ''
  const why = story.why(goal, story.last)
  const lead = `${sentencesOf(text)[0].slice(0, -1)}${step}.`
  return { facts: [], ...why, text: why ? `${lead} In that state, ${why.text}.` : lead }
}

/**
 * The reason as whole sentences; `undefined` if nothing is known beyond the text of the trace.
 * @param repeated sentence about the loop, after a space
 */
function derived(story: Story, property: KnownProperty, repeated: string): Reason | undefined {
  const { trace, states, last } = story
  const { loop } = trace
  const said = (why: Reason | undefined, before = '', after = '') =>
    why && { ...why, text: `${story.sentence(`${before}${why.text}`)}${after}` }
  if (property.kind === 'monitor') {
    const text = monitorText(story)
    const found = story.replayed.model.observers.of(trace.property, story.replayed.states[last].locals)
    const own = found?.observer.violation(found.state)
    return text ? said({ text, facts: [] }, '', repeated) : own ? { text: own, facts: [] } : undefined
  }
  if ('states' in property) return { text: trace.text, facts: [] }
  if (property.demand === 'possible') return trapped(story, property.predicate)
  if (property.decidedBy === 'path') {
    if (loop !== undefined) return said(neverTrue(story, property, loop), '', repeated)
    return overdue(story, property.kind === 'settles' ? (state) => hasValue(property.value(state)) : property.predicate)
  }
  if (property.kind === 'causally') {
    const pair = brokenPair(story)?.map(({ from, ...event }) => `${from} emits ${code(eventText(event))}`)
    return pair && said({ text: `${pair[0]}, which happens before ${pair[1]}`, facts: [] })
  }
  if (property.kind === 'step') return said(lastStep(story, property.predicate), 'in the last step, ')
  const { model, states: vectors } = story.replayed
  const isAlive = property.kind === 'quiescent' && hasOnlyExpiries(model, vectors[last].locals)
  const end =
    property.kind === 'quiescent' && story.haveRunsEnded ? 'all runs have ended: ' : 'nothing more can happen: '
  const stuck = isAlive ? 'before the keys expire, ' : end
  if (property.kind === 'noDeadlock') return said({ text: waitingText(story), facts: [] }, stuck)
  if (property.judges !== 'states' || Boolean(property.predicate(states[last] as never)) !== property.decisive) {
    return undefined
  }
  const baseline = baselineOf([property])
  if (baseline) return { text: baseline.explain(property, states[last]), facts: [] }
  return said(story.why(property.predicate, last), property.kind === 'quiescent' ? stuck : '')
}

/** The two observations that violate a `causally` property. */
function brokenPair({ replayed: { model, property, states }, last }: Story): readonly Seen[] | undefined {
  const found = model.observers.of(property, states[last].locals)
  return found?.observer instanceof Causality ? found.observer.brokenBy(found.state) : undefined
}

const maxStepChars = 100

function lastStep(story: Story, predicate: Extract<KnownProperty, { kind: 'step' }>['predicate']): Reason | undefined {
  const { trace, replayed, states, last } = story
  if (last === 0) return undefined
  let isActionRead = false
  const action = watchObject(replayed.actions[last - 1]!, () => {
    isActionRead = true
  })
  const judge = (before: never, after: never) => predicate(before, after, action)
  if (judge(states[last - 1] as never, states[last] as never)) return undefined
  const step = isActionRead ? shortened(trace.steps.at(-1)!.text, maxStepChars) : ''
  const facts = story.decision(judge, [last - 1, last])?.facts ?? []
  const text = [step, clausesOf(facts, { tense: 'step', states: states.slice(-2) })].filter(Boolean).join(', and ')
  return text ? { text, facts } : undefined
}

const maxGroups = 4

/** Says in which state each node waits. */
function waitingText({ states, last }: Story): string {
  const places = placesIn(states[last])
  const nodes = places.map((place) => nodeIn(states[last], place))
  const roleOf = (id: string) => places.find((place) => place.id === id)!.role
  const waiting = nodes.filter(({ status }) => status !== 'done')
  if (waiting.length === 0) return 'every node has finished'
  const clauses = groupsOf(waiting, (node) => `${node.status} ${placeKey(node)}`).map((group) => {
    const peers = nodes.filter(({ id }) => roleOf(id) === roleOf(group[0].id))
    const [place, isOne] = [placeText(group[0], differingIn(peers)), group.length === 1]
    const ids = few(group.map(({ id }) => id))
    if (group[0].status === 'error') return `${ids} ${isOne ? 'has' : 'have'} failed`
    if (!group[0].up) return `${ids} ${isOne ? 'is' : 'are'} ${place}`
    return `${ids} ${isOne ? 'waits' : 'wait'}${place === 'up' ? '' : ` in ${place}`}`
  })
  return [...clauses.slice(0, maxGroups), ...(clauses.length > maxGroups ? ['and so on'] : [])].join('; ')
}

/**
 * The sentence of the option `because`, or a sentence that says why there is none.
 *
 * @param state number of the state that the derived reason is about
 */
function authored(
  story: Story,
  { judges }: KnownProperty,
  because: KnownProperty['because'],
  state = story.last,
): { reason?: string; fault?: string } {
  const { states, replayed, last } = story
  if (because === undefined) return {}
  const given = (): readonly unknown[] => {
    if (judges === 'steps') return [states[last - 1], states[last], replayed.actions[last - 1]]
    return brokenPair(story) ?? [states[state]]
  }
  try {
    const reason: unknown =
      typeof because === 'string' ? because : pure(() => finished(because(...(given() as never[]))))
    if (typeof reason === 'string' && reason.trim()) return { reason: reason.trim() }
    return { fault: `Its option \`because\` returned ${shortened(valueText(reason), 40)} instead of a sentence.` }
  } catch (error) {
    const message = error instanceof Error ? error.message : valueText(error)
    return { fault: `Its option \`because\` failed: ${message.replace(/\.$/, '')}.` }
  }
}

/**
 * Reason of a violated `monitor`: what the nodes emitted, and where this took the monitor.
 * Describes a monitor's violation as a clause; `undefined` if the monitor supplies its own text or never changed state.
 */
function monitorText({ trace, replayed, last }: Story): string | undefined {
  const { model, states, property, observed } = replayed
  const monitors = states.map(({ locals }) => model.observers.of(property, locals))
  const shown = monitors.map((found) => found?.observer.shown?.(found.state))
  const places = shown.map((each) => code(stateText(each?.value ?? {})))
  const emitted = (step: number) => {
    const own = observed.filter((each) => each.step === step)
    const events = own.map(({ event }) => code(eventText(event)))
    return own.length > 0 && step > 0 ? `${model.nodes[own[0].node].id} emits ${few(events)}` : undefined
  }
  const movedBefore = (state: number) =>
    monitors.findLastIndex((found, index) => index > 0 && index < state && found?.state !== monitors[index - 1]?.state)
  const entered = places.findLastIndex((place) => place !== places[last]) + 1
  // The context says what the monitor waits for.
  const ids = model.nodes.map(({ id }) => id)
  const values = Object.entries(shown[last]?.context ?? {}).map(([key, value]) => keyWithValue(key, value, ids))
  const holding = values.length > 0 ? `, with ${listed(values)}` : ''
  if (trace.loop !== undefined) {
    if (entered > trace.loop) return `the monitor loops forever, in states that are all tagged \`pending\`${holding}`
    const cause = emitted(entered)
    return `${cause ? `${cause}, and from then on ` : ''}the monitor waits forever in ${places[last]}${holding}`
  }
  const cause = emitted(entered)
  const end = monitors[last]
  if (end && !end.observer.violation(end.state))
    return holding && `${sentencesOf(trace.text)[0]} At the end, the monitor is in ${places[last]}${holding}`
  if (!cause || !end?.observer.violation(end.state) || end.observer.hasOwnText?.(end.state)) return undefined
  const earlier = emitted(movedBefore(entered))
  const move = `takes the monitor from ${places[entered - 1]} to ${places[last]}`
  return earlier ? `${earlier}, and then ${cause}, which ${move}` : `${cause}, which ${move}`
}
