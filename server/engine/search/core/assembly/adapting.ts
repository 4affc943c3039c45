/** Changes the bit layout of packed states, and repacks all tables and buffered successors. Single-threaded. */
import { layOutAnew } from './grouping'
import { field_outgrown, field_words, get, header } from './memory'
import { beginRepack, repackKeys } from './repack'
import { repackRows } from './rows'

/** Changes the bit layout of packed states, and repacks all of them at once. */
export function adapt(): void {
  begin(false)
  while (!repackPiece()) {}
}

/**
 * Changes the bit layout of packed states. The caller must then call {@link repackPiece} until everything is repacked.
 * The successor buffer must be empty.
 */
export function beginAdapting(): void {
  begin(true)
}

function begin(mayBegin: bool): void {
  const words = get(field_words)
  store<u32>(header + field_outgrown, 0)
  layOutAnew(mayBegin)
  beginRepack(words)
}

/** Repacks the next piece of the tables. @returns `true` once everything is repacked */
export function repackPiece(): bool {
  if (!repackKeys()) return false
  // Repack the buffered successors last, because their hashes depend on the new length of the states' keys.
  repackRows()
  return true
}
