/** What a machine gets when it asks for the time, a random number or an id. */

import { drawOne } from '../../../protocols/model/actions/choice.js'
import type { Role } from '../../../protocols/model/index.js'
import type { IdFormat } from '../../wire/idFormat.js'
import type { Names } from '../actors/names.js'
import type { Items } from '../effects/storedItems.js'
import { mixPair } from '../interning/hash.js'
import type { Substitutions } from '../substitutions.js'
import { noteDraw } from './draws.js'
import type { Aliases } from './identity/aliases.js'
import { idPrefixOf } from './ids/formats.js'
import type { IdMode } from './ids/modes.js'
import { NodeIds } from './ids/nodeIds.js'

export interface SourceOptions extends Pick<Role, 'now' | 'random' | 'runs'> {
  /** The durable keys, if they are synced explicitly, so that a crash may bring back their earlier values. */
  readonly syncedKeys?: readonly string[]
  /** Does a step report its save points, because a crash may come between them? */
  readonly notesSavePoints?: boolean
  /** May a handler reuse the number of an answered call? Not with duplicates, or if the model frees numbers itself. */
  readonly keepsAnsweredNumbers?: boolean
  /** The nodes to which the node has a connection. */
  readonly connected?: readonly string[]
  /** True if the protocol's timing bounds how late a timer fires. */
  readonly isTimed?: boolean
  /** True for the machine of an `async` function or a service. */
  readonly isReplayed?: boolean
  readonly idMode?: IdMode
  readonly aliases?: Aliases
}

/** Key of the count of distinct random numbers among the floors of a node. */
export const randomKey = '$random'

/** Without `random`, a check tries each result of a `randomInt` that has at most this many. */
const maxTriedInts = 16

export class Sources {
  readonly ids: NodeIds
  /** The node's browser storage in the running step. */
  items: Items | undefined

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
    this.ids = new NodeIds(node, names, options.idMode ?? 'fresh', substitutions)
  }

  id(format: IdFormat): string {
    this.substitutions.note({ kind: 'ids' })
    const isNumbered = this.options.idMode === 'numbered'
    return noteDraw(isNumbered ? this.names.next(idPrefixOf(this.node, this.nodes)) : this.ids.next(format))
  }

  /** For `randomBytes` in a role without `random`. They are an id in hexadecimal, which is their most common use. */
  bytes(count: number): Buffer {
    this.substitutions.note({ kind: 'randomBytes' })
    return Buffer.from(noteDraw(this.ids.next({ alphabet: '0123456789abcdef', size: 2 * count })), 'hex')
  }

  /** For `randomInt` in a role without `random`: a number from 0 to 1 that picks one of `count` results. */
  share(count: number): number {
    if (count > maxTriedInts) return this.bytes(8).readUIntBE(2, 6) / 2 ** 48
    return (drawOne(Array.from({ length: count }, (_, index) => index)) + 0.5) / count
  }

  /** Should `structuredClone` copy an object that it meets again? Equal objects are one in a state, but not in XState. */
  clonesAgain(object: object): boolean {
    if (this.options.isReplayed || !this.options.aliases?.areSeparate(object)) return false
    this.substitutions.note({ kind: 'separateClones' })
    return true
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
    if (random !== 'distinct') return random && (random.length === 1 ? random[0] : drawOne(random))
    // Registering a prefix makes the node store its counters in its state.
    this.names.prefixes.add(randomKey)
    const count = noteDraw(this.names.count(randomKey))
    const [high, low] = [1, 2].map((half) => mixPair(mixPair(half, this.node), count) >>> 0)
    return (high * 2 ** 21 + (low >>> 11)) / 2 ** 53
  }
}
