/** What a machine gets when it asks for the time, a random number or an id. */

import type { Role } from '../../../protocols/model/index.js'
import { choose } from '../../../protocols/model/index.js'
import type { IdFormat } from '../../wire/idFormat.js'
import type { Names } from '../actors/names.js'
import { mixPair } from '../interning/hash.js'
import type { Substitutions } from '../substitutions.js'
import { idPrefixOf } from './ids/formats.js'
import { NodeIds } from './ids/nodeIds.js'

export interface SourceOptions extends Pick<Role, 'now' | 'random'> {
  /** The durable keys, if they are synced explicitly, so that a crash may bring back their earlier values. */
  readonly syncedKeys?: readonly string[]
  readonly hasNumberedIds?: boolean
}

/** Key of the count of distinct random numbers among the floors of a node. */
export const randomKey = '$random'

export class Sources {
  readonly ids: NodeIds

  /**
   * @param node index of the node
   * @param nodes total number of nodes
   */
  constructor(
    readonly options: SourceOptions,
    readonly names: Names,
    readonly node: number,
    readonly nodes: number,
    readonly substitutions: Substitutions,
  ) {
    this.ids = new NodeIds(node, names)
  }

  id(format: IdFormat): string {
    this.substitutions.note({ kind: 'ids' })
    return this.options.hasNumberedIds ? this.names.next(idPrefixOf(this.node, this.nodes)) : this.ids.next(format)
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
    this.names.prefixes.add(randomKey)
    const count = this.names.count(randomKey)
    const [high, low] = [1, 2].map((half) => mixPair(mixPair(half, this.node), count) >>> 0)
    return (high * 2 ** 21 + (low >>> 11)) / 2 ** 53
  }
}
