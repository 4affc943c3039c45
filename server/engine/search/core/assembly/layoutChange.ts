/** Changes the bit layout of packed states, and repacks all tables and buffered successors. Single-threaded. */
import { chooseLayout } from './grouping'
import { field_layoutOverflow, field_keyWords, getField, header } from './memory'
import { beginRepack, repackKeys } from './repack'
import { repackSuccessors } from './successorBuffer'

/** Changes the bit layout of packed states, and repacks all of them at once. */
export function changeLayout(): void {
  startRepacking(false)
  while (!repackPiece()) {}
}

/**
 * Changes the bit layout of packed states. The caller must then call {@link repackPiece} until everything is repacked.
 * The successor buffer must be empty.
 */
export function beginLayoutChange(): void {
  startRepacking(true)
}

function startRepacking(mayStartGrouping: bool): void {
  const words = getField(field_keyWords)
  store<u32>(header + field_layoutOverflow, 0)
  chooseLayout(mayStartGrouping)
  beginRepack(words)
}

/** Repacks the next batch of stored keys into the new layout. @returns `true` once everything is repacked */
export function repackPiece(): bool {
  if (!repackKeys()) return false
  // Repack the buffered successors last, because their hashes depend on the new length of the states' keys.
  repackSuccessors()
  return true
}
