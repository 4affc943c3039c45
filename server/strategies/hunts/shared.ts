/** What the records of the searches for bugs share with the code that is loaded on demand. */

/** The options of a check that also apply to its searches for bugs. */
export const inheritedOptions = ['depth', 'inFlight', 'signal', 'expect', 'seed', 'untilViolation'] as const
