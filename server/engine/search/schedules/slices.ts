import type { Search } from '../search.js'

/**
 * The work that a schedule does between two readings of the clock. A search that merges shifted times or counters can
 * take a second per state, so it reads the clock after each state, to respect `seconds`.
 *
 * @param usual the work in any other search. The default counts states plus successors, of which a state has many.
 */
export const workPerSlice = ({ isRelative }: Search, usual = 2048): number => (isRelative ? 1 : usual)

/** The cost of a step that misses the cache and runs a machine, relative to looking up a successor. */
export const newStepWork = 60

/**
 * Number of steps that a bug-finding search runs twice to detect nondeterminism; see `DoubleRuns`. A few suffice: no
 * `holds` depends on its steps, and a counterexample is replayed before it is shown.
 */
export const doubleRunSteps = 300

/**
 * A random search abandons a run once a single step touches more values than this. A growing queue would otherwise make
 * one step take seconds, and steps cannot be interrupted.
 */
export const maxValuesPerStep = 200_000
