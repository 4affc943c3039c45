import { getOrMake } from '../../common/util/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import type { Permutation } from '../../engine/search/symmetry/symmetricNodes.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import type { VectorPair, Vectors } from '../../engine/semantics/index.js'
import { activeReaction, type MessageBits } from './messageBits.js'
import { hasBit, IntRows, lowestBit, setBit } from './rows.js'

/** A step from one configuration to another. */
interface SetEdge {
  readonly target: number
  /** Bit of the message that is delivered; -1 if there is none. */
  readonly cause: number
  /** Whether the step consumes a copy of that message. */
  readonly consumes: boolean
  readonly node: number
  /** The node's local states, under the node names of the source. */
  readonly before: number
  readonly after: number
  /** Id of the list of sent messages, under the node names of the target. */
  readonly sent: number
  /** See {@link SetSymmetry}. */
  readonly renaming: number
}

/** The known steps between configurations, and their effect on a set of messages. Edges are numbered from 1. */
export class SetEdges {
  size = 0
  /** Number of sets that {@link apply} has computed. */
  applied = 0
  /** Vector of the target, after {@link apply}. */
  readonly locals: Int32Array
  readonly #edges = new IntRows(6)
  /** Numbers each pair of local states that a step connects. `#before` holds the first of each pair. */
  readonly #changes = new PairMemo()
  readonly #before: number[] = []
  /** By change: the messages that are known to get no new replies after it. */
  readonly #settled = new IntRows()
  /** By configuration: its latest edge, and its {@link repeated} messages. */
  readonly #sources = new IntRows(2)
  /** Messages whose replies are not in the set yet. */
  readonly #awaitingReplies: number[] = []

  constructor(
    readonly configurations: Vectors,
    readonly bits: MessageBits,
    readonly symmetry: SetSymmetry | undefined,
  ) {
    this.locals = new Int32Array(bits.model.width)
  }

  get bytes(): number {
    return this.#edges.bytes + this.#sources.bytes + this.#changes.bytes + this.#settled.bytes
  }

  add(source: number, { target, cause, consumes, node, before, after, sent, renaming }: SetEdge): void {
    if (this.#changes.get(before, after) < 0) this.#changes.add(before, after, this.#before.push(before) - 1)
    const at = this.#edges.at(++this.size)
    const { words } = this.#edges
    words[at] = this.first(source)
    words[at + 1] = target
    words[at + 2] = (cause << 16) | (node << 1) | Number(consumes)
    words[at + 3] = sent
    words[at + 4] = renaming
    words[at + 5] = this.#changes.get(before, after)
    this.#sources.set(source, 0, this.size)
  }

  first(configuration: number): number {
    return this.#sources.get(configuration)
  }

  /** The next edge of the same source; 0 after the last one. */
  next(edge: number): number {
    return this.#edges.words[6 * edge]
  }

  target(edge: number): number {
    return this.#edges.words[6 * edge + 1]
  }

  cause(edge: number): number {
    return this.#edges.words[6 * edge + 2] >> 16
  }

  /** One word of the set of messages that may get other replies after a step than before it. */
  unsettled(edge: number, index: number): number {
    const { words } = this.#edges
    const at = this.#settled.at(words[6 * edge + 5], this.bits.width)
    return this.bits.addressedTo[(words[6 * edge + 2] & 0xffff) >> 1][index] & ~this.#settled.words[at + index]
  }

  sent(edge: number): number {
    return this.#edges.words[6 * edge + 3]
  }

  renaming(edge: number): number {
    return this.#edges.words[6 * edge + 4]
  }

  /** Id of the list of messages, such as heartbeats, that can be resent forever without leaving a configuration. */
  repeated(configuration: number): number {
    return this.#sources.get(configuration, 1)
  }

  setRepeated(configuration: number, list: number): void {
    this.#sources.set(configuration, 1, list)
  }

  /** Computes the set after a step and all send-only steps that follow. @param set must be closed under replies */
  apply(edge: number, set: Int32Array, into: Int32Array): void {
    const { bits, symmetry } = this
    const renaming = this.renaming(edge)
    let cause = this.cause(edge)
    this.applied++
    for (let i = 0; i < bits.width; i++) into[i] = renaming ? 0 : set[i]
    if (renaming) {
      for (let i = 0; i < bits.width; i++)
        for (let word = set[i]; word; word &= word - 1) setBit(into, symmetry!.bit(lowestBit(word, i), renaming))
      if (cause >= 0) cause = symmetry!.bit(cause, renaming)
    }
    if (this.#edges.words[6 * edge + 2] & 1 && !hasBit(into, cause + 1)) into[cause >> 5] &= ~(1 << cause)
    this.configurations.read(this.target(edge), this.locals)
    this.#send(this.sent(edge), into, false)
    for (let i = 0; i < bits.width; i++)
      for (let word = set[i] && set[i] & this.unsettled(edge, i); word; word &= word - 1)
        this.#addNewReplies(edge, lowestBit(word, i), into)
    this.#saturate(this.target(edge), into)
  }

  /** Computes the set of an initial state. @param sent list of its messages */
  start(configuration: number, sent: number, into: Int32Array): void {
    this.configurations.read(configuration, this.locals)
    this.#send(sent, into.fill(0), false)
    this.#saturate(configuration, into)
  }

  /** Adds the replies that a message in the set gets after a step, unless it got the same ones before. */
  #addNewReplies(edge: number, bit: number, set: Int32Array): void {
    const { bits, symmetry } = this
    const renaming = this.renaming(edge)
    const change = this.#edges.words[6 * edge + 5]
    const after = bits.reaction(this.locals, renaming ? symmetry!.bit(bit, renaming) : bit)
    const before = bits.knownReaction(this.#before[change], bit)
    if (after > activeReaction && after !== (renaming ? symmetry!.list(before, renaming) : before))
      this.#send(after, set, true)
    else setBit(this.#settled.words, bit, change * this.#settled.width)
  }

  /** Adds all messages that can be sent without leaving a configuration. */
  #saturate(configuration: number, set: Int32Array): void {
    const { bits, locals } = this
    this.#send(this.repeated(configuration), set, true)
    while (this.#awaitingReplies.length > 0) {
      const reaction = bits.reaction(locals, this.#awaitingReplies.pop()!)
      if (reaction > activeReaction) this.#send(reaction, set, true)
    }
  }

  #send(list: number, set: Int32Array, isRepeated: boolean): void {
    const { lists, isCounted } = this.bits
    const sent = lists[list]
    for (let i = 0; i < sent.length; i++) {
      const bit = sent[i]
      const isThere = hasBit(set, bit)
      if (isCounted[bit] && (isThere || isRepeated)) setBit(set, bit + 1)
      if (isThere) continue
      setBit(set, bit)
      this.#awaitingReplies.push(bit)
    }
  }
}

/** Renames a configuration to its representative, and its messages with it. Renaming 0 is the identity. */
export class SetSymmetry {
  readonly permutations: Permutation[] = []
  readonly #numbers = new Map<string, number>()
  readonly #bits = new PairMemo()
  readonly #lists = new PairMemo()

  constructor(
    readonly proofs: Symmetry,
    readonly bits: MessageBits,
  ) {
    this.#numberOf(proofs.model.nodes.map((_, node) => node))
  }

  /** @param state a state without messages */
  represent(state: VectorPair): { configuration: Int32Array; renaming: number } {
    const { canonical } = this.proofs
    canonical.of(state.configuration, state.network)
    return { configuration: canonical.configuration.slice(), renaming: this.#numberOf(canonical.permutation) }
  }

  bit(bit: number, renaming: number): number {
    let image = this.#bits.get(bit, renaming)
    if (image < 0) {
      const { bits } = this
      const envelope = bits.envelopes[bit]
      image = bits.of(this.proofs.renaming.envelope(envelope, this.permutations[renaming])) + bit - bits.of(envelope)
      this.#bits.add(bit, renaming, image)
    }
    return image
  }

  list(list: number, renaming: number): number {
    if (this.#lists.get(list, renaming) < 0)
      this.#lists.add(list, renaming, this.bits.intern(this.bits.lists[list].map((bit) => this.bit(bit, renaming))))
    return this.#lists.get(list, renaming)
  }

  #numberOf(to: Permutation): number {
    return getOrMake(this.#numbers, to.join(), () => this.permutations.push([...to]) - 1)
  }
}
