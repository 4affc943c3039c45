/**
 * Counts of the work that this thread has done. Unlike times, they do not depend on the hardware, so a test can catch a
 * feature that makes every check more expensive: see test/notebooks/gallery/ceilings.ts.
 */
const nothing = {
  models: 0,
  /** Each attempt of a check is a search, and so is each further round of one. */
  searches: 0,
  /** Successors that searches have generated. */
  successors: 0,
  /** States that the semantics has expanded as a whole, which is far slower than the core. */
  expansions: 0,
  /** Local steps that were computed, without their repetitions. */
  localSteps: 0,
  /** Starts and steps that XState or a compiled chart has taken, with repetitions. */
  xstateRuns: 0,
  /** Runs of the function of a handler. */
  replays: 0,
  /** Composite values that were interned. */
  values: 0,
  parsedFunctions: 0,
  inspectorCalls: 0,
  simulatedEvents: 0,
  /** Runs that the gate has taken again in the declared protocol, and those of them that it has rejected. */
  judgedRuns: 0,
  rejectedRuns: 0,
}

export type WorkDone = typeof nothing

/** Global, so that it can be read from outside of a bundle. */
export const workDone: WorkDone = ((globalThis as Record<symbol, WorkDone>)[
  Symbol.for('protocol-notebook.workDone')
] ??= nothing)
