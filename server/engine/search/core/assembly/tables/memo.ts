/**
 * A memo is a hash table from three numbers to one. It is a block [entry count, address of the slots, slot count], and
 * a slot is [a + 1, b, c, value].
 * Only the main thread writes, while others may read. So a slot is written as two 64-bit halves, and counts as empty
 * until the second is set. The data that a value points to is written before the value.
 */
const memo_slots: u32 = 4
const memo_slotCount: u32 = 8

@inline
function hash(a: u32, b: u32, c: u32): u32 {
  let h: u32 = a * 0x9e3779b1 + b * 0x85ebca77 + c * 0xc2b2ae3d
  return (h ^ (h >> 15)) * 0x2c1b3c6d
}

/** Index of the first slot to probe for a hash, computed from the hash's upper bits. */
@inline
function slotOf(hash: u32, count: u32): u32 {
  return <u32>((<u64>hash * <u64>count) >> 32)
}

@inline
export function pairOf(low: u32, high: u32): u64 {
  return <u64>low | (<u64>high << 32)
}

/** Looks up the key (a, b, c) in the hash table at address `memo`. @returns its value; 0 if there is none */
@inline
export function memoGet(memo: u32, a: u32, b: u32, c: u32): u32 {
  const count = load<u32>(memo, memo_slotCount)
  const slots = load<u32>(memo, memo_slots)
  const first = pairOf(a + 1, b)
  let slot = slotOf(hash(a, b, c), count)
  while (true) {
    const at = slots + (slot << 4)
    const second = load<u64>(at, 8)
    if (second === 0 || (load<u64>(at) === first && <u32>second === c)) return <u32>(second >> 32)
    if (++slot === count) slot = 0
  }
}

/** Adds an entry for the new key (a, b, c). There must be a free slot. @param value not 0 */
export function memoSet(memo: u32, a: u32, b: u32, c: u32, value: u32): void {
  insertIntoSlots(load<u32>(memo, memo_slots), load<u32>(memo, memo_slotCount), hash(a, b, c), pairOf(a + 1, b), pairOf(c, value))
  store<u32>(memo, load<u32>(memo) + 1)
}

function insertIntoSlots(slots: u32, count: u32, hash: u32, first: u64, second: u64): void {
  let slot = slotOf(hash, count)
  while (load<u64>(slots + (slot << 4), 8) !== 0) if (++slot === count) slot = 0
  const at = slots + (slot << 4)
  store<u64>(at, first)
  atomic.store<u64>(at, second, 8)
}

/** Rehashes all entries of a memo from its old slots into its new slots. @param oldCount number of old slots */
export function rehashMemo(memo: u32, oldSlots: u32, oldCount: u32): void {
  const slots = load<u32>(memo, memo_slots)
  const count = load<u32>(memo, memo_slotCount)
  for (let at = oldSlots; at < oldSlots + (oldCount << 4); at += 16) {
    const first = load<u64>(at)
    const second = load<u64>(at, 8)
    if (second !== 0) insertIntoSlots(slots, count, hash(<u32>first - 1, <u32>(first >> 32), <u32>second), first, second)
  }
}

/** Removes all entries. Single-threaded. */
export function clearMemo(memo: u32): void {
  memory.fill(load<u32>(memo, memo_slots), 0, load<u32>(memo, memo_slotCount) << 4)
  store<u32>(memo, 0)
}
