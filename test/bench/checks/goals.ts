/** Realistic checks and random searches, and how many of the known bugs the default check decides. */
import { isSelected } from './arguments.js'
import { printGoals, unitSeconds, y } from './goalTable.js'
import { runsOf } from './runs.js'
import { printRow } from './table.js'
import { bugs, checked, fixed, goals } from './workloads.js'

printGoals(
  'Goals: CPU time on one thread; for random searches, the 90th percentile over the seeds, or for `deep-` the median.',
  goals,
)

/** Goals for the number of known bugs that the default check decides within 1 Y each. */
const counts = [
  { name: 'known-bugs-found', workloadOf: checked, must: 14 },
  { name: 'known-fixes-proved', workloadOf: fixed, must: 12 },
]
for (const { name, workloadOf, must } of counts.filter(({ name }) => isSelected(name))) {
  const missed = bugs.filter((bug) => {
    const [{ asExpected, seconds }] = runsOf(workloadOf(bug), unitSeconds)
    return !asExpected || seconds > unitSeconds
  })
  const count = bugs.length - missed.length
  const result = [`${count} of ${bugs.length}`, ...missed.map((bug) => `not \`${bug.name}\``)].join(', ')
  const judgedCount = (goal: number) => `${goal}: ${y ? (count >= goal ? 'met' : 'missed') : 'undecided'}`
  printRow([`\`${name}\``, result, '', '', judgedCount(must), judgedCount(bugs.length)])
}
