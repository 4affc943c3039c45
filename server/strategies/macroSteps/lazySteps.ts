/**
 * A step that no other node and no property can observe is **lazy**: it is postponed until its node takes a visible
 * step (Lipton's right movers). Together they form one macro step, which depends only on the node's {@link NodeSlice}
 * and on which of the messages that it sends are dead on arrival.
 */
import { getOrMake } from '../../common/util/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import { ActionKind, type VectorPair } from '../../engine/semantics/index.js'
import { type DeadMessages, deadMessageQueryOf } from './deadMessages.js'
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
  /** The node's slice after the step. Its mailbox omits dead messages, and the messages that the step sends. */
  readonly to: NodeSlice
  /** Whether the step emits nothing, spends no budget, has no condition, and changes nothing that a predicate reads. */
  readonly isInvisible: boolean
  /** If the step loses a message, the number of equal messages ahead of that message in the mailbox. */
  readonly copy: number
}

/** A macro step as a linked list: its last step, and the postponed invisible steps before that. */
export interface MacroStep {
  readonly last: SmallStep
  readonly before: MacroStep | undefined
}

/** A node may take invisible steps forever, so they are postponed through at most `maxSlices`. Tests lower it. */
export const lazyStepLimits = { maxSlices: 256 }
const maxCachedSlices = 1 << 14

export class LazySteps {
  #cachedSlices: NodeSlice[] = []
  #sliceIds = new PairMemo()
  readonly moves: LocalMoves

  constructor(
    readonly dead: DeadMessages,
    readonly projections: Projections,
  ) {
    this.moves = dead.moves
  }

  /** Returns a node's slice of a state. A call may clear the cache, so never compare slices from different calls. */
  sliceIn({ configuration, network }: VectorPair, node: number): NodeSlice {
    if (this.#cachedSlices.length > maxCachedSlices) {
      this.#cachedSlices = []
      this.#sliceIds = new PairMemo()
    }
    return this.#sliceOf(this.moves.configOf(configuration[node], configuration[network.length]), network[node])
  }

  /** Whether a local state is known to satisfy `within`, so that its steps may be computed ahead of the search. */
  isInside(config: LocalConfig): boolean {
    return !this.moves.model.protocol.within || this.moves.graph.isExpanded(config.local, this.dead.round)
  }

  stepsFrom(slice: NodeSlice): readonly SmallStep[] {
    if (slice.steps) return slice.steps
    const { moves } = this
    const { mailboxes } = moves.model
    const { config, mailbox } = slice
    const steps = moves.ownMoves(config).map((move) => this.#makeSmallStep(config, move, mailbox))
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      if (!mailboxes.losable(mailbox, position)) continue
      for (const move of moves.ofMessage(config, mailbox, position)) {
        if (move.kind === ActionKind.lose) {
          let copy = 0
          for (let earlier = 0; earlier < position; earlier++) if (mailboxes.at(mailbox, earlier) === move.a) copy++
          steps.push(this.#makeSmallStep(config, move, mailboxes.without(mailbox, position), copy))
        } else {
          const left = move.kind === ActionKind.deliver ? mailboxes.afterDelivery(mailbox, position) : mailbox
          steps.push(this.#makeSmallStep(config, move, left))
        }
      }
    }
    slice.steps = steps
    return steps
  }

  /**
   * Lists the macro steps from a slice. A macro step is omitted if a shorter macro step with the same effects reaches
   * the same slice by one more lazy step. The result does not depend on the order of the steps.
   *
   * @param isDead answers a {@link deadMessageQueryOf} for the receiver's current state
   */
  macroStepsFrom(start: NodeSlice, isDead: (query: number) => boolean): MacroStep[] {
    const isLazy = ({ isInvisible, move }: SmallStep) =>
      isInvisible && move.sent.every((envelope) => isDead(deadMessageQueryOf(envelope, start.config)))
    if (!this.stepsFrom(start).some(isLazy)) return this.stepsFrom(start).map((last) => ({ last, before: undefined }))
    const found: MacroStep[] = []
    const reached = new Set([start])
    /** By `LocalMove.effects`, the slices in which a macro step already ends, or that such a slice subsumes. */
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
      if (waiting.length > 0) for (const { move, to } of ends) this.#addSubsumedSlices(to, isLazy, coveredFor(move))
      level = waiting
    }
    return found
  }

  /** Adds to `covered` the slices that `slice` subsumes: whatever is reachable from them is reachable from `slice`. */
  #addSubsumedSlices(slice: NodeSlice, isLazy: (step: SmallStep) => boolean, covered: Set<NodeSlice>): void {
    if (!this.isInside(slice.config)) return
    for (const step of this.stepsFrom(slice)) if (isLazy(step)) covered.add(step.to)
    const { mailboxes } = this.moves.model
    if (mailboxes.discipline === 'fifo') return
    for (let position = 0; position < mailboxes.count(slice.mailbox); position++)
      covered.add(this.#sliceOf(slice.config, mailboxes.without(slice.mailbox, position)))
  }

  #makeSmallStep(from: LocalConfig, move: LocalMove, mailbox: number, copy = 0): SmallStep {
    const { after, observations, gate } = move
    // Another node can disable a conditional input, or a loss: once a sender restarts, its messages cannot be lost.
    const mayBeDisabled =
      gate !== 0 || (move.kind === ActionKind.lose && this.moves.model.losses.arePossibleIn(from.environment))
    const isAlone = after.environment === from.environment && observations === 0 && !mayBeDisabled
    const isInvisible = isAlone && this.projections.of(after.local) === this.projections.of(from.local)
    return { move, to: this.#sliceOf(after, this.dead.withoutDeadMessages(after, mailbox)), isInvisible, copy }
  }

  #sliceOf(config: LocalConfig, mailbox: number): NodeSlice {
    const known = this.#sliceIds.get(config.id, mailbox)
    if (known >= 0) return this.#cachedSlices[known]
    const slice = { config, mailbox, steps: undefined }
    this.#sliceIds.add(config.id, mailbox, this.#cachedSlices.push(slice) - 1)
    return slice
  }
}

/** Adds an item to a set. @returns `false` if it was already there */
const addNew = <T>(set: Set<T>, item: T): boolean => set.size < set.add(item).size
