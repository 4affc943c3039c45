/** Searches of a protocol's state space. */

export type { Finding } from '../properties/index.js'
export { Agenda, contentOf, durationOf, never, type RemainingTimes, released } from './agenda.js'
export { type DirectSearch, directSearch, type ExtensionLoader } from './assemble.js'
export { auditSearch } from './audit.js'
export { boundsAlwaysExceeded } from './bounds/alwaysCut.js'
export { BeyondSearch, type BeyondTask, type RunBeyond } from './bounds/beyondSearch.js'
export type { BorderFacts, CutFacts } from './bounds/border.js'
export { childBound, prematureBound } from './bounds/cuts.js'
export { MessageBound, withoutCount } from './bounds/messageBound.js'
export { stateSpaceFields } from './checkpoint/checkpoint.js'
export { FailureSearch, type FoundFailure } from './contentRuns/failureSearch.js'
export { PropertyTest } from './contentRuns/propertyTest.js'
export { LowestRanked, type RankedStates } from './contentRuns/runChooser.js'
export { runThrough } from './contentRuns/runs.js'
export { judgesSuccessors } from './core/coreJudging.js'
export { isOutOfMemory } from './core/coreMemory.js'
export { CoreStore } from './core/coreStore.js'
export { advanceTime, deliveryOf, faultFreeStep, oldestMessage } from './faultFree/schedule.js'
export { type SchedulerState, type Stepper, schedulerStateAfter, takeActions } from './faultFree/stepper.js'
export { minRecordsForGrowth } from './growth/growth.js'
export { doValuesRise, type GrowthFindings, unknownGrowth, withoutCopies } from './growth/growthFindings.js'
export {
  assertPrepared,
  assertPreparedFor,
  incidentsOf,
  prepared,
  unprepared,
} from './incidents.js'
export {
  actingNodeCount,
  addPath,
  type BestPaths,
  type CandidatePath,
  type CodedStep,
  ContentOrder,
  extendPath,
  faultCost,
  stepsOf,
} from './leastPaths.js'
export type { Limits } from './limits.js'
export { blindSpotsOf, hasInstantSteps } from './liveness/blindSpots.js'
export { type DeadEnd, needsExit, type StateOfNode } from './liveness/deadEnds.js'
export type { FairGraph } from './liveness/fairGraph.js'
export { defaultFairness, type FairKind, FairLabels } from './liveness/fairLabels.js'
export { FairPaths } from './liveness/fairPaths.js'
export { areRoundsFair } from './liveness/fairRounds.js'
export { dependsOnChance, type LivenessGoal } from './liveness/goals.js'
export { type FairViolation, Liveness } from './liveness/liveness.js'
export { FairnessObligations } from './liveness/obligations.js'
export { GoalTracker } from './liveness/pendingGoals.js'
export { hasRandomDelays } from './liveness/stateRandomChoices.js'
export { isFaultFree } from './liveness/traps.js'
export { isOneValue, type ViolatingPaths, violatingPathsOf } from './liveness/violatingPaths.js'
export { networkGrows, networksPerConfiguration, nodeWithDeadLetters } from './networkGrowth.js'
export {
  type CheckOptions,
  type ClusterOptions,
  checkFields,
  defaultMemory,
  type Ended,
  type EndedEarly,
  endlessSeconds,
  explorationFields,
  graceAfter,
  maxPartitions,
  type Reductions,
  secondsOf,
} from './options.js'
export {
  isUnlimited,
  mayRunAtRandom,
  obstacleInOptions,
  optionForAllStates,
  optionNamesFor,
  optionsFor,
} from './optionTable.js'
export { type RecordedEdges, type SearchCounts, type ShownRun, workOf } from './parts.js'
export { isLivenessIn, mayPend, planOf, type SearchOptions } from './plan.js'
export { type Advisor, estimateOf, Progress, progressIntervalMs, progressOf } from './progress.js'
export { Random } from './random.js'
export { lossesMatter, refusePartialOrder } from './reductions/partialOrder.js'
export {
  mayReorderSends,
  multiNodeRoles,
  ReductionRefused,
} from './reductions/refusal.js'
export { SearchRunner } from './runner.js'
export type { GrowthFinder } from './runs/growthFinder.js'
export type { Search, SearchResult } from './search.js'
export { shorterLists } from './shorterLists.js'
export { stepFactsOf } from './stepFacts.js'
export { collectGarbage, TableStore } from './storage/tableStore.js'
export { markTemporary, tryToRemove, watchTemporaryFiles } from './storage/temporaryFiles.js'
export { SendOrderMatters } from './symmetry/refusal.js'
export { actionBetween, envelopesIn, isOneOf, pairIn, pairOf, pathTo } from './vectorPairs.js'

/** Loads the growth probe on demand, because short checks make no random runs. */
export const loadGrowthFinder = (): Promise<typeof import('./runs/growthFinder.js')> => import('./runs/growthFinder.js')
export { maxThreads } from './core/threads.js'
export { Stopwatch } from './stopwatch.js'
