/** The log of a process, in the state of its node. */
import type { NodeMemory, NodeOfRuns, Recording } from '../../../../protocols/model/roles/asyncRuntime.js'

/** What a process has done. */
export interface Log {
  readonly runs: readonly Recording[]
  /** The run of each step. Its first step starts it, and each later one gives it the next result of its history. */
  readonly steps: readonly number[]
}

export const untouched: NodeMemory = { saved: { cells: [], objects: [] }, steps: [], ended: [] }

export const idOf = ({ id = 1 }: Recording): number => id

export const stepsOf = (run: Recording): number[] =>
  Array(1 + run.history.filter((entry) => 'settles' in entry).length).fill(idOf(run))

export const logOfRun = (run: Recording): Log => ({ runs: [run], steps: stepsOf(run) })

export const logOfNode = ({ runs, memory = untouched }: NodeOfRuns): Log => ({
  runs: [...memory.ended, ...runs],
  steps: memory.steps,
})

/** @param run has just begun, or got a result */
export const withStep = ({ runs, steps }: Log, run: Recording): Log => ({
  runs: [...runs.filter((each) => idOf(each) !== idOf(run)), run],
  steps: [...steps, idOf(run)],
})
