/** The visited set: looks up states in the state table's index or, once it is compacted, in its fingerprints. */
import { keyOfState } from './disk'
import { field_tableGrowthMode, field_stateTable, getField, header } from '../memory'
import { pushPredecessor } from '../predecessors'
import { addFingerprint, enlargeSegments, fingerprintOf, hasFingerprint, isStateTableCompacted, bucketOfFingerprint, stateCapacity } from '../tables/fingerprints'
import { copyKey, keyAddress, predecessorChunkOf, reserveKeyId, takeReservedStateNumber, size } from '../tables/keys'
import { areDirectoriesNearlyFull, ensureDirectoryHeadroom } from '../tables/hashIndex'
import { mustGrowTable, find, wasInserted, intern } from '../tables/table'
import { isSingleThreaded } from '../thread'

/** Result of {@link visit} for a known state in a compacted table, which cannot look up state numbers. */
const unknownStateNumber: u32 = 0xffffffff
/** Number of fingerprints that are prefetched and then inserted together; see `prefetchStates` in `flushing.ts`. */
const prefetchBatchSize: u32 = 64

/** Whether the last call of {@link visit} added a new state. */
export let wasStateNew: bool = false

/** Whether a state has been visited. @param key its key in stored form */
export function isVisited(key: u32, hash: u32): bool {
  return isStateTableCompacted() ? hasFingerprint(fingerprintOfState(key)) : find(getField(field_stateTable), key, hash) >= 0
}

/** Looks up a state by its stored key, and adds it if it is new. @returns its number, or {@link unknownStateNumber} */
@inline
export function visit(key: u32, hash: u32, parent: u32): u32 {
  if (isStateTableCompacted()) {
    wasStateNew = addFingerprint(fingerprintOfState(key))
    return wasStateNew ? appendState(key, parent) : unknownStateNumber
  }
  const number = intern(getField(field_stateTable), key, hash, parent)
  wasStateNew = wasInserted
  return number
}

@inline
export function fingerprintOfState(key: u32): u64 {
  return fingerprintOf(key, load<u32>(getField(field_stateTable)))
}

/** Appends a new state to a compacted table, and ensures room for more. @returns its number */
function appendState(key: u32, parent: u32): u32 {
  const states = getField(field_stateTable)
  const number = isSingleThreaded ? reserveKeyId(states) : takeReservedStateNumber()
  copyKey(key, keyAddress(states, number), load<u32>(states))
  pushPredecessor(predecessorChunkOf(states, number), parent)
  if (number < stateCapacity && !areDirectoriesNearlyFull(states, number)) return number
  if (isSingleThreaded) {
    ensureDirectoryHeadroom(states)
    enlargeSegments(size(states))
  } else store<u32>(header + field_tableGrowthMode, mustGrowTable)
  return number
}

/**
 * Sum of the words that {@link addFingerprintsOf} reads to prefetch them. It is exported, because the compiler would
 * remove the reads if nothing used them.
 */
export let fingerprintPrefetchSum: u32 = 0

/** Adds the fingerprints of the stored states in [`first`, `end`). */
export function addFingerprintsOf(first: u32, end: u32): void {
  for (let from = first; from < end; from += prefetchBatchSize) {
    const to = min(from + prefetchBatchSize, end)
    let sum: u32 = 0
    for (let state = from; state < to; state++)
      sum += load<u32>(bucketOfFingerprint(fingerprintOfState(keyOfState(state))))
    fingerprintPrefetchSum = sum
    for (let state = from; state < to; state++) addFingerprint(fingerprintOfState(keyOfState(state)))
  }
}
