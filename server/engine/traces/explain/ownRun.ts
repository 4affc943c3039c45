/**
 * Finds the steps that a trace needs if it ends in a deadlock or a loop. Both depend on everything that nodes can and
 * cannot do, so each step is tested by replaying the trace without it and its dependents. The step is unnecessary if
 * the rest still ends in a deadlock or a fair loop, and still violates the property.
 */
import type { Trace } from '../../../common/wire/trace/trace.js'
import { tryBriefly } from '../../confinement/index.js'
import { fairnessFor, isAlmostSure, type KnownProperty } from '../../properties/index.js'
import { FairLabels, isOneValue, Level, Obligations } from '../../search/index.js'
import { copyInto, follow, isLike, isSameState, Successors, type VectorPair, Views } from '../../semantics/index.js'
import { forbiddenAmong, isAboutPaths } from './forbiddenAmong.js'
import { decidedIn } from './instance.js'
import type { Replayed } from './replayed.js'

/** Budget of replayed steps, over all attempts. */
const mostReplayedSteps = 20_000

/**
 * @param before for each step, the steps directly before it
 * @returns indices of the needed steps, and of the steps that were not tried
 */
export function neededSteps(
  { steps, loop }: Trace,
  before: readonly (readonly number[])[],
  replayed: Replayed,
): ReadonlySet<number> {
  const run = new OwnRun(replayed, loop)
  let needed = [...steps.keys()]
  let taken = 0
  // A fair loop that is left after fewer steps may need bad luck.
  if (loop !== undefined && loop < steps.length && run.isAlmostSure) return new Set(needed)
  if (!run.shows(needed)) return new Set(needed)
  const leaveOutSteps = () => {
    for (const step of steps.keys()) {
      if (taken > mostReplayedSteps) break
      if (!needed.includes(step)) continue
      const removed = new Set([step])
      for (const later of needed) if (before[later].some((earlier) => removed.has(earlier))) removed.add(later)
      const rest = needed.filter((other) => !removed.has(other))
      taken += rest.length
      if (run.shows(rest)) needed = rest
    }
  }
  tryBriefly(leaveOutSteps)
  return new Set(needed)
}

/** Replays a subset of a trace's steps to see whether it is still a counterexample. */
class OwnRun {
  readonly #property: KnownProperty
  readonly #views: Views
  readonly #successors: Successors
  readonly #obligations: Obligations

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
  }

  get isAlmostSure(): boolean {
    return isAlmostSure(this.replayed.model.protocol, this.#property)
  }

  /** True if these steps alone, in this order, are still a counterexample. */
  shows(steps: readonly number[]): boolean {
    const { loop, replayed } = this
    try {
      const path = this.#path(steps)
      if (!path?.every((state) => this.#isInside(state))) return false
      if (loop === undefined) return this.#successors.isStuck() && this.#violates(path, 0)
      const start = steps.filter((step) => step < loop).length
      if (start === steps.length && loop < replayed.coded.length) return false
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
    if (!isAboutPaths(property)) {
      if (property.decidedBy !== 'deadlock') return false
      const { configuration, network } = path.at(-1)!
      return !property.judges || !property.predicate(this.#views.of(configuration, network) as never)
    }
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
