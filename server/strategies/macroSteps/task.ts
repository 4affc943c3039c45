import type { SearchTask } from '../../engine/search/plan.js'

/** Asks for a search in macro steps. With a liveness property, they only drop dead messages. */
export class MacroTask implements SearchTask {
  readonly mayUseDisk = false
  /** Work of all rounds so far; see `workOf`. It changes only between levels, so it does not depend on threads. */
  work = 0
  /** Set when a function has read the messages of a state that lacks some. No result of the search counts then. */
  refusal: MacroStepsRefused | undefined

  /**
   * @param isForced `true` to search even if that saves few states
   * @param sought the search ends when it has a run for each of these properties
   */
  constructor(
    readonly isForced = false,
    readonly sought?: readonly string[],
  ) {}
}

/** Ends a search in macro steps that cannot decide a property, or any. Other searches still may. */
export class MacroStepsRefused extends Error {
  /** @param property is missing if the reason concerns all of them */
  constructor(
    readonly why: string,
    readonly property?: string,
  ) {
    super(`Macro steps are not used${property === undefined ? '' : ` for "${property}"`}: ${why}.`)
  }
}
