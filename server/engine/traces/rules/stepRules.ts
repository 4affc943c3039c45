/** Why each step of a run goes as it does: the condition that lets its event through, or by which it has no effect. */
import { isDeepStrictEqual } from 'node:util'
import type { EventObject } from 'xstate'
import type { Trace, TraceRefusal, TraceStep } from '../../../common/report/trace/trace.js'
import { toJson } from '../../../common/util/json.js'
import { localEventOf } from '../../semantics/index.js'
import type { Replayed } from '../explain/replayed.js'
import { apart } from '../reason/deciding.js'
import { type Examined, examine, type Tested } from './examiner.js'
import type { Statement } from './statements.js'

/** By the number of a step. */
export type ExaminedSteps = ReadonlyMap<number, Examined>

/** So many steps at the end of a run are examined, and as many of those that are asked for. */
const maxExamined = 100
const maxStatements = 3
/** Statements after the first are shown only while all fit into this. */
const maxChars = 170

/** @param asked numbers of steps, the most wanted first */
export function examinedSteps(
  { steps }: Trace,
  { model, states, coded }: Replayed,
  asked: readonly number[] = [],
): ExaminedSteps {
  const events = [...steps.keys()].flatMap<{ node: number; event: EventObject | undefined; index: number }>((index) => {
    const { action, inCone } = steps[index]
    if (inCone === false) return []
    if (action.type === 'restart') return { node: coded[index].a, event: undefined, index }
    const local = localEventOf(model, coded[index], states[index].locals)
    return local ? { ...local, index } : []
  })
  const examined = new Map<number, Examined>()
  const wanted = new Set(asked.slice(0, maxExamined))
  const chosenEvents = events.filter(({ index }, at) => at >= events.length - maxExamined || wanted.has(index + 1))
  apart(() => {
    for (const { node, event, index } of chosenEvents) {
      const { taken = [], chosen } = steps[index]
      const isChosen = (values: readonly unknown[]) => isDeepStrictEqual(values.map(toJson), chosen)
      const found = examine(model, states[index].locals[node], event, {
        taken,
        next: states[index + 1].locals[node],
        isChosen,
      })
      if (found) examined.set(index + 1, found)
    }
  })
  return examined
}

const saysSomething = ({ statements }: Tested): boolean => statements.length > 0

/** The condition by which a node has turned a message down, if the step has done nothing at all. */
export function refusingIn({ conditions }: Examined): Tested | undefined {
  const own = conditions.filter((each) => each.of !== 'always')
  const inActions = own.filter(({ of }) => !of)
  const refusing =
    inActions.findLast(({ endsEarly }) => endsEarly) ?? inActions.find((each) => !each.value && saysSomething(each))
  const isTaken = own.some(({ of, value }) => of && value)
  const found = refusing ?? (isTaken ? undefined : own.find((each) => each.of && saysSomething(each)))
  return found && saysSomething(found) ? found : undefined
}

/** Has a delivery left no trace? Starting a timer again is an effect, too. */
const isIdle = ({ action, sent, changes, observed, taken = [] }: TraceStep): boolean =>
  'handled' in action &&
  sent.length + observed.length + Object.values(changes).flat().length === 0 &&
  taken.every(({ target }) => !target?.length)

/** The `return` at which the last action that tests anything has given up. */
function stoppingIn(conditions: readonly Tested[]): Tested | undefined {
  const last = conditions.findLast(({ of }) => !of)
  return last?.endsEarly && !conditions.some(({ of, value }) => of === 'always' && value) ? last : undefined
}

/** The conditions that have made a step go as it does. A false guard counts only if nothing else says why. */
function decidingIn({ conditions }: Examined, { sent }: TraceStep): Tested[] {
  const told = conditions.filter(saysSomething)
  const stop = sent.length === 0 && stoppingIn(told)
  if (stop) return [stop]
  const chosen = told.filter(({ of, value, isValue }) => (of ? value : !(isValue && value)))
  const isExplained = chosen.some(
    ({ of, statements }) => of === 'guard' || (!of && statements.some(({ paths }) => paths.length > 0)),
  )
  return isExplained ? chosen : told.filter(({ of, value }) => of !== 'always' || value)
}

/** Those that read the context and the event are kept first, if there are too many. */
function statementsIn(conditions: readonly Tested[]): Statement[] {
  const all = [...new Map(conditions.flatMap(({ statements }) => statements.map((each) => [each.text, each]))).values()]
  const rank = (each: Statement) => 2 * Math.sign(each.paths.length) + Math.sign(each.fields.length)
  const kept = all.toSorted((one, other) => rank(other) - rank(one)).slice(0, maxStatements)
  while (kept.length > 1 && joinedText(kept).length > maxChars) kept.pop()
  return all.filter((each) => kept.includes(each))
}

const joinedText = (statements: readonly Statement[]): string => statements.map(({ text }) => text).join(' and ')

export function shownCondition(conditions: readonly Tested[]): TraceRefusal | undefined {
  if (conditions.length === 0) return undefined
  const at = conditions[0].place()?.at
  return { text: joinedText(statementsIn(conditions)), ...(at && { at }) }
}

const refusalIn = (step: TraceStep, examined: Examined | undefined): Tested | undefined =>
  examined && isIdle(step) ? refusingIn(examined) : undefined

/** The trace with the `refusal` or the `condition` of each step. */
export function withConditions(trace: Trace, examined: ExaminedSteps): Trace {
  const steps = trace.steps.map((step, index): TraceStep => {
    const own = examined.get(index + 1)
    const refusing = refusalIn(step, own)
    const shown = own && shownCondition(refusing ? [refusing] : decidingIn(own, step))
    return shown ? { ...step, [refusing ? 'refusal' : 'condition']: shown } : step
  })
  return { ...trace, steps }
}

/** The same, for a run that decides nothing. */
export const withStepConditions = (trace: Trace, replayed: Replayed): Trace =>
  withConditions(trace, examinedSteps(trace, replayed))
