/**
 * Compacts the state table: its keys and predecessors go to disk (`disk.ts`), and fingerprints replace its index
 * (`tables/fingerprints.ts`). Single-threaded.
 */
import { prepareDisk } from './disk'
import { forgetSteps } from '../judgedSteps'
import { allocate, field_configurationTable, field_fingerprints, field_withinByMessageCount, field_layoutVersion, field_stateTable, field_stepCache, getField, header } from '../memory'
import { chooseFingerprints, updateStateCapacity, segmentArrayBytes, replaceWithEmptySegment } from '../tables/fingerprints'
import { chunkBits, dropKeys, size } from '../tables/keys'
import { storedKeyBits } from '../tables/layout'
import { clearMemo } from '../tables/memo'
import { freeIndex, segmentCount, allocateIndex } from '../tables/hashIndex'
import { clearRecentStates } from '../tables/recent'
import { addFingerprintsOf } from './visited'

/** Number of states that one call of {@link fingerprintPiece} handles. */
const statesPerPiece: u32 = 32 << chunkBits

/** Progress of {@link fingerprintPiece}: the number of segments reallocated, and the number of states reinserted. */
let renewedSegments: u32 = 0
let reinsertedStates: u32 = 0

/** Frees the hash index of the state table. No state can be looked up until {@link fingerprintPiece} returns 0. */
export function beginCompacting(): void {
  freeIndex(getField(field_stateTable))
  store<u32>(header + field_fingerprints, allocate(segmentArrayBytes))
  beginFingerprints()
}

/** Begins to compute the fingerprints of all states, for the current layout. */
export function beginFingerprints(): void {
  prepareDisk()
  chooseFingerprints(storedKeyBits())
  renewedSegments = 0
  reinsertedStates = 0
}

/** Computes the fingerprints of the next batch of states. @returns the number of states left; 0 once all are done */
export function fingerprintPiece(): u32 {
  const states = size(getField(field_stateTable))
  if (renewedSegments < segmentCount) {
    replaceWithEmptySegment(renewedSegments++, states)
    return states
  }
  const end = min(states, reinsertedStates + statesPerPiece)
  addFingerprintsOf(reinsertedStates, end)
  reinsertedStates = end
  updateStateCapacity()
  return states - reinsertedStates
}

/**
 * Empties the configuration table, and all caches keyed by configuration ids. This is safe because the ids only save
 * evaluating predicates twice for a configuration. The successor buffer must be empty.
 */
export function emptyConfigurations(): void {
  const table = getField(field_configurationTable)
  dropKeys(table)
  freeIndex(table)
  allocateIndex(table)
  clearMemo(getField(field_withinByMessageCount))
  if (getField(field_stepCache)) forgetSteps()
  // Incrementing the layout version makes the other threads clear their caches.
  store<u32>(header + field_layoutVersion, getField(field_layoutVersion) + 1)
  clearRecentStates()
}
