/**
 * Tells a loop of calls from a long series. Reusing the numbers of calls needs the slower engine, and pays only if a run
 * comes back to a state but for these numbers. The whole state counts, because a budget or a server may end the series.
 * A wrong guess costs time, and changes no decided verdict.
 */
import { CallFreeStates, carriersOf, copyOf, type VectorPair } from '../semantics/index.js'
import { unprepared } from './incidents.js'
import type { Search } from './search.js'
import { pathTo } from './vectorPairs.js'

/** Up to this number of a node's calls, no loop is looked for. */
const maxCallsWithoutLoop = 16
/** One look compares so many states, and follows the runs to those with the most calls. */
const maxSampled = { states: 256, runs: 8 }
/** The factor by which the number of states grows between two looks. */
const minGrowth = 1.5

export class CallLoops {
  #statesAtLastLook = 0
  /** Cached for one search only, because the user may change what the machines capture. */
  #carriers: Set<string> | false | undefined

  /** Would reusing the numbers of calls close a loop of the search? */
  areFoundIn(search: Search): boolean {
    const { model, states } = search
    if (search.done || !model.nodes.some(({ stepper }) => stepper.names.maxCall > maxCallsWithoutLoop)) return false
    // Without time, a set may keep every message, and so every number.
    const keepsMessages = model.mailboxes.discipline === 'set' && !model.clock
    this.#carriers ??= !keepsMessages && (carriersOf(unprepared(model.protocol)) ?? false)
    const carriers = this.#carriers
    if (!carriers) return false
    // Such a search has the slower engine anyway, and its times or terms would hide the loop.
    if (model.relative) return true
    if (!search.stopped && (!search.isConsistent || states.size < minGrowth * this.#statesAtLastLook)) return false
    this.#statesAtLastLook = states.size
    return hasLoop(search, new CallFreeStates(model, carriers))
  }
}

function hasLoop(search: Search, callFree: CallFreeStates): boolean {
  const { states } = search
  const read = (state: number): VectorPair => {
    const pair = copyOf(search.successors)
    search.readState(state, pair.configuration, pair.network)
    return pair
  }
  const sample: { state: number; calls: number }[] = []
  for (let state = states.size - 1; state >= 0; state -= Math.ceil(states.size / maxSampled.states))
    sample.push({ state, calls: callFree.countCalls(read(state)) })
  return sample
    .sort((one, other) => other.calls - one.calls)
    .slice(0, maxSampled.runs)
    .some(({ state }) => callFree.recurIn(pathTo(states, state).map(read)))
}
