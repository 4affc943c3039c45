/** Texts about the start of a trace and about the clocks of its nodes. */

import { actsOn } from '../../common/report/trace/actions.js'
import type { Change, Clocks, Trace } from '../../common/report/trace/trace.js'
import { plural } from '../../common/util/amounts.js'
import { toJson } from '../../common/util/json.js'
import { clockStart, timeText } from '../../common/wording/times.js'
import { isAboutFailure } from '../../common/wording/trace/awaits.js'
import { valueText } from '../../common/wording/values.js'
import type { Model, StateVectors } from '../semantics/index.js'

// Times that the clocks of the nodes show in a trace: as data, and in words if the clocks do not agree.

/** Sentences about the clocks in the first and in the last state of a run. Empty if the clocks agree, or go unread. */
export function clocksText(model: Model, states: readonly StateVectors[]): string {
  const [first, last] = [states[0], states[states.length - 1]].map((state) => clocksOf(model, state))
  const apart = (clocks: readonly Shown[]) => clocks.map(({ time }) => time - clocks[0].time)
  if (!model.times || [...apart(first), ...apart(last)].every((difference) => difference === 0)) return ''
  const start = ` At the start the clocks show: ${listed(first)}.`
  return `${apart(first)}` === `${apart(last)}` ? start : `${start} At the end they show: ${listed(last)}.`
}

/** Times on the clocks in an initial state, such as `server2 at t+10`. Empty if all clocks agree. */
function startingClocks(model: Model, state: StateVectors): string {
  const clocks = clocksOf(model, state)
  if (!model.times || clocks.every(({ time }) => time === clocks[0].time)) return ''
  return clocks.map(({ id, time }) => `${id} at ${timeText(time)}`).join(', ')
}

/** The clocks in a state of a trace, so that the same run can be taken again. Empty if no machine reads them. */
export const clocksIn = (model: Model, state: StateVectors): { readonly clocks?: Clocks } =>
  model.times
    ? { clocks: Object.fromEntries(clocksOf(model, state).map(({ id, time }) => [id, time - clockStart])) }
    : {}

/** The time on a node's clock before and after a step that changes it. Empty if the step does not, or if there are no clocks. */
export function clockChange({ localStates: { table } }: Model, was: number, became: number): readonly Change[] {
  const [before, after] = [table.timeOf(was), table.timeOf(became)]
  return before === after ? [] : [{ path: 'clock', before, after }]
}

interface Shown {
  readonly id: string
  readonly time: number
}

const clocksOf = ({ nodes, localStates }: Model, { locals }: StateVectors): readonly Shown[] =>
  nodes.flatMap(({ id, byzantine }, node) => {
    const time = localStates.table.timeOf(locals[node])
    return byzantine || typeof time === 'string' ? [] : [{ id, time }]
  })

const listed = (clocks: readonly Shown[]): string => clocks.map(({ id, time }) => `${id} ${timeText(time)}`).join(', ')

// Says in words in which of several initial states a run begins.

/** Largest number of nodes whose inputs are named. */
const maxNamed = 8

type Chosen = Trace['initial']['chosen']

/**
 * Sentence about what varies between initial states: the nodes' inputs, and their `choose()` results at startup. Empty
 * if nothing varies.
 *
 * @param choices for each node, the index of its start choice (see `Starts.choices`)
 */
export function startText(model: Model, choices: readonly number[], chosen: Chosen): string {
  // The step in which a call fails says so itself.
  const own = model.nodes.flatMap(({ id, kind }) => {
    const shown = chosen?.[id]?.filter((choice) => !(kind.isReplayed && isAboutFailure(choice)))
    return shown?.length ? [[id, shown] as const] : []
  })
  const text = inputsText(model, choices, Object.fromEntries(own))
  return text && `At the start: ${text}.`
}

/** The choices at the start, without those of nodes that play no part. */
export function relatedChoices({ initial, steps, cone }: Trace): Chosen {
  const isRelated = (id: string) =>
    !cone ||
    cone.nodes.includes(id) ||
    initial.sent.some((message) => message.from === id && cone.messages.includes(message.id)) ||
    steps.some((step) => step.inCone && actsOn(step.action) === id)
  return Object.fromEntries(Object.entries(initial.chosen ?? {}).filter(([id]) => isRelated(id)))
}

/** Describes what distinguishes an initial state from the others. @param choices see {@link startText} */
export const initialText = (model: Model, choices: readonly number[], chosen: Chosen, state: StateVectors): string =>
  [inputsText(model, choices, chosen), startingClocks(model, state)].filter(Boolean).join(', ')

function inputsText({ nodes }: Model, choices: readonly number[], chosen: Chosen): string {
  const texts = choices.flatMap((input, node) => {
    const { id, inputs } = nodes[node]
    const given = inputs.length > 1 ? ` with ${differences(inputs[input % inputs.length], inputs)}` : ''
    const chooses = chosen?.[id] ? ` chooses ${chosen[id].map(valueText).join(' and ')}` : ''
    return given || chooses ? [`${id}${given}${chooses}`] : []
  })
  const more = texts.length > maxNamed ? [`and ${plural(texts.length - maxNamed, 'more node')}`] : []
  return [...texts.slice(0, maxNamed), ...more].join(', ')
}

/** Formats only those fields of `input` that vary among `all` possible inputs. */
function differences(input: unknown, all: readonly unknown[]): string {
  if (typeof input !== 'object' || input === null || Array.isArray(input)) return valueText(toJson(input))
  const text = (value: unknown, key: string) => valueText(toJson((value as Record<string, unknown> | undefined)?.[key]))
  // An input may differ from the others only by a field that it lacks.
  const named = Object.keys(
    Object.assign({}, input, ...all.filter((each) => typeof each === 'object' && !Array.isArray(each))),
  )
  const keys = named.filter((key) => all.some((other) => text(other, key) !== text(input, key)))
  return keys.map((key) => `${key} ${text(input, key)}`).join(', ')
}
