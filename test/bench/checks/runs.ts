/** Runs each workload in a process of its own, so that none gains or suffers from those before it. */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Run } from './measure.js'
import type { Workload } from './workloads.js'

const script = fileURLToPath(new URL('measure.js', import.meta.url))
const otherEngine = new URL('otherEngine.js', import.meta.url)

interface OnBuild extends Workload {
  /** The built checkout whose engine runs it. Default: this one */
  readonly build?: string | undefined
}

/** One run for each seed. A wrong verdict fails the benchmark; `unknown` does not. */
export function runsOf(workload: OnBuild, limitSeconds: number, seeds = 1, allowedMisses = seeds): Run[] {
  const { name, threads = 1, build } = workload
  const engine = build ? ['--import', `${otherEngine}?${new URLSearchParams({ build })}`] : []
  const flags = ['--max-old-space-size=8000', ...engine]
  const args = [...flags, script, name, limitSeconds, seeds, allowedMisses, threads].map(String)
  const runs: Run[] = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }))
  const wrong = runs.find(({ asExpected, verdict }) => !asExpected && verdict !== 'unknown')
  if (wrong) {
    console.error(`${name}: the verdict "${wrong.verdict}" is wrong.`)
    process.exitCode = 1
  }
  return runs
}

/** The run by whose time this share of the runs had the expected verdict; an unfinished run if too few had it. */
export const quantile = (runs: readonly Run[], share: number): Run =>
  runs.toSorted((a, b) => Number(b.asExpected) - Number(a.asExpected) || a.seconds - b.seconds)[
    Math.ceil(share * runs.length) - 1
  ]
