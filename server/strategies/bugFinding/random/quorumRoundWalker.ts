import { GroupWalk, majorityOf } from './groupWalk.js'
import type { StoredStep, Walker, WalkerContext } from './walker.js'

const regroupProbability = 0.3
/** A run ends after this many randomly drawn groups of nodes in a row have no enabled action. */
const maxIdleGroups = 4
const minTimeouts = 2

/**
 * Walks in rounds. A round begins with one timeout, input or fault. Then messages are delivered within a bare majority
 * of each role until none is left. So an election or a commit, which a random walk hardly ever completes, takes one
 * choice.
 */
export class QuorumRoundWalker implements Walker {
  readonly name = 'rounds in groups of nodes'
  readonly #groupWalk: GroupWalk

  constructor(readonly context: WalkerContext) {
    this.#groupWalk = new GroupWalk(context)
  }

  begin(): number {
    this.#drawNewMajority()
    return this.#groupWalk.begin(minTimeouts)
  }

  expand(state: number): void {
    const { random } = this.context
    const walk = this.#groupWalk
    walk.load(state)
    if (walk.deliver()) return
    if (random.unit() >= regroupProbability && walk.beginRound()) return
    for (let groups = 0; groups < maxIdleGroups; groups++) {
      this.#drawNewMajority()
      if (random.below(2) === 0 ? walk.beginRound() || walk.deliver() : walk.deliver() || walk.beginRound()) return
    }
  }

  next(found: readonly StoredStep[]): number {
    return this.#groupWalk.next(found)
  }

  /** Draws a new majority. Half the time it overlaps the last one minimally, which is where quorum bugs show. */
  #drawNewMajority(): void {
    this.#groupWalk.regroup(majorityOf, this.context.random.below(2) === 0)
  }
}
