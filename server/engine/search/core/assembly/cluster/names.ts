/**
 * Host-independent identities of values: their id in the cluster's dictionary, and their content hash. The hashes
 * determine which partition owns a state.
 */
import { allocate, field_components, field_layouts, field_nodes, field_words, get } from '../memory'
import { component } from '../tables/layout'
import { descriptionBytes, pairAt, release, setPair } from './blocks'
import { indexOf, nodeBits, ownerOf, refreshBits, without } from './keyBits'

/** For each component, a buffer with a pair per value: its dictionary id plus 1, and its hash. */
let names: u32 = 0
/** Address of the key that was hashed last, and its layout version plus 1; 0 if there is none. */
let latest: u32 = 0
let latestLayout: u32 = 0
/** Address of the component hashes of the last hashed key, and their sum, which is updated incrementally. */
let hashes: u32 = 0
let sum: u32 = 0

/** Forgets the dictionary ids and hashes of all values, because new entries are renumbered at the end of a level. */
export function forgetNames(): void {
  const components = get(field_components)
  if (names === 0) {
    names = allocate(components * descriptionBytes)
    latest = allocate(4 * components + 8)
    hashes = allocate(4 * components)
  }
  for (let index: u32 = 0; index < components; index++) release(names + index * descriptionBytes)
}

export function nameValue(index: u32, value: u32, entry: u32, hash: u32): void {
  setPair(names + index * descriptionBytes, value, entry + 1, hash)
}

/** Id of a component's value in the cluster's dictionary, plus 1; 0 if it has none yet. */
@inline
export function entryOf(index: u32, value: u32): u32 {
  return <u32>nameOf(index, value)
}

@inline
function nameOf(index: u32, value: u32): u64 {
  return pairAt(names + index * descriptionBytes, value)
}

/**
 * The partition that owns a state; -1 if a value has no dictionary id. Only the nodes and the environment count, so one
 * partition gets all states of a configuration, and evaluates most predicates just once for them.
 */
@inline
export function partitionOf(key: u32, partitions: u32): i32 {
  const layout = get(field_layouts) + 1
  const isNamed = latestLayout === layout ? hashChanges(key) : hashAll(key)
  latestLayout = isNamed ? layout : 0
  return isNamed ? <i32>((<u64>(sum * 0x9e3779b1) * partitions) >> 32) : -1
}

@inline
function hashChanges(key: u32): bool {
  for (let at: u32 = 0; at < get(field_words) << 2; at += 8) {
    let changed = (load<u64>(key + at) ^ load<u64>(latest + at)) & load<u64>(nodeBits + at)
    store<u64>(latest + at, load<u64>(key + at))
    while (changed !== 0) {
      const owner = ownerOf(at, changed)
      changed = without(owner, changed)
      if (!hash(key, indexOf(owner))) return false
    }
  }
  return true
}

function hashAll(key: u32): bool {
  refreshBits()
  memory.copy(latest, key, get(field_words) << 2)
  for (let index: u32 = 0; index <= get(field_nodes); index++) if (!hash(key, index)) return false
  return true
}

/** Replaces the hash of a component in the sum. @returns `false` if its value has no dictionary id yet */
@inline
function hash(key: u32, index: u32): bool {
  const name = nameOf(index, component(key, index))
  sum += <u32>(name >> 32) - load<u32>(hashes + (index << 2))
  store<u32>(hashes + (index << 2), <u32>(name >> 32))
  return name !== 0
}
