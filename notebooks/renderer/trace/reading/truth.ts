/** The values of a property along a trace. In their table, states without any change share a column. */
import type { Explanation } from '../../../../server/common/report/trace/explanation.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'

/**
 * The step after which the predicate of a counterexample stays false, if it is not the last one. A property such as
 * `quiescent` is judged only later.
 */
export function falseSince({ purpose, explanation, steps, loop, trap, stall }: Trace): number | undefined {
  // A function with several statements returns the last of its outermost expressions.
  const predicate = explanation?.expressions.filter(({ depth }) => depth === 0).at(-1)
  if (purpose !== 'violation' || loop !== undefined || stall || !predicate?.decides || predicate.role) return undefined
  const first = predicate.values.map(({ truth }) => truth === false).lastIndexOf(false) + 1
  const step = predicate.values[first]?.state
  return !trap && step > 0 && step < steps.length ? step : undefined
}

/** Numbers of the first and the last state in a column. */
export interface TruthColumn {
  readonly first: number
  readonly last: number
}

/** @param last number of the last state of the trace */
export function truthColumns({ expressions }: Explanation, last: number): TruthColumn[] {
  const changes = new Set(expressions.flatMap(({ values }) => values.map(({ state }) => state)))
  const starts = [0, ...[...changes].filter((state) => state > 0 && state <= last).sort((a, b) => a - b)]
  return starts.map((first, index) => ({ first, last: (starts[index + 1] ?? last + 1) - 1 }))
}

/** The visible columns: at most `most`, around the column of the selected state. */
export function nearColumns(columns: readonly TruthColumn[], state: number, most: number): readonly TruthColumn[] {
  const at = columns.findIndex(({ first, last }) => first <= state && state <= last)
  const from = Math.max(0, Math.min(columns.length - most, at - (most >> 1)))
  return columns.slice(from, from + most)
}
