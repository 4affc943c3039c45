import type { SearchTask } from '../../engine/search/plan.js'

/** Asks for a search in macro steps. With a liveness property, they only drop dead messages. */
export class MacroTask implements SearchTask {
  readonly mayUseDisk = false
  /** Work of all rounds so far; see `workOf`. It changes only between levels, so it does not depend on threads. */
  work = 0
  /** Set if a function read the messages of a state that lacks some. That invalidates all the search's results. */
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

/** Aborts a search in macro steps that cannot decide one property, or any. Other searches still may. */
export class MacroStepsRefused extends Error {
  /** @param property absent if the reason applies to all properties */
  constructor(
    readonly why: string,
    readonly property?: string,
  ) {
    super(`Macro steps are not used${property === undefined ? '' : ` for "${property}"`}: ${why}.`)
  }
}
