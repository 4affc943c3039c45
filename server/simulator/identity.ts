/** Fingerprints the inputs of a simulation, which must be identical in all threads. */
import { digestOf } from '../code/digest.js'

/**
 * Digest of the arguments of a simulation or a hunt, down to the values that their functions use. An equal first run is
 * not enough: a different constant in a property may only show in a rare run.
 */
export function identityOf(protocol: object, options: object): string {
  const deciding = Object.entries(options).filter(([name]) => !['signal', 'progress', 'threads'].includes(name))
  try {
    return digestOf([protocol, deciding])
  } catch {
    // A getter throws, or a value is nested too deeply. Only the first run is compared then.
    return 'unreadable'
  }
}
