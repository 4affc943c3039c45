/** How a node of a model makes its ids and random numbers. */

import { drawOne } from '../../../../protocols/model/actions/choice.js'
import type { IdFormat } from '../../../common/wire/idFormat.js'
import type { Items } from '../../confinement/effects/storedItems.js'
import type { Substitutions } from '../../confinement/substitutions.js'
import type { Aliases } from '../../confinement/values/identity/aliases.js'
import type { InPlace } from '../../confinement/values/inPlace/inPlace.js'
import { noteDraw, type SourceOptions, type Sources } from '../../confinement/values/running.js'
import type { Names } from '../actors/names.js'
import { distinctRandom, idPrefixOf } from './formats.js'
import type { IdMode } from './modes.js'
import { NodeIds } from './nodeIds.js'

export interface NodeOptions extends SourceOptions {
  /** The durable keys, if they are synced explicitly, so that a crash may bring back their earlier values. */
  readonly syncedKeys?: readonly string[]
  /** Does a step report its save points, because a crash may come between them? */
  readonly notesSavePoints?: boolean
  readonly idMode?: IdMode
  readonly aliases?: Aliases
  readonly inPlace?: InPlace
}

/** Key of the count of distinct random numbers among the floors of a node. */
export const randomKey = '$random'

/** Without `random`, a check tries each result of a `randomInt` that has at most this many. */
const maxTriedInts = 16

export class NodeSources implements Sources {
  readonly ids: NodeIds
  items: Items | undefined

  /**
   * @param node index of the node
   * @param nodes total number of nodes
   */
  constructor(
    readonly options: NodeOptions,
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

  bytes(count: number): Buffer {
    this.substitutions.note({ kind: 'randomBytes' })
    return Buffer.from(noteDraw(this.ids.next({ alphabet: '0123456789abcdef', size: 2 * count })), 'hex')
  }

  share(count: number): number {
    if (count > maxTriedInts) return this.bytes(8).readUIntBE(2, 6) / 2 ** 48
    return (drawOne(Array.from({ length: count }, (_, index) => index)) + 0.5) / count
  }

  clonesAgain(object: object): boolean {
    const { isGenerated, aliases, inPlace } = this.options
    // A copy that occurs twice is a true alias.
    if (isGenerated || !aliases?.areSeparate(object) || (inPlace?.isOn && !inPlace.isConstant(object))) return false
    this.substitutions.note({ kind: 'separateClones' })
    return true
  }

  now(): number | undefined {
    const { now } = this.options
    if (now !== undefined) this.substitutions.note({ kind: 'fixedDate', now })
    return now
  }

  random(): number | undefined {
    const { random } = this.options
    if (random) this.substitutions.note({ kind: 'random', values: random })
    if (random !== 'distinct') return random && (random.length === 1 ? random[0] : drawOne(random))
    // Registering a prefix makes the node store its counters in its state.
    this.names.prefixes.add(randomKey)
    return distinctRandom(this.node, noteDraw(this.names.count(randomKey)))
  }
}
