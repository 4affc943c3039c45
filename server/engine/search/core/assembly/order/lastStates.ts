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

/** Things that can decide a property, apart from a state (0); as in `contentRuns/runChooser.ts`. */
const subject_step: u32 = 1
const subject_stuckState: u32 = 2

let subject: u32 = 0
/** Address of a key whose bits are 0 in the components that the property reads. */
let unread: u32 = 0
/** Address of the cache with the hashes of harmless rows, and its number of entries. */
let cache: u32 = 0
let entries: u32 = 0
/** Address of the candidate's next row, and the address after its last one. */
let nextRow: u32 = 0
let endOfRows: u32 = 0
/** Are some successors of the candidate unknown, because a move is not recorded? */
export let lacksMoves: bool = false

/**
 * Begins with a property that reads nothing, and with an empty cache.
 *
 * @param block address of the cache
 * @param size number of its entries, which have 8 bytes each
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

/** Notes that the property reads a component. Cached rows stay harmless: they were judged without reading it. */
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

/** Shows the checker the candidate's next successor that is not known to be harmless. @returns its row; 0 if there is none */
export function showDoubtful(): u32 {
  if (!hasDoubtful()) return 0
  show(nextRow + row_key)
  nextRow += rowBytes
  return nextRow - rowBytes
}

/** Notes that a row of the candidate does not decide the property. */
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

/** Skips harmless rows. @returns `false` if no other row is left */
function hasDoubtful(): bool {
  for (; nextRow < endOfRows; nextRow += rowBytes) {
    const hash = hashOfRow(nextRow)
    if (load<u64>(entryOf(hash)) !== hash) return true
  }
  return false
}

/** Hash of all that the property reads of a row; never 0. A collision can only make the checker show another run. */
function hashOfRow(row: u32): u64 {
  let hash: u64 = 1
  if (subject === subject_step) {
    const kind = load<u32>(row, row_kind)
    // The position of a message in its mailbox has no influence on the step. The sign marks one that is turned away.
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
