/**
 * Names a step that a counterexample of liveness starves, and the fairness that would force it. Almost any fairness
 * rules out the very same steps, but leaves a run that only takes a detour. So the advice is tried before it is given.
 */
import { mapValues } from 'es-toolkit'
import { overridden } from '../../../../protocols/model/fairness.js'
import type { Fairness, FairnessLevel, Protocol } from '../../../../protocols/model/index.js'
import { listed } from '../../../common/util/amounts.js'
import { getOrMake } from '../../../common/util/collections.js'
import { eventText } from '../../../common/wording/values.js'
import { fairnessFor, type KnownProperty } from '../../properties/index.js'
import { type FairKind, FairLabels } from '../../search/index.js'
import { ActionKind, actionOf, indexIn, type Model } from '../../semantics/index.js'
import { isAboutPaths } from '../explain/forbiddenAmong.js'
import { KnownSteps, type Loop, type LoopStep, outlookFrom } from './outlook.js'
import type { Story } from './story.js'
import { noteUntriedFairness } from './untriedFairness.js'
import { code } from './words.js'

/** What fairness can be declared for. `payloads` stands for the inputs of one type, each by itself. */
interface Subject {
  readonly kind: FairKind | 'payloads'
  /** Type of the event, or name of the timer. */
  readonly name?: string
}

interface Possible extends Subject {
  /** Such as "desk1 could get the input `ask`". */
  readonly text: string
}

/** A starved step, with the weakest fairness that forces it. */
interface Advice extends Possible {
  readonly level: 'weak' | 'strong'
}

/** Those that most often make the difference come first. */
const kinds: readonly Subject['kind'][] = ['restarts', 'heals', 'deliveries', 'timers', 'inputs', 'payloads']
const maxTrials = 16

const isAlike = (one: Subject, other: Subject): boolean => one.kind === other.kind && one.name === other.name

/** A sentence; `undefined` if no fairness is known to remove the run. */
export function unfairText({ trace, replayed }: Story, property: KnownProperty, start: number): string | undefined {
  if (!isAboutPaths(property)) return undefined
  const { model, coded } = replayed
  const states = replayed.states.slice(start).map(({ locals, network }) => ({ configuration: locals, network }))
  const loop = { states, moves: coded.slice(start).map((action, index) => ({ from: states[index], action })) }
  const declared = new FairLabels(model, fairnessFor(model.protocol, property))
  const steps = new KnownSteps(model)
  const starved = starvedIn(loop, steps, declared)

  // Breadth-first, so that no advice has a needless part. A loop that remains says what else to try.
  const trials = new Map<string, readonly Advice[]>()
  const propose = (all: readonly Advice[]) => getOrMake(trials, all.map(optionText).sort().join(), () => all)
  for (const advice of starved) propose([advice])
  let count = 0
  for (const tried of trials.values()) {
    if (++count > maxTrials) break
    const labels = tried.reduce(withAdvice, declared)
    const { loop: remaining, isComplete, way } = outlookFrom(loop, steps, labels, replayed.property, property)
    const onWay = way.flatMap((move) => possibleIn(model, move))
    if (remaining) {
      for (const more of starvedIn(remaining, steps, labels)) propose(including(tried, more))
    } else if (isComplete || tried.every((advice) => onWay.some((step) => isAlike(step, advice)))) {
      // Too many states may lie ahead to rule out every loop. Then the advice must at least open the way to the goal.
      const [first, ...others] = tried
      const helping = starved.find((step) => isAlike(step, first) && onWay.some(({ text }) => text === step.text))
      const also = others.length > 0 ? ` It also takes ${listed(others.map(optionText))}.` : ''
      const step = (helping ?? first).text
      const text = `${step}, but only ${optionText(first)} says that this must happen.${also}`
      const apply = (protocol: Protocol) => tried.reduce(advisedProtocol, protocol)
      if (!isComplete) noteUntriedFairness(trace, { text, plainText: `${step}, but that need not happen.`, apply })
      return text
    }
  }
  return undefined
}

const including = (all: readonly Advice[], more: Advice): Advice[] =>
  all.some((each) => isAlike(each, more))
    ? all.map((each) => (isAlike(each, more) ? { ...each, level: more.level } : each))
    : [...all, more]

const advisedFairness = (fairness: Fairness, { kind, name, level }: Advice): Fairness =>
  kind === 'payloads' ? fairness : overridden(fairness, { [kind]: name === undefined ? level : { [name]: level } })

/** The fairness of one input. @param type that of its event */
const advisedLevel = <Own>(own: Own, type: string, { kind, name, level }: Advice) =>
  kind === 'payloads' && type === name && own !== 'strong' ? level : own

function withAdvice({ model, fairness, inputLevels }: FairLabels, advice: Advice): FairLabels {
  const levels = inputLevels.map((own, input) => advisedLevel(own, model.inputs[input].event.type, advice))
  return new FairLabels(model, advisedFairness(fairness, advice), levels)
}

const advisedProtocol = (protocol: Protocol, advice: Advice): Protocol => ({
  ...protocol,
  fairness: advisedFairness(protocol.fairness, advice),
  inputs: mapValues(protocol.inputs, (inputs) =>
    inputs.map((input) => {
      const fairness = advisedLevel(input.fairness, input.event.type, advice)
      return fairness ? { ...input, fairness } : input
    }),
  ),
})

/** The steps that are possible in a loop, but that it never takes, unless they are as fair as they can be. */
function starvedIn({ states, moves }: Loop, steps: KnownSteps, labels: FairLabels): Advice[] {
  const { model } = labels
  const taken = new Set(moves.flatMap((move) => possibleIn(model, move)).map(({ text }) => text))
  const found = new Map<string, { step: Possible; own: FairnessLevel; states: Set<unknown> }>()
  for (const from of states) {
    for (const { action } of steps.from(from)) {
      for (const step of possibleIn(model, { from, action }).filter(({ text }) => !taken.has(text))) {
        const { kind, name } = step
        const own = kind === 'payloads' ? labels.inputLevels[indexIn(action.b)] : labels.declaredFor(kind, name)
        getOrMake(found, step.text, () => ({ step, own, states: new Set() })).states.add(from)
      }
    }
  }
  return [...found.values()]
    .flatMap(({ step, own, states: enabling }): Advice[] => {
      // For timers, strong fairness is the same as weak.
      if (step.kind === 'timers') return own === 'none' ? [{ ...step, level: 'weak' }] : []
      const isSteady = own === 'none' && enabling.size === states.length
      return own === 'strong' ? [] : [{ ...step, level: isSteady ? 'weak' : 'strong' }]
    })
    .sort((one, other) => kinds.indexOf(one.kind) - kinds.indexOf(other.kind) || (one.text < other.text ? -1 : 1))
}

/** The ways in which fairness can name a step. */
function possibleIn(model: Model, { from, action: coded }: LoopStep): Possible[] {
  const { kind, a, b } = coded
  // Fairness knows neither an optional delivery nor the outcomes that a promise need not have.
  if (kind === ActionKind.deliver && model.mailboxes.isOptional(from.network[model.envelopes.all[a].to], indexIn(b)))
    return []
  if (kind === ActionKind.timer && model.localStates.all[from.configuration[a]].timers[indexIn(b)].outcome) return []
  const action = actionOf(model, coded, from.configuration[a])
  switch (action.type) {
    case 'deliver': {
      const { type } = action.message
      return [{ text: `${action.node} could receive ${code(type)}`, kind: 'deliveries', name: type }]
    }
    case 'timer':
      return [
        { text: `The timer ${code(action.timer)} of ${action.node} could fire`, kind: 'timers', name: action.timer },
      ]
    case 'input': {
      const { node, event } = action
      const possible = (kind: Subject['kind'], what: string) => ({
        text: `${node} could get the input ${code(what)}`,
        kind,
        name: event.type,
      })
      const hasPayload = Object.keys(event).length > 1
      return [possible('inputs', event.type), ...(hasPayload ? [possible('payloads', eventText(event))] : [])]
    }
    case 'restart':
      return [{ text: `${action.node} could restart`, kind: 'restarts' }]
    case 'heal':
      return [{ text: 'The network could heal', kind: 'heals' }]
    default:
      return []
  }
}

function optionText({ kind, name, level }: Advice): string {
  if (kind === 'payloads') return `\`fairness: '${level}'\` on each ${code(name!)} in \`inputs\``
  const key = name !== undefined && (/^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name))
  return `\`fairness: { ${kind}: ${key ? `{ ${key}: '${level}' }` : `'${level}'`} }\``
}
