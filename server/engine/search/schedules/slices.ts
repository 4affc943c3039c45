import type { Search } from '../search.js'

/**
 * Work that a schedule does before the clock is read again. A relative search repeats each new step with many other
 * numbers, so one state can take a second. It reads the clock after each, or it would overrun `seconds` by minutes.
 *
 * @param usual by default a number of states and successors, because one state can have hundreds of successors
 */
export const workPerSlice = ({ isRelative }: Search, usual = 2048): number => (isRelative ? 1 : usual)

/** Work for a step that has to run a machine. One unit is about the time that it takes to look up a successor. */
export const newStepWork = 60

/**
 * Number of steps that a search for bugs runs twice; see `DoubleRuns`. No `holds` rests on its steps, and those of a
 * counterexample are taken again before it is shown.
 */
export const doubleRunSteps = 300

/**
 * A hunt leaves a run once one step has had to look at more values. A queue that keeps growing would otherwise make a
 * single step take seconds, and nothing can interrupt a step.
 */
export const maxValuesPerStep = 200_000
