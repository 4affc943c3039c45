/** Counters of ids in the variables of imported files. Each node counts on its own, as part of its state. A crash resets it. */
import { clockOfNode } from '../../../../protocols/model/index.js'
import { countFunctions } from '../../code/standIns.js'
import { ImpureError, refuseStep } from './purity.js'
import { running } from './running.js'

/** Returns `start` plus the node's count so far, and then adds `step` to the count; `undefined` outside of a step. */
type Count = (name: string, start: number, step: 0 | 1) => number | undefined

/** How the keys of these counters begin, among the floors of a node. */
export const counterKey = '$counter'

/** @param file tells the counters of different files apart */
export function createCount(file: string): Count {
  const count: Count = (name, start, step) => {
    if (!(clockOfNode in globalThis) || running.isTentative) return undefined
    const node = running.sources
    // The variable itself never changes, so a property would see its first value in every state.
    if (!node && running.property !== undefined)
      refuseStep(new ImpureError(`it uses "${name}", which each node counts on its own. Read the ids in a context.`))
    // A replay would count again.
    if (!node || node.options.isGenerated) return undefined
    const key = `${counterKey} ${file} ${name}`
    // Registering a prefix makes the node store its counters in its state.
    node.names.prefixes.add(key)
    node.substitutions.note({ kind: 'idCounters', names: [name] })
    return start + (step === 1 ? node.names.count(key) : (node.names.floors[key] ?? 1)) - 1
  }
  // Keeps the analyses of the user's code out of the engine.
  countFunctions.add(count)
  return count
}
