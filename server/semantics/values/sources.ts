/** What a machine gets when it asks for the time, a random number or an id. */

import type { Role } from '../../../protocols/model/index.js'
import { choose } from '../../../protocols/model/index.js'
import { mixPair } from '../interning/hash.js'
import type { Substitutions } from '../substitutions.js'

/** A node's generator of unique names: see actors/names.ts. */
interface Names {
  readonly prefixes: Set<string>
  next(prefix: string): string
  count(name: string): number
}

export class Sources {
  /** Prefix of generated ids. It is short and has no punctuation, because programs truncate ids and strip dashes. */
  readonly #prefix: string

  /**
   * @param node index of the node
   * @param nodes total number of nodes
   */
  constructor(
    readonly options: Pick<Role, 'now' | 'random'>,
    readonly names: Names,
    readonly node: number,
    nodes: number,
    readonly substitutions: Substitutions,
  ) {
    this.#prefix = nodes === 1 ? 'id' : `n${node + 1}id`
  }

  id(): string {
    this.substitutions.note({ kind: 'ids' })
    return this.names.next(this.#prefix)
  }

  /** Like `Date.now()`; `undefined` if the role does not say what that returns. */
  now(): number | undefined {
    const { now } = this.options
    if (now !== undefined) this.substitutions.note({ kind: 'fixedDate', now })
    return now
  }

  /** Like `Math.random()`; `undefined` if the role does not say what that returns. */
  random(): number | undefined {
    const { random } = this.options
    if (random) this.substitutions.note({ kind: 'random', values: random })
    if (random !== 'distinct') return random && (random.length === 1 ? random[0] : choose(random))
    // Registering a prefix makes the node store its counters in its state.
    this.names.prefixes.add('$random')
    const count = this.names.count('$random')
    const [high, low] = [1, 2].map((half) => mixPair(mixPair(half, this.node), count) >>> 0)
    return (high * 2 ** 21 + (low >>> 11)) / 2 ** 53
  }
}
