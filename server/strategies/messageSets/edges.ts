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
  /** Ids of the node's local state before and after the step, with nodes named as in the source configuration. */
  readonly before: number
  readonly after: number
  /** Id of the list of sent messages, with nodes named as in the target configuration. */
  readonly sent: number
  /** Id of the node permutation that maps the step's result to `target`; see {@link SetSymmetry}. */
  readonly renaming: number
}

/** The known steps between configurations, and their effect on a set of messages. Edges are numbered from 1. */
export class SetEdges {
  size = 0
  /** Number of sets that {@link applyToSet} has computed. */
  appliedCount = 0
  /** The local states of the edge's target configuration, written by {@link applyToSet}. */
  readonly targetLocals: Int32Array
  readonly #edgeRows = new IntRows(6)
  /** Gives an id to each (before, after) pair of local states. `#localsBefore` holds the first state of each pair. */
  readonly #changeIds = new PairMemo()
  readonly #localsBefore: number[] = []
  /** For each change of a local state: the set of messages known to get no new replies after that change. */
  readonly #settledByChange = new IntRows()
  /** For each configuration: its most recently added edge, and its list of {@link repeatedListId} messages. */
  readonly #sourceRows = new IntRows(2)
  /** Messages whose replies are not in the set yet. */
  readonly #awaitingReplies: number[] = []

  constructor(
    readonly configurations: Vectors,
    readonly bits: MessageBits,
    readonly symmetry: SetSymmetry | undefined,
  ) {
    this.targetLocals = new Int32Array(bits.model.width)
  }

  get bytes(): number {
    return this.#edgeRows.bytes + this.#sourceRows.bytes + this.#changeIds.bytes + this.#settledByChange.bytes
  }

  add(source: number, { target, cause, consumes, node, before, after, sent, renaming }: SetEdge): void {
    if (this.#changeIds.get(before, after) < 0) this.#changeIds.add(before, after, this.#localsBefore.push(before) - 1)
    const at = this.#edgeRows.offsetOfRow(++this.size)
    const { words } = this.#edgeRows
    words[at] = this.firstEdgeOf(source)
    words[at + 1] = target
    words[at + 2] = (cause << 16) | (node << 1) | Number(consumes)
    words[at + 3] = sent
    words[at + 4] = renaming
    words[at + 5] = this.#changeIds.get(before, after)
    this.#sourceRows.set(source, 0, this.size)
  }

  firstEdgeOf(configuration: number): number {
    return this.#sourceRows.get(configuration)
  }

  /** The next edge of the same source; 0 after the last one. */
  nextEdge(edge: number): number {
    return this.#edgeRows.words[6 * edge]
  }

  target(edge: number): number {
    return this.#edgeRows.words[6 * edge + 1]
  }

  deliveredBit(edge: number): number {
    return this.#edgeRows.words[6 * edge + 2] >> 16
  }

  /** One word of the bit set of messages whose replies may differ before and after the edge's step. */
  unsettledMessagesWord(edge: number, index: number): number {
    const { words } = this.#edgeRows
    const at = this.#settledByChange.offsetOfRow(words[6 * edge + 5], this.bits.width)
    return this.bits.addressedTo[(words[6 * edge + 2] & 0xffff) >> 1][index] & ~this.#settledByChange.words[at + index]
  }

  sentListId(edge: number): number {
    return this.#edgeRows.words[6 * edge + 3]
  }

  renamingId(edge: number): number {
    return this.#edgeRows.words[6 * edge + 4]
  }

  /** Id of the list of messages, such as heartbeats, that can be resent forever without leaving a configuration. */
  repeatedListId(configuration: number): number {
    return this.#sourceRows.get(configuration, 1)
  }

  setRepeatedMessages(configuration: number, list: number): void {
    this.#sourceRows.set(configuration, 1, list)
  }

  /** Computes the message set after an edge and all send-only steps. @param set must be closed under replies */
  applyToSet(edge: number, set: Int32Array, into: Int32Array): void {
    const { bits, symmetry } = this
    const renaming = this.renamingId(edge)
    let cause = this.deliveredBit(edge)
    this.appliedCount++
    for (let i = 0; i < bits.width; i++) into[i] = renaming ? 0 : set[i]
    if (renaming) {
      for (let i = 0; i < bits.width; i++)
        for (let word = set[i]; word; word &= word - 1) setBit(into, symmetry!.renameBit(lowestBit(word, i), renaming))
      if (cause >= 0) cause = symmetry!.renameBit(cause, renaming)
    }
    if (this.#edgeRows.words[6 * edge + 2] & 1 && !hasBit(into, cause + 1)) into[cause >> 5] &= ~(1 << cause)
    this.configurations.read(this.target(edge), this.targetLocals)
    this.#addMessagesToSet(this.sentListId(edge), into, false)
    for (let i = 0; i < bits.width; i++)
      for (let word = set[i] && set[i] & this.unsettledMessagesWord(edge, i); word; word &= word - 1)
        this.#addNewReplies(edge, lowestBit(word, i), into)
    this.#saturate(this.target(edge), into)
  }

  /** Computes the message set of an initial state. @param sent id of the list of the initial messages */
  computeInitialSet(configuration: number, sent: number, into: Int32Array): void {
    this.configurations.read(configuration, this.targetLocals)
    this.#addMessagesToSet(sent, into.fill(0), false)
    this.#saturate(configuration, into)
  }

  /** Adds the replies that a message in `set` gets after a step, unless they equal its replies before the step. */
  #addNewReplies(edge: number, bit: number, set: Int32Array): void {
    const { bits, symmetry } = this
    const renaming = this.renamingId(edge)
    const change = this.#edgeRows.words[6 * edge + 5]
    const after = bits.reaction(this.targetLocals, renaming ? symmetry!.renameBit(bit, renaming) : bit)
    const before = bits.knownReaction(this.#localsBefore[change], bit)
    if (after > activeReaction && after !== (renaming ? symmetry!.renameList(before, renaming) : before))
      this.#addMessagesToSet(after, set, true)
    else setBit(this.#settledByChange.words, bit, change * this.#settledByChange.width)
  }

  /** Adds all messages that can be sent without leaving a configuration. */
  #saturate(configuration: number, set: Int32Array): void {
    const { bits, targetLocals: locals } = this
    this.#addMessagesToSet(this.repeatedListId(configuration), set, true)
    while (this.#awaitingReplies.length > 0) {
      const reaction = bits.reaction(locals, this.#awaitingReplies.pop()!)
      if (reaction > activeReaction) this.#addMessagesToSet(reaction, set, true)
    }
  }

  #addMessagesToSet(list: number, set: Int32Array, isRepeated: boolean): void {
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

/** Permutes node ids to map a configuration and its messages to their canonical form. Renaming 0 is the identity. */
export class SetSymmetry {
  readonly permutations: Permutation[] = []
  readonly #renamingIds = new Map<string, number>()
  readonly #bitImages = new PairMemo()
  readonly #listImages = new PairMemo()

  constructor(
    readonly nodeSymmetry: Symmetry,
    readonly bits: MessageBits,
  ) {
    this.#renamingIdOf(nodeSymmetry.model.nodes.map((_, node) => node))
  }

  /** @param state a state without messages */
  canonicalise(state: VectorPair): { configuration: Int32Array; renaming: number } {
    const { canonical } = this.nodeSymmetry
    canonical.of(state.configuration, state.network)
    return { configuration: canonical.configuration.slice(), renaming: this.#renamingIdOf(canonical.permutation) }
  }

  renameBit(bit: number, renaming: number): number {
    let image = this.#bitImages.get(bit, renaming)
    if (image < 0) {
      const { bits } = this
      const envelope = bits.envelopes[bit]
      const renamed = this.nodeSymmetry.renaming.envelope(envelope, this.permutations[renaming])
      image = bits.bitOf(renamed) + bit - bits.bitOf(envelope)
      this.#bitImages.add(bit, renaming, image)
    }
    return image
  }

  renameList(list: number, renaming: number): number {
    const { bits } = this
    if (this.#listImages.get(list, renaming) < 0)
      this.#listImages.add(list, renaming, bits.intern(bits.lists[list].map((bit) => this.renameBit(bit, renaming))))
    return this.#listImages.get(list, renaming)
  }

  #renamingIdOf(to: Permutation): number {
    return getOrMake(this.#renamingIds, to.join(), () => this.permutations.push([...to]) - 1)
  }
}
