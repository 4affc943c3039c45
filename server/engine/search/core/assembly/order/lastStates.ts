/**
 * Finds the states of a level from which a step may decide a property; see `contentRuns/runChooser.ts`. It applies the
 * recorded moves, but requests no others and adds no state, so that it cannot outgrow or fill the tables of the search.
 */
import { fillRows } from './edges'
import { allocate, field_components, field_words, get } from '../memory'
import { missing, progress } from '../moves'
import { row_a, row_b, row_key, row_kind, rowBytes, rows } from '../rows'
import { show } from '../settling'
import { setComponent } from '../tables/layout'
import { lose } from '../tables/moveLists'
import { forgetRecent } from '../tables/recent'
import { stateKey } from '../thread'
import { fractionOf, rankOf } from './contentIndex'

/** What a property is evaluated on, other than a state (0); must match `contentRuns/runChooser.ts`. */
const subject_step: u32 = 1
const subject_stuckState: u32 = 2

let subject: u32 = 0
/** Address of a key mask that is 0 in the components that the property reads. */
let unread: u32 = 0
/** Address and size of the cache of hashes of successors that do not decide the property. */
let cache: u32 = 0
let entries: u32 = 0
/** Address range of the candidate's remaining buffered successors. */
let nextRow: u32 = 0
let endOfRows: u32 = 0
/** Are some successors of the candidate unknown, because a move is not recorded? */
export let lacksMoves: bool = false

/**
 * Starts the search for candidates, with an empty read set and an empty cache.
 *
 * @param block address of the cache
 * @param size its number of 8-byte entries
 */
export function beginCandidates(decidedBy: u32, block: u32, size: u32): void {
  subject = decidedBy
  cache = block
  entries = size
  const bytes = (get(field_components) + 4) << 2
  if (unread === 0) unread = allocate(bytes)
  memory.fill(unread, 0xff, bytes)
  memory.fill(cache, 0, entries << 3)
  forgetRecent()
}

/** Adds a component to the property's read set. Cached results stay valid: they were reached without reading it. */
export function noteRead(component: u32): void {
  setComponent(unread, component, 0)
}

/**
 * First candidate among the states whose {@link fractionOf} is in [`low`, `high`), and whose {@link rankOf} does not
 * exceed `most`.
 *
 * @returns `to` if there is none
 */
export function nextCandidate(from: u32, to: u32, low: f64, high: f64, most: f64): u32 {
  let state = from
  for (; state < to; state++) {
    const fraction = fractionOf(state)
    if (fraction >= low && fraction < high && rankOf(state) <= most && isCandidate(state)) break
  }
  return state
}

/** Shows the checker the candidate's next successor that may decide the property. @returns its address; 0 if none */
export function showDoubtful(): u32 {
  if (!hasDoubtful()) return 0
  show(nextRow + row_key)
  nextRow += rowBytes
  return nextRow - rowBytes
}

/** Caches that a successor of the candidate does not decide the property. */
export function noteHarmlessRow(row: u32): void {
  const hash = hashOfRow(row)
  store<u64>(entryOf(hash), hash)
}

function isCandidate(state: u32): bool {
  const count = fillRows(state, subject === subject_step)
  lacksMoves = missing
  nextRow = rows
  endOfRows = rows + count * rowBytes
  return lacksMoves || (subject === subject_stuckState ? !progress : hasDoubtful())
}

/** Skips the successors that are cached as deciding nothing. @returns whether any other is left */
function hasDoubtful(): bool {
  for (; nextRow < endOfRows; nextRow += rowBytes) {
    const hash = hashOfRow(nextRow)
    if (load<u64>(entryOf(hash)) !== hash) return true
  }
  return false
}

/** Nonzero hash of what the property reads of a successor. A collision can only change which trace is shown. */
function hashOfRow(row: u32): u64 {
  let hash: u64 = 1
  if (subject === subject_step) {
    const kind = load<u32>(row, row_kind)
    // A message's position in its mailbox does not affect the step. Keep only the sign bit, which marks a rejection.
    const operand = kind <= lose ? load<u32>(row, row_b) >> 31 : load<u32>(row, row_b)
    hash = withKey(mixed(mixed(hash, kind), ((<u64>operand) << 32) | load<u32>(row, row_a)), stateKey)
  }
  return withKey(hash, row + row_key) | 1
}

@inline
function withKey(hash: u64, key: u32): u64 {
  for (let at: u32 = 0; at < get(field_words) << 2; at += 8) hash = mixed(hash, load<u64>(key + at) & ~load<u64>(unread + at))
  return hash
}

@inline
function mixed(hash: u64, word: u64): u64 {
  hash = (hash ^ word) * 0x9e3779b97f4a7c15
  hash = (hash ^ (hash >> 32)) * 0xbf58476d1ce4e5b9
  return hash ^ (hash >> 29)
}

@inline
function entryOf(hash: u64): u32 {
  return cache + (<u32>(((hash >> 32) * entries) >> 32) << 3)
}
