/** Local states, and the results of `choose()` and `toss()`, as traces show them. */

import type { ChildState, NodeState, Trace } from '../../common/report/trace/trace.js'
import type { JsonValue } from '../../common/util/json.js'
import { toJson } from '../../common/util/json.js'
import { CanonicalValues } from '../confinement/values/values.js'
import { type ActorState, actorsOf } from './actors/tree.js'
import { anyNumber } from './choices/randomNumbers.js'
import type { Choice } from './choices/tape.js'
import type { LocalState } from './locals/localStateTable.js'
import type { Step } from './locals/steps.js'
import type { Model } from './model.js'

/** The options that a step has chosen, in order. */
export const chosenIn = ({ choices = [] }: Step): JsonValue[] => choices.map(shownOption)

/** An option that is not plain data, such as an action, is shown by its index. */
export function shownOption({ options, index }: Choice): JsonValue {
  if (options === anyNumber) return { random: index }
  try {
    return toJson(new CanonicalValues().of(options[index]).value)
  } catch {
    return `option ${index + 1}`
  }
}

/** What the nodes have chosen at their start; `undefined` if none has. @param steps first step of each node */
export function chosenAtStart({ nodes }: Model, steps: readonly Step[]): Trace['initial']['chosen'] {
  const all = steps.flatMap((step, node) => (step.choices ? [[nodes[node].id, chosenIn(step)] as const] : []))
  return all.length > 0 ? Object.fromEntries(all) : undefined
}

/** State of a node as traces show it. */
export const nodeStateOf = ({ up, isAbsent, snapshot, context, timers }: LocalState): NodeState => ({
  up,
  ...(isAbsent && { absent: true }),
  value: toJson(snapshot?.value ?? {}),
  context: toJson(context),
  status: (snapshot?.status ?? 'stopped') as NodeState['status'],
  timers: timers.flatMap(({ name, held, outcome }) => (held === undefined && !outcome ? [name] : [])).sort(),
  ...childrenIn(actorsOf(snapshot).filter(({ phase }) => phase === 'running')),
  ...(snapshot?.status === 'error' && { error: toJson(snapshot.error) }),
})

const childrenIn = (actors: readonly ActorState[]): Pick<NodeState, 'children'> =>
  actors.length > 0 ? { children: Object.fromEntries(actors.map((actor) => [actor.ref.$actor, childOf(actor)])) } : {}

const childOf = ({ kind, chart, snapshot: { context } }: ActorState): ChildState => ({
  kind,
  ...(chart && { value: toJson(chart.value) }),
  ...(context !== undefined && { context: toJson(context) }),
})
