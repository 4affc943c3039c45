/** Virtual time inside a run: whole microseconds, so that sums are exact; a double holds 285 years. */

/** @param milliseconds as the library gives times */
export const toMicros = (milliseconds: number): number => Math.round(milliseconds * 1000)

export const toMillis = (micros: number): number => micros / 1000
