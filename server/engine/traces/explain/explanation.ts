/**
 * Explains a trace: the values of the property's sub-expressions in each of its states, and why the
 * property has its value at the end.
 */

import { isDeepStrictEqual } from 'node:util'
import type { Property } from '../../../../protocols/model/index.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { ExplainedExpression, ExplainedValue, Explanation } from '../../../common/report/trace/explanation.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { listed, shortened } from '../../../common/util/amounts.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { KnownProperty } from '../../properties/index.js'
import { Causality, Views } from '../../semantics/index.js'
import { Because, maxQuotedChars } from './because.js'
import { type AnyFunction, functionsOf } from './propertyFunctions.js'
import { type Frame, Recording, shownValue } from './recording.js'
import { decidedIn, type Replayed } from './replayed.js'

/**
 * A function of the property, and its recorded run in each state; `undefined` for a state in which
 * the function is not evaluated.
 */
interface Judged {
  readonly role: ExplainedExpression['role']
  readonly recording: Recording
  readonly because: Because
  readonly frames: readonly (Frame | undefined)[]
}

/** @returns `undefined` if the property has no function */
export function explanationOf(trace: Trace, replayed: Replayed): Explanation | undefined {
  const property = decidedIn(replayed)!
  const functions = functionsOf(property)
  if (functions.length === 0) return undefined
  const judged = judgedAlong(property, replayed)
  if (judged.length < functions.length) {
    const text = `The function of “${trace.property}” cannot be analysed, so its subexpressions are not shown.`
    return { text, state: trace.steps.length, expressions: [], unfollowed: [] }
  }
  const state = explainedState(trace, property, judged.at(-1)!)
  const text = sentence(trace, property, judged, state)
  const expressions = allExpressions(judged)
  const unfollowed = judged.flatMap(({ recording }) => [...recording.unfollowed].map(unfollowedText))
  return { text, state, expressions, unfollowed: [...new Set(unfollowed)] }
}

/**
 * Values of the sub-expressions of any property in each state of a run. Empty if its functions cannot be instrumented.
 */
export function partsAlong(name: string, replayed: Replayed): ExplainedExpression[] {
  const { model, states, actions, coded } = replayed
  const property = decidedIn(name === replayed.property ? replayed : { model, property: name, states, actions, coded })
  return property ? allExpressions(judgedAlong(property, replayed)) : []
}

function judgedAlong(property: Property<never>, replayed: Replayed): Judged[] {
  const judged: Judged[] = []
  const given = givenIn(property, replayed)
  for (const [role, predicate] of functionsOf(property)) {
    const isImplied = 'implication' in property && property.implication && role === 'consequent'
    const condition = isImplied ? judged.at(0) : undefined
    const found = judge(role, predicate, given, replayed.states.length, condition)
    if (found) judged.push(found)
  }
  return judged
}

function allExpressions(judged: readonly Judged[]): ExplainedExpression[] {
  const expressions: ExplainedExpression[] = []
  for (const each of judged) expressions.push(...expressionsOf(each, expressions.length))
  return expressions
}

const unfollowedText = (call: string): string =>
  `“${call}” calls a function that cannot be analysed, so its subexpressions are not shown.`

/** Arguments of a property's functions in a state; `undefined` if they are not evaluated there. */
type Given = (state: number) => readonly unknown[] | undefined

function givenIn(property: Property<never>, { model, states, actions, property: name }: Replayed): Given {
  const views = new Views(model)
  const view = (state: number) => views.of(states[state].locals, states[state].network)
  switch (traitsOf(property.kind).judges) {
    case 'pairs':
      return (state) => {
        const { observer, state: known } = model.observers.of(name, states[state].locals) ?? {}
        return observer instanceof Causality ? observer.brokenBy(known!) : undefined
      }
    case 'steps':
      return (state) => actions[state - 1] && [view(state - 1), view(state), actions[state - 1]]
    default:
      return (state) => [view(state)]
  }
}

/**
 * @param condition the recording of `p`, when `predicate` is the `q` of `always(p, q)`. Where `p` is false, `q` is not
 *   part of the property and may throw.
 * @returns `undefined` if the function has no instrumented copy, or if the copy and the original give different results
 */
function judge(
  role: ExplainedExpression['role'],
  predicate: AnyFunction,
  given: Given,
  states: number,
  condition: Judged | undefined,
): Judged | undefined {
  const recording = new Recording(predicate)
  const frames = Array.from({ length: states }, (_, state): Frame | undefined => {
    const values = given(state)
    // A failing instrumented copy only costs the explanation: no verdict depends on it.
    const frame = values && unlessThrown(() => recording.run(values))
    if (!frame) return undefined
    return Boolean(frame.returned) === Boolean(predicate(...(values as never[]))) ? frame : undefined
  })
  const isKnown = frames.every((frame, state) => {
    const isEvaluated = condition ? condition.frames[state]?.returned : given(state)
    return frame || !isEvaluated
  })
  return isKnown ? { role, recording, because: new Because(recording.rows), frames } : undefined
}

/** Index of the state in which the value of the property is explained. */
function explainedState({ steps, loop }: Trace, { kind, demand }: KnownProperty, { frames }: Judged): number {
  if (demand !== 'for ever' || loop === undefined) return steps.length
  const areEqual = ([first, ...others]: unknown[]) => others.every((other) => isDeepStrictEqual(first, other))
  const holds = ({ returned }: Frame) => (kind === 'converges' ? areEqual(returned as unknown[]) : returned)
  return frames.findLastIndex((frame, state) => state >= loop && !(frame && holds(frame)))
}

function sentence(
  { property: name, loop = 0 }: Trace,
  { kind, decidedBy, decisive, demand }: KnownProperty,
  judged: readonly Judged[],
  state: number,
): string {
  const why = (index: number, at: number) => {
    const frame = judged[index].frames[at]
    return (frame && judged[index].because.returned(frame)?.text) ?? 'of a part that is not known'
  }
  const after = (at: number) => (at === 0 ? 'At the start' : `After step ${at}`)
  switch (demand) {
    case 'for ever':
      if (kind === 'converges')
        return `${after(state)}, and infinitely often after that, the values of “${name}” differ: ${shownValue(judged[0].frames[state]?.returned)}.`
      return `${after(state)}, and infinitely often after that, “${name}” is false because ${why(0, state)}.`
    case 'one value': {
      const { frames } = judged[0]
      const changes = new Map<string, number>()
      for (let at = loop; at < frames.length; at++) {
        const text = shownValue(frames[at]?.returned)
        if (!changes.has(text)) changes.set(text, at)
      }
      const values = [...changes].map(([text, at]) => `${text} ${at === 0 ? 'at the start' : `after step ${at}`}`)
      return values.length > 1
        ? `“${name}” never stops changing: it is ${listed(values)}.`
        : `“${name}” never gets a value: it is ${values[0]}, because ${why(0, state)}.`
    }
    case 'again':
    case 'once': {
      const when = demand === 'once' ? 'is false in every state' : 'stays false from some point on'
      return `“${name}” ${when}; in the last one because ${why(0, state)}.`
    }
    case 'possible':
      return `${after(state)}, the goal of “${name}” is out of reach; it is false there because ${why(0, state)}.`
    case 'each': {
      const asked = unansweredFrom(judged, loop)
      return `${after(asked)} the condition of “${name}” is true because ${why(0, asked)}; its consequence stays false, in the last state because ${why(1, state)}.`
    }
    case 'not pending':
    case 'right answers':
    case undefined: {
      const wheres = { step: 'for the last step', observations: 'for the two observations' }
      const last = state === 0 ? 'in the initial state' : 'in the last state'
      const where = decidedBy === 'step' || decidedBy === 'observations' ? wheres[decidedBy] : last
      return `“${name}” is ${decisive} ${where} because ${judged.map((_, index) => why(index, state)).join(', and ')}.`
    }
  }
}

/** For `leadsTo(p, q)`: index of the state in which `p` holds and after which `q` never does. */
function unansweredFrom([antecedent, consequent]: readonly Judged[], loop: number): number {
  const fulfilled = consequent.frames.findLastIndex((frame) => frame?.returned)
  const asked = antecedent.frames.findIndex((frame, state) => state > fulfilled && frame?.returned)
  return asked < 0 ? loop : asked
}

function expressionsOf({ recording, frames, role, because }: Judged, first: number): ExplainedExpression[] {
  const order = recording.inOrder()
  const places = new Map(order.map((row, index) => [row, first + index]))
  const depths = new Map<number, number>()
  return order.map((row) => {
    const { text, parent, at } = recording.rows[row]
    const depth = parent < 0 ? 0 : depths.get(parent)! + 1
    depths.set(row, depth)
    return {
      text: shortened(text, maxQuotedChars),
      at,
      ...(parent >= 0 ? { parent: places.get(parent)! } : role && { role }),
      depth,
      decides: because.decisive.has(row),
      values: changes(frames.map((frame) => (frame ? valueIn(recording, row, frame) : undefined))),
    }
  })
}

/** Maximum number of collection elements named in an expression's value. The rest are summarised as a count. */
const maxLabels = 6

type Value = Omit<ExplainedValue, 'state'>

/** The values without repetitions: one entry for each state in which the value changes. */
function changes(values: readonly (Value | undefined)[]): ExplainedValue[] {
  const found: ExplainedValue[] = []
  for (const [state, value] of values.entries()) {
    const last = found.at(-1)
    if (value ? value.text !== last?.text || value.truth !== last?.truth : last?.text !== undefined) {
      found.push({ state, ...value })
    }
  }
  return found
}

/**
 * Value of an expression in a state. If one element decided the result of the surrounding
 * call, the value for that element.
 */
function valueIn(recording: Recording, row: number, frame: Frame): Value | undefined {
  const found = occurrences(recording, recording.rows[row].owner, frame).flatMap(({ labels, frame: run }) => {
    const value = run.values.get(row)
    return value ? [{ label: labels.join(' · '), ...value }] : []
  })
  if (found.length === 0) return undefined
  const texts = [...new Set(found.map(({ text }) => text))]
  const isTruth = found.every((value) => value.isTruth)
  const truth = isTruth && texts.length === 1 ? { truth: found[0].truth } : {}
  if (found.length === 1) return { text: found[0].label ? `${texts[0]} for ${found[0].label}` : texts[0], ...truth }
  if (texts.length === 1) return { text: `${texts[0]} for all ${found.length}`, ...truth }
  const groups = texts.map((text) => {
    const labels = found.flatMap((each) => (each.text === text ? [each.label] : []))
    return found.length > maxLabels ? `${text} (${labels.length} times)` : `${text} for ${labels.join(', ')}`
  })
  return { text: groups.length > maxLabels ? `${groups.length} values` : groups.join('; ') }
}

interface Occurrence {
  readonly labels: readonly string[]
  readonly frame: Frame
}

/**
 * The recorded invocations of the function or callback that the call expression at index `owner` runs. If one element
 * decided an `every`, `some` or `find`, only the invocation for that element.
 */
function occurrences(recording: Recording, owner: number, frame: Frame): Occurrence[] {
  if (owner < 0) return [{ labels: [], frame }]
  const { kind, owner: outer } = recording.rows[owner]
  return occurrences(recording, outer, frame).flatMap(({ labels, frame: around }) => {
    const runs = around.within.get(owner) ?? []
    const truth = around.values.get(owner)?.truth
    const isDecided = (kind === 'every' && truth === false) || ((kind === 'some' || kind === 'find') && truth === true)
    return (isDecided ? runs.slice(-1) : runs).map((run) => ({
      labels: run.label === undefined ? labels : [...labels, run.label],
      frame: run,
    }))
  })
}
