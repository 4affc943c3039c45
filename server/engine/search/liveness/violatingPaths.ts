/** Translates a liveness property into the set of infinite paths that violate it. */
import type { PathDemand } from '../../../common/report/propertyKinds.js'
import { type KnownProperty, noValue } from '../../properties/index.js'
import type { StateTest } from './fairGraph.js'

/** The paths that violate a liveness property: those that eventually stay in a set of states forever. */
export interface ViolatingPaths {
  /** The set of states in which a violating path eventually stays. */
  readonly among: StateTest
  /** States through which the path may enter `among` for the last time. Default: any state. */
  readonly entered?: StateTest
  /** A violating path visits this set of states infinitely often. Default: all states. */
  readonly visiting?: StateTest
  /**
   * Id of the property's value in a state. If given, a path whose value never settles is also forbidden, even if
   * {@link visiting} accepts none of its states.
   */
  readonly valueIn?: (state: number) => number
}

/** Tests of the state of a property's observer. */
export interface ObserverTests {
  /** Whether the monitor is in a state tagged `pending`. */
  readonly isPending: StateTest
  /** A marker that changes with each wrong answer to a client, and otherwise only when it is reset to 0. */
  readonly mistake: (state: number) => number
}

/** Whether `valueIn` returns the same value for all the states. */
export const isOneValue = (states: Iterable<number>, valueIn: (state: number) => number): boolean => {
  let first: number | undefined
  for (const state of states) {
    const value = valueIn(state)
    first ??= value
    if (value !== first) return false
  }
  return true
}

/**
 * @param holds turns a predicate into a test of state numbers
 * @param numberOf turns a state function into one from state numbers to value ids
 * @param observed tests on the state of the property's observer
 * @param isPendingAtStart whether the goal is already pending when a path starts in this state
 */
export function violatingPathsOf(
  property: Extract<KnownProperty, { readonly demand: Exclude<PathDemand, 'possible'> }>,
  holds: (predicate: (state: never) => boolean) => StateTest,
  numberOf: (value: (state: never) => unknown) => (state: number) => number,
  observed: ObserverTests,
  isPendingAtStart: StateTest,
): ViolatingPaths {
  switch (property.demand) {
    case 'once':
      return { among: not(holds(property.predicate)), entered: isPendingAtStart }
    case 'each': {
      const isAsked = holds(property.antecedent)
      return { among: not(holds(property.predicate)), entered: (state) => isAsked(state) || isPendingAtStart(state) }
    }
    case 'again':
      return { among: not(holds(property.predicate)) }
    case 'for ever':
      return { among: () => true, visiting: not(holds(property.predicate)) }
    case 'one value': {
      const valueIn = numberOf(property.value)
      return { among: () => true, visiting: (state) => valueIn(state) === noValue, valueIn }
    }
    case 'not pending':
      return { among: observed.isPending }
    case 'right answers':
      // The marker changes infinitely often if and only if the wrong answers never stop.
      return { among: () => true, visiting: () => false, valueIn: observed.mistake }
  }
}

const not =
  (test: StateTest): StateTest =>
  (state) =>
    !test(state)
