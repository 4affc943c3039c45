/**
 * Compacts the state table: its keys and predecessors go to disk (`disk.ts`), and fingerprints replace its index
 * (`tables/fingerprints.ts`). Single-threaded.
 */
import { prepareDisk } from './disk'
import { forgetSteps } from '../judgedSteps'
import { allocate, field_configurations, field_fingerprints, field_insideByCount, field_layouts, field_states, field_steps, get, header } from '../memory'
import { chooseFingerprints, measureRoom, partsBytes, renewPart } from '../tables/fingerprints'
import { chunkBits, dropKeys, size } from '../tables/keys'
import { storedBits } from '../tables/layout'
import { forgetAll } from '../tables/memo'
import { freeParts, partCount, provideParts } from '../tables/parts'
import { forgetRecent } from '../tables/recent'
import { revisit } from './visited'

/** Number of states that one call of {@link fingerprintPiece} handles. */
const statesOfPiece: u32 = 32 << chunkBits

/** Progress of {@link fingerprintPiece}: the number of segments reallocated, and of states reinserted. */
let renewed: u32 = 0
let added: u32 = 0

/** Frees the index of the states. No state can be looked up until {@link fingerprintPiece} is done. */
export function beginCompacting(): void {
  freeParts(get(field_states))
  store<u32>(header + field_fingerprints, allocate(partsBytes))
  beginFingerprints()
}

/** Begins to compute the fingerprints of all states, for the current layout. */
export function beginFingerprints(): void {
  prepareDisk()
  chooseFingerprints(storedBits())
  renewed = 0
  added = 0
}

/** Computes the next piece of the fingerprints. @returns number of states that are left; 0 if everything is done */
export function fingerprintPiece(): u32 {
  const states = size(get(field_states))
  if (renewed < partCount) {
    renewPart(renewed++, states)
    return states
  }
  const end = min(states, added + statesOfPiece)
  revisit(added, end)
  added = end
  measureRoom()
  return states - added
}

/**
 * Empties the configuration table, and all caches keyed by its ids. That is safe: the ids only avoid judging a
 * configuration twice. The successor buffer must be empty.
 */
export function emptyConfigurations(): void {
  const table = get(field_configurations)
  dropKeys(table)
  freeParts(table)
  provideParts(table)
  forgetAll(get(field_insideByCount))
  if (get(field_steps)) forgetSteps()
  // Incrementing the layout version makes the other threads clear their caches.
  store<u32>(header + field_layouts, get(field_layouts) + 1)
  forgetRecent()
}
