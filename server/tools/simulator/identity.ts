/** Decides whether a thread that has evaluated the cells again may help the kernel, here or on a cluster. */
import { unlessThrown } from '../../common/util/errors.js'
import { strictDigestOf } from '../../engine/code/digest.js'

/** Options that only say where and how long the work is done. They may depend on the computer or the clock. */
const ignoredOptions = ['signal', 'progress', 'threads', 'cluster', 'memory', 'seconds', 'fixes']

/**
 * Digest of the arguments of a call, down to the values that their functions use. An equal first run is not enough: a
 * different constant in a property may only show in a rare run.
 *
 * @param protocol a protocol, or the rows of a table
 * @returns `undefined` if a value cannot be read completely
 */
export function identityOf(protocol: object, options: object): string | undefined {
  const deciding = Object.entries(options).filter(([name]) => !ignoredOptions.includes(name))
  // The declaration moves when the author adds lines above it. No run calls `with`, which leads into the library.
  const lasting = (each: object) => ({ ...each, declaredAt: undefined, with: undefined })
  const subject = Array.isArray(protocol) ? protocol.map(lasting) : lasting(protocol)
  return unlessThrown(() => strictDigestOf([subject, deciding]))
}
