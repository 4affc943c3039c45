/**
 * Table of the kinds of properties. Code that treats two kinds differently asks for a trait and not for a name, so that
 * a new kind is a new row.
 */

/** What a liveness property requires of every fair path, or of some path from every state. */
export type PathDemand =
  /** The predicate is true at least once. */
  | 'once'
  /** Whenever the condition is true, the predicate is true at that moment or later. */
  | 'each'
  /** The predicate is true infinitely often. */
  | 'again'
  /** The predicate eventually stays true. */
  | 'for ever'
  /** The value eventually stays the same, and is not `undefined`, `null` or `false`. */
  | 'one value'
  /** The monitor does not stay forever in states tagged `pending`. */
  | 'not pending'
  /** Eventually, every response is consistent. */
  | 'right answers'
  /** From every state, some path without faults makes the predicate true. Fairness does not matter. */
  | 'possible'

/** Traits of one kind of property. */
export interface PropertyTraits {
  /**
   * Smallest part of a run that can decide the property: a state, a step, a state in which nothing can happen any more,
   * the observations that nodes emit, or an infinite path.
   */
  readonly decidedBy: 'state' | 'step' | 'deadlock' | 'observations' | 'path'
  /** True if finding the deciding state satisfies the property, as for `reachable`. Default: it is a violation. */
  readonly isGoal?: true
  /**
   * Arguments of the property's functions: a state, a step, or two observations. `undefined` if it has no predicates.
   */
  readonly judges?: 'states' | 'steps' | 'pairs'
  /** True if it judges the operations that nodes record with `invoke` and `respond`. */
  readonly ofOperations?: true
  /** Value of the predicate in the deciding state or step. `undefined` if no single value decides the property. */
  readonly decisive?: boolean
  /** What the property requires of infinite paths. `undefined` if nothing, in which case fairness does not matter. */
  readonly demand?: PathDemand
}

export const propertyKinds = {
  always: { decidedBy: 'state', judges: 'states', decisive: false },
  step: { decidedBy: 'step', judges: 'steps', decisive: false },
  reachable: { decidedBy: 'state', judges: 'states', decisive: true, isGoal: true },
  noDeadlock: { decidedBy: 'deadlock' },
  quiescent: { decidedBy: 'deadlock', judges: 'states', decisive: false },
  noUnhandledError: { decidedBy: 'state', judges: 'states', decisive: false },
  monitor: { decidedBy: 'observations', demand: 'not pending' },
  refines: { decidedBy: 'step' },
  eventually: { decidedBy: 'path', judges: 'states', demand: 'once' },
  leadsTo: { decidedBy: 'path', judges: 'states', demand: 'each' },
  infinitelyOften: { decidedBy: 'path', judges: 'states', demand: 'again' },
  stabilizes: { decidedBy: 'path', judges: 'states', demand: 'for ever' },
  converges: { decidedBy: 'path', judges: 'states', demand: 'for ever' },
  settles: { decidedBy: 'path', demand: 'one value' },
  alwaysPossible: { decidedBy: 'path', judges: 'states', demand: 'possible' },
  noDeadEnd: { decidedBy: 'path', demand: 'possible' },
  noUnreachableState: { decidedBy: 'path', demand: 'possible' },
  causally: { decidedBy: 'observations', judges: 'pairs', decisive: false },
  linearizable: { decidedBy: 'observations', ofOperations: true },
  sequentiallyConsistent: { decidedBy: 'observations', ofOperations: true },
  causallyConsistent: { decidedBy: 'observations', ofOperations: true },
  monotonicReads: { decidedBy: 'observations', ofOperations: true },
  eventuallyConsistent: { decidedBy: 'observations', ofOperations: true, demand: 'right answers' },
  readYourWrites: { decidedBy: 'observations', ofOperations: true },
  serializable: { decidedBy: 'observations', ofOperations: true },
  strictlySerializable: { decidedBy: 'observations', ofOperations: true },
  readCommitted: { decidedBy: 'observations', ofOperations: true },
  snapshotIsolation: { decidedBy: 'observations', ofOperations: true },
} as const satisfies { readonly [kind: string]: PropertyTraits }

/** Traits of a kind. Empty if it is not a kind of property, such as the `deadline` of a simulation. */
export const traitsOf = (kind: string): Partial<PropertyTraits> =>
  Object.hasOwn(propertyKinds, kind) ? propertyKinds[kind as keyof typeof propertyKinds] : {}
