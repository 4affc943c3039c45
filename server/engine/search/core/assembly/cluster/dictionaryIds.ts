/**
 * Host-independent identities of values: their id in the cluster's dictionary, and their content hash. The hashes
 * determine which partition owns a state.
 */
import { allocate, field_componentCount, field_layoutVersion, field_nodeCount, field_keyWords, getField } from '../memory'
import { component } from '../tables/layout'
import { descriptorBytes, readPairAt, freeBuffer, setPair } from './blocks'
import { componentOfBitEntry, nodeBitsMask, ownerOf, refreshBitMasks, clearOwnerBits } from './keyBits'

/** Address of one buffer per state component, which maps a local value id to its dictionary id plus 1 and its hash. */
let dictionaryIds: u32 = 0
/** Address of a copy of the last hashed state key, and that key's layout version plus 1 (0 if there is no key). */
let lastHashedKey: u32 = 0
let lastKeyLayout: u32 = 0
/** Address of the component hashes of the last hashed key, and their sum, which is updated incrementally. */
let componentHashes: u32 = 0
let componentHashSum: u32 = 0

/** Forgets the dictionary ids and hashes of all values, because new entries are renumbered at the end of a level. */
export function clearDictionaryIds(): void {
  const components = getField(field_componentCount)
  if (dictionaryIds === 0) {
    dictionaryIds = allocate(components * descriptorBytes)
    lastHashedKey = allocate(4 * components + 8)
    componentHashes = allocate(4 * components)
  }
  for (let index: u32 = 0; index < components; index++) freeBuffer(dictionaryIds + index * descriptorBytes)
}

export function setDictionaryId(index: u32, value: u32, entry: u32, hash: u32): void {
  setPair(dictionaryIds + index * descriptorBytes, value, entry + 1, hash)
}

/** Id of a component's value in the cluster's dictionary, plus 1; 0 if it has none yet. */
@inline
export function dictionaryIdOf(index: u32, value: u32): u32 {
  return <u32>idAndHashOf(index, value)
}

@inline
function idAndHashOf(index: u32, value: u32): u64 {
  return readPairAt(dictionaryIds + index * descriptorBytes, value)
}

/**
 * The partition that owns a state; -1 if a value has no dictionary id. Mailboxes and observers are not hashed, so all
 * states of a configuration share a partition, which evaluates most predicates only once for them.
 */
@inline
export function partitionOf(key: u32, partitions: u32): i32 {
  const layout = getField(field_layoutVersion) + 1
  const hasAllIds = lastKeyLayout === layout ? rehashChangedComponents(key) : rehashAllComponents(key)
  lastKeyLayout = hasAllIds ? layout : 0
  return hasAllIds ? <i32>((<u64>(componentHashSum * 0x9e3779b1) * partitions) >> 32) : -1
}

@inline
function rehashChangedComponents(key: u32): bool {
  for (let at: u32 = 0; at < getField(field_keyWords) << 2; at += 8) {
    let changed = (load<u64>(key + at) ^ load<u64>(lastHashedKey + at)) & load<u64>(nodeBitsMask + at)
    store<u64>(lastHashedKey + at, load<u64>(key + at))
    while (changed !== 0) {
      const owner = ownerOf(at, changed)
      changed = clearOwnerBits(owner, changed)
      if (!rehashComponent(key, componentOfBitEntry(owner))) return false
    }
  }
  return true
}

function rehashAllComponents(key: u32): bool {
  refreshBitMasks()
  memory.copy(lastHashedKey, key, getField(field_keyWords) << 2)
  for (let index: u32 = 0; index <= getField(field_nodeCount); index++) if (!rehashComponent(key, index)) return false
  return true
}

/** Updates one component's term in `componentHashSum`. @returns `false` if its value has no dictionary id yet */
@inline
function rehashComponent(key: u32, index: u32): bool {
  const name = idAndHashOf(index, component(key, index))
  componentHashSum += <u32>(name >> 32) - load<u32>(componentHashes + (index << 2))
  store<u32>(componentHashes + (index << 2), <u32>(name >> 32))
  return name !== 0
}
