/** Unique ids for elements. */
import { useState } from 'preact/hooks'
import { pageWide } from './pageWide.js'

const ids = pageWide('ids', { count: 0 })

/**
 * An id that is unique on the page. `useId` of Preact counts separately in each tree, and every output of a notebook is
 * a tree. So two outputs could use the same clip path or pattern.
 *
 * @param what beginning of the id
 */
export function useOwnId(what: string): string {
  const [id] = useState(() => `pn-${what}-${ids.count++}`)
  return id
}
