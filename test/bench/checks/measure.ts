/**
 * `node measure.js WORKLOAD SECONDS SEEDS MISSES THREADS` runs a workload with each seed from 1 to SEEDS, or until more
 * than MISSES runs have failed. It prints the runs as JSON.
 */
import type { Verdict } from '../../../server/common/report/report.js'
import { oneMachine } from './oneMachine.js'
import { timedCheck } from './timedCheck.js'
import { workloads } from './workloads.js'

export interface Run {
  /** Verdict of the last check. A run ends at the first unexpected one. */
  verdict: Verdict
  asExpected: boolean
  /** CPU time of the checks. */
  seconds: number
  wallSeconds: number
  states: number
  /** The largest resident set of the process so far. */
  peakBytes: number
}

const [name, ...numbers] = process.argv.slice(2)
const [limitSeconds, seeds, allowedMisses, threads = 1] = numbers.map(Number)
const { checks } = [oneMachine, ...workloads].find((workload) => workload.name === name)!

async function measured(seed: number): Promise<Run> {
  const run: Run = { verdict: 'unknown', asExpected: false, seconds: 0, wallSeconds: 0, states: 0, peakBytes: 0 }
  for (const { protocol, options, expected } of checks) {
    const start = performance.now()
    const { report, seconds } = await timedCheck(
      protocol,
      { ...options, ...(options.order && { seed }), threads },
      limitSeconds,
    )
    run.wallSeconds += (performance.now() - start) / 1000
    run.verdict = report.verdict
    run.asExpected = report.verdict === expected
    run.seconds += seconds
    run.states += report.statistics.distinct
    run.peakBytes = 1024 * process.resourceUsage().maxRSS
    if (!run.asExpected) break
  }
  return run
}

const runs: Run[] = []
for (let seed = 1; seed <= seeds; seed++) {
  runs.push(await measured(seed))
  if (runs.filter(({ asExpected }) => !asExpected).length > allowedMisses) break
}
console.log(JSON.stringify(runs))
