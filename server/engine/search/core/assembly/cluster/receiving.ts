/** Reads the shards that other hosts have written; see `shards.ts`. */
import { allocate, field_stopped, field_words, get } from '../memory'
import { kept } from '../moves'
import { batch, furnishRows, row, row_before, row_configuration, row_flags, row_key, row_parent, rowCount } from '../rows'
import { settle } from '../settling'
import { unknown } from '../tables/configurations'
import { setComponent } from '../tables/layout'
import { stateKey } from '../thread'
import { descriptionBytes, pairAt, reach, setPair } from './blocks'

/** Number of states received in this level. Each is stored with its index here in place of a predecessor. */
export let received: u32 = 0
/** Bytes of the current shard that remain to be read. */
export let unread: u32 = 0
/** Buffer with the current shard, and the read position. */
let inbox: u32 = 0
let at: u32 = 0
/** Buffer with a pair per dictionary entry: the value's local id plus 1, and its component. */
let meanings: u32 = 0
/** How to renumber the dictionary entries in the shard being read; see `PagePlace` in `cluster/dictionary.ts`. */
let first: u32 = 0
let shift: u32 = 0
const stride: u32 = 4096

/** Starts reading a shard. @returns the address to which the caller must copy it */
export function beginShard(bytes: u32, firstOfPage: u32, shiftOfPage: u32): u32 {
  if (inbox === 0) {
    inbox = allocate(descriptionBytes)
    meanings = allocate(descriptionBytes)
  }
  first = firstOfPage
  shift = shiftOfPage
  unread = bytes
  memory.fill(stateKey, 0, (get(field_words) + 2) << 2)
  at = reach(inbox, bytes)
  return at
}

/** Maps a dictionary entry to a component and a local value id. */
export function defineEntry(entry: u32, component: u32, value: u32): void {
  setPair(meanings, entry, value + 1, component)
}

/**
 * Adds the shard's next states to the state table, and has the new ones judged.
 *
 * @returns a dictionary entry that must be defined before the next call; -1 if there is none
 */
export function receive(): i32 {
  furnishRows()
  let undefinedEntry = -1
  for (let left = stride; left > 0 && unread > 0; left--) {
    const from = at
    undefinedEntry = readState()
    if (undefinedEntry >= 0) {
      at = from
      break
    }
    unread -= at - from
    const bytes = get(field_words) << 2
    for (let i: u32 = 0; i < bytes; i += 8) store<u64>(row + row_key + i, load<u64>(stateKey + i))
    store<u32>(row, received++, row_parent)
    store<u32>(row, unknown, row_before)
    store<u32>(row, unknown, row_configuration)
    store<u32>(row, 0, row_flags)
    if (!kept()) return -1
    if (rowCount < batch) continue
    settle()
    if (get(field_stopped)) return -1
  }
  settle()
  return undefinedEntry
}

/** Decodes the shard's next state into `stateKey`. @returns as {@link receive} */
@inline
function readState(): i32 {
  // Skip the parent's position, which is only needed for a trace.
  read()
  for (let number = read(); number !== 0; number = read()) {
    const entry = number > first ? number - 1 + shift : number - 1
    const meaning = pairAt(meanings, entry)
    if (meaning === 0) return entry
    setComponent(stateKey, <u32>(meaning >> 32), <u32>meaning - 1)
  }
  return -1
}

/** Reads a varint; see `cluster/varints.ts`. */
@inline
function read(): u32 {
  let byte = <u32>load<u8>(at++)
  let number = byte & 0x7f
  for (let bits: u32 = 7; byte > 0x7f; bits += 7) {
    byte = load<u8>(at++)
    number |= (byte & 0x7f) << bits
  }
  return number
}
