import { type KnownProperty, StateValue } from '../../properties/index.js'
import { isOneValue, type ViolatingPaths, violatingPathsOf } from '../../search/index.js'
import type { VectorPair, Views } from '../../semantics/index.js'

export type PathProperty = Parameters<typeof violatingPathsOf>[0]

export const isAboutPaths = (property: KnownProperty): property is PathProperty =>
  property.demand !== undefined && property.demand !== 'possible'

/** The paths that a property forbids, where a state's number is its index in a list. A run begins in the first. */
export function forbiddenAmong(
  states: readonly VectorPair[],
  views: Views,
  name: string,
  property: PathProperty,
): ViolatingPaths {
  const { observers } = views.model
  const observer = observers.all.findIndex((each) => each.property === name)
  const observed = {
    isPending: (state: number) => observers.pending(observer, states[state].configuration),
    mistake: (state: number) => observers.mistake(observer, states[state].configuration),
  }
  const holds = (predicate: (state: never) => boolean) => (state: number) =>
    Boolean(predicate(views.of(states[state].configuration, states[state].network) as never))
  const numberOf = (value: (state: never) => unknown) => {
    const values = new StateValue(name, views, value)
    // Configurations are not interned here, so the state's index serves as the cache key.
    return (state: number) => values.at(state, states[state].configuration, states[state].network)
  }
  // The run includes any given steps, so only an `eventually` goal is pending at its start.
  return violatingPathsOf(property, holds, numberOf, observed, (state) => state === 0 && property.demand === 'once')
}

/** Does a path violate a property, if its states from the index `start` on repeat forever? */
export function violatesFrom(
  path: readonly VectorPair[],
  start: number,
  views: Views,
  name: string,
  property: PathProperty,
): boolean {
  const { among, entered = any, visiting = any, valueIn } = forbiddenAmong(path, views, name, property)
  const states = [...path.keys()]
  const outside = states.findLastIndex((state) => !among(state))
  const repeated = states.slice(start)
  const isRepeated = repeated.some(visiting) || (valueIn !== undefined && !isOneValue(repeated, valueIn))
  return outside < start && states.slice(outside + 1).some(entered) && isRepeated
}

const any = () => true
