/** How a node of a model makes its ids and random numbers. */

import { drawOne } from '../../../../protocols/model/actions/choice.js'
import type { IdFormat } from '../../../common/report/idFormat.js'
import { modeOf } from '../../confinement/effects/effectRules.js'
import type { Items } from '../../confinement/effects/storedItems.js'
import type { Substitutions } from '../../confinement/substitutions.js'
import type { Aliases } from '../../confinement/values/identity/aliases.js'
import type { InPlace } from '../../confinement/values/inPlace/inPlace.js'
import { nodeChooser, noteDraw, type SourceOptions, type Sources } from '../../confinement/values/running.js'
import type { Names } from '../actors/names.js'
import { anyNumber, givenNumbersOf, isShownNumber, type ShownNumber } from '../choices/randomNumbers.js'
import { chosenSoFar } from '../choices/tape.js'
import { distinctRandom, idPrefixOf, otherId } from './formats.js'
import type { IdMode } from './modes.js'
import { NodeIds } from './nodeIds.js'
import type { OtherIds } from './otherIds.js'

export interface NodeOptions extends SourceOptions {
  /** The durable keys, if they are synced explicitly, so that a crash may bring back their earlier values. */
  readonly syncedKeys?: readonly string[]
  /** Does a step report its save points, because a crash may come between them? */
  readonly notesSavePoints?: boolean
  /** Are its syncs the only save points? Otherwise the end of each macrostep is one, too. */
  readonly onlyAtSyncs?: boolean
  readonly idMode?: IdMode
  /** Only in a check. */
  readonly otherIds?: OtherIds | undefined
  readonly aliases?: Aliases
  readonly inPlace?: InPlace
}

/** Key of the count of distinct random numbers among the floors of a node. */
export const randomKey = '$random'

/** Without `random`, a check tries each result of a `randomInt` that has at most this many. */
const maxTriedInts = 16

/** Two results of a `randomInt` with this many are never equal in practice, so they serve as ids. */
export const minIntsOfId = 1e9

export class NodeSources implements Sources {
  readonly ids: NodeIds
  items: Items | undefined
  clockFraction: (() => number) | undefined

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
    return noteDraw(isNumbered ? this.names.next(idPrefixOf(this.node, this.nodes)) : this.#next(format))
  }

  #next(format: IdFormat): string {
    const id = this.ids.next(format)
    const others = this.ids.areSubstituted ? undefined : this.options.otherIds
    return others?.handOut(id, (variant) => otherId(id, format, this.node, variant)) ?? id
  }

  bytes(count: number, isId = true): Buffer {
    this.substitutions.note({ kind: 'randomBytes' })
    const format = { alphabet: '0123456789abcdef', size: 2 * count }
    return Buffer.from(noteDraw(isId ? this.#next(format) : this.ids.next(format)), 'hex')
  }

  share(count: number): number {
    if (count > maxTriedInts) return this.bytes(8, count >= minIntsOfId).readUIntBE(2, 6) / 2 ** 48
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
    const { random, protocol } = this.options
    if (protocol && typeof random !== 'object') {
      const given = givenNumbersOf(protocol)
      if (modeOf(protocol) === 'check') {
        if (given?.length) return this.#oneOf(given)
      } else if (!random || given?.length !== 0) return noteDraw(nodeChooser(anyNumber, undefined, true) as number)
    }
    if (random) this.substitutions.note({ kind: 'random', values: random })
    if (random !== 'distinct') return random && (random.length === 1 ? random[0] : drawOne(random))
    // Registering a prefix makes the node store its counters in its state.
    this.names.prefixes.add(randomKey)
    return distinctRandom(this.node, noteDraw(this.names.count(randomKey)))
  }

  /** A number with which one of the given steps goes on, after the numbers that this step has drawn. */
  #oneOf(given: readonly (readonly number[])[]): number {
    this.substitutions.note({ kind: 'random', values: given.flat() })
    const drawn = chosenSoFar().filter(isShownNumber)
    const alike = given.filter((numbers) => drawn.every(({ random }, place) => numbers[place] === random))
    const next = new Set(alike.flatMap((numbers) => numbers[drawn.length] ?? []))
    if (next.size === 0) next.add(distinctRandom(this.node, drawn.length))
    const options = [...next].map((random) => ({ random }))
    return noteDraw((nodeChooser(options, undefined, true) as ShownNumber).random)
  }
}
