/** Ceilings on the work of the main lessons, so that no feature makes every check dearer unnoticed. */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { WorkDone } from '../../../server/common/util/workDone.js'

const file = fileURLToPath(new URL('../../../../test/notebooks/gallery/results/ceilings.json', import.meta.url))

const read = (): Record<string, Partial<WorkDone>> => JSON.parse(readFileSync(file, 'utf8'))

/** A line for each count that is above its ceiling, or has none. */
export function excessOf(lesson: string, work: WorkDone): string[] {
  const ceilings = read()[lesson] ?? {}
  return Object.entries(work)
    .filter(([counter, count]) => !(count <= ceilings[counter]))
    .map(([counter, count]) => `${counter}: ${count}, but at most ${ceilings[counter]}`)
}

/** Leaves a tenth to spare. */
export function renewCeilings(lesson: string, work: WorkDone): void {
  const ceilings = Object.entries(work).map(([counter, count]) => [counter, count + Math.ceil(count / 10)])
  writeFileSync(file, `${JSON.stringify({ ...read(), [lesson]: Object.fromEntries(ceilings) }, undefined, 2)}\n`)
}
