/** A program that makes long calls under a watchdog, and prints how each has ended. */
import { Worker } from 'node:worker_threads'
import { inspect } from '../../../../../server/engine/code/standIns.js'
import { watchedCalls } from '../../../../../server/engine/confinement/index.js'
import { asUserCode } from '../../../../../server/engine/confinement/timeouts.js'
import { startWatchdog } from '../../../../../server/runtime/execution/kernel/watchdog.js'

startWatchdog(process.ppid, 2 ** 32, () => {}, watchedCalls)

/** Repeats work until the whole process has used so much CPU time. */
function spend(seconds: number, work: () => unknown = () => Array.from({ length: 10_000 }, Math.random)): void {
  const start = process.cpuUsage()
  while (process.cpuUsage(start).user < seconds * 1e6) work()
}

function outcomeOf(work: () => void): string {
  try {
    asUserCode(work)
    return 'returns'
  } catch (error) {
    return (error as Error).message
  }
}

const afterAnalysis = outcomeOf(() => {
  inspect(() => spend(2.8))
  spend(1.5)
})
const busy = new Worker('for (;;);', { eval: true })
const besideBusyThread = outcomeOf(() =>
  spend(4, () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10)),
)
await busy.terminate()
const endless = outcomeOf(() => spend(Number.POSITIVE_INFINITY))
console.log(JSON.stringify({ afterAnalysis, besideBusyThread, endless }))
