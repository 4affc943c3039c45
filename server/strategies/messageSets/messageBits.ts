import { ProtocolError } from '../../../protocols/model/index.js'
import { getOrMake } from '../../common/util/collections.js'
import { grown, PairMemo } from '../../engine/interning/index.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import { type Model, nowhere } from '../../engine/semantics/index.js'
import type { NodeMoves } from './nodeMoves.js'
import { lowestBit } from './rows.js'

/** Maximum size of a message set, in 32-bit words. The limit also stops nodes that exchange new messages forever. */
const maxWordsPerSet = 256

export const emptyMessageSet = (): Int32Array => new Int32Array(maxWordsPerSet)

/** Reaction code for a message whose delivery may change the configuration or consume a counted copy. */
export const activeReaction = 1
/** The id of the empty list of replies, and so the reaction code for a message that has no effect. */
export const noReaction = 0
const noReactions = new Int32Array(0)

/**
 * Maps messages to the bits of a set, and caches how local states react to them. A counted message has two adjacent
 * bits: "at least one copy" and "any number of copies".
 */
export class MessageBits {
  /** Number of 32-bit words that a message set needs for the messages seen so far. */
  width = 1
  /** By bit: the envelope, its receiver, and whether its copies are counted. */
  readonly envelopes: number[] = []
  readonly receivers: number[] = []
  readonly isCounted: boolean[] = []
  /** For each node, the bit set of the messages addressed to that node. */
  readonly addressedTo: readonly Int32Array[]
  /** Interned, sorted lists of message bits. Ids 0 and 1 are {@link noReaction} and {@link activeReaction}. */
  readonly lists: (readonly number[])[] = [[], []]
  readonly model: Model
  readonly #firstBitByEnvelope = new Map<number, number>()
  readonly #listIdByText = new Map([['', noReaction]])
  readonly #listIdBySentArray = new WeakMap<readonly number[], number>()
  readonly #joinedListIds = new PairMemo()
  /** Cached reaction codes plus 1, indexed by the receiver's local state and then by `#indexAtReceiver`. */
  readonly #reactions: Int32Array[] = []
  readonly #indexAtReceiver: number[] = []
  readonly #bitCountByReceiver: Int32Array
  #reactionBytes = 0

  constructor(
    readonly moves: NodeMoves,
    readonly counted: ReadonlySet<string>,
    readonly symmetry: Symmetry | undefined,
  ) {
    this.model = moves.model
    this.addressedTo = this.model.nodes.map(emptyMessageSet)
    this.#bitCountByReceiver = new Int32Array(this.model.nodes.length)
  }

  get bytes(): number {
    return this.#reactionBytes + this.#joinedListIds.bytes + 100 * this.lists.length
  }

  /** The index of a message's bit in a set. For a counted message, this is the "at least one copy" bit. */
  bitOf(envelope: number): number {
    const known = this.#firstBitByEnvelope.get(envelope)
    if (known !== undefined) return known
    const { to, event } = this.model.envelopes.all[envelope]
    const [first, isCounted] = [this.envelopes.length, this.counted.has(event.type)]
    if (first + 2 > 32 * maxWordsPerSet) throw new ProtocolError('There are too many different messages.')
    for (const bit of isCounted ? [first, first + 1] : [first]) {
      this.envelopes.push(envelope)
      this.receivers.push(to)
      this.#indexAtReceiver.push(this.#bitCountByReceiver[to]++)
      this.isCounted.push(isCounted)
      this.addressedTo[to][bit >> 5] |= 1 << bit
      this.width = (bit >> 5) + 1
    }
    this.#firstBitByEnvelope.set(envelope, first)
    return first
  }

  bitsIn(set: Int32Array): number[] {
    const bits: number[] = []
    for (let i = 0; i < this.width; i++) for (let word = set[i]; word; word &= word - 1) bits.push(lowestBit(word, i))
    return bits
  }

  /** The id of the interned list of the sent messages, without those that never enter the network. */
  listIdOf(sent: readonly number[] | undefined): number {
    if (!sent?.length) return noReaction
    return getOrMake(this.#listIdBySentArray, sent, () =>
      this.intern(sent.flatMap((each) => (this.model.envelopes.entering(each) === nowhere ? [] : this.bitOf(each)))),
    )
  }

  intern(bits: number[]): number {
    return getOrMake(this.#listIdByText, bits.sort((a, b) => a - b).join(), () => this.lists.push(bits) - 1)
  }

  concatenateLists(one: number, other: number): number {
    if (one === noReaction) return other
    if (this.#joinedListIds.get(one, other) < 0)
      this.#joinedListIds.add(one, other, this.intern([...this.lists[one], ...this.lists[other]]))
    return this.#joinedListIds.get(one, other)
  }

  /** What the receiver does with a message: {@link activeReaction}, or else the id of the list of its replies. */
  reaction(configuration: Int32Array, bit: number): number {
    const known = this.knownReaction(configuration[this.receivers[bit]], bit)
    return known >= 0 ? known : this.#computeReaction(configuration, bit)
  }

  /** The cached result of {@link reaction}; -1 if it has not been computed. */
  knownReaction(local: number, bit: number): number {
    const place = this.#indexAtReceiver[bit]
    return local < this.#reactions.length && place < this.#reactions[local].length
      ? this.#reactions[local][place] - 1
      : -1
  }

  #cacheReaction(local: number, bit: number, reaction: number): number {
    while (this.#reactions.length <= local) this.#reactions.push(noReactions)
    const known = this.#reactions[local]
    if (this.#indexAtReceiver[bit] >= known.length) {
      this.#reactions[local] = grown(known, known.length, this.#bitCountByReceiver[this.receivers[bit]])
      this.#reactionBytes += this.#reactions[local].byteLength - known.byteLength
    }
    this.#reactions[local][this.#indexAtReceiver[bit]] = reaction + 1
    return reaction
  }

  #computeReaction(configuration: Int32Array, bit: number): number {
    const local = configuration[this.receivers[bit]]
    this.symmetry?.equivariance.verifyDelivery(local, this.envelopes[bit])
    const steps = this.moves.deliveries(configuration, this.envelopes[bit]).map(({ step }) => step!)
    const replies = steps.reduce((list, { sent }) => this.concatenateLists(list, this.listIdOf(sent)), noReaction)
    const isActive =
      steps.some(({ next, observations }) => next !== local || observations !== 0) ||
      (this.isCounted[bit] && replies !== noReaction)
    return this.#cacheReaction(local, bit, isActive ? activeReaction : replies)
  }
}
