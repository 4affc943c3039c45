/** Turns a finding of a search into a trace with an explanation. */

export { type IdleCondition, neverTrueConditions } from './explain/antecedents.js'
export { partsAlong } from './explain/explanation.js'
export { directlyBefore } from './explain/happensBefore.js'
export { isMinimal, type MinimalRun, Minimiser } from './explain/minimise.js'
export type { Replayed } from './explain/replayed.js'
export { type TwinKind, type TwinRow, twinRegister } from './explain/twins.js'
export { failureIn } from './failure.js'
export { machinesOf, outlineOf } from './outline.js'
export { Pictures } from './pictures.js'
export { explained, lassoTraceOf, Replay, traceOf } from './replay.js'
export { findPlacesWith, placeOf } from './sourcePlaces.js'
export { initialText, startText } from './startText.js'
