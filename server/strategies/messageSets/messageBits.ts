import { ProtocolError } from '../../../protocols/model/index.js'
import { getOrMake } from '../../common/util/collections.js'
import { grown, PairMemo } from '../../engine/interning/index.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import { type Model, nowhere } from '../../engine/semantics/index.js'
import type { NodeMoves } from './nodeMoves.js'
import { lowestBit } from './rows.js'

/** Maximum size of a set, in words. Also ends an exchange of ever new messages that changes no node. */
const maxWords = 256

export const emptySet = (): Int32Array => new Int32Array(maxWords)

/** The reaction to a message whose delivery may change the configuration, or consumes it. */
export const activeReaction = 1
/** The id of the empty list, which is also the reaction to a message that has no effect. */
export const noReaction = 0
const noReactions = new Int32Array(0)

/**
 * Maps messages to the bits of a set, and caches how local states react to them. A counted message has two adjacent
 * bits: "at least one copy" and "any number of copies".
 */
export class MessageBits {
  /** Number of words that a set needs so far. */
  width = 1
  /** By bit: the envelope, its receiver, and whether its copies are counted. */
  readonly envelopes: number[] = []
  readonly receivers: number[] = []
  readonly isCounted: boolean[] = []
  /** For each node, the set of the messages to it. */
  readonly addressedTo: readonly Int32Array[]
  /** Interned, sorted lists of first bits. The first two stand for {@link noReaction} and {@link activeReaction}. */
  readonly lists: (readonly number[])[] = [[], []]
  readonly model: Model
  readonly #bits = new Map<number, number>()
  readonly #byText = new Map([['', noReaction]])
  readonly #bySent = new WeakMap<readonly number[], number>()
  readonly #joined = new PairMemo()
  /** By local state, and by a bit's index among the bits addressed to that node: the reaction plus 1. */
  readonly #reactions: Int32Array[] = []
  readonly #indexInNode: number[] = []
  /** For each node, the number of bits addressed to it. */
  readonly #counts: Int32Array
  #reactionBytes = 0

  constructor(
    readonly moves: NodeMoves,
    readonly counted: ReadonlySet<string>,
    readonly symmetry: Symmetry | undefined,
  ) {
    this.model = moves.model
    this.addressedTo = this.model.nodes.map(emptySet)
    this.#counts = new Int32Array(this.model.nodes.length)
  }

  get bytes(): number {
    return this.#reactionBytes + this.#joined.bytes + 100 * this.lists.length
  }

  /** The first bit of a message. */
  of(envelope: number): number {
    const known = this.#bits.get(envelope)
    if (known !== undefined) return known
    const { to, event } = this.model.envelopes.all[envelope]
    const [first, isCounted] = [this.envelopes.length, this.counted.has(event.type)]
    if (first + 2 > 32 * maxWords) throw new ProtocolError('There are too many different messages.')
    for (const bit of isCounted ? [first, first + 1] : [first]) {
      this.envelopes.push(envelope)
      this.receivers.push(to)
      this.#indexInNode.push(this.#counts[to]++)
      this.isCounted.push(isCounted)
      this.addressedTo[to][bit >> 5] |= 1 << bit
      this.width = (bit >> 5) + 1
    }
    this.#bits.set(envelope, first)
    return first
  }

  /** The bits of a set. */
  in(set: Int32Array): number[] {
    const bits: number[] = []
    for (let i = 0; i < this.width; i++) for (let word = set[i]; word; word &= word - 1) bits.push(lowestBit(word, i))
    return bits
  }

  /** The id of the list of those envelopes that enter the network. */
  listOf(sent: readonly number[] | undefined): number {
    if (!sent?.length) return noReaction
    return getOrMake(this.#bySent, sent, () =>
      this.intern(sent.flatMap((each) => (this.model.envelopes.entering(each) === nowhere ? [] : this.of(each)))),
    )
  }

  intern(bits: number[]): number {
    return getOrMake(this.#byText, bits.sort((a, b) => a - b).join(), () => this.lists.push(bits) - 1)
  }

  joined(one: number, other: number): number {
    if (one === noReaction) return other
    if (this.#joined.get(one, other) < 0)
      this.#joined.add(one, other, this.intern([...this.lists[one], ...this.lists[other]]))
    return this.#joined.get(one, other)
  }

  /** What the receiver does with a message: {@link activeReaction}, or else the id of the list of its replies. */
  reaction(configuration: Int32Array, bit: number): number {
    const known = this.knownReaction(configuration[this.receivers[bit]], bit)
    return known >= 0 ? known : this.#react(configuration, bit)
  }

  /** @returns -1 if {@link reaction} has not computed it */
  knownReaction(local: number, bit: number): number {
    const place = this.#indexInNode[bit]
    return local < this.#reactions.length && place < this.#reactions[local].length
      ? this.#reactions[local][place] - 1
      : -1
  }

  #remember(local: number, bit: number, reaction: number): number {
    while (this.#reactions.length <= local) this.#reactions.push(noReactions)
    const known = this.#reactions[local]
    if (this.#indexInNode[bit] >= known.length) {
      this.#reactions[local] = grown(known, known.length, this.#counts[this.receivers[bit]])
      this.#reactionBytes += this.#reactions[local].byteLength - known.byteLength
    }
    this.#reactions[local][this.#indexInNode[bit]] = reaction + 1
    return reaction
  }

  #react(configuration: Int32Array, bit: number): number {
    const local = configuration[this.receivers[bit]]
    this.symmetry?.equivariance.verifyDelivery(local, this.envelopes[bit])
    const steps = this.moves.deliveries(configuration, this.envelopes[bit]).map(({ step }) => step!)
    const replies = steps.reduce((list, { sent }) => this.joined(list, this.listOf(sent)), noReaction)
    const isActive =
      steps.some(({ next, observations }) => next !== local || observations !== 0) ||
      (this.isCounted[bit] && replies !== noReaction)
    return this.#remember(local, bit, isActive ? activeReaction : replies)
  }
}
