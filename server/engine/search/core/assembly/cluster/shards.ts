/** Writes each successor into the shard of its partition. `cluster/outbox.ts` describes the format. */
import { allocate, field_componentCount, field_layoutVersion, field_stateTable, field_keyWords, getField } from '../memory'
import { readPredecessor } from '../predecessors'
import { chunkBits, chunkMask, extraChunkPointer } from '../tables/keys'
import { component } from '../tables/layout'
import { ensureCapacity } from './blocks'
import { componentOfBitEntry, ownerOf, usedBitsMask, clearOwnerBits } from './keyBits'
import { dictionaryIdOf, clearDictionaryIds, partitionOf } from './dictionaryIds'

/** Byte offsets in a shard's header, after its buffer descriptor; must match `cluster/outbox.ts`. */
const shard_length: u32 = 8
const shard_stateCount: u32 = 12
/** Arrival index (see {@link arrivalIndexOf}) of the parent of the last state written to the shard. */
const shard_lastParentIndex: u32 = 16
/** Layout version of the last key written, plus 1; 0 if the next state must be written in full. */
const shard_layout: u32 = 20
const shard_lastKey: u32 = 24

let partitionCount: u32 = 0
/** Address of the first shard header, and the size of each. */
let shardHeaders: u32 = 0
let shardHeaderBytes: u32 = 0
/** Whether the parents are initial states, which a shard identifies by state number rather than by arrival index. */
let isFirstLevel: bool = false
/** Address of the decoded arrival indexes of one chunk of states, and that chunk's number. Single decodes are slow. */
let arrivalIndexes: u32 = 0
let arrivalIndexChunk: u32 = 0

/** Prepares the shards for a level. @param count number of partitions */
export function beginShards(count: u32, level: u32): void {
  partitionCount = count
  shardHeaderBytes = shard_lastKey + ((4 * getField(field_componentCount) + 15) & ~7)
  if (shardHeaders === 0) shardHeaders = allocate(count * shardHeaderBytes)
  if (arrivalIndexes === 0) arrivalIndexes = allocate(4 << chunkBits)
  // Invalidate the cached arrival indexes, because their chunk of states may have grown.
  arrivalIndexChunk = 0xffffffff
  isFirstLevel = level === 1
  clearDictionaryIds()
}

/** Address of the current shard for a partition. */
export function shardOf(partition: u32): u32 {
  return shardHeaders + partition * shardHeaderBytes
}

/** Begins a new shard for a partition. */
export function emptyShard(partition: u32): void {
  memory.fill(shardOf(partition) + shard_length, 0, shard_lastKey - shard_length)
}

/** Adds a successor to the outgoing batch of its partition. @returns `false` if a value has no dictionary id yet */
export function writeToShard(parent: u32, key: u32): bool {
  const partition = partitionOf(key, partitionCount)
  if (partition < 0) return false
  const position = isFirstLevel ? parent : arrivalIndexOf(parent)
  const shard = shardOf(partition)
  const length = load<u32>(shard, shard_length)
  // A varint takes at most five bytes. A component that spans two words may be written twice.
  const bytes = ensureCapacity(shard, length + 10 * (getField(field_componentCount) + 1))
  const layout = getField(field_layoutVersion) + 1
  const latest = shard + shard_lastKey
  let end = writeVarint(bytes + length, position - load<u32>(shard, shard_lastParentIndex))
  end =
    load<u32>(shard, shard_layout) === layout ? writeChangedComponents(end, key, latest) : writeAllComponents(end, key, latest)
  store<u32>(shard, end === 0 ? 0 : layout, shard_layout)
  if (end === 0) return false
  store<u8>(end, 0)
  store<u32>(shard, end + 1 - bytes, shard_length)
  store<u32>(shard, load<u32>(shard, shard_stateCount) + 1, shard_stateCount)
  store<u32>(shard, position, shard_lastParentIndex)
  return true
}

/** A state's index among the states received in its BFS level. The state table stores it in place of a predecessor. */
@inline
function arrivalIndexOf(state: u32): u32 {
  if (state >> chunkBits !== arrivalIndexChunk) {
    arrivalIndexChunk = state >> chunkBits
    store<u32>(arrivalIndexes, readPredecessor(load<u32>(extraChunkPointer(getField(field_stateTable), state)), 0, arrivalIndexes))
  }
  return load<u32>(arrivalIndexes + ((state & chunkMask) << 2))
}

/**
 * Delta-encodes a key: writes the dictionary ids of the components that differ from `latest`, and updates it.
 *
 * @returns the address after them; 0 if a value has no dictionary id
 */
@inline
function writeChangedComponents(to: u32, key: u32, latest: u32): u32 {
  for (let at: u32 = 0; at < getField(field_keyWords) << 2; at += 8) {
    let changed = (load<u64>(key + at) ^ load<u64>(latest + at)) & load<u64>(usedBitsMask + at)
    store<u64>(latest + at, load<u64>(key + at))
    while (changed !== 0) {
      const owner = ownerOf(at, changed)
      changed = clearOwnerBits(owner, changed)
      const entry = dictionaryIdOf(componentOfBitEntry(owner), component(key, componentOfBitEntry(owner)))
      if (entry === 0) return 0
      to = writeVarint(to, entry)
    }
  }
  return to
}

/** Like {@link writeChangedComponents}, for all components. */
function writeAllComponents(to: u32, key: u32, latest: u32): u32 {
  for (let index: u32 = 0; index < getField(field_componentCount); index++) {
    const entry = dictionaryIdOf(index, component(key, index))
    if (entry === 0) return 0
    to = writeVarint(to, entry)
  }
  memory.copy(latest, key, getField(field_keyWords) << 2)
  return to
}

/** Writes a varint; see `cluster/varints.ts`. @returns the address after it */
@inline
function writeVarint(to: u32, number: u32): u32 {
  for (; number > 0x7f; number >>= 7) store<u8>(to++, number | 0x80)
  store<u8>(to, number)
  return to + 1
}
