/** Random protocols whose properties only late states decide, in threads with keys on disk, and on many machines. */
import { Minimiser } from '../../../server/engine/traces/index.js'
import { compareChosenOn } from '../../server/engine/checker/runs/chosenInThreads.js'
import { withFarProperties } from '../../server/engine/checker/runs/farProperties.js'
import { compareOn } from '../../server/features/cluster/randomProtocols.js'
import { TooManyOrders } from '../reference/judging/histories.js'

/** Number of protocols of each kind for a seed of the fuzz. */
const perSeed = 3

/** @returns the disagreement with a search in one thread, and the call that repeats it; `undefined` if there is none */
export async function tryFarViolations(seed: number): Promise<string | undefined> {
  for (let each = perSeed * seed; each < perSeed * (seed + 1); each++) {
    const { maxStates } = Minimiser
    try {
      await compareChosenOn(each)
      // Random protocols are too small for runs that are chosen by their content.
      if (each % 2 === 0) Minimiser.maxStates = 0
      await compareOn(each, withFarProperties)
    } catch (error) {
      // The reference cannot follow a trace with such a history.
      if (error instanceof TooManyOrders) continue
      return `${error instanceof Error ? error.stack : error}\n\nTo repeat it: await tryFarViolations(${seed})`
    } finally {
      Minimiser.maxStates = maxStates
    }
  }
  return undefined
}
