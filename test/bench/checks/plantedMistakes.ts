/**
 * Compares a random search with the breadth-first search by the CPU time until a planted mistake is found, on one
 * thread.
 */
import { type CheckOptions, check } from '../../../server/engine/checker/check.js'
import { type Planted, plantedMistakes } from '../../models/planted/planted.js'
import { twoPhaseCommit } from '../../models/twoPhaseCommit.js'
import { isSelected, settings } from './arguments.js'
import { timedCheck } from './timedCheck.js'

const { seeds: runs = 5, seconds: most = 30 } = settings

interface Measured {
  /** Processor time in seconds; infinite if the mistake was not found. */
  readonly seconds: number
  readonly steps: number | undefined
}

async function measured({ protocol, property }: Planted, options: CheckOptions): Promise<Measured> {
  const { report, seconds } = await timedCheck(protocol, { ...options, only: [property] }, most)
  const { verdict, trace } = report.properties[property]
  return { seconds: verdict === 'violated' ? seconds : Number.POSITIVE_INFINITY, steps: trace?.steps.length }
}

/** Median of the times and lengths, and how many searches have found the mistake. */
function summary(all: readonly Measured[]): string {
  const middle = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)]
  const found = all.filter(({ seconds }) => Number.isFinite(seconds))
  const seconds = middle(all.map(({ seconds }) => seconds))
  const time = Number.isFinite(seconds) ? `${seconds.toFixed(2)} s` : `more than ${most} s`
  const steps = found.length > 0 ? `, ${middle(found.map(({ steps }) => steps ?? 0))} steps` : ''
  return `${time} (${found.length} of ${all.length}${steps})`
}

// The first check of a process also compiles the checker.
await check(twoPhaseCommit(4), { threads: 1 })
await check(twoPhaseCommit(4), { order: 'hunt', threads: 1, states: 1000 })
const rows: Record<string, string>[] = []
for (const mistake of plantedMistakes.filter(({ name }) => isSelected(name))) {
  const levels: Measured[] = []
  const randomRuns: Measured[] = []
  for (let seed = 1; seed <= runs; seed++) {
    levels.push(await measured(mistake, {}))
    randomRuns.push(await measured(mistake, { order: 'hunt', seed }))
  }
  rows.push({ mistake: mistake.name, 'breadth-first': summary(levels), hunt: summary(randomRuns) })
}
console.log('Median processor time until a planted mistake is found:')
console.table(rows)
