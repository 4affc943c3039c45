/**
 * Lazy steps. A step that no other node and no property can observe is postponed until its node takes a visible one
 * (Lipton's right movers). Together they form one macro step, which depends only on the node's slice, and on which of
 * the messages that it sends are dead on arrival.
 */
import { getOrMake } from '../../common/util/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import { ActionKind, type VectorPair } from '../../engine/semantics/index.js'
import { type DeadMessages, deadQueryOf } from './deadMessages.js'
import type { LocalConfig, LocalMove, LocalMoves } from './localMoves.js'
import type { Projections } from './projections.js'

/** The part of a state that decides what one node can do: its local state, its mailbox, the environment's state. */
export interface NodeSlice {
  readonly config: LocalConfig
  readonly mailbox: number
  steps: readonly SmallStep[] | undefined
}

export interface SmallStep {
  readonly move: LocalMove
  /** The slice after the step, without dead messages and without those that the step sends. */
  readonly to: NodeSlice
  /** Whether it emits nothing, spends no budget, has no condition, and changes nothing that a predicate reads. */
  readonly isInvisible: boolean
  /** For a loss: the number of equal messages before this one. */
  readonly copy: number
}

/** A step, linked to the lazy steps before it. */
export interface MacroStep {
  readonly last: SmallStep
  readonly before: MacroStep | undefined
}

/** A node may take lazy steps forever, so beyond this many slices they count as ordinary ones. Tests lower it. */
export const lazyStepLimits = { maxSlices: 256 }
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

  /** The slice of a node in a state. May clear the cache, so do not compare it with slices from earlier calls. */
  sliceIn({ configuration, network }: VectorPair, node: number): NodeSlice {
    if (this.#cached.length > maxCachedSlices) {
      this.#cached = []
      this.#ids = new PairMemo()
    }
    return this.#sliceOf(this.moves.configOf(configuration[node], configuration[network.length]), network[node])
  }

  /** Whether a local state is known to be inside the bound, so that its steps may be computed ahead of the search. */
  isInside(config: LocalConfig): boolean {
    return !this.moves.model.protocol.within || this.moves.graph.isExpanded(config.local, this.dead.round)
  }

  stepsFrom(slice: NodeSlice): readonly SmallStep[] {
    if (slice.steps) return slice.steps
    const { moves } = this
    const { mailboxes } = moves.model
    const { config, mailbox } = slice
    const steps = moves.ownMoves(config).map((move) => this.#step(config, move, mailbox))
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
   * The macro steps from a slice. One is omitted if a shorter one with the same effects reaches its end by one more
   * lazy step. The result does not depend on the order of the steps.
   *
   * @param isDead answers a {@link deadQueryOf} for the receiver's current state
   */
  macroStepsFrom(start: NodeSlice, isDead: (query: number) => boolean): MacroStep[] {
    const isLazy = ({ isInvisible, move }: SmallStep) =>
      isInvisible && move.sent.every((envelope) => isDead(deadQueryOf(envelope, start.config)))
    if (!this.stepsFrom(start).some(isLazy)) return this.stepsFrom(start).map((last) => ({ last, before: undefined }))
    const found: MacroStep[] = []
    const reached = new Set([start])
    /** By effects: the slices that are already found or subsumed. */
    const covered = new Map<number, Set<NodeSlice>>()
    const coveredFor = ({ effects }: LocalMove) => getOrMake(covered, effects, () => new Set<NodeSlice>())
    for (let level: readonly (MacroStep | undefined)[] = [undefined]; level.length > 0;) {
      const mayWait = reached.size <= lazyStepLimits.maxSlices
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
      if (waiting.length > 0) for (const { move, to } of ends) this.#addSubsumed(to, isLazy, coveredFor(move))
      level = waiting
    }
    return found
  }

  /** Adds the slices that this one subsumes: everything reachable from them is reachable from it. */
  #addSubsumed(slice: NodeSlice, isLazy: (step: SmallStep) => boolean, covered: Set<NodeSlice>): void {
    if (!this.isInside(slice.config)) return
    for (const step of this.stepsFrom(slice)) if (isLazy(step)) covered.add(step.to)
    const { mailboxes } = this.moves.model
    if (mailboxes.discipline === 'fifo') return
    for (let position = 0; position < mailboxes.count(slice.mailbox); position++)
      covered.add(this.#sliceOf(slice.config, mailboxes.without(slice.mailbox, position)))
  }

  #step(from: LocalConfig, move: LocalMove, mailbox: number, copy = 0): SmallStep {
    const { after, observations, gate } = move
    // Once a sender restarts, its messages can no longer be lost.
    const mayBeDisabled =
      gate !== 0 || (move.kind === ActionKind.lose && this.moves.model.losses.arePossibleIn(from.environment))
    const isAlone = after.environment === from.environment && observations === 0 && !mayBeDisabled
    const isInvisible = isAlone && this.projections.of(after.local) === this.projections.of(from.local)
    return { move, to: this.#sliceOf(after, this.dead.withoutDead(after, mailbox)), isInvisible, copy }
  }

  #sliceOf(config: LocalConfig, mailbox: number): NodeSlice {
    const known = this.#ids.get(config.id, mailbox)
    if (known >= 0) return this.#cached[known]
    const slice = { config, mailbox, steps: undefined }
    this.#ids.add(config.id, mailbox, this.#cached.push(slice) - 1)
    return slice
  }
}

/** Adds an item to a set. @returns `false` if it was already there */
const addNew = <T>(set: Set<T>, item: T): boolean => set.size < set.add(item).size
