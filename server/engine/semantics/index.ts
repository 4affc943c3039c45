/** Meaning of protocols: which steps are possible, and where they lead. Checks, simulations, walks and logs use it. */

export { visitReached, withCodeOf } from '../code/graph/graph.js'
export { entriesIn, itemsIn } from '../code/items.js'
export { functionsReachedBy, membersReadBy } from '../confinement/outside/realClients.js'
export {
  ActionKind,
  actionOf,
  actorOf,
  blockedLinks,
  type CodedAction,
  choosesFault,
  isAboutMessage,
  isAboutNode,
  isDelivery,
  isFault,
  isRejection,
  isSameAction,
  kindsWith,
  type LocalEvent,
  localEventOf,
  startsWithFault,
} from './actions.js'
export { CallFreeStates } from './actors/callFreeStates.js'
export { carriersOf } from './actors/callNumbers.js'
export { aliasingIn } from './actors/changeable.js'
export { actorsBeyondDefault, exceedsDeclaredMax } from './actors/children.js'
export { type Logic, Logics, missingActors, type Origin } from './actors/logics.js'
export { outcomeValue } from './actors/relays.js'
export { knows } from './actors/routing.js'
export { actorsBeyondBound, actorsOf, treeOf } from './actors/tree.js'
export { everyOutcome, firstOutcome, hasTooManyOutcomes } from './choices/everyOutcome.js'
export { indexIn, outcomeIn, withOutcome } from './choices/operands.js'
export { outcomeOf, outcomesOf, PickingAtOnce, picksOf } from './choices/outcomes.js'
export {
  anyNumber,
  following,
  givenNumbersOf,
  isShownNumber,
  numbersIn,
  withNumbersOf,
} from './choices/randomNumbers.js'
export { type Choice, type Picker, pickerOf } from './choices/tape.js'
export { UnknownAccess } from './consistency/accesses.js'
export { Agreements, finalStates, isResultIn } from './consistency/agreements.js'
export { Histories, tooManyOrders } from './consistency/histories.js'
export { breaksCausality, judges } from './consistency/judges.js'
export { maxWork, type Work } from './consistency/order.js'
export {
  type AtomicSteps,
  byKey,
  type Change,
  Moves,
  type PartAutomaton,
  SpecifiedPart,
} from './consistency/transactions/moves.js'
export { serialOrder, type Task } from './consistency/transactions/serialOrder.js'
export {
  isIsolationLevel,
  type Step as TransactionStep,
  sequentialOf,
  singleOf,
  stepsOf,
} from './consistency/transactions/transactions.js'
export {
  Coverage,
  type Gaps,
  guardText,
  isViolation,
  operatorOf,
  type Question,
  transitionId,
  transitionParts,
  transitionsIn,
  transitionText,
} from './coverage.js'
export { blocksOf } from './displacement/blocks.js'
export { type Cause, DisplacedSteps } from './displacement/displacedSteps.js'
export { displacedView } from './displacement/displacedView.js'
export { type Displacement, MovableNumbers } from './displacement/movableNumbers.js'
export { MovedParts, type VectorPair } from './displacement/movedParts.js'
export type { Relative } from './displacement/relative.js'
export type { Counters } from './displacement/wideGaps.js'
export { changeByDelivery, currentStart, isCurrent } from './environment/connectionQueue.js'
export {
  canOverlap,
  connectedPairs,
  connectedPeers,
  type LinkQueues,
  refuseConnections,
} from './environment/connections.js'
export { withoutAliasing } from './environment/durableAliases.js'
export { faultBudgets, inputsOf, slot } from './environment/environmentStates.js'
export { anyOf, type InputCondition, InputConditions } from './environment/inputConditions.js'
export {
  declaredLosses,
  type FaultsInForce,
  isKeptOut,
  type LossCause,
  type Lossy,
  modelledLosses,
} from './environment/losses.js'
export { messagesView } from './environment/messagesView.js'
export {
  continuesStep,
  heldIn,
  isHeldWrite,
  isNameOfHeld,
  maySplitSteps,
  midStepOf,
  withMidStep,
} from './environment/midStep.js'
export { type Envelope, emptyMailbox, nowhere } from './environment/network.js'
export { PassingEnvelope } from './environment/passing.js'
export { TooManyStarts } from './environment/starts.js'
export {
  isolatesBeyondTargets,
  mayHit,
  Partition,
  TooManyPartitions,
  Topology,
  withGivenPartitions,
} from './environment/topology.js'
export {
  anyStep,
  copyInto,
  copyOf,
  findStep,
  follow,
  isLike,
  isSameState,
  mapSteps,
  type StepTest,
  type Successor,
  stepsFrom,
} from './follow.js'
export { distinctRandom, generateId } from './ids/formats.js'
export { callCarriersOf, idModeOf, withCallCarriers, withIds } from './ids/modes.js'
export { Linearizations, unexplained } from './linearizability/linearizations.js'
export { type Recorded, Sequential } from './linearizability/sequential.js'
export { isFlat } from './locals/identityChecks.js'
export type { AsyncStep } from './locals/localStates.js'
export { haveMadeIds, type Node, skippedWarnings } from './locals/nodes.js'
export { mayOwnData, type OwnedNode } from './locals/ownedNode.js'
export { type Alarm, type Arrival, type Disk, type Reaction, RunningNode } from './locals/runningNode.js'
export { type Failure, Step } from './locals/steps.js'
export { keepsVersions, mayMindProxies } from './locals/trackedData.js'
export { isLoosened, type Loosened, ViewDiffers, whyNotDroppable } from './loosened.js'
export { isGuardTrue } from './machine/chart/guards.js'
export { type CodePath, recordCodePath } from './machine/codePath.js'
export { timerIdentity, undeclaredDelays } from './machine/delays.js'
export { hasTransition } from './machine/descriptors.js'
export { interningOwned } from './machine/doubleRuns.js'
export { areExclusive, exitsOf, hasEnd, isWithin, statesPassed } from './machine/exits.js'
export { doesAsExpected, type StepOutcome } from './machine/expectedStep.js'
export { spentIdsIn } from './machine/idFloor.js'
export { LocalStepper } from './machine/localStepper.js'
export { MachineError, placed, showsBug } from './machine/machineError.js'
export { prepareMachine } from './machine/preparedMachine.js'
export { beyondContext, snapshotKey, statesText, withoutData } from './machine/snapshotKey.js'
export { isDownForever, Model, otherNumberings } from './model.js'
export { isProgress, type SuccessorSink } from './nodeActions.js'
export { Causality, refuseUnknownOrder, type Seen } from './observers/causality.js'
export { monitorTags, saidByMonitor } from './observers/monitor.js'
export type { Observer } from './observers/observer.js'
export type { Observed } from './observers/observers.js'
export { type Placed, PureMachine } from './observers/pureMachine.js'
export {
  historyObservation,
  namingProperty,
  type OperationsProperty,
} from './observers/recordedHistory.js'
export { Refinement } from './observers/refinement.js'
export { type Prefixed, type PrefixRun, prefixOf } from './prefix.js'
export {
  contextIdentity,
  FactViews,
  KnownFacts,
  type NodeFact,
  NodeReads,
  type RoleFact,
  RoleViews,
  readTraps,
  routeNode,
  watchMessages,
  watchNode,
  watchObject,
  wholeContext,
  wholeNode,
  withMessages,
  withNodes,
} from './reads.js'
export { chosenAtStart, chosenIn, nodeStateOf, shownOption } from './shown.js'
export { StateFunction } from './stateFunction.js'
export {
  loadedVectors,
  type States,
  type StateVectors,
  type Vectors,
  vectorsAfter,
  vectorsOf,
} from './stateSpace.js'
export { Successors } from './successors.js'
export { clockOf, firstRange, TickTooLong } from './timers/clock.js'
export { coarsestTick, type Fitted, withTick } from './timers/defaultTick.js'
export { mayJump, ticksToNextTimer, worthJumping } from './timers/idleTime.js'
export { anyTime, computedDistribution, computedRange } from './timers/randomDelays.js'
export { withLooseTies } from './timers/ties.js'
export { budgetedTimers, type Overdrawn } from './timers/timerBudgets.js'
export {
  areRivals,
  changeTimers,
  isFailure,
  isFair,
  isTimeout,
  noChange,
  type Timer,
  type TimerChange,
} from './timers/timers.js'
export { clockTimes, driftOf, type Way } from './timers/ways.js'
export { type InnerNodeView, Views } from './view.js'
