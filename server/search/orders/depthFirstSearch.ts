import { HuntingSearch } from './huntingSearch.js'

/** Depth-first search: the newest state first. Like breadth-first search, it can show that a property holds. */
export class DepthFirstSearch extends HuntingSearch {
  readonly #stack = Array.from({ length: this.states.size }, (_, state) => state).reverse()
  /** Depth at which each state was found, by the state's number; 1 for the initial states. */
  readonly #depths = this.#stack.map(() => 1)
  #deepest = 1
  /** Number of the state that was expanded last. */
  protected from = 0

  override get depth(): number {
    return this.#deepest
  }

  override get queue(): number {
    return this.#stack.length
  }

  override get done(): boolean {
    return this.#stack.length === 0
  }

  protected step(): void {
    this.from = this.#stack.pop()!
    const depth = this.#depths[this.from]
    this.load(this.from)
    if (this.limits.depth !== undefined && depth >= this.limits.depth) {
      this.cutByDepth++
      return
    }
    this.successors.expand(this)
    if (!this.stopped && !this.successors.progress) this.judgeStuck(this.from)
  }

  successor(kind: number, a: number, b: number): boolean {
    this.generated++
    const state = this.states.size
    this.admit(this.from, kind, a, b)
    if (this.states.size > state) {
      this.#depths[state] = this.#depths[this.from] + 1
      this.#deepest = Math.max(this.#deepest, this.#depths[state])
      this.#stack.push(state)
    }
    return !this.stopped
  }
}
