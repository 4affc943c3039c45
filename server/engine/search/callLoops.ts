/**
 * Distinguishes a loop of calls from a long but finite series. Reusing call ids needs the slower engine, and pays off
 * only if a run revisits a state that differs only in call ids. Whole states are compared, because a budget or a server
 * may end the series. A wrong guess costs time, but never changes a `holds` or `violated` verdict.
 */
import { CallFreeStates, carriersOf, copyOf, type VectorPair } from '../semantics/index.js'
import { unprepared } from './incidents.js'
import type { Search } from './search.js'
import { pathTo } from './vectorPairs.js'

/** Loops are looked for only once some node has made more calls than this. */
const maxCallsWithoutLoop = 16
/** Each search for a loop samples `states` states, and examines the paths to the `runs` states with most calls. */
const loopSampleSizes = { states: 256, runs: 8 }
/** The factor by which the state count must grow before the next search for a loop of calls. */
const minGrowth = 1.5

export class CallLoops {
  #lastStateCount = 0
  /** The result of `carriersOf`. Cached per search, because the user may change what the machines capture. */
  #callIdCarriers: Set<string> | false | undefined

  /** True if reusing call ids would close a loop in this search. */
  areFoundIn(search: Search): boolean {
    const { model, states } = search
    if (search.done || !model.nodes.some(({ stepper }) => stepper.names.maxCall > maxCallsWithoutLoop)) return false
    // An untimed set network may keep every message, and so every call id.
    const keepsMessages = model.mailboxes.discipline === 'set' && !model.clock
    this.#callIdCarriers ??= !keepsMessages && (carriersOf(unprepared(model.protocol)) ?? false)
    const carriers = this.#callIdCarriers
    if (!carriers) return false
    // A search that merges shifted times or counters already uses the slower engine, and shifting would hide the loop.
    if (model.relative) return true
    if (!search.stopped && (!search.isConsistent || states.size < minGrowth * this.#lastStateCount)) return false
    this.#lastStateCount = states.size
    return hasCallLoop(search, new CallFreeStates(model, carriers))
  }
}

function hasCallLoop(search: Search, callFree: CallFreeStates): boolean {
  const { states } = search
  const read = (state: number): VectorPair => {
    const pair = copyOf(search.successors)
    search.readState(state, pair.configuration, pair.network)
    return pair
  }
  const sample: { state: number; calls: number }[] = []
  for (let state = states.size - 1; state >= 0; state -= Math.ceil(states.size / loopSampleSizes.states))
    sample.push({ state, calls: callFree.countCalls(read(state)) })
  return sample
    .sort((one, other) => other.calls - one.calls)
    .slice(0, loopSampleSizes.runs)
    .some(({ state }) => callFree.recurIn(pathTo(states, state).map(read)))
}
