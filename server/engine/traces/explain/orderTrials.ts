/** Takes the steps of a counterexample in other orders, to learn which of them its violation depends on. */
import { unlessThrown } from '../../../common/wire/errors.js'
import { tryBriefly } from '../../confinement/index.js'
import { Judge } from '../../properties/index.js'
import { PropertyTest, TableStore } from '../../search/index.js'
import { type CodedAction, follow, isSameState, Successors, type VectorPair, Views } from '../../semantics/index.js'
import { lanesOf } from '../outline.js'
import { apart } from '../reason/deciding.js'
import { forbiddenAmong, isAboutPaths } from './forbiddenAmong.js'
import { decidedIn } from './instance.js'
import type { Replayed } from './replayed.js'

/** Trials are many in a longer run, and nobody reads it arrow by arrow. */
const mostSteps = 60

type Run = readonly (VectorPair & { readonly action: CodedAction })[]

/** Only the steps between the states `first` and `last` may move. A schedule of handlers has no arrows to shorten. */
export function tryOrders<T>(run: Replayed, first: number, last: number, work: (by: OrderTrials) => T): T | undefined {
  if (last === first || last - first > mostSteps || lanesOf(run.model.protocol).services) return undefined
  return apart(() => tryBriefly(() => work(new OrderTrials(run, first, last))))
}

export class OrderTrials {
  readonly successors: Successors
  readonly states: readonly VectorPair[]
  readonly actions: readonly CodedAction[]
  /** True if a step violates the property, rather than what can or cannot follow the run. */
  readonly isSafety: boolean
  readonly #test: PropertyTest
  readonly #store: TableStore

  constructor(
    readonly replayed: Replayed,
    readonly first: number,
    readonly last: number,
  ) {
    const { model, property, states, coded } = replayed
    this.successors = new Successors(model)
    this.#store = new TableStore(this.successors)
    this.#test = new PropertyTest(property, new Judge(model), new Views(model))
    this.states = states.map(({ locals, network }) => ({ configuration: locals, network }))
    this.actions = coded.slice(first, last)
    this.isSafety = this.#test.property.decidedBy !== 'path' && this.#violatingStep(this.#run(this.actions)) >= 0
  }

  /** The run of some actions, if it ends in the same state with the same violation, and has it no sooner. */
  sameRun(actions: readonly CodedAction[]): Run | undefined {
    const { states, first, last } = this
    const run = this.#run(actions)
    const path = [states[first], ...run]
    if (run.length < actions.length || !isSameState(path.at(-1)!, states[last])) return undefined
    if (!this.isSafety) return this.#phases(path) === this.#phases(states.slice(first, last + 1)) ? run : undefined
    // The verdict on a step, or on what it emits, quotes that step.
    const keepsLast = actions.at(-1) === this.actions.at(-1) && isSameState(path.at(-2)!, states[last - 1])
    if (!keepsLast && this.#test.property.decidedBy !== 'state') return undefined
    return this.#violatingStep(run) === run.length - 1 ? run : undefined
  }

  violates(actions: readonly CodedAction[]): boolean {
    return this.isSafety ? this.#violatingStep(this.#run(actions)) >= 0 : this.sameRun(actions) !== undefined
  }

  /** Skips the actions that are impossible, or leave `within`. */
  #run(actions: readonly CodedAction[]): Run {
    const isInside = (state: VectorPair) =>
      this.#test.judge.inside(this.#store.numbered(state).configuration, state.configuration, state.network)
    const taken = unlessThrown(() => [...follow(this.successors, this.states[this.first], actions, isInside)])
    return taken?.flatMap((next) => next ?? []) ?? []
  }

  #violatingStep(run: Run): number {
    const states = [this.states[this.first], ...run].map((state) => this.#store.numbered(state))
    return run.findIndex(({ action }, at) => this.#test.isDecidedBy(states[at], action, states[at + 1]))
  }

  /** What a liveness property sees of a path, up to stuttering. */
  #phases(path: readonly VectorPair[]): string {
    const property = decidedIn(this.replayed)!
    if (!isAboutPaths(property)) return ''
    const { among, entered } = forbiddenAmong(path, this.#test.views, this.#test.name, property)
    const seen = path.map((_, state) => `${among(state)} ${entered?.(state)}`)
    return seen.filter((each, state) => each !== seen[state - 1]).join()
  }
}
