/**
 * Finds the runs of a protocol that fit a written run. All of them are followed at once, entry by entry, as a set of
 * states. This is how state-space search validates logs (Cirstea, Kuppe, Loillier, Merz: "Validating Traces of
 * Distributed Programs Against TLA+ Specifications", 2024).
 */
import type { RunStep } from '../../../protocols/model/index.js'
import { appendTo } from '../../common/util/collections.js'
import { StateSpace } from '../properties/index.js'
import type { CodedAction, Model, Overdrawn } from '../semantics/index.js'
import { EntryPaths, type Path, type PathStep } from './entryPaths.js'
import { type HiddenSteps, unnoticed } from './hiddenSteps.js'
import { narrowStartsToSteps } from './likeTrace.js'
import { Surplus, type Unneeded } from './surplus.js'

/** Options for following a written run. */
export interface Following {
  /** Actions that may happen without an entry. */
  readonly hidden: HiddenSteps
  /** True if a `deliver` entry also matches a `duplicate` action, which leaves a copy in the network. */
  readonly ignoresCopies: boolean
  /** Maximum number of (state, entry) pairs to store. */
  readonly states: number
}

/** Where to resume a written run that does not start in an initial state. */
export interface Middle {
  readonly paths: EntryPaths
  /** Ids of the states in which the run may resume. */
  readonly starts: readonly number[]
  /** Finds messages that need not be stored. */
  readonly unneeded?: Unneeded | undefined
}

/** One step of a run: the action, and the id of the state in which it is taken. */
export interface TakenStep {
  readonly from: number
  readonly action: CodedAction
  /** Index of the entry that the step fits, from 0. Absent for a hidden step. */
  readonly entry?: number
}

/** A run: the id of its first state, its steps, and the id of the state after each step. */
export interface FollowedRun {
  readonly start: number
  readonly steps: TakenStep[]
  readonly ends: number[]
}

/** A state that a run may be in after some of the entries. */
interface Place {
  readonly state: number
  /** Index of the predecessor in `#places`. Absent for a start state, as is `action`. */
  readonly before?: number
  readonly action?: CodedAction
  /** Index of the entry that the action fits. Absent for a hidden step. */
  readonly entry?: number
  /** Number of optional hidden steps on the way here. */
  readonly detours: number
}

/** A further way to a place: from the place `before`, by the steps that fit an entry. */
interface Join {
  readonly before: number
  readonly path: Path
  readonly entry: number
}

/** A part of a run that fits all entries: its start, a step, or its end. */
export interface RunPart {
  readonly is: 'start' | 'step' | 'end'
  /** Makes the run up to and including this part. */
  run(): FollowedRun
  /** Id of the state after the part. */
  readonly state: number
  readonly step?: TakenStep
}

/** An enabled step. `at` is the index in `#places` of the state in which it is enabled. */
export interface Possible extends TakenStep {
  readonly at: number
}

/** Largest number of possible steps that are listed, because nobody reads more. */
const maxListed = 20

export class Followed {
  readonly states: StateSpace
  readonly paths: EntryPaths
  readonly #surplus: Unneeded | undefined
  readonly #places: Place[]
  /** By the index of the place that they lead to. */
  readonly #joins = new Map<number, Join[]>()
  /** The frontier, as indices into `#places`: where a run can be after the matched entries and any hidden steps. */
  #now: number[]
  /** Number of entries matched so far. */
  count = 0
  /** Was the limit on stored places reached? */
  full = false

  /**
   * @param entries all entries of the written run
   * @param middle where the run goes on. Default: it begins in an initial state.
   */
  constructor(
    readonly model: Model,
    readonly entries: readonly { readonly step: RunStep }[],
    readonly how: Following,
    middle?: Middle,
  ) {
    // After a hidden step of a node, `seen` would say nothing about its start.
    if (!middle && [...how.hidden.anytime].every((kind) => unnoticed.includes(kind))) {
      const steps = entries.map(({ step }) => step)
      narrowStartsToSteps(model, steps)
    }
    this.states = middle?.paths.states ?? new StateSpace(model)
    this.#places = (middle?.starts ?? this.states.initial).map((state) => ({ state, detours: 0 }))
    this.#now = [...this.#places.keys()]
    this.paths = middle?.paths ?? new EntryPaths(this.states, model, how.hidden, how.ignoresCopies, how.states)
    this.#surplus = middle?.unneeded
    if (how.hidden.losesSurplus) this.#surplus = new Surplus(model, this.paths, entries)
    this.#close()
  }

  /** Advances until `count` entries are matched, or no run matches the next one. Yields after each entry. */
  *follow(count: number): Generator<void, void> {
    while (this.count < count && this.#next()) yield
  }

  /** Advances by one entry. @returns false, and changes nothing, if no run matches the entry */
  #next(): boolean {
    const entry = this.entries[this.count].step
    const found = new Map<number, number>()
    for (const before of this.#now) {
      for (const path of this.paths.all(this.#places[before].state, entry)) {
        const known = found.get(path.at(-1)?.end ?? this.#places[before].state)
        if (known !== undefined) {
          if (this.#places[before].detours <= this.#places[known].detours)
            appendTo(this.#joins, known, { before, path, entry: this.count })
          continue
        }
        const at = this.#add(before, path)
        if (this.full) return false
        found.set(this.#places[at].state, at)
      }
    }
    if (found.size === 0) return false
    this.#now = [...found.values()]
    this.count++
    this.#lose()
    this.#close()
    return !this.full
  }

  /**
   * A run that fits all entries so far, with as few hidden steps as possible since the last entry.
   * @param at index of the place at which the run ends; default: a place after the last entry
   */
  run(at = this.#now[0]): FollowedRun {
    const steps: TakenStep[] = []
    const ends: number[] = []
    let place = this.#places[at]
    for (; place.before !== undefined; place = this.#places[place.before]) {
      const { before, action, entry } = place
      steps.push({ from: this.#places[before].state, action: action!, ...(entry !== undefined && { entry }) })
      ends.push(place.state)
    }
    return { start: place.state, steps: steps.reverse(), ends: ends.reverse() }
  }

  /**
   * The parts of all runs that fit the entries so far, and need no more hidden steps than {@link run}. The entries may
   * leave open the initial state, a choice, or what survives a crash. Each part comes after those that lead to it.
   */
  *parts(): Generator<RunPart> {
    const places = this.#places
    const ends = this.#now.filter((at) => places[at].detours <= places[this.#now[0]].detours)
    const used = new Set(ends)
    for (const at of used) {
      for (const { before } of [places[at], ...(this.#joins.get(at) ?? [])]) if (before !== undefined) used.add(before)
    }
    for (const at of [...used].sort((one, other) => one - other)) {
      const { state, before, action, entry } = places[at]
      const step = action && { from: places[before!].state, action, entry }
      yield { is: step ? 'step' : 'start', state, step, run: () => this.run(at) }
      for (const join of this.#joins.get(at) ?? []) yield* this.#partsOf(join)
    }
    for (const at of ends) yield { is: 'end', state: places[at].state, run: () => this.run(at) }
  }

  #partsOf({ before, path, entry }: Join): RunPart[] {
    const ends = path.map(({ end }) => end)
    const steps = path.map(({ action, isEntry }, index) => ({
      from: ends[index - 1] ?? this.#places[before].state,
      action,
      ...(isEntry && { entry }),
    }))
    const run = () => {
      const first = this.run(before)
      return { start: first.start, steps: [...first.steps, ...steps], ends: [...first.ends, ...ends] }
    }
    return steps.map((step, index) => ({ is: 'step', state: ends[index], step, run }))
  }

  /** Ids of the states in which a run can be after the entries matched so far. */
  get ends(): number[] {
    return this.#now.map((at) => this.#places[at].state)
  }

  /** Like {@link run}, but ends in the state `end`, which is one of {@link ends}. */
  runTo(end: number): FollowedRun {
    return this.run(this.#now.find((at) => this.#places[at].state === end))
  }

  /** Ids of the distinct local states in which a node can be after the entries matched so far. */
  localStates(node: string): number[] {
    const index = this.model.nodes.findIndex(({ id }) => id === node)
    const found = this.#now.map((at) => {
      this.states.load(this.#places[at].state)
      return this.states.successors.configuration[index]
    })
    return [...new Set(found)]
  }

  /** The option whose budget alone keeps a timer from firing after the entries so far. */
  budgetAgainst(name: string, at: string): 'timers' | 'prematureTimeouts' | undefined {
    const { timerBudgets, premature, nodes } = this.model
    const { successors } = this.states
    const isAmong = (timersOf: () => readonly Overdrawn[]) =>
      this.#now.some((place) => {
        this.states.load(this.#places[place].state)
        return timersOf().some(({ node, timer }) => nodes[node].id === at && timer.name === name)
      })
    if (isAmong(() => timerBudgets.overdrawn(successors.configuration))) return 'timers'
    return premature && isAmong(() => premature.heldBack(successors)) ? 'prematureTimeouts' : undefined
  }

  /** Actions that are possible after the entries so far, at one node or anywhere. */
  possible(node: string | undefined): Possible[] {
    const index = this.model.nodes.findIndex(({ id }) => id === node)
    return this.#listed((state, receive) =>
      this.paths.expand(state, undefined, (action, was, acting) => {
        if (node === undefined || acting === index) receive(action, was)
      }),
    )
  }

  /** Near misses: actions that match an entry except for the node's resulting state. */
  almost(entry: RunStep): Possible[] {
    return this.#listed((state, receive) => this.paths.almost(state, entry, receive))
  }

  /** Collects possible steps. An action that is possible in several places is listed once. */
  #listed(of: (state: number, receive: (action: CodedAction, was: number | undefined) => void) => void): Possible[] {
    const found = new Map<string, Possible>()
    for (const at of this.#now) {
      if (found.size >= maxListed) break
      const { state } = this.#places[at]
      of(state, (action, was) => {
        const key = `${action.kind} ${action.a} ${action.b} ${was}`
        if (found.size < maxListed && !found.has(key)) found.set(key, { at, from: state, action })
      })
    }
    return [...found.values()]
  }

  /** Drops the messages that no later entry can refer to, and merges the states that become equal. */
  #lose(): void {
    if (!this.#surplus) return
    const after = this.#now.map((at) => {
      const lost = this.#surplus!.lost(this.#places[at].state, () => this.count)
      return lost.length > 0 ? this.#add(at, lost) : at
    })
    this.#now = [...new Map(after.toReversed().map((at) => [this.#places[at].state, at])).values()].reverse()
  }

  /** Extends the frontier with every state that hidden steps can reach from it. */
  #close(): void {
    if (this.how.hidden.anytime.size === 0) return
    const known = new Set(this.#now.map((at) => this.#places[at].state))
    for (let from = 0; from < this.#now.length && !this.full; from++) {
      const before = this.#now[from]
      for (const path of this.paths.hiddenSteps(this.#places[before].state)) {
        const state = path.at(-1)!.end
        if (this.full || known.has(state)) continue
        known.add(state)
        this.#now.push(this.#add(before, path, 1))
      }
    }
  }

  /** @returns index of the place after the last step; if the limit is reached, of the last place that was stored */
  #add(before: number, path: readonly PathStep[], moreDetours = 0): number {
    let at = before
    const detours = this.#places[before].detours + moreDetours
    for (const { action, end, isEntry } of path) {
      if (this.#places.length >= this.how.states) {
        this.full = true
        return at
      }
      this.#places.push({ state: end, before: at, action, detours, ...(isEntry && { entry: this.count }) })
      at = this.#places.length - 1
    }
    return at
  }
}
