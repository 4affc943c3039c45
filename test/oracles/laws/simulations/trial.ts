/** Tries a law on random services, and compares figures. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Simulation, simulate } from '../../../../server/tools/simulator/simulate.js'
import { effort, isLong } from '../../../effort.js'
import { Counts, type Minimums } from '../../../seeded.js'
import type { Case } from './cases.js'
import { type Log, logOf } from './logs.js'
import { owning } from './owning.js'
import { type Row, rowsOf } from './recount.js'
import { scenarioOf, serviceOf } from './service.js'

export interface Trial {
  readonly drawn: Case
  readonly report: Simulation
  /** Log and operations of the first run. */
  readonly log: Log
  readonly rows: readonly Row[]
  /** The operations of each run. */
  readonly runs: readonly (readonly Row[])[]
  /** A count of the first run, which a report omits if it is 0. */
  readonly figure: (name: string) => number
}

/** Which of the situations that matter a case has shown. */
export type Seen = Readonly<Record<string, boolean>>

export async function trialOf(drawn: Case): Promise<Trial> {
  const service = serviceOf(drawn)
  const report = await simulate(service, scenarioOf(drawn) as never)
  const logs = report.runs.map((run) => logOf(service, scenarioOf(drawn), run))
  const runs = logs.map((log) => rowsOf(drawn, log))
  return { drawn, report, log: logs[0], rows: runs[0], runs, figure: (name) => report.run.metrics[name] ?? 0 }
}

/** @param minimums those of `npm test`; the long tests need twenty times as many */
export function tryLaw<T>(
  seed: number,
  drawn: fc.Arbitrary<T>,
  law: (value: T) => Promise<Seen>,
  minimums: Minimums,
): Promise<void> {
  const scaled = Object.entries(minimums).map(([name, count]) => [name, effort(count, 20 * count)])
  const counts = new Counts(Object.fromEntries(scaled))
  const property = fc.property(drawn, async (value) => {
    for (const [name, isSeen] of Object.entries(await owning('soon', () => law(value))))
      counts.add(name, Number(isSeen))
    counts.add('compared')
  })
  return counts.draw(property, { seed, plugins: [fc.unbiased()], endOnFailure: !isLong })
}

export const rounding = 1e-6

export function assertFigure(name: string, actual: number | undefined, low: number, high = low): void {
  const isRight = actual !== undefined && actual >= low - rounding && actual <= high + rounding
  assert.ok(isRight, `"${name}" is ${actual}, but the recount gives ${low === high ? low : `${low} to ${high}`}.`)
}

export const warns = ({ warnings = [] }: Simulation, pattern: RegExp): boolean =>
  warnings.some((text) => pattern.test(text))
