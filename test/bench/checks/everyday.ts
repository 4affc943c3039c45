/** What small work costs: the first check of a process, a local step that is new, and the main lessons of the gallery. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { meteredRun } from '../../notebooks/gallery/meteredRun.js'
import { mainLessons } from '../../notebooks/gallery/notebooks.js'
import { type Costs, cellsAgainst, columnsAgainst, type RatioGoals } from './against.js'
import { builds, isSelected, settings } from './arguments.js'
import { oneMachine } from './oneMachine.js'
import { runsOf } from './runs.js'
import { printHeader, printRow } from './table.js'

/** The builds take turns. The fastest round counts, because the first one also fills the cache of code. */
function measured(costsIn: (build: string) => Costs): Costs[] {
  const rounds = Array.from({ length: settings.rounds ?? 3 }, () => builds.map(costsIn))
  return builds.map((_, index) => rounds.map((round) => round[index]).sort((a, b) => a.seconds - b.seconds)[0])
}

function print(name: string, [own, other]: readonly Costs[], goals?: RatioGoals): void {
  printRow([`\`${name}\``, `${own.seconds.toFixed(2)} s`, ...(other ? cellsAgainst(own, other, goals) : [])])
}

/** Both builds run the lesson of the other one, which is the earlier release. */
function lessonIn(build: string, name: string): Costs {
  const file = join(builds.at(-1)!, 'notebooks/gallery', `${name}.protocol.md`)
  const run = meteredRun(join(build, 'dist/cli.js'), ['run', '--no-cache', '--types', 'ignore', file])
  if (run.status !== 0) throw new Error(run.stdout + run.stderr)
  return run
}

printHeader('Everyday work: CPU time on one thread.', ['work', 'time', ...columnsAgainst])
if (isSelected('first-check')) {
  const script = join(builds[0], 'test/bench/checks/firstCheck.mjs')
  const costs = measured((build) => JSON.parse(execFileSync(process.execPath, [script, build], { encoding: 'utf8' })))
  print('first-check', costs, { must: 0.6, aim: 0.33 })
}
if (isSelected(oneMachine.name)) {
  const costs = measured((build) => runsOf({ ...oneMachine, build }, settings.seconds ?? 60)[0])
  print(oneMachine.name, costs, { must: 0.7, aim: 0.2 })
}
const lessons = mainLessons
  .filter((name) => isSelected(`lesson-${name}`))
  .map((name) => {
    const costs = measured((build) => lessonIn(build, name))
    print(`lesson-${name}`, costs)
    return costs
  })
if (lessons.length === mainLessons.length) {
  const totals = builds.map((_, index) => ({
    seconds: lessons.reduce((sum, costs) => sum + costs[index].seconds, 0),
    peakBytes: Math.max(...lessons.map((costs) => costs[index].peakBytes)),
  }))
  print('lessons', totals, { must: 0.9, aim: 0.6 })
}
