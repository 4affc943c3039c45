/** Runs searches in the core whose tables become compact on the way, with so little memory that everything moves. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { type CoreSearch, coreSearch } from '../../../../../server/engine/search/assemble.js'
import { ComponentIds } from '../../../../../server/engine/search/core/componentIds.js'
import { CoreStore } from '../../../../../server/engine/search/core/coreStore.js'
import type { Limits } from '../../../../../server/engine/search/limits.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { startCachesAtOnce } from '../eagerCaches.js'

export interface CompactRun {
  readonly threads: number
  /** Number of states from which on the table is compact. */
  readonly from: number
  readonly limits?: Limits
  /** Default: `true`. */
  readonly complete?: boolean
  /** See {@link ComponentIds.maxStatesRepackedAtOnce}. Default: 0. */
  readonly packedAtOnce?: number
}

/** Searches to the end. @param tell reads the result from the search, before its files are removed */
export async function searchedCompactly<T>(
  protocol: Protocol,
  { threads, from, limits = {}, complete = true, packedAtOnce = 0 }: CompactRun,
  tell: (search: CoreSearch) => T,
): Promise<T> {
  const before = {
    allowed: CoreStore.minInMemory,
    packedAtOnce: ComponentIds.maxStatesRepackedAtOnce,
  }
  const restoreCaches = startCachesAtOnce()
  const model = pure(() => new Model(protocol))
  const search = pure(() => coreSearch(model, { ...limits, complete }))
  CoreStore.minInMemory = { queued: 500, configurations: 8 }
  ComponentIds.maxStatesRepackedAtOnce = packedAtOnce
  search.expander.startThreads(threads, 1)
  try {
    while (threads > 1 && !search.expander.threadsReady) await sleep(1)
    return pure(() => {
      do {
        if (search.store.isIndexed && search.isConsistent && search.states.size >= from)
          for (const _ of search.compact('full'));
      } while (!search.run(() => 1, 0))
      return tell(search)
    })
  } finally {
    search.expander.stopThreads()
    search.store.files.close()
    CoreStore.minInMemory = before.allowed
    ComponentIds.maxStatesRepackedAtOnce = before.packedAtOnce
    restoreCaches()
  }
}
