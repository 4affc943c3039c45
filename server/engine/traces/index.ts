/** Turns a finding of a search into a trace with an explanation. */

export { partsAlong } from './explain/explanation.js'
export { directlyBefore } from './explain/happensBefore.js'
export {
  type ExpressionKind,
  type Instrumented,
  instrumentedOf,
  registerInstrumented,
  type SubExpression,
  type ValueReporter,
} from './explain/instrumented.js'
export { isMinimal, type MinimalRun, Minimiser } from './explain/minimise.js'
export { antecedentOf, functionsOf } from './explain/propertyFunctions.js'
export type { Replayed } from './explain/replayed.js'
export { attachRun, failureIn, runTo } from './failure.js'
export { narratorOf } from './narrator.js'
export { lanesOf, machinesOf, outlineOf } from './outline.js'
export { Pictures } from './pictures.js'
export { withDeadlineReason } from './reason/reason.js'
export { explained, lassoTraceOf, plainTraceOf, Replay, traceOf, traceOfRun, trapTraceOf } from './replay.js'
export { type ShownAction, shownAction, shownInput, shownPartition, shownTimer } from './shownActions.js'
export { findPlacesWith, placeIn, placeOf } from './sourcePlaces.js'
export { withTimedStall } from './stall/stall.js'
export { initialText, startText } from './stateTexts.js'
