import { ProtocolError } from '../../../protocols/model/index.js'
import { guaranteesOf } from '../../common/report/guarantees.js'
import { now, TimedOut } from '../confinement/index.js'
import {
  directSearch,
  graceAfter,
  isOutOfMemory,
  type Search,
  type SearchRunner,
  type ShownRun,
  secondsOf,
} from '../search/index.js'
import { isUnexplained, Minimiser } from '../traces/index.js'

/**
 * Picks a better run to show for each finding: a minimal one if the finding is shallow, and otherwise a canonical one,
 * chosen by its content. If time runs out, the best run so far is kept, if there is one.
 */
export async function shownRuns(runner: SearchRunner): Promise<ReadonlyMap<string, ShownRun>> {
  const { search, options } = runner
  const runs = new Map<string, ShownRun>()
  const complete = async (work: Iterator<void, void>, isOver?: () => boolean) => {
    try {
      await runner.complete(work, () => ({ doing: 'minimising' }), isOver)
    } catch (error) {
      // User code may throw in a state beyond the violation, which the search never reached. Ignore that.
      if (error instanceof TimedOut || !(error instanceof ProtocolError || isOutOfMemory(error))) throw error
    }
  }
  const maxSeconds = secondsOf(search, options)
  // The runs of a search that samples or skips interleavings may be far too long, so they are always replaced.
  const until =
    maxSeconds === undefined || search.sampled || guaranteesOf(search).skipsOrders
      ? undefined
      : runChoiceDeadlineSeconds(maxSeconds, runner.seconds)
  if (isUnexplained(search.model.protocol) && search.shortest) return runs
  await complete(minimise(search, runs))
  await complete(choose(search, runs), () => until !== undefined && runner.usedSeconds >= until)
  return runs
}

/**
 * Deadline for choosing the runs to show, in seconds from the start of the check. A search that was resumed far beyond
 * `limit` gets as much time again as it has taken in total (`searched`).
 */
export const runChoiceDeadlineSeconds = (limit: number, searched: number): number =>
  limit + (searched > 2 * limit ? searched : graceAfter(limit))

function* minimise(search: Search, runs: Map<string, ShownRun>): Generator<void, void> {
  if (search.store.isIndexed) return yield* new Minimiser(search, runs).run()
  // Minimising without a state index needs a second search, which would more than double the cost of a small check.
  if (search.result.counts.distinct <= Minimiser.maxStates || !search.shortest || search.reductions) return
  const { model, limits, complete, findings } = search
  const near = findings.filter((finding) => Minimiser.reaches(search, finding)).map(({ property }) => property)
  yield* minimiseShallowFindings(directSearch(model, { ...limits, complete }), near, runs)
}

function* choose(search: Search, runs: Map<string, ShownRun>): Generator<void, void> {
  for (const finding of search.findings) {
    // Skip the findings whose runs are already minimised. Runs of a reduced or sampled search never are.
    if (!search.reductions && !search.sampled && Minimiser.reaches(search, finding)) continue
    const run = yield* search.chooseRun(finding, (shorter) => runs.set(finding.property, shorter))
    if (run) runs.set(finding.property, run)
  }
}

/**
 * Searches the first levels again and minimises their runs, so that a check shows the same runs with or without a state
 * index. Yields often.
 *
 * @param search a new search, holding only the initial states
 * @param properties the properties whose findings are shallow enough to be minimised
 * @param runs receives the minimal runs, by property
 */
export function* minimiseShallowFindings(
  search: Search,
  properties: readonly string[],
  runs: Map<string, ShownRun>,
): Generator<void, void> {
  if (properties.length === 0) return
  const isFound = (property: string) => search.findings.some((each) => each.property === property)
  try {
    while (!properties.every(isFound) && !search.run(now, 0)) yield
    yield* new Minimiser(search, runs).run()
  } catch (error) {
    // User code may throw in a state beyond the findings. Ignore that.
    if (!(error instanceof ProtocolError)) throw error
  }
}
