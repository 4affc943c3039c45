/** A clock that stands still while the engine analyses the user's code, which takes seconds for a large package. */
import process from 'node:process'

/** Taken before a check patches it. The Node.js 22.15 of VS Code 1.101 knows only the time of the whole process. */
export const cpuUsage = process.threadCpuUsage ?? process.cpuUsage

const threadSeconds = (): number => cpuUsage().user / 1e6

let analysisSeconds = 0
let stoppedAt: number | undefined

/** The CPU time of this thread, without that of analyses. */
export const secondsBesideAnalyses = (): number => stoppedAt ?? threadSeconds() - analysisSeconds

export function stopClock(): void {
  stoppedAt = secondsBesideAnalyses()
}

export function resumeClock(): void {
  analysisSeconds = threadSeconds() - secondsBesideAnalyses()
  stoppedAt = undefined
}
