/** Reads the shards (batches of encoded states) that other hosts have sent; see `shards.ts`. */
import { allocate, field_stopped, field_keyWords, getField } from '../memory'
import { emitSuccessor } from '../moves'
import { lookUpBatchSize, ensureSuccessorBuffer, successor, successor_parentConfiguration, successor_configuration, successor_flags, successor_key, successor_parent, bufferedCount } from '../successorBuffer'
import { flushSuccessors } from '../flushing'
import { unknownId } from '../tables/configurations'
import { setComponent } from '../tables/layout'
import { stateKey } from '../thread'
import { descriptorBytes, readPairAt, ensureCapacity, setPair } from './blocks'

/** Number of states received in this BFS level. A received state stores its arrival index instead of a predecessor. */
export let received: u32 = 0
/** Bytes of the current shard that remain to be read. */
export let unread: u32 = 0
/** Descriptor of the buffer that holds the current shard, and the address of the next byte to read. */
let shardBuffer: u32 = 0
let nextReadAddress: u32 = 0
/** Buffer that maps each id of the cluster's dictionary to the value's local id plus 1, and its component index. */
let dictionaryValues: u32 = 0
/** How to renumber the dictionary entries in the shard being read; see `PagePlace` in `cluster/dictionary.ts`. */
let firstPageEntry: u32 = 0
let pageShift: u32 = 0
const maxStatesPerReceive: u32 = 4096

/** Starts reading a shard. @returns the address to which the caller must copy it */
export function beginShard(bytes: u32, firstOfPage: u32, shiftOfPage: u32): u32 {
  if (shardBuffer === 0) {
    shardBuffer = allocate(descriptorBytes)
    dictionaryValues = allocate(descriptorBytes)
  }
  firstPageEntry = firstOfPage
  pageShift = shiftOfPage
  unread = bytes
  memory.fill(stateKey, 0, (getField(field_keyWords) + 2) << 2)
  nextReadAddress = ensureCapacity(shardBuffer, bytes)
  return nextReadAddress
}

/** Maps a dictionary entry to a component and a local value id. */
export function defineEntry(entry: u32, component: u32, value: u32): void {
  setPair(dictionaryValues, entry, value + 1, component)
}

/**
 * Adds the shard's next states to the state table, and has the properties evaluated in the new states.
 *
 * @returns a dictionary entry that must be defined before the next call; -1 if there is none
 */
export function receive(): i32 {
  ensureSuccessorBuffer()
  let undefinedEntry = -1
  for (let left = maxStatesPerReceive; left > 0 && unread > 0; left--) {
    const from = nextReadAddress
    undefinedEntry = decodeState()
    if (undefinedEntry >= 0) {
      nextReadAddress = from
      break
    }
    unread -= nextReadAddress - from
    const bytes = getField(field_keyWords) << 2
    for (let i: u32 = 0; i < bytes; i += 8) store<u64>(successor + successor_key + i, load<u64>(stateKey + i))
    store<u32>(successor, received++, successor_parent)
    store<u32>(successor, unknownId, successor_parentConfiguration)
    store<u32>(successor, unknownId, successor_configuration)
    store<u32>(successor, 0, successor_flags)
    if (!emitSuccessor()) return -1
    if (bufferedCount < lookUpBatchSize) continue
    flushSuccessors()
    if (getField(field_stopped)) return -1
  }
  flushSuccessors()
  return undefinedEntry
}

/** Decodes the shard's next state into `stateKey`. @returns the first undefined dictionary id; -1 if there is none */
@inline
function decodeState(): i32 {
  // Skip the parent state's arrival index, which is needed only to build a trace.
  readVarint()
  for (let number = readVarint(); number !== 0; number = readVarint()) {
    const entry = number > firstPageEntry ? number - 1 + pageShift : number - 1
    const meaning = readPairAt(dictionaryValues, entry)
    if (meaning === 0) return entry
    setComponent(stateKey, <u32>(meaning >> 32), <u32>meaning - 1)
  }
  return -1
}

/** Reads a varint; see `cluster/varints.ts`. */
@inline
function readVarint(): u32 {
  let byte = <u32>load<u8>(nextReadAddress++)
  let number = byte & 0x7f
  for (let bits: u32 = 7; byte > 0x7f; bits += 7) {
    byte = load<u8>(nextReadAddress++)
    number |= (byte & 0x7f) << bits
  }
  return number
}
