/**
 * Lazy steps. A step that no other node and no property can notice waits until its node takes one that they can
 * (Lipton's right movers). Together they are one macro step, which depends only on the place of the node, and on which
 * of its messages are dead on arrival.
 */
import { ActionKind, PairMemo, type VectorPair } from '../../../semantics/index.js'
import { getOrMake } from '../../../wire/collections.js'
import { type DeadMessages, questionOf } from './deadMessages.js'
import type { LocalMove, LocalMoves, Stance } from './localMoves.js'
import type { Looks } from './looks.js'

/** All that decides what one node can do: its local state, the surroundings and its mailbox. */
export interface Place {
  readonly stance: Stance
  readonly mailbox: number
  steps: readonly SmallStep[] | undefined
}

export interface SmallStep {
  readonly move: LocalMove
  /** Without dead messages, and without those that the step sends. */
  readonly to: Place
  /** Does it emit nothing, spend no budget, need no condition, and change nothing that a predicate reads? */
  readonly isQuiet: boolean
  /** For a loss: the number of equal messages before this one. */
  readonly copy: number
}

/** A step, and the lazy steps before it. */
export interface MacroStep {
  readonly last: SmallStep
  readonly before: MacroStep | undefined
}

/** A node may take lazy steps for ever. Beyond so many places, they count as ordinary ones. Tests set fewer. */
export const laziness = { maxPlaces: 256 }
const maxCachedPlaces = 1 << 14

export class Places {
  #cached: Place[] = []
  #ids = new PairMemo()
  readonly moves: LocalMoves

  constructor(
    readonly dead: DeadMessages,
    readonly looks: Looks,
  ) {
    this.moves = dead.moves
  }

  /** The place of a node in a state. Places from earlier calls may no longer be the same objects. */
  in({ configuration, network }: VectorPair, node: number): Place {
    if (this.#cached.length > maxCachedPlaces) {
      this.#cached = []
      this.#ids = new PairMemo()
    }
    return this.#of(this.moves.stance(configuration[node], configuration[network.length]), network[node])
  }

  /** May the steps of a place be computed before a state with it is judged? It might lie beyond the bound. */
  isInside(stance: Stance): boolean {
    return !this.moves.model.protocol.within || this.moves.graph.isExpanded(stance.local, this.dead.round)
  }

  stepsFrom(place: Place): readonly SmallStep[] {
    if (place.steps) return place.steps
    const { moves } = this
    const { mailboxes } = moves.model
    const { stance, mailbox } = place
    const steps = moves.own(stance).map((move) => this.#step(stance, move, mailbox))
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      if (!mailboxes.losable(mailbox, position)) continue
      for (const move of moves.ofMessage(stance, mailbox, position)) {
        if (move.kind === ActionKind.lose) {
          let copy = 0
          for (let earlier = 0; earlier < position; earlier++) if (mailboxes.at(mailbox, earlier) === move.a) copy++
          steps.push(this.#step(stance, move, mailboxes.without(mailbox, position), copy))
        } else {
          const left = move.kind === ActionKind.deliver ? mailboxes.afterDelivery(mailbox, position) : mailbox
          steps.push(this.#step(stance, move, left))
        }
      }
    }
    place.steps = steps
    return steps
  }

  /**
   * The macro steps from a place. One is left out if it ends a lazy step after a shorter one with the same effects. The
   * result does not depend on the order of the steps.
   *
   * @param isDead answers a {@link questionOf} for the receiver as it is now
   */
  macroStepsFrom(start: Place, isDead: (question: number) => boolean): MacroStep[] {
    const isLazy = ({ isQuiet, move }: SmallStep) =>
      isQuiet && move.sent.every((envelope) => isDead(questionOf(envelope, start.stance)))
    if (!this.stepsFrom(start).some(isLazy)) return this.stepsFrom(start).map((last) => ({ last, before: undefined }))
    const found: MacroStep[] = []
    const reached = new Set([start])
    /** By effects: the places that are found or covered. */
    const covered = new Map<number, Set<Place>>()
    const coveredFor = ({ effects }: LocalMove) => getOrMake(covered, effects, () => new Set<Place>())
    for (let level: readonly (MacroStep | undefined)[] = [undefined]; level.length > 0; ) {
      const mayWait = reached.size <= laziness.maxPlaces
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

  /** Adds the places from which nothing can be reached that cannot be reached from this one. */
  #cover(place: Place, isLazy: (step: SmallStep) => boolean, covered: Set<Place>): void {
    if (!this.isInside(place.stance)) return
    for (const step of this.stepsFrom(place)) if (isLazy(step)) covered.add(step.to)
    const { mailboxes } = this.moves.model
    if (mailboxes.discipline === 'fifo') return
    for (let position = 0; position < mailboxes.count(place.mailbox); position++)
      covered.add(this.#of(place.stance, mailboxes.without(place.mailbox, position)))
  }

  #step(from: Stance, move: LocalMove, mailbox: number, copy = 0): SmallStep {
    const { after, observations, gate } = move
    const isAlone = after.surroundings === from.surroundings && observations === 0 && gate === 0
    const isQuiet = isAlone && this.looks.of(after.local) === this.looks.of(from.local)
    return { move, to: this.#of(after, this.dead.cleaned(after, mailbox)), isQuiet, copy }
  }

  #of(stance: Stance, mailbox: number): Place {
    const known = this.#ids.get(stance.id, mailbox)
    if (known >= 0) return this.#cached[known]
    const place = { stance, mailbox, steps: undefined }
    this.#ids.add(stance.id, mailbox, this.#cached.push(place) - 1)
    return place
  }
}

/** @returns `false` if the set had the item */
const addNew = <T>(set: Set<T>, item: T): boolean => set.size < set.add(item).size
