/** Rows for the tree of a walk. Each branch appears below the moment at which it begins. */
import type { Moment } from '../../../../server/common/report/exploring/exploring.js'

export interface BranchRow {
  readonly moment: number
  /** Nesting level of the row's branch; 0 for the first branch. */
  readonly depth: number
  /** Number of steps from the initial state. */
  readonly step: number
}

/**
 * All moments, depth-first. The branch that was visited first keeps its indentation; later
 * ones are indented by one more.
 */
export function branchRows(moments: readonly Moment[]): BranchRow[] {
  const after = moments.map((): number[] => [])
  moments.forEach(({ before }, moment) => {
    if (before !== undefined) after[before].push(moment)
  })
  const rows: BranchRow[] = []
  const open = moments
    .flatMap(({ before }, moment): BranchRow[] => (before === undefined ? [{ moment, depth: 0, step: 0 }] : []))
    .reverse()
  for (let row = open.pop(); row; row = open.pop()) {
    const { moment, depth, step } = row
    rows.push(row)
    const [straight, ...others] = after[moment]
    if (straight !== undefined) open.push({ moment: straight, depth, step: step + 1 })
    for (const other of others.reverse()) open.push({ moment: other, depth: depth + 1, step: step + 1 })
  }
  return rows
}
