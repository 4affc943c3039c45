/** Meaning of protocols: which steps are possible, and where they lead. Checks, simulations, walks and logs use it. */

export { ActionKind, actorOf } from './actionKind.js'
export { actionOf, blockedLinks } from './actions.js'
export { stateNodes, transitionId, transitionParts, transitionsOf, transitionText } from './coverage.js'
export { type Cause, DisplacedSteps } from './displacement/displacedSteps.js'
export { displacedView } from './displacement/displacedView.js'
export type { Displacement, MovableNumbers } from './displacement/movableNumbers.js'
export type { VectorPair } from './displacement/movedParts.js'
export type { Relative } from './displacement/relative.js'
export { messagesView } from './environment/messagesView.js'
export { continuesStep, isNameOfHeld } from './environment/midStep.js'
export { emptyMailbox, nowhere } from './environment/network.js'
export { slot } from './environment/surroundings.js'
export { mayHit } from './environment/targets.js'
export { Topology } from './environment/topology.js'
export { findStep } from './findStep.js'
export { grown, imul, mix, mixPair } from './interning/hash.js'
export { NumberSet } from './interning/numberSet.js'
export { PairMemo } from './interning/pairMemo.js'
export { StateTable } from './interning/stateTable.js'
export { TupleTree } from './interning/tupleTree.js'
export { areEqual } from './interning/vectors.js'
export { Linearizations, unexplained } from './linearizability/linearizations.js'
export { Sequential } from './linearizability/sequential.js'
export { nodeStateOf } from './locals/nodeState.js'
export type { Node } from './locals/nodes.js'
export { type Alarm, type Arrival, type Disk, type Reaction, RunningNode } from './locals/runningNode.js'
export { Step } from './locals/steps.js'
export { type Course, Courses } from './machine/courses/course.js'
export { CourseCache } from './machine/courses/courseCache.js'
export { doesAsExpected, isPlain, isSame, leadsAsExpected, type Outcome } from './machine/courses/expectedStep.js'
export { undeclaredDelays } from './machine/delays.js'
export { LocalStepper } from './machine/localStep.js'
export { placed, withStackOf } from './machine/machineError.js'
export { prepareMachine } from './machine/preparedMachine.js'
export { snapshotKey, statesText } from './machine/snapshotKey.js'
export type { AnyStateNode, AnyTransition } from './machine/stateNode.js'
export { Model } from './model.js'
export type { SuccessorSink } from './nodeActions.js'
export { Causality, refuseUnknownOrder, type Seen } from './observers/causality.js'
export { monitorTags, saidByMonitor } from './observers/monitor.js'
export type { Observer } from './observers/observer.js'
export { type Placed, PureMachine } from './observers/pureMachine.js'
export {
  type HistoryObservation,
  historyObservation,
  namingProperty,
  type OperationsProperty,
} from './observers/recordedHistory.js'
export { Refinement } from './observers/refinement.js'
export { UnknownAccess } from './promises/accesses.js'
export { Agreements } from './promises/agreements.js'
export { finalStates, isResultIn } from './promises/finalStates.js'
export { Histories, tooManyOrders } from './promises/histories.js'
export { breaksCausality, judges } from './promises/judges.js'
export { mostWork, type Work } from './promises/order.js'
export type { Recorded } from './promises/recorded.js'
export { sequentialOf } from './promises/transactions.js'
export { now, pause, Slices, slice } from './realTime.js'
export {
  type CodedAction,
  isSameAction,
  loadedVectors,
  type States,
  type StateVectors,
  type Vectors,
  vectorsAfter,
  vectorsOf,
} from './stateSpace.js'
export { Successors } from './successors.js'
export { clockOf, firstRange } from './timers/clock.js'
export { clockTimes, driftOf } from './timers/drift.js'
export { clockReads, needsClocks } from './timers/nodeClock.js'
export { computedRange } from './timers/randomDelays.js'
export { blocksOf } from './timers/relativeTimes.js'
export { timerIdentity } from './timers/timerName.js'
export { follow, noChange, type TimerChange } from './timers/timers.js'
export { evaluate } from './values/evaluate.js'
export { ForgottenOrders, inAnyOrder, OrderMatters, watchNatives } from './values/orders.js'
export { pure } from './values/purity.js'
export { type AnyFunction, type Scopes, withScopes } from './values/scopes.js'
export { CanonicalValues, NotPlainError } from './values/values.js'
export { Views } from './view.js'
