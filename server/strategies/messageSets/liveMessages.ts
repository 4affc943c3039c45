/**
 * Finds the messages that can still have an effect in each configuration, as a compiler finds live variables. Sets are
 * compared by live messages alone. The result is correct for the known edges, and grows with them.
 */
import type { SetEdges } from './edges.js'
import { activeReaction, emptySet } from './messageBits.js'
import { hasBit, IntRows, lowestBit, setBit } from './rows.js'

/** Columns of {@link LiveMessages.#marks}. The first is a flag, the others are logical timestamps. */
const mark = { mustSpread: 0, gathered: 1, grown: 2, revived: 3 } as const
const configurationsPerYield = 64
/** A chain of replies longer than this is assumed to have an effect. */
const maxReplyChain = 4

export class LiveMessages {
  /** By configuration: the messages that may be in flight, and those of them that are live. */
  readonly #possible = new IntRows()
  readonly live = new IntRows()
  readonly #marks = new IntRows(4)
  /** Number of configuration visits in all updates. */
  visits = 0
  #timestamp = 1
  #updateBegan = 0
  readonly #set = emptySet()
  readonly #other = emptySet()

  constructor(readonly edges: SetEdges) {}

  get bytes(): number {
    return this.#possible.bytes + this.live.bytes + this.#marks.bytes
  }

  /** Records the set that `edges` has just computed for a configuration. */
  note(configuration: number, set: Int32Array): void {
    const { bits, locals } = this.edges
    const { width } = bits
    const at = this.#possible.at(configuration, width)
    const { words } = this.#possible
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
    this.#marks.set(configuration, mark.mustSpread, 1)
    this.#marks.set(configuration, mark.gathered, 0)
  }

  /** Whether the last {@link update} found a live message here that had been assumed dead. */
  isRevived(configuration: number): boolean {
    return this.#marks.get(configuration, mark.revived) > this.#updateBegan
  }

  /** Spreads the possible messages forwards along the edges, and then the live ones backwards. Yields often. */
  *update(): Generator<void, void> {
    const { size } = this.edges.configurations
    this.#updateBegan = this.#timestamp++
    for (const isForwards of [true, false]) {
      for (let hasChanged = true; hasChanged;) {
        hasChanged = false
        for (let at = 0; at < size; at++, this.visits++) {
          if (isForwards ? this.#propagatePossible(at) : this.#propagateLive(size - 1 - at)) hasChanged = true
          if (at % configurationsPerYield === 0) yield
        }
      }
    }
  }

  #propagatePossible(configuration: number): boolean {
    if (!this.#marks.get(configuration, mark.mustSpread)) return false
    const { edges } = this
    this.#marks.set(configuration, mark.mustSpread, 0)
    this.#possible.read(configuration, this.#set, edges.bits.width)
    for (let edge = edges.first(configuration); edge; edge = edges.next(edge)) {
      edges.apply(edge, this.#set, this.#other)
      this.note(edges.target(edge), this.#other)
    }
    return true
  }

  /** Pulls live messages back from the configuration's successors. @returns `true` if it gained any */
  #propagateLive(configuration: number): boolean {
    const { edges } = this
    const since = this.#marks.get(configuration, mark.gathered)
    for (let edge = edges.first(configuration); edge; edge = edges.next(edge))
      if (this.#marks.get(edges.target(edge), mark.grown) >= since) this.#propagateLiveAlong(configuration, edge)
    this.#marks.set(configuration, mark.gathered, this.#timestamp)
    const hasGrown = this.#marks.get(configuration, mark.revived) === this.#timestamp
    if (hasGrown) this.#timestamp++
    return hasGrown
  }

  #propagateLiveAlong(configuration: number, edge: number): void {
    const { edges } = this
    const { bits, symmetry } = edges
    const { width } = bits
    const target = edges.target(edge)
    const renaming = edges.renaming(edge)
    const needed = this.#other
    this.live.read(target, needed, width)
    this.#exclude(edges.sent(edge))
    this.#exclude(edges.repeated(target))
    edges.configurations.read(target, edges.locals)
    this.#possible.read(configuration, this.#set, width)
    for (let i = 0; i < width; i++) {
      let dead = this.#set[i] & ~this.live.get(configuration, i)
      if (dead === 0) continue
      // Replies that a message also gets before the step do not count, because they are in the set already.
      const unsettled = edges.unsettled(edge, i)
      if (!renaming) dead &= needed[i] | unsettled
      for (; dead; dead &= dead - 1) {
        const bit = lowestBit(dead, i)
        const image = renaming ? symmetry!.bit(bit, renaming) : bit
        const isLive =
          hasBit(needed, image) ||
          (unsettled & (1 << bit) && this.#leadsToNeeded(bits.reaction(edges.locals, image), maxReplyChain))
        if (!isLive) continue
        this.#setLive(configuration, bit)
        this.#marks.set(configuration, mark.revived, this.#timestamp)
      }
    }
  }

  /** A message that is sent anyway need not be in flight before. */
  #exclude(list: number): void {
    const { lists, isCounted } = this.edges.bits
    for (const bit of lists[list]) if (!isCounted[bit]) this.#other[bit >> 5] &= ~(1 << bit)
  }

  #leadsToNeeded(list: number, steps: number): boolean {
    const { bits, locals } = this.edges
    for (const bit of bits.lists[list])
      if (steps === 0 || hasBit(this.#other, bit) || this.#leadsToNeeded(bits.reaction(locals, bit), steps - 1))
        return true
    return false
  }

  #setLive(configuration: number, bit: number): void {
    const at = this.live.at(configuration, this.edges.bits.width)
    setBit(this.live.words, bit, at)
    this.#marks.set(configuration, mark.grown, this.#timestamp)
  }
}
