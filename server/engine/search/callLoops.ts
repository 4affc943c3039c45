/**
 * Distinguishes a loop of calls from a long but finite series. Reusing call ids needs the slower engine, and pays off
 * only if a run revisits a state up to these ids. Whole states are compared, because a budget or a server may end the
 * series. A wrong guess costs time, but never changes a decided verdict.
 */
import { CallFreeStates, carriersOf, copyOf, type VectorPair } from '../semantics/index.js'
import { unprepared } from './incidents.js'
import type { Search } from './search.js'
import { pathTo } from './vectorPairs.js'

/** Loops are looked for only once some node has made more calls than this. */
const maxCallsWithoutLoop = 16
/** Each inspection samples `states` states, and examines the runs to the `runs` of them with the most calls. */
const maxSampled = { states: 256, runs: 8 }
/** The factor by which the state count must grow between two inspections. */
const minGrowth = 1.5

export class CallLoops {
  #statesAtLastLook = 0
  /** Cached for one search only, because the user may change what the machines capture. */
  #carriers: Set<string> | false | undefined

  /** Would reusing call ids close a loop in this search? */
  areFoundIn(search: Search): boolean {
    const { model, states } = search
    if (search.done || !model.nodes.some(({ stepper }) => stepper.names.maxCall > maxCallsWithoutLoop)) return false
    // An untimed set network may keep every message, and so every call id.
    const keepsMessages = model.mailboxes.discipline === 'set' && !model.clock
    this.#carriers ??= !keepsMessages && (carriersOf(unprepared(model.protocol)) ?? false)
    const carriers = this.#carriers
    if (!carriers) return false
    // A relative search uses the slower engine anyway, and its shifting times or terms would hide the loop.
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
