/**
 * Finds the messages that can still have an effect in each configuration, as a compiler finds live variables. Sets are
 * compared by live messages alone. The result is correct for the known edges, and grows with them.
 */
import type { SetEdges } from './edges.js'
import { activeReaction, emptyMessageSet } from './messageBits.js'
import { hasBit, IntRows, lowestBit, setBit } from './rows.js'

/** Columns of {@link LiveMessages.#marks}. The first is a flag, the others are logical timestamps. */
const markColumn = { mustSpread: 0, gathered: 1, grown: 2, revived: 3 } as const
const configurationsPerYield = 64
/** A chain of replies longer than this is assumed to have an effect. */
const maxReplyChain = 4

export class LiveMessages {
  /** For each configuration: the messages that may be in flight, and the subset that can still have an effect. */
  readonly #possibleMessages = new IntRows()
  readonly live = new IntRows()
  readonly #marks = new IntRows(4)
  /** Number of configuration visits in all updates. */
  visitCount = 0
  #logicalTime = 1
  #updateStartTime = 0
  readonly #sourceSet = emptyMessageSet()
  readonly #targetSet = emptyMessageSet()

  constructor(readonly edges: SetEdges) {}

  get bytes(): number {
    return this.#possibleMessages.bytes + this.live.bytes + this.#marks.bytes
  }

  /** Adds a message set that `edges` has just computed to the possible messages of a configuration. */
  addPossibleMessages(configuration: number, set: Int32Array): void {
    const { bits, targetLocals: locals } = this.edges
    const { width } = bits
    const at = this.#possibleMessages.offsetOfRow(configuration, width)
    const { words } = this.#possibleMessages
    for (let i = 0; i < width; i++) {
      let fresh = set[i] & ~words[at + i]
      if (fresh === 0) continue
      words[at + i] |= fresh
      this.noteChange(configuration)
      for (; fresh; fresh &= fresh - 1)
        if (bits.reaction(locals, lowestBit(fresh, i)) === activeReaction)
          this.#setLive(configuration, lowestBit(fresh, i))
    }
  }

  /** Marks a configuration as having new edges or messages. */
  noteChange(configuration: number): void {
    this.#marks.set(configuration, markColumn.mustSpread, 1)
    this.#marks.set(configuration, markColumn.gathered, 0)
  }

  /** Whether the last {@link update} found that a message assumed dead in this configuration is live. */
  hasNewlyLiveMessage(configuration: number): boolean {
    return this.#marks.get(configuration, markColumn.revived) > this.#updateStartTime
  }

  /** Propagates possible messages forwards along the edges, and then live messages backwards. Yields often. */
  *update(): Generator<void, void> {
    const { size } = this.edges.configurations
    this.#updateStartTime = this.#logicalTime++
    for (const isForwards of [true, false]) {
      for (let hasChanged = true; hasChanged;) {
        hasChanged = false
        for (let at = 0; at < size; at++, this.visitCount++) {
          if (isForwards ? this.#propagatePossible(at) : this.#propagateLive(size - 1 - at)) hasChanged = true
          if (at % configurationsPerYield === 0) yield
        }
      }
    }
  }

  #propagatePossible(configuration: number): boolean {
    if (!this.#marks.get(configuration, markColumn.mustSpread)) return false
    const { edges } = this
    this.#marks.set(configuration, markColumn.mustSpread, 0)
    this.#possibleMessages.read(configuration, this.#sourceSet, edges.bits.width)
    for (let edge = edges.firstEdgeOf(configuration); edge; edge = edges.nextEdge(edge)) {
      edges.applyToSet(edge, this.#sourceSet, this.#targetSet)
      this.addPossibleMessages(edges.target(edge), this.#targetSet)
    }
    return true
  }

  /** Propagates live messages back from a configuration's successors. @returns whether any message became live */
  #propagateLive(configuration: number): boolean {
    const { edges } = this
    const since = this.#marks.get(configuration, markColumn.gathered)
    for (let edge = edges.firstEdgeOf(configuration); edge; edge = edges.nextEdge(edge))
      if (this.#marks.get(edges.target(edge), markColumn.grown) >= since) this.#propagateLiveAlong(configuration, edge)
    this.#marks.set(configuration, markColumn.gathered, this.#logicalTime)
    const hasGrown = this.#marks.get(configuration, markColumn.revived) === this.#logicalTime
    if (hasGrown) this.#logicalTime++
    return hasGrown
  }

  #propagateLiveAlong(configuration: number, edge: number): void {
    const { edges } = this
    const { bits, symmetry } = edges
    const { width } = bits
    const target = edges.target(edge)
    const renaming = edges.renamingId(edge)
    const needed = this.#targetSet
    this.live.read(target, needed, width)
    this.#excludeFromNeeded(edges.sentListId(edge))
    this.#excludeFromNeeded(edges.repeatedListId(target))
    edges.configurations.read(target, edges.targetLocals)
    this.#possibleMessages.read(configuration, this.#sourceSet, width)
    for (let i = 0; i < width; i++) {
      let dead = this.#sourceSet[i] & ~this.live.get(configuration, i)
      if (dead === 0) continue
      // Ignore replies that a message also gets before the step, because those are in the message set already.
      const unsettled = edges.unsettledMessagesWord(edge, i)
      if (!renaming) dead &= needed[i] | unsettled
      for (; dead; dead &= dead - 1) {
        const bit = lowestBit(dead, i)
        const image = renaming ? symmetry!.renameBit(bit, renaming) : bit
        const isLive =
          hasBit(needed, image) ||
          (unsettled & (1 << bit) && this.#leadsToNeeded(bits.reaction(edges.targetLocals, image), maxReplyChain))
        if (!isLive) continue
        this.#setLive(configuration, bit)
        this.#marks.set(configuration, markColumn.revived, this.#logicalTime)
      }
    }
  }

  /** A message that the step itself sends need not be in flight before the step, unless its copies are counted. */
  #excludeFromNeeded(list: number): void {
    const { lists, isCounted } = this.edges.bits
    for (const bit of lists[list]) if (!isCounted[bit]) this.#targetSet[bit >> 5] &= ~(1 << bit)
  }

  #leadsToNeeded(list: number, steps: number): boolean {
    const { bits, targetLocals: locals } = this.edges
    for (const bit of bits.lists[list])
      if (steps === 0 || hasBit(this.#targetSet, bit) || this.#leadsToNeeded(bits.reaction(locals, bit), steps - 1))
        return true
    return false
  }

  #setLive(configuration: number, bit: number): void {
    const at = this.live.offsetOfRow(configuration, this.edges.bits.width)
    setBit(this.live.words, bit, at)
    this.#marks.set(configuration, markColumn.grown, this.#logicalTime)
  }
}
