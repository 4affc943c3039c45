import type { DirectExpander } from '../directExpander.js'
import type { Schedule } from '../parts.js'
import type { Search } from '../search.js'
import { workPerSlice } from './slices.js'

/** Expands the newest state first. Like breadth-first search, this order can prove that a property holds. */
export class DepthFirst implements Schedule {
  readonly kind = 'depth-first'
  depth = 1
  /** A flat stack of pairs: the id of a state to expand, and its depth. */
  readonly #stack: number[] = []

  constructor(
    readonly search: Search,
    readonly expander: DirectExpander,
  ) {
    for (let state = search.states.size - 1; state >= 0; state--) this.#stack.push(state, 1)
  }

  get queue(): number {
    return this.#stack.length / 2
  }

  advance(isDue: () => boolean): void {
    const { search } = this
    const stack = this.#stack
    for (
      let end = search.generated + workPerSlice(search);
      search.generated < end && stack.length > 0 && !search.stopped;
      end--
    ) {
      const depth = stack.pop()!
      const state = stack.pop()!
      const known = search.states.size
      if (depth >= (search.limits.depth ?? Number.POSITIVE_INFINITY)) search.cutByDepth++
      else this.expander.expand(state)
      // The expansion was interrupted, so requeue the state to keep the search from looking complete.
      if (search.stopped) stack.push(state, depth)
      for (let found = known; found < search.states.size; found++) stack.push(found, depth + 1)
      if (search.states.size > known) this.depth = Math.max(this.depth, depth + 1)
      if (isDue()) return
    }
  }
}
