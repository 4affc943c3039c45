/** Judges states, steps and histories by the properties of a protocol. */

export { baselineOf } from './baseline.js'
export {
  awaitedNames,
  declaredNames,
  impliedName,
  isImplied,
  withBoundOnChildren,
  withImpliedProperty,
} from './implied.js'
export { codeOf, Judge, type StateTest } from './judge.js'
export { awaitsAtStart, type Finding, JudgedStates, prefixRunsByEnd, type ReplayableStates } from './judgedStates.js'
export {
  brokenText,
  fairnessFor,
  isAlmostSure,
  type KnownProperty,
  propertiesOf,
  propertyOf,
  verdict,
  whyViolated,
} from './known.js'
export { hasWrongValues, seesLivingKeys, withLivingKeys } from './livingKeys.js'
export { noConfiguration, noValue, StatePredicate, StateValue, StepPredicate, type StepRule } from './predicates.js'
export { messageReads, messageReadsOf, type PredicateArguments, type PredicateReads, Projection } from './projection.js'
export { raisedBy, sentBy } from './raised.js'
export { RefinementJudge } from './refinements.js'
export { awaitsOnlyExpiries, hasOnlyExpiries, hasSetExpiry } from './runEnds.js'
export { StateSpace } from './stateSpace.js'
