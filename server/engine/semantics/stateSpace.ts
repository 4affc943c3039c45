/**
 * States that a search, a walk or a replay has found. A state's id stands for its configuration and network vectors.
 */

import type { CodedAction } from './actions.js'
import { findStep } from './follow.js'
import type { Successors } from './successors.js'

/** Distinct vectors, each with an id. */
export interface Vectors {
  readonly size: number
  /** Interns the vector in `source`, and returns its id. */
  intern(source: Int32Array): number
  /** Copies vector `id` to `into`. */
  read(id: number, into: Int32Array): void
}

/** The distinct states, numbered in the order of discovery: level by level. */
export interface States {
  readonly size: number
  configuration(state: number): number
  /** The state from which this one was found first; -1 for an initial state. */
  predecessor(state: number): number
}

/** States that can be loaded into the vectors of `successors`. */
export interface LoadableStates {
  readonly successors: Successors
  readonly configurations: Vectors
  /** Copies a state into the vectors of `successors`. */
  load(state: number): void
}

/** A global state: the id of its configuration, and its two vectors. `locals` is the configuration. */
export interface StateVectors {
  readonly configuration: number
  readonly locals: Int32Array
  readonly network: Int32Array
}

/** The vectors of a known state. */
export function vectorsOf(space: LoadableStates, state: number): StateVectors {
  space.load(state)
  return loadedVectors(space)
}

/** The vectors of the state to which an action leads. @param state id of the state before the action */
export function vectorsAfter(space: LoadableStates, state: number, action: CodedAction): StateVectors {
  space.load(state)
  return findStep(space.successors, action, () => loadedVectors(space)) ?? loadedVectors(space)
}

/** Copy of the state that the vectors of `successors` hold. */
export function loadedVectors({ configurations, successors }: Omit<LoadableStates, 'load'>): StateVectors {
  const locals = successors.configuration.slice()
  return { configuration: configurations.intern(locals), locals, network: successors.network.slice() }
}
