/** Searches that go on when memory is full. The core makes its table compact; a plain search is replaced. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { ProtocolError } from '../../../protocols/model/index.js'
import { Model, Successors } from '../../semantics/index.js'
import { CoreSearch } from '../core/coreSearch.js'
import type { Limits } from '../limits.js'
import type { CheckOptions } from '../options.js'
import { isOutOfMemory } from '../outOfMemory.js'
import { PlainSearch } from '../plainSearch.js'
import type { Search } from '../search.js'
import { CompactSearch } from './compactSearch.js'
import { FingerprintSearch } from './fingerprintSearch.js'

/** Current search of a check. A search with fingerprints may replace it. */
export interface ReplaceableSearch {
  search: Search
  /** Search that is being prepared to replace `search`. */
  next?: FingerprintSearch
}

/** @throws ProtocolError if the options combine fingerprints with an option that needs exact states */
export function validateStorage({ storage, order = 'breadth-first', reductions, checkpoint }: CheckOptions): void {
  if (storage !== 'fingerprints') return
  const needs =
    order !== 'breadth-first'
      ? `the order ${order}`
      : reductions
        ? 'reductions'
        : checkpoint !== undefined
          ? 'a checkpoint'
          : undefined
  if (needs) throw new ProtocolError(`storage: 'fingerprints' needs a plain breadth-first search, without ${needs}.`)
}

/** Creates a search in the core. @returns `undefined` if the core cannot search the model */
export function searchInCore(...parameters: ConstructorParameters<typeof CompactSearch>): CompactSearch | undefined {
  try {
    return CoreSearch.knows(parameters[0]) ? new CompactSearch(...parameters) : undefined
  } catch (error) {
    // Some systems do not let a process reserve the core's memory. The arrays of a plain search need no reservation.
    if (isOutOfMemory(error)) return undefined
    throw error
  }
}

/** Creates a search that keeps only fingerprints in memory. @param isAsked did the options ask for them? */
export function searchWithFingerprints(model: Model, limits: Limits, complete: boolean, isAsked: boolean): Search {
  const successors = new Successors(model)
  return (
    searchInCore(model, successors, limits, complete)?.begin(isAsked) ??
    new FingerprintSearch(model, successors, limits, complete).begin(isAsked ? undefined : 0)
  )
}

/** May the search go on when memory is full? Not if it has a checkpoint, because a checkpoint has no files beside it. */
export const canDegrade = (search: Search, { storage, checkpoint }: CheckOptions): boolean =>
  storage !== 'exact' &&
  checkpoint === undefined &&
  search.reductions === undefined &&
  search.isIndexed &&
  (search.constructor === PlainSearch || search.constructor === CompactSearch)

/**
 * Replaces a plain search by a search with fingerprints that continues it. Pauses often. The states are copied to
 * disk, so that they are not in memory twice. If the disk has no room for them, the exact search stays.
 */
export function* degrade(at: ReplaceableSearch, complete: boolean): Generator<void, void> {
  const fingerprints = new FingerprintSearch(at.search.model, at.search.successors, at.search.limits, complete)
  at.next = fingerprints
  if (!(yield* fingerprints.takeOver(at.search))) return
  at.search = fingerprints
  yield
  collectGarbage()
  yield* fingerprints.revisit()
}

/**
 * Replaces an exact search by a search with fingerprints that starts from the initial state. For a search whose tables
 * are incomplete, because memory ran out while they were written.
 */
export function beginAgain(at: ReplaceableSearch, complete: boolean): void {
  const { model, limits } = at.search
  at.search.close()
  at.search = searchWithFingerprints(new Model(model.protocol, model), limits, complete, false)
  collectGarbage()
}

/**
 * Frees the memory of the replaced search at once, because the new search would exceed the limit before the engine does
 * it.
 */
function collectGarbage(): void {
  setFlagsFromString('--expose-gc')
  const collect: () => void = runInNewContext('gc')
  collect()
}
