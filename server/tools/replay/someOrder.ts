/**
 * Searches for an order of a log's entries that the protocol explains. The search is depth-first over pairs of a state
 * and the number of entries done in each lane. It tries the written order first.
 *
 * An action of one host does not stop another host from acting. So if the next entry of a host can happen, it
 * is taken at once, in each of its ways (a persistent set; Godefroid 1996). The exception is an entry that
 * could be about a message that is sent later. Which messages exist is known only after the search. If one of
 * them fits, the other orders are tried as well, until there is nothing new (as in dynamic partial-order
 * reduction; Flanagan, Godefroid 2005).
 */

import { appendTo, getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { FollowedRun, Following, Middle, TakenStep } from '../../engine/following/index.js'
import { EntriesAbout, EntryPaths, fitsState, type PathStep, Surplus } from '../../engine/following/index.js'
import { StateSpace } from '../../engine/properties/index.js'
import { type Model, outcomesOf } from '../../engine/semantics/index.js'
import type { LoggedStep } from './logSteps.js'
import { isAboutMessage, type Precedence } from './precedence.js'

/** A node of the search: a state, and the entries matched on the way to it. */
interface Point {
  readonly state: number
  /** Index into `#cuts`, which holds how many entries of each host's sequence (`Lane`) have been matched. */
  readonly cut: number
  readonly count: number
  readonly before: number
  /** Steps that lead here from the parent node of the search. */
  readonly path: readonly PathStep[]
  /** Index of the log entry that these steps match; -1 if they match none. */
  readonly entry: number
}

/** A backtracking point: only one host's entry was tried there, but it might refer to a message that is sent later. */
interface EarlyChoice {
  readonly at: number
  readonly entry: number
  /** Number of the entry's possible messages that have been checked. */
  checked: number
}

/** Limit on comparisons between messages and entries, so that the search ends in reasonable time. */
const maxComparisons = 20_000_000

export class SomeOrder {
  readonly states: StateSpace
  /** Result of the search. `none`: every order that could matter was tried. `too many`: a limit was reached. */
  outcome: 'searching' | 'found' | 'none' | 'too many' = 'searching'
  readonly paths: EntryPaths
  readonly #surplus: Surplus | undefined
  readonly #points: Point[] = []
  readonly #waiting: number[] = []
  readonly #known = new Set<number>()
  readonly #cuts: Int32Array[] = []
  readonly #cutNumbers = new Map<string, number>()
  readonly #earlyChoices: EarlyChoice[] = []
  readonly #about: EntriesAbout
  /** For each entry, the messages seen so far in the search that it may refer to. */
  readonly #messages = new Map<number, number[]>()
  /** Number of envelopes that are already in `#messages`. */
  #listed = 0
  #asked = 0
  #furthest = 0
  /** For each sequence of log entries (`Lane`): how many of them a run must match. */
  readonly #needed: readonly number[]

  /**
   * @param middle where the run goes on. Default: it begins in an initial state.
   * @param needed number of entries, from the first, that a run must have. Default: all entries.
   */
  constructor(
    readonly model: Model,
    readonly entries: readonly LoggedStep[],
    readonly precedence: Precedence,
    readonly how: Following,
    middle?: Middle,
    needed = entries.length,
  ) {
    this.states = middle?.paths.states ?? new StateSpace(model)
    this.paths = middle?.paths ?? new EntryPaths(this.states, model, how.hidden, how.ignoresCopies, how.states)
    this.#needed = precedence.lanes.map((lane) => lane.entries.filter((entry) => entry < needed).length)
    this.#about = new EntriesAbout(model, entries)
    if (how.hidden.losesSurplus) this.#surplus = new Surplus(model, this.paths, entries)
    const none = new Int32Array(precedence.lanes.length)
    const cut = this.#numberOfCut(none)
    // Add the start states in reverse, because the stack expands the last one first.
    for (const state of (middle?.starts ?? this.states.initial).toReversed())
      this.#reach({ state, cut, count: 0, before: -1, path: [], entry: -1 })
  }

  /** Number of (state, cut) pairs visited. */
  get tried(): number {
    return this.#points.length
  }

  /** Searches until there is an {@link outcome}. Yields after each expansion. */
  *search(): Generator<void, void> {
    while (this.#expandNext()) yield
  }

  /** Expands the next point on the stack. @returns false when the search is over */
  #expandNext(): boolean {
    const at = this.#waiting.pop()
    if (at !== undefined) {
      if (this.#isWhole(this.#points[at].cut)) {
        this.outcome = 'found'
        this.#furthest = at
      } else this.#expand(at)
    } else if (!this.#hasSlowDown()) this.outcome = 'none'
    if (this.outcome === 'searching' && (this.#points.length > this.how.states || this.#asked > maxComparisons))
      this.outcome = 'too many'
    return this.outcome === 'searching'
  }

  /** Have all required log entries been matched? @param cut index into `#cuts` */
  #isWhole(cut: number): boolean {
    const done = this.#cuts[cut]
    return this.#needed.every((count, lane) => done[lane] >= count)
  }

  /** The run that was found; if there is none, the run with the most entries. */
  run(): FollowedRun {
    const steps: TakenStep[] = []
    const ends: number[] = []
    let point = this.#points[this.#furthest]
    for (; point.before >= 0; point = this.#points[point.before]) {
      const froms = [this.#points[point.before].state, ...point.path.map(({ end }) => end)]
      for (let index = point.path.length - 1; index >= 0; index--) {
        const { action, end, isEntry } = point.path[index]
        steps.push({ from: froms[index], action, ...(isEntry && { entry: point.entry }) })
        ends.push(end)
      }
    }
    return { start: point.state, steps: steps.reverse(), ends: ends.reverse() }
  }

  /** The entries of the run that goes furthest, in its order, and the entries that could come next. */
  get stuck(): { readonly order: readonly number[]; readonly next: readonly number[] } {
    const order: number[] = []
    for (let point = this.#points[this.#furthest]; point.before >= 0; point = this.#points[point.before]) {
      if (point.entry >= 0) order.push(point.entry)
    }
    return { order: order.reverse(), next: this.#next(this.#points[this.#furthest].cut) }
  }

  #expand(at: number): void {
    const { state, cut, count } = this.#points[at]
    if (count > this.#points[this.#furthest].count) this.#furthest = at
    const next = this.#next(cut)
    const { hidden } = this.how
    // Hidden steps, and byzantine nodes that depend on the messages in flight, can make the order of hosts matter.
    if (hidden.anytime.size === 0 && this.model.lies.length === 0) {
      for (const entry of next) {
        const { node } = this.precedence.lanes[this.precedence.laneOf[entry]]
        // A loss from a host's mailbox and an action of that host can depend on each other.
        if (node !== undefined && this.precedence.lanes.filter((lane) => lane.node === node).length > 1) continue
        // With `maxDown`, a crash can keep another host from crashing.
        if ('crash' in this.entries[entry].step && this.model.protocol.faults.crash?.maxDown) continue
        if (!this.#take(at, [entry])) continue
        if (isAboutMessage(this.entries[entry].step) && next.length > 1)
          this.#earlyChoices.push({ at, entry, checked: 0 })
        return
      }
    }
    const hiddenSteps = this.paths.hiddenSteps(state)
    for (const path of hiddenSteps) this.#reach({ state: path.at(-1)!.end, cut, count, before: at, path, entry: -1 })
    this.#take(at, next)
  }

  /** The log entries that can be matched next, because all their predecessors are matched. In log order. */
  #next(cut: number): number[] {
    const done = this.#cuts[cut]
    return this.precedence.lanes
      .flatMap(({ entries }, lane) => (done[lane] < entries.length ? [entries[done[lane]]] : []))
      .filter((entry) => this.precedence.isReady(entry, done))
      .sort((a, b) => a - b)
  }

  /** Tries to match each of the log entries from search node `at`. @returns whether any of them can happen */
  #take(at: number, entries: readonly number[]): boolean {
    const { state, cut, count } = this.#points[at]
    let found = false
    // Add the entries in reverse, because the stack expands the last one first.
    for (const entry of entries.toReversed()) {
      const possible = this.paths.of(state, this.entries[entry].step)
      if (possible.length === 0) continue
      found = true
      const done = this.#cuts[cut].slice()
      done[this.precedence.laneOf[entry]]++
      const after = this.#numberOfCut(done)
      for (const path of possible.toReversed()) {
        const end = path.at(-1)?.end ?? state
        const lost = this.#surplus?.lost(end, (node) => this.#from(node, done)) ?? []
        const all = lost.length > 0 ? [...path, ...lost] : path
        this.#reach({ state: all.at(-1)?.end ?? state, cut: after, count: count + 1, before: at, path: all, entry })
      }
    }
    return found
  }

  #reach(point: Point): void {
    const key = point.cut * 2 ** 26 + point.state
    if (this.#known.has(key)) return
    this.#known.add(key)
    this.#waiting.push(this.#points.push(point) - 1)
  }

  /** Log index of the node's first unmatched entry. */
  #from(node: number, done: Int32Array): number {
    let first = this.entries.length
    this.precedence.lanes.forEach((lane, number) => {
      if (lane.node === node && done[number] < lane.entries.length) first = Math.min(first, lane.entries[done[number]])
    })
    return first
  }

  #numberOfCut(done: Int32Array): number {
    const key = done.join(' ')
    return getOrMake(this.#cutNumbers, key, () => this.#cuts.push(done) - 1)
  }

  /**
   * Finds points at which a host should have waited for a message, and tries the other hosts there.
   * @returns whether there was one
   */
  #hasSlowDown(): boolean {
    for (; this.#listed < this.model.envelopes.all.length; this.#listed++) {
      for (const entry of this.#about.of(this.#listed)) {
        this.#asked++
        appendTo(this.#messages, entry, this.#listed)
      }
    }
    let found = false
    for (let index = this.#earlyChoices.length - 1; index >= 0 && this.#asked <= maxComparisons; index--) {
      const choice = this.#earlyChoices[index]
      if (!this.#mightWait(choice)) continue
      found = true
      this.#earlyChoices.splice(index, 1)
      const { cut } = this.#points[choice.at]
      this.#take(
        choice.at,
        this.#next(cut).filter((entry) => entry !== choice.entry),
      )
    }
    return found
  }

  /** Could the entry be about a message that is not yet in the mailbox at this point? */
  #mightWait(choice: EarlyChoice): boolean {
    const node = this.precedence.lanes[this.precedence.laneOf[choice.entry]].node!
    const all = this.#messages.get(choice.entry) ?? []
    const { mailboxes, envelopes } = this.model
    const { successors } = this.states
    let isLoaded = false
    for (; choice.checked < all.length; choice.checked++) {
      const envelope = all[choice.checked]
      this.#asked++
      if (!isLoaded) this.states.load(this.#points[choice.at].state)
      isLoaded = true
      const mailbox = successors.network[node]
      if (mailboxes.discipline !== 'fifo' && mailboxes.holds(mailbox, envelopes.all[envelope].content)) continue
      if (this.#reachesState(successors.configuration[node], envelope, choice.entry)) return true
    }
    return false
  }

  /**
   * True if receiving the message can put the node in the state that the entry reports. Also true if its machine
   * throws, so that other orders are tried.
   */
  #reachesState(local: number, envelope: number, entry: number): boolean {
    const { step } = this.entries[entry]
    if (step.state === undefined && step.context === undefined) return true
    const { localStates, envelopes } = this.model
    if (!localStates.all[local].up) return false
    const outcomes = () => outcomesOf(localStates.onMessage(local, envelopes.all[envelope].content))
    return unlessThrown(() => outcomes().some(({ next }) => fitsState(step, this.model, next))) ?? true
  }
}
