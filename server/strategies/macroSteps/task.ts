/** What a check and its search in macro steps tell each other. It outlives a restart of the search. */
export class MacroTask {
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

/** Makes a search in macro steps begin again, with all that it has learnt. */
export class NextRound extends Error {}
