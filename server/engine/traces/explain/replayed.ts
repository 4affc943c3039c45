/** A replayed run, and the property or instance of a `forEach` that it decides. */
import { instancesOf } from '../../../../protocols/model/forEach.js'
import type { Action } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { type KnownProperty, noValue, propertyOf, StateValue } from '../../properties/index.js'
import { type CodedAction, type Model, type StateVectors, Views } from '../../semantics/index.js'

/** Stands for a step that changes only a simulated world, such as a cut link or a fast clock. No search takes it. */
export const stutter: CodedAction = { kind: -1, a: 0, b: 0 }

/** A replayed trace, with the engine's states and actions. */
export interface Replayed {
  readonly model: Model
  /** Name of the property that the trace decides. */
  readonly property: string
  /** Index of the instance of a `forEach` that a search has judged; `undefined` if the run has to show which. */
  readonly instance?: number | undefined
  /** All states, beginning with the initial one. */
  readonly states: readonly StateVectors[]
  /** The action between each state and the next, in the form that a `step` property receives. A {@link stutter} has none. */
  readonly actions: readonly (Action | undefined)[]
  /** The action between each state and the next, in the engine's numeric encoding. */
  readonly coded: readonly CodedAction[]
}

/** The property that a run decides; of a `forEach`, the instance. `undefined` if the protocol has no such property. */
export function decidedIn(replayed: Replayed): KnownProperty | undefined {
  const property = propertyOf(replayed.model.protocol, replayed.property)
  return property?.instances ? (instancesOf(property)[instanceIn(replayed)] ?? property) : property
}

/** The index of the instance that a search has judged, or else of the one that has been wrong for the longest time. */
export function instanceIn(replayed: Replayed): number {
  if (replayed.instance !== undefined) return replayed.instance
  const starts = instancesOf(propertyOf(replayed.model.protocol, replayed.property)!).map(
    (each) => unlessThrown(() => wrongSince(each, replayed)) ?? Number.POSITIVE_INFINITY,
  )
  return starts.indexOf(Math.min(...starts))
}

/** The index of the state from which a run fails a property to its end; `undefined` if it does not. */
function wrongSince(property: KnownProperty, { model, states, actions, property: name }: Replayed): number | undefined {
  const views = new Views(model)
  const view = (state: number) => views.of(states[state].locals, states[state].network) as never
  const last = states.length - 1
  if (property.kind === 'settles') {
    const values = new StateValue(name, views, property.value)
    const [before, after] = [Math.max(0, last - 1), last].map((at) =>
      values.at(at, states[at].locals, states[at].network),
    )
    return after === noValue || after !== before ? last : undefined
  }
  if (property.kind === 'step')
    return property.predicate(view(last - 1), view(last), actions[last - 1]!) ? undefined : last
  if (property.judges !== 'states' || property.predicate(view(last))) return undefined
  if (property.demand !== 'once' && property.demand !== 'each' && property.demand !== 'again') return last
  const since = states.findLastIndex((_, state) => property.predicate(view(state))) + 1
  if (property.demand !== 'each') return property.demand === 'once' && since > 0 ? undefined : since
  const asked = states.findIndex((_, state) => state >= since && property.antecedent(view(state)))
  return asked < 0 ? undefined : asked
}
