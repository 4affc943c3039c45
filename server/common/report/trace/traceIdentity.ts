/**
 * Identities of traces. They distinguish the traces of one property, because a frontier or a campaign can show several.
 */

import { getOrMake } from '../../util/collections.js'
import type { Trace } from './trace.js'

const known = new WeakMap<Trace, string>()

/**
 * Returns a text that is the same for equal traces, also if they were loaded from different places. It is an FNV-1a
 * hash of the trace's texts.
 */
export function identityOf(trace: Trace): string {
  return getOrMake(known, trace, () => {
    let hash = 0x811c9dc5
    for (const { text } of [trace, ...trace.steps]) {
      for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193)
      hash = Math.imul(hash ^ 10, 0x01000193)
    }
    return `${trace.steps.length}.${(hash >>> 0).toString(36)}`
  })
}
