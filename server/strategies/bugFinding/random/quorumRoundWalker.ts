import { GroupWalk, majorityOf } from './groupWalk.js'
import type { StoredStep, Walker, WalkerContext } from './walker.js'

const regroupProbability = 0.3
/** A run ends after this many consecutive groups in which nothing can happen. */
const maxIdleGroups = 4
const minTimeouts = 2

/**
 * Walks in rounds. A round begins with one timeout, input or fault. Then messages are delivered within a bare majority
 * of each role until none is left. So an election or a commit, which a random walk hardly ever completes, takes one
 * choice.
 */
export class QuorumRoundWalker implements Walker {
  readonly name = 'rounds in groups of nodes'
  readonly #walk: GroupWalk

  constructor(readonly context: WalkerContext) {
    this.#walk = new GroupWalk(context)
  }

  begin(): number {
    this.#regroup()
    return this.#walk.begin(minTimeouts)
  }

  expand(state: number): void {
    const { random } = this.context
    const walk = this.#walk
    walk.load(state)
    if (walk.deliver()) return
    if (random.unit() >= regroupProbability && walk.beginRound()) return
    for (let groups = 0; groups < maxIdleGroups; groups++) {
      this.#regroup()
      if (random.below(2) === 0 ? walk.beginRound() || walk.deliver() : walk.deliver() || walk.beginRound()) return
    }
  }

  next(found: readonly StoredStep[]): number {
    return this.#walk.next(found)
  }

  /** Quorums fail where they overlap least, so half of the groups avoid the last one. */
  #regroup(): void {
    this.#walk.regroup(majorityOf, this.context.random.below(2) === 0)
  }
}
