/** Runs searches in the core whose tables become compact on the way, with so little memory that everything moves. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Protocol } from '../../../../protocols/model/index.js'
import { Components } from '../../../../server/search/core/components.js'
import { HarmlessExcerpts } from '../../../../server/search/core/harmlessExcerpts.js'
import type { Limits } from '../../../../server/search/limits.js'
import { CompactSearch } from '../../../../server/search/storage/compactSearch.js'
import { Model, pure, Successors } from '../../../../server/semantics/index.js'

export interface CompactRun {
  readonly threads: number
  /** Number of states from which on the table is compact. */
  readonly from: number
  readonly limits?: Limits
  /** Default: `true`. */
  readonly complete?: boolean
  /** See {@link Components.packedAtOnce}. Default: 0. */
  readonly packedAtOnce?: number
}

/** Searches to the end. @param tell reads the result from the search, before its files are removed */
export async function searchedCompactly<T>(
  protocol: Protocol,
  { threads, from, limits = {}, complete = true, packedAtOnce = 0 }: CompactRun,
  tell: (search: CompactSearch) => T,
): Promise<T> {
  const before = {
    allowed: CompactSearch.allowed,
    packedAtOnce: Components.packedAtOnce,
    worth: HarmlessExcerpts.worth,
  }
  const model = pure(() => new Model(protocol))
  const search = pure(() => new CompactSearch(model, new Successors(model), limits, complete))
  CompactSearch.allowed = { queued: 500, configurations: 8 }
  Components.packedAtOnce = packedAtOnce
  HarmlessExcerpts.worth = 0
  search.startThreads(threads, 1)
  try {
    while (threads > 1 && !search.threadsReady) await sleep(1)
    return pure(() => {
      do {
        if (search.isIndexed && search.isWhole && search.states.size >= from) for (const _ of search.compact());
      } while (!search.run(() => 1, 0))
      return tell(search)
    })
  } finally {
    search.stopThreads()
    search.close()
    CompactSearch.allowed = before.allowed
    Components.packedAtOnce = before.packedAtOnce
    HarmlessExcerpts.worth = before.worth
  }
}
