/** Compares the CPU time of checks with their goals, which are in Y. */
import { cellsAgainst, columnsAgainst } from './against.js'
import { builds, isSelected, large, otherBuild, settings } from './arguments.js'
import type { Run } from './measure.js'
import { quantile, runsOf } from './runs.js'
import { foundText, printHeader, printRow, timeText, verdictText } from './table.js'
import type { Goal } from './workloads.js'
import { yardstick } from './yardstick.js'

export const y = yardstick()
/** Y for the time limits, which are needed without Spin too. */
export const unitSeconds = y ?? 20

function measured(goal: Goal & { readonly build?: string | undefined }): { decisive: Run; result: string } {
  if (goal.checks[0].options.order !== 'hunt') {
    const maxUnits = Math.max(2, goal.must ?? goal.aim ?? 0)
    const [decisive] = runsOf(goal, settings.seconds ?? maxUnits * unitSeconds)
    return { decisive, result: verdictText(decisive) }
  }
  const { seeds = 10, seconds = unitSeconds } = settings
  const { share = 0.9 } = goal
  const runs = runsOf(goal, seconds, seeds, seeds - Math.ceil(share * seeds))
  return { decisive: quantile(runs, share), result: `found with ${foundText(runs)} seeds` }
}

function judged({ asExpected, seconds }: Run, goal: number | undefined): string {
  if (goal === undefined) return ''
  if (y && seconds > goal * y) return `${goal} Y: missed`
  return `${goal} Y: ${y && asExpected ? 'met' : 'undecided'}`
}

export function printGoals(caption: string, goals: readonly Goal[]): void {
  if (!y) console.log('Install spin and gcc to measure Y. Without it, the goals cannot be judged.')
  printHeader(caption, ['work', 'result', 'time', 'ratio', 'must', 'aim', ...columnsAgainst])
  for (const goal of goals.filter(({ name }) => isSelected(name))) {
    if (goal.isLarge && !large) {
      printRow([`\`${goal.name}\``, 'runs only with `--large`', '', '', '', ''])
      continue
    }
    // If one build is loaded through hooks, both are, because these take memory.
    const [{ decisive, result }, other] = otherBuild
      ? builds.map((build) => measured({ ...goal, build }))
      : [measured(goal)]
    const ratio = y ? timeText(decisive, 'Y', y) : ''
    printRow([
      `\`${goal.name}\``,
      result,
      timeText(decisive),
      ratio,
      judged(decisive, goal.must),
      judged(decisive, goal.aim),
      ...(other ? cellsAgainst(decisive, other.decisive) : []),
    ])
  }
}
