import type { SearchTask } from '../../engine/search/plan.js'

/** Requests a search in macro steps. If there is a liveness property, the search only drops dead messages. */
export class MacroTask implements SearchTask {
  readonly mayUseDisk = false
  /** Work of all rounds so far; see `workOf`. It changes only between levels, so it does not depend on threads. */
  work = 0
  /** Set if user code read `messages` in a state without its dead messages, which invalidates the search's results. */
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

/** Aborts a search in macro steps that cannot check a property, or any property. Other searches continue. */
export class MacroStepsRefused extends Error {
  /** @param property absent if the reason applies to all properties */
  constructor(
    readonly why: string,
    readonly property?: string,
  ) {
    super(`Macro steps are not used${property === undefined ? '' : ` for "${property}"`}: ${why}.`)
  }
}
