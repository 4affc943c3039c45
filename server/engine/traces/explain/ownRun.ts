/**
 * Finds the steps that a trace needs, by replaying it without the others. Happens-before only proposes what to leave
 * out: it does not know that an input's `when` waits for a crash, or that a queue is full.
 */
import type { Trace } from '../../../common/wire/trace/trace.js'
import { tryBriefly } from '../../confinement/index.js'
import { fairnessFor, isAlmostSure, Judge, type KnownProperty } from '../../properties/index.js'
import { FairLabels, isOneValue, Level, Obligations, PropertyTest, TableStore } from '../../search/index.js'
import { copyInto, follow, isLike, isSameState, Successors, type VectorPair, Views } from '../../semantics/index.js'
import { forbiddenAmong, isAboutPaths } from './forbiddenAmong.js'
import { directlyBefore } from './happensBefore.js'
import { decidedIn } from './instance.js'
import type { Replayed } from './replayed.js'

/** Budget of replayed steps, over all attempts. */
const mostReplayedSteps = 20_000

/**
 * @param kept indices of the steps that stay in any case
 * @returns indices of steps that are a run with the same verdict: all, or those that a replay has confirmed
 */
export function neededSteps(trace: Trace, kept: readonly number[], replayed: Replayed): ReadonlySet<number> {
  const before = directlyBefore(trace, replayed.model.mailboxes.discipline === 'fifo')
  const past = new Set(kept)
  for (const step of past) for (const earlier of before[step]) past.add(earlier)
  let needed = [...trace.steps.keys()]
  const candidates = needed.filter((step) => !past.has(step))
  if (candidates.length === 0) return past
  const run = new OwnRun(replayed, trace.loop)
  let taken = 0
  const tryWithout = (removed: Set<number>) => {
    for (const later of needed) if (before[later].some((earlier) => removed.has(earlier))) removed.add(later)
    const rest = needed.filter((other) => !removed.has(other))
    taken += rest.length
    if (run.shows(rest)) needed = rest
  }
  tryBriefly(() => {
    if (!run.canJudge) return
    tryWithout(new Set(candidates))
    for (const step of candidates) if (taken <= mostReplayedSteps && needed.includes(step)) tryWithout(new Set([step]))
  })
  return new Set(needed)
}

/** Replays a subset of a trace's steps to see whether it is still a counterexample. */
class OwnRun {
  readonly #property: KnownProperty
  readonly #views: Views
  readonly #successors: Successors
  readonly #obligations: Obligations
  readonly #test: PropertyTest
  readonly #store: TableStore

  /** @param loop number of steps before the part that repeats */
  constructor(
    readonly replayed: Replayed,
    readonly loop: number | undefined,
  ) {
    const { model } = replayed
    this.#property = decidedIn(replayed)!
    this.#views = new Views(model)
    this.#successors = new Successors(model)
    const labels = new FairLabels(model, fairnessFor(model.protocol, this.#property))
    this.#obligations = new Obligations(this.#successors, labels)
    this.#test = new PropertyTest(replayed.property, new Judge(model, this.#views), this.#views)
    this.#store = new TableStore(this.#successors)
  }

  /** A replay cannot tell whether a loop needs bad luck, or whether time lets a run rest. */
  get canJudge(): boolean {
    const { model, coded } = this.replayed
    if (this.loop === undefined && !this.#test.isOfStuckStates) return true
    const repeats = this.loop !== undefined && this.loop < coded.length
    return !model.clock && !(repeats && isAlmostSure(model.protocol, this.#property))
  }

  /** True if these steps alone, in this order, are still a counterexample. */
  shows(steps: readonly number[]): boolean {
    const { loop } = this
    try {
      const path = this.#path(steps)
      if (!path?.every((state) => this.#isInside(state))) return false
      if (loop === undefined) return this.#isDecidedAtEnd(path)
      const start = steps.filter((step) => step < loop).length
      return (
        isSameState(path[start], path[path.length - 1]) &&
        this.#isFair(steps, path, start) &&
        this.#violates(path, start)
      )
    } catch {
      // A machine or predicate threw in a state that only the shortened run reaches, so reject that run.
      return false
    }
  }

  /** The states on the path; `undefined` if a step cannot be taken. */
  #path(steps: readonly number[]): VectorPair[] | undefined {
    const { states, coded } = this.replayed
    const path = [{ configuration: states[0].locals, network: states[0].network }]
    const actions = steps.map((step) => coded[step])
    for (const next of follow(this.#successors, path[0], actions)) {
      if (!next) return undefined
      path.push(next)
    }
    return path
  }

  /** The last step is always that of the trace. */
  #isDecidedAtEnd(path: readonly VectorPair[]): boolean {
    const [before, after] = path.slice(-2).map((state) => this.#store.numbered(state))
    if (!this.#test.isOfStuckStates) return this.#test.isDecidedBy(before, this.replayed.coded.at(-1)!, after)
    return this.#successors.isStuck() && this.#test.isDecidedIn(after)
  }

  #isInside({ configuration, network }: VectorPair): boolean {
    const { within } = this.replayed.model.protocol
    return within === undefined || Boolean(within(this.#views.of(configuration, network) as never))
  }

  #isFair(steps: readonly number[], path: readonly VectorPair[], start: number): boolean {
    const obligations = this.#obligations
    const settled = new Set<number>()
    const owed: (readonly number[])[] = []
    for (let at = start; at < Math.max(start + 1, steps.length); at++) {
      copyInto(this.#successors, path[at])
      let wanted = at < steps.length ? this.replayed.coded[steps[at]] : undefined
      obligations.expand((kind, a, b, labels) => {
        if (!wanted || !isLike({ kind, a, b }, wanted)) return
        for (const label of labels) settled.add(label)
        wanted = undefined
      })
      owed.push(obligations.owed)
    }
    const isUnfair = (label: number) =>
      obligations.labels.levelOf(label) === Level.strong || owed.every((labels) => labels.includes(label))
    return !owed.flat().some((label) => !settled.has(label) && isUnfair(label))
  }

  /** @param start index of the state from which the path repeats */
  #violates(path: readonly VectorPair[], start: number): boolean {
    const property = this.#property
    if (!isAboutPaths(property)) return false
    const forbidden = forbiddenAmong(path, this.#views, this.replayed.property, property)
    const { among, entered = any, visiting = any, valueIn } = forbidden
    const states = [...path.keys()]
    const outside = states.findLastIndex((state) => !among(state))
    const repeated = states.slice(start)
    const isRepeated = repeated.some(visiting) || (valueIn !== undefined && !isOneValue(repeated, valueIn))
    return outside < start && states.slice(outside + 1).some(entered) && isRepeated
  }
}

const any = () => true
