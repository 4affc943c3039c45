/** Warns about options above their maximum. Such values are harmless, because the check uses the maximum. */
import { type CheckOptions, defaultMemory, maxThreads } from '../search/index.js'

/** @param options the user's options, not yet validated */
export function warningsAboveMaximum(options: CheckOptions | null): Set<string> {
  const { threads = 0, memory = 0, cluster } = options ?? {}
  const warnings = new Set<string>()
  if (threads > maxThreads) warnings.add(`\`threads\` is ${threads}, but a search uses at most ${maxThreads}.`)
  // On a cluster, the memory maximum applies to each host separately.
  if (memory > defaultMemory && !cluster)
    warnings.add(`\`memory\` is more than ${defaultMemory / 2 ** 30} GiB, which is the most that a search uses.`)
  return warnings
}
