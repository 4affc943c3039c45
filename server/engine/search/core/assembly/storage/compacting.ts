/**
 * Compacts the state table: its keys and predecessors go to disk (`disk.ts`), and fingerprints replace its index
 * (`tables/fingerprints.ts`). Single-threaded.
 */
import { prepareDisk } from './disk'
import { forgetSteps } from '../judgedSteps'
import { allocate, field_configurations, field_fingerprints, field_insideByCount, field_layoutVersion, field_states, field_steps, getField, header } from '../memory'
import { chooseFingerprints, updateStateCapacity, segmentArrayBytes, renewSegment } from '../tables/fingerprints'
import { chunkBits, dropKeys, size } from '../tables/keys'
import { storedBits } from '../tables/layout'
import { clearMemo } from '../tables/memo'
import { freeIndex, segmentCount, allocateIndex } from '../tables/hashIndex'
import { forgetRecent } from '../tables/recent'
import { addFingerprintsOf } from './visited'

/** Number of states that one call of {@link fingerprintPiece} handles. */
const statesPerPiece: u32 = 32 << chunkBits

/** Progress of {@link fingerprintPiece}: the number of segments reallocated, and of states reinserted. */
let renewedSegments: u32 = 0
let reinsertedStates: u32 = 0

/** Frees the index of the states. No state can be looked up until {@link fingerprintPiece} is done. */
export function beginCompacting(): void {
  freeIndex(getField(field_states))
  store<u32>(header + field_fingerprints, allocate(segmentArrayBytes))
  beginFingerprints()
}

/** Begins to compute the fingerprints of all states, for the current layout. */
export function beginFingerprints(): void {
  prepareDisk()
  chooseFingerprints(storedBits())
  renewedSegments = 0
  reinsertedStates = 0
}

/** Computes the next piece of the fingerprints. @returns number of states that are left; 0 if everything is done */
export function fingerprintPiece(): u32 {
  const states = size(getField(field_states))
  if (renewedSegments < segmentCount) {
    renewSegment(renewedSegments++, states)
    return states
  }
  const end = min(states, reinsertedStates + statesPerPiece)
  addFingerprintsOf(reinsertedStates, end)
  reinsertedStates = end
  updateStateCapacity()
  return states - reinsertedStates
}

/**
 * Empties the configuration table, and all caches keyed by its ids. That is safe: the ids only avoid judging a
 * configuration twice. The successor buffer must be empty.
 */
export function emptyConfigurations(): void {
  const table = getField(field_configurations)
  dropKeys(table)
  freeIndex(table)
  allocateIndex(table)
  clearMemo(getField(field_insideByCount))
  if (getField(field_steps)) forgetSteps()
  // Incrementing the layout version makes the other threads clear their caches.
  store<u32>(header + field_layoutVersion, getField(field_layoutVersion) + 1)
  forgetRecent()
}
