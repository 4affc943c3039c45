/** Runs the user's JavaScript so that it has no effect, and depends on nothing but its arguments. */

export { browserStorages, forgetItemsOf, isProvided } from './effects/browserStorage.js'
export { asSimulated } from './effects/effectRules.js'
export { watchLateEvents } from './effects/lateEvents.js'
export { inTask } from './effects/microtasks.js'
export { consultedBy, decidersOf, readBy, startersOf } from './effects/sharedState.js'
export { isSkipped } from './effects/skipped.js'
export { type AnyStateNode, type AnyTransition, actionsOf, stateNodes, transitionsOf } from './effects/stateNodes.js'
export { endlessAt, watchedCalls } from './endlessCalls.js'
export {
  atOnce,
  type Hurriable,
  hurriedBy,
  interruptGraceMs,
  isLateFor,
  unlessInterrupted,
  unlessLate,
} from './haste.js'
export { guardedStart, judgesOf } from './outside/machines.js'
export { SharedVariables } from './outside/sharedVariables.js'
export { holdingPatches, swap, withPatches } from './patches.js'
export { pause, realTimers, type SliceRunner, Slices, unlimited } from './realTime.js'
export {
  type Incident,
  type OrderMatters,
  type OrderRead,
  Restart,
  restartFor,
  type ShortHorizon,
  unlessFailing,
} from './restart.js'
export { Speculation } from './speculation.js'
export {
  loadedTexts,
  loadingAssumptions,
  loadingScope,
  noteLoading,
  packageFailures,
  substitutionsOf,
} from './substitutions.js'
export { briefTimeoutMs, now, slice, TimedOut, tryBriefly, withTimeout } from './timeouts.js'
export { createCount } from './values/counters.js'
export { evaluate } from './values/evaluate.js'
export { ForgottenOrders } from './values/forgottenOrders.js'
export { hasItems, isObject, partsOf, replaced } from './values/identity/parts.js'
export { faithfulCopyOf, strictCopyOf } from './values/inPlace/copies.js'
export { valuesFor } from './values/inPlace/needsTraps.js'
export { fieldsOf, withFields } from './values/instances/classes.js'
export { isSame } from './values/isSame.js'
export { lossIn } from './values/losses.js'
export { clockLooks, clockReads, needsClocks } from './values/nodeClock.js'
export { ignoringOrders, inAnyOrder, keysIn, runOnProxies } from './values/orders.js'
export {
  BlockedEffect,
  guardedSetUp,
  ImpureError,
  isPure,
  patchProcess,
  pure,
  refuseStep,
  unguarded,
} from './values/purity.js'
export { running } from './values/running.js'
export { CanonicalValues, NotPlainError } from './values/values.js'
