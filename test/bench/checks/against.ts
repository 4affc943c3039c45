/** The columns that compare a row with the build of `against`. */
import { otherBuild } from './arguments.js'

export interface Costs {
  readonly seconds: number
  readonly peakBytes: number
  /** False if the work was given up, so that its time is a lower bound. */
  readonly asExpected?: boolean
}

/** Goals for the ratio of the times. */
export interface RatioGoals {
  readonly must: number
  readonly aim: number
}

const maxMemoryRatio = 1.25

export const columnsAgainst: readonly string[] = otherBuild ? [otherBuild, 'against it', 'peak memory against it'] : []

const judged = (ratio: number, goal: number): string => `${goal}: ${ratio <= goal ? 'met' : 'missed'}`

export function cellsAgainst(own: Costs, other: Costs, goals?: RatioGoals): string[] {
  const [time, memory] = [own.seconds / other.seconds, own.peakBytes / other.peakBytes]
  const ofGoals = goals ? ` (must ${judged(time, goals.must)}; aim ${judged(time, goals.aim)})` : ''
  const megabytes = [own, other].map(({ peakBytes }) => Math.round(peakBytes / 1e6)).join(' / ')
  return [
    `${other.asExpected === false ? '> ' : ''}${other.seconds.toFixed(2)} s`,
    own.asExpected === false ? 'undecided' : `${other.asExpected === false ? '< ' : ''}${time.toFixed(2)}${ofGoals}`,
    `${megabytes} MB = ${memory.toFixed(2)} (must ${judged(memory, maxMemoryRatio)})`,
  ]
}
