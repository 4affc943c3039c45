/** Follows given steps through a model: those that an author has written, those of a log, and those of a trace. */

export { type EditedRun, followInEdited, nearestViolation } from './edited.js'
export { EntriesAbout } from './entriesAbout.js'
export { EntryPaths, type PathStep, type WrittenInput } from './entryPaths.js'
export { fitsAction, fitsChoices, fitsEvent, fitsState, messageOf, nodeKeys } from './fits.js'
export { Followed, type FollowedRun, type Following, type Middle, type TakenStep } from './followed.js'
export { type FirstSteps, firstStepsOf, startingFrom } from './from.js'
export { type HiddenSteps, hiddenStepsOf, unnoticed } from './hiddenSteps.js'
export { keyOf, keyOfStep, narrowStartsToSteps, narrowStartsToTraces, startsOf } from './likeTrace.js'
export { asGivenRun, asRunStep, type NearestRun, nearestRun } from './nearest.js'
export { pathsFrom, runsShownBy, type TakenRun, type Transition, transitionsOf } from './retake.js'
export { Surplus, type Unneeded } from './surplus.js'
export { faultOf, fromFields, refuseFaults, runStep, writtenStepText } from './writtenSteps.js'
