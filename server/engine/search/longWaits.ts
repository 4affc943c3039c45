/** Detects long idle periods, which make skipping idle time worth the slower engine. This only affects speed. */
import { copyOf, type Model, slot, ticksToNextTimer, worthJumping } from '../semantics/index.js'
import type { Search } from './search.js'

export class LongWaits {
  #nextLocalState = 0
  #nextStateId = 0
  #hasLongTimer = false

  /** True if the search has reached a state in which no timer is due for a long time. */
  areFoundIn(search: Search): boolean {
    const { model, states, store } = search
    const { all } = model.localStates
    for (; !this.#hasLongTimer && this.#nextLocalState < all.length; this.#nextLocalState++)
      this.#hasLongTimer = all[this.#nextLocalState].timers.some(({ left }) => left!.earliest >= worthJumping.delay)
    if (!this.#hasLongTimer || isNeverIdle(model) || !(search.isConsistent || search.stopped)) return false
    // States on disk are too slow to read.
    if (!store.isIndexed) return true
    const { configuration, network } = copyOf(search.successors)
    for (; this.#nextStateId < states.size; this.#nextStateId++) {
      search.readState(this.#nextStateId, configuration, network)
      if (ticksToNextTimer(model, configuration) >= worthJumping.delay) return true
    }
    return false
  }
}

/** True if an input or a crash has an unlimited budget, and so can happen at any time. */
function isNeverIdle({ inputs, environment }: Model): boolean {
  const budgets = [slot.crash, ...inputs.flatMap(({ when, budget }) => (when ? [] : budget))]
  return budgets.some((budget) => environment.at(environment.initial, budget) < 0)
}
