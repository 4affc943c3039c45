/** Searches in partial order in the core, with threads from the first level on. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Limits } from '../../../../server/search/limits.js'
import { CoreOrderSearch } from '../../../../server/search/reductions/partialOrder/inCore/coreOrderSearch.js'
import { ReductionRefused, SparesLittle } from '../../../../server/search/reductions/refusal.js'
import { Model, now, pure, Successors } from '../../../../server/semantics/index.js'
import { traceOf } from '../../../../server/traces/index.js'

interface Wanted {
  readonly threads: number
  readonly limits?: Limits
  readonly complete?: boolean
}

/** All of a search's result that must not depend on threads; the reason if the reduction is not used. */
export async function searchedInOrder(protocol: Protocol, { threads, limits = {}, complete = true }: Wanted) {
  let search: CoreOrderSearch | undefined
  try {
    const model = pure(() => new Model(protocol))
    search = pure(() => new CoreOrderSearch(model, new Successors(model), limits, complete))
    search.startThreads(threads, 1)
    while (threads > 1 && !search.threadsReady) await sleep(1)
    return resultOf(search)
  } catch (error) {
    if (error instanceof SparesLittle || error instanceof ReductionRefused) return error.message
    throw error
  } finally {
    search?.stopThreads()
  }
}

function resultOf(search: CoreOrderSearch) {
  pure(() => {
    search.run(now, Number.POSITIVE_INFINITY)
    for (const _ of search.shorten());
  })
  const { configurations: _, ...counts } = search.counts
  const traces = search.findings.map((found) => [found.property, traceOf(search, found, 'violation', '', undefined)])
  return { counts, levelEnds: search.levelEnds, ...search.reductions, traces: Object.fromEntries(traces) }
}
