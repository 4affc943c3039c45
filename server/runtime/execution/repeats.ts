/** Finds the checks of a cell that repeat an earlier one, as those of a loop do. Their traces start folded. */
import type { CellOutput } from '../../common/wire/output.js'

/**
 * Marks a check as `repeated` if an earlier one has violated the same properties with the same kinds of steps.
 * @param seen keys of the cell's earlier checks; the key of this one is added
 */
export function withRepeated(output: CellOutput, seen: Set<string>): CellOutput {
  if (output.type !== 'check') return output
  const violations = Object.entries(output.report.properties).flatMap(([name, { verdict, trace, asExpected }]) =>
    verdict === 'violated' && trace
      ? [name, asExpected, ...new Set(trace.steps.map(({ action }) => action.type).sort())]
      : [],
  )
  const key = violations.join('\n')
  if (key && seen.has(key)) return { ...output, report: { ...output.report, repeated: true } }
  seen.add(key)
  return output
}
