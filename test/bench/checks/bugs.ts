/** How long random searches and the default check take to find known bugs, and the verdict of each fixed version. */
import { isSelected, settings } from './arguments.js'
import { quantile, runsOf } from './runs.js'
import { foundText, printHeader, printRow, timeText, verdictText } from './table.js'
import { atRandom, bugs, checked, fixed } from './workloads.js'

const { seeds = 10, seconds = 3 } = settings

printHeader(`Known bugs: CPU time on one thread. A search gives up after ${seconds} s.`, [
  'bug',
  'random searches that find it',
  'median hunt',
  'slowest hunt',
  'default check',
  'fixed version',
  'its time',
])
for (const bug of bugs.filter(({ name }) => isSelected(name))) {
  const randomRuns = runsOf(atRandom(bug), seconds, seeds)
  const times = [quantile(randomRuns, 0.5), quantile(randomRuns, 1), ...runsOf(checked(bug), seconds)].map((each) =>
    timeText(each),
  )
  const [proof] = runsOf(fixed(bug), seconds)
  printRow([`\`${bug.name}\``, foundText(randomRuns), ...times, verdictText(proof), timeText(proof)])
}
