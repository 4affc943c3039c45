/** Hash functions for the open-addressing tables. Results are signed 32-bit integers; a mask makes them indices. */

/** `Math.imul` as a constant, because look-ups in `Math` are slow while `pure()` replaces `Math.random`. */
export const { imul } = Math

/** Finaliser of MurmurHash3 (Austin Appleby, public domain): every input bit affects every output bit. */
export function mix(h: number): number {
  h ^= h >>> 16
  h = imul(h, 0x85ebca6b)
  h ^= h >>> 13
  h = imul(h, 0xc2b2ae35)
  return h ^ (h >>> 16)
}

/** Hash of a pair of integers. It mixes less than {@link mix} would, because it runs most often. */
export function mixPair(a: number, b: number): number {
  let h = imul(a, 0x9e3779b1) + imul(b, 0x85ebca77)
  h = imul(h ^ (h >>> 15), 0x2c1b3c6d)
  return h ^ (h >>> 13)
}

/** Two hashes of a text, before their final {@link mix}. The first is FNV-1a. */
export function textHashes(text: string): { readonly a: number; readonly b: number } {
  let a = 0x811c9dc5
  let b = 0x9e3779b9
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    a = imul(a ^ code, 0x01000193)
    b = imul(((b << 5) | (b >>> 27)) ^ code, 0x85ebca6b)
  }
  return { a, b }
}

/**
 * Larger copy of an array, with room for a quarter more. Doubling would leave up to half of the memory unused, and
 * copying is cheap.
 */
export function grown<T extends Int32Array | Uint8Array | Float64Array>(array: T, used: number, atLeast = used + 1): T {
  const SameType = array.constructor as new (length: number) => T
  const larger = new SameType(Math.max(atLeast, Math.ceil(used * 1.25), 64))
  larger.set(array.subarray(0, used))
  return larger
}

/** Do two vectors of the same length hold the same numbers? */
export function areEqual(one: Int32Array, other: Int32Array): boolean {
  for (let i = 0; i < one.length; i++) if (one[i] !== other[i]) return false
  return true
}

/** Copies a vector into one of the same length. For short vectors, this loop is faster than `set`. */
export function copyVector(from: Int32Array, to: Int32Array): void {
  for (let i = 0; i < from.length; i++) to[i] = from[i]
}
