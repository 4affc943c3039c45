/**
 * Writes a counterexample as its search has found it, so that it can be shown while it is shortened and explained. The
 * trace is written in a new model, because steps computed in the search's own would change the report.
 */
import type { Trace } from '../../../common/report/trace/trace.js'
import { RunsLike, type StoredStep } from '../../following/index.js'
import type { Finding } from '../../properties/index.js'
import { type FairViolation, pathTo, type Search } from '../../search/index.js'
import type { VectorPair } from '../../semantics/index.js'
import { bareTraceOf } from '../../traces/writer.js'
import { findingsAtEndOf } from '../gate/judgeRun.js'
import { lassoText, risingCountersText } from '../pathVerdict.js'
import { sentenceOf } from '../sentences.js'

/** A longer run is unreadable until it is abridged, and taking it twice more would delay the report. */
const maxSteps = 300

/** Yields often. @returns `undefined` if the run is too long, or if its stored states only stand for real ones */
export function* provisionalTraceOf(
  search: Search,
  found: Finding | FairViolation,
): Generator<undefined, Trace | undefined> {
  const { property } = found
  const isLasso = 'loop' in found
  const stem = isLasso ? found.stem : pathTo(search.states, found.state)
  if (search.reductions || (isLasso && found.run) || stem.length + (isLasso ? found.loop.length : 0) > maxSteps)
    return undefined
  const [start, ...states] = stem.map((state) => storedState(search, state))
  const ending: StoredStep[] = isLasso
    ? found.loop.map(({ action, to }) => ({ action, to: storedState(search, to) }))
    : found.last
      ? [{ action: found.last }]
      : []
  const runs = new RunsLike(search.model, start, [...states.map((to) => ({ to })), ...ending])
  const { space } = runs
  for (const run of runs.all()) {
    yield
    if (!run) continue
    if (isLasso) {
      const text = lassoText(search, found) + risingCountersText(found)
      return yield* bareTraceOf(space, property, run, text, found)
    }
    const finding = findingsAtEndOf(space, run).find((each) => each.property === property)
    if (finding) return yield* bareTraceOf(space, property, run, sentenceOf(space, finding))
  }
  return undefined
}

/** Unlike `pairOf`, this does not replace the state that the search has loaded. */
function storedState(search: Search, state: number): VectorPair {
  const { width, nodes } = search.model
  const [configuration, network] = [new Int32Array(width), new Int32Array(nodes.length)]
  search.readState(state, configuration, network)
  return { configuration, network }
}
