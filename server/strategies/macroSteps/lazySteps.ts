/**
 * Lazy steps. A step that no other node and no property can notice waits until its node takes one that they can
 * (Lipton's right movers). Together they are one macro step, which depends only on the slice of the node, and on which
 * of its messages are dead on arrival.
 */
import { getOrMake } from '../../common/util/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import { ActionKind, type VectorPair } from '../../engine/semantics/index.js'
import { type DeadMessages, questionOf } from './deadMessages.js'
import type { LocalConfig, LocalMove, LocalMoves } from './localMoves.js'
import type { Projections } from './projections.js'

/** The part of a state that decides what one node can do: its local state, the surroundings and its mailbox. */
export interface NodeSlice {
  readonly config: LocalConfig
  readonly mailbox: number
  steps: readonly SmallStep[] | undefined
}

export interface SmallStep {
  readonly move: LocalMove
  /** Without dead messages, and without those that the step sends. */
  readonly to: NodeSlice
  /** Does it emit nothing, spend no budget, need no condition, and change nothing that a predicate reads? */
  readonly isInvisible: boolean
  /** For a loss: the number of equal messages before this one. */
  readonly copy: number
}

/** A step, and the lazy steps before it. */
export interface MacroStep {
  readonly last: SmallStep
  readonly before: MacroStep | undefined
}

/** A node may take lazy steps for ever. Beyond so many slices, they count as ordinary ones. Tests set fewer. */
export const laziness = { maxSlices: 256 }
const maxCachedSlices = 1 << 14

export class LazySteps {
  #cached: NodeSlice[] = []
  #ids = new PairMemo()
  readonly moves: LocalMoves

  constructor(
    readonly dead: DeadMessages,
    readonly projections: Projections,
  ) {
    this.moves = dead.moves
  }

  /** The slice of a node in a state. Slices from earlier calls may no longer be the same objects. */
  sliceIn({ configuration, network }: VectorPair, node: number): NodeSlice {
    if (this.#cached.length > maxCachedSlices) {
      this.#cached = []
      this.#ids = new PairMemo()
    }
    return this.#of(this.moves.configOf(configuration[node], configuration[network.length]), network[node])
  }

  /** May the steps of a slice be computed before a state with it is judged? It might lie beyond the bound. */
  isInside(config: LocalConfig): boolean {
    return !this.moves.model.protocol.within || this.moves.graph.isExpanded(config.local, this.dead.round)
  }

  stepsFrom(slice: NodeSlice): readonly SmallStep[] {
    if (slice.steps) return slice.steps
    const { moves } = this
    const { mailboxes } = moves.model
    const { config, mailbox } = slice
    const steps = moves.own(config).map((move) => this.#step(config, move, mailbox))
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      if (!mailboxes.losable(mailbox, position)) continue
      for (const move of moves.ofMessage(config, mailbox, position)) {
        if (move.kind === ActionKind.lose) {
          let copy = 0
          for (let earlier = 0; earlier < position; earlier++) if (mailboxes.at(mailbox, earlier) === move.a) copy++
          steps.push(this.#step(config, move, mailboxes.without(mailbox, position), copy))
        } else {
          const left = move.kind === ActionKind.deliver ? mailboxes.afterDelivery(mailbox, position) : mailbox
          steps.push(this.#step(config, move, left))
        }
      }
    }
    slice.steps = steps
    return steps
  }

  /**
   * The macro steps from a slice. One is left out if it ends a lazy step after a shorter one with the same effects. The
   * result does not depend on the order of the steps.
   *
   * @param isDead answers a {@link questionOf} for the receiver as it is now
   */
  macroStepsFrom(start: NodeSlice, isDead: (question: number) => boolean): MacroStep[] {
    const isLazy = ({ isInvisible, move }: SmallStep) =>
      isInvisible && move.sent.every((envelope) => isDead(questionOf(envelope, start.config)))
    if (!this.stepsFrom(start).some(isLazy)) return this.stepsFrom(start).map((last) => ({ last, before: undefined }))
    const found: MacroStep[] = []
    const reached = new Set([start])
    /** By effects: the slices that are found or covered. */
    const covered = new Map<number, Set<NodeSlice>>()
    const coveredFor = ({ effects }: LocalMove) => getOrMake(covered, effects, () => new Set<NodeSlice>())
    for (let level: readonly (MacroStep | undefined)[] = [undefined]; level.length > 0;) {
      const mayWait = reached.size <= laziness.maxSlices
      const waiting: MacroStep[] = []
      const ends: SmallStep[] = []
      for (const before of level) {
        for (const last of this.stepsFrom(before?.last.to ?? start)) {
          if (!mayWait || !isLazy(last)) {
            ends.push(last)
            if (addNew(coveredFor(last.move), last.to)) found.push({ last, before })
          } else if (addNew(reached, last.to)) waiting.push({ last, before })
        }
      }
      if (waiting.length > 0) for (const { move, to } of ends) this.#cover(to, isLazy, coveredFor(move))
      level = waiting
    }
    return found
  }

  /** Adds the slices from which nothing can be reached that cannot be reached from this one. */
  #cover(slice: NodeSlice, isLazy: (step: SmallStep) => boolean, covered: Set<NodeSlice>): void {
    if (!this.isInside(slice.config)) return
    for (const step of this.stepsFrom(slice)) if (isLazy(step)) covered.add(step.to)
    const { mailboxes } = this.moves.model
    if (mailboxes.discipline === 'fifo') return
    for (let position = 0; position < mailboxes.count(slice.mailbox); position++)
      covered.add(this.#of(slice.config, mailboxes.without(slice.mailbox, position)))
  }

  #step(from: LocalConfig, move: LocalMove, mailbox: number, copy = 0): SmallStep {
    const { after, observations, gate } = move
    // The restart of a sender ends the loss of its messages.
    const mayBeDisabled =
      gate !== 0 || (move.kind === ActionKind.lose && this.moves.model.losses.arePossibleIn(from.environment))
    const isAlone = after.environment === from.environment && observations === 0 && !mayBeDisabled
    const isInvisible = isAlone && this.projections.of(after.local) === this.projections.of(from.local)
    return { move, to: this.#of(after, this.dead.cleaned(after, mailbox)), isInvisible, copy }
  }

  #of(config: LocalConfig, mailbox: number): NodeSlice {
    const known = this.#ids.get(config.id, mailbox)
    if (known >= 0) return this.#cached[known]
    const slice = { config, mailbox, steps: undefined }
    this.#ids.add(config.id, mailbox, this.#cached.push(slice) - 1)
    return slice
  }
}

/** @returns `false` if the set had the item */
const addNew = <T>(set: Set<T>, item: T): boolean => set.size < set.add(item).size
