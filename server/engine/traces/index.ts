/** What every check needs of traces: places, outlines and minimal runs. The rest is in `writer.ts`. */
import { invariant } from '../../common/util/invariant.js'
import type * as Writer from './writer.js'

export { isMinimal, type MinimalRun, Minimiser } from './explain/minimise.js'
export { antecedentOf, functionsOf } from './explain/propertyFunctions.js'
export type { Replayed } from './explain/replayed.js'
export { rowsBelow, type SubExpression, subExpressionsOf } from './explain/subExpressions.js'
export { narratorOf } from './narrator.js'
export { lanesOf, machinesOf, namedStatesOf, outlineOf } from './outline.js'
export { type Callable, instrumenter, isOrdinary } from './rules/instrumenter.js'
export { findPlacesWith, placeIn, placeOf, placeOfFunction } from './sourcePlaces.js'

let writer: typeof Writer | undefined

/** Traces are written synchronously, so whoever may have found a run awaits this first. */
export async function loadTraceWriter(): Promise<void> {
  writer ??= await import('./writer.js')
}

export function traceWriter(): typeof Writer {
  invariant(writer !== undefined, 'the writer of traces is loaded before a run is shown')
  return writer
}
export { isUnexplained, unexplained } from './unexplained.js'
