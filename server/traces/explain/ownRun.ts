/**
 * Finds the steps that a trace needs if it ends in a deadlock or a loop. Both depend on everything that nodes can and
 * cannot do, so each step is tested by replaying the trace without it and its dependents. The step is unnecessary if
 * the rest still ends in a deadlock or a fair loop, and still violates the property.
 */
import { fairnessFor, type KnownProperty, propertyOf, StateValue } from '../../properties/index.js'
import { FairLabels, forbiddenBy, isOneValue, Level, Obligations } from '../../search/index.js'
import { areEqual, type CodedAction, isAboutMessage, outcomeIn, Successors, Views } from '../../semantics/index.js'
import type { Trace } from '../../wire/trace/trace.js'
import type { Replayed } from './replayed.js'

/** Budget of replayed steps, over all attempts. */
const mostReplayedSteps = 20_000

/** Vectors of a state on the path. */
interface Passed {
  readonly locals: Int32Array
  readonly network: Int32Array
}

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
  if (!run.shows(needed)) return new Set(needed)
  for (const step of steps.keys()) {
    if (taken > mostReplayedSteps) break
    if (!needed.includes(step)) continue
    const removed = new Set([step])
    for (const later of needed) if (before[later].some((earlier) => removed.has(earlier))) removed.add(later)
    const rest = needed.filter((other) => !removed.has(other))
    taken += rest.length
    if (run.shows(rest)) needed = rest
  }
  return new Set(needed)
}

/** Replays a subset of a trace's steps to see whether it is still a counterexample. */
class OwnRun {
  readonly #property: KnownProperty
  readonly #views: Views
  readonly #successors: Successors
  readonly #obligations: Obligations
  readonly #observer: number

  /** @param loop number of steps before the part that repeats */
  constructor(
    readonly replayed: Replayed,
    readonly loop: number | undefined,
  ) {
    const { model, property } = replayed
    this.#property = propertyOf(model.protocol, property)!
    this.#views = new Views(model)
    this.#successors = new Successors(model)
    const labels = new FairLabels(model, fairnessFor(model.protocol, this.#property))
    this.#obligations = new Obligations(this.#successors, labels)
    this.#observer = model.observers.all.findIndex((each) => each.property === property)
  }

  /** True if these steps alone, in this order, are still a counterexample. */
  shows(steps: readonly number[]): boolean {
    const { loop, replayed } = this
    try {
      const path = this.#path(steps)
      if (!path?.every((state) => this.#isInside(state))) return false
      if (loop === undefined) return this.#isStuck() && this.#violates(path, 0)
      const start = steps.filter((step) => step < loop).length
      if (start === steps.length && loop < replayed.coded.length) return false
      return (
        isSame(path[start], path[path.length - 1]) && this.#isFair(steps, path, start) && this.#violates(path, start)
      )
    } catch {
      // A machine or predicate threw in a state that only the shortened run reaches, so reject that run.
      return false
    }
  }

  /** The states on the path; `undefined` if a step cannot be taken. */
  #path(steps: readonly number[]): Passed[] | undefined {
    this.#load(this.replayed.states[0])
    const path = [this.#now()]
    for (const step of steps) {
      const next = this.#taken(this.replayed.coded[step])
      if (!next) return undefined
      this.#load(next)
      path.push(next)
    }
    return path
  }

  #now(): Passed {
    return { locals: this.#successors.configuration.slice(), network: this.#successors.network.slice() }
  }

  #load({ locals, network }: Passed): void {
    this.#successors.configuration.set(locals)
    this.#successors.network.set(network)
  }

  #taken(wanted: CodedAction): Passed | undefined {
    let next: Passed | undefined
    this.#successors.expand({
      successor: (kind, a, b) => {
        if (isLike({ kind, a, b }, wanted)) next = this.#now()
        return next === undefined
      },
    })
    return next
  }

  #isInside({ locals, network }: Passed): boolean {
    const { within } = this.replayed.model.protocol
    return within === undefined || Boolean(within(this.#views.of(locals, network) as never))
  }

  /** Is the last state a deadlock? */
  #isStuck(): boolean {
    this.#successors.expand({ successor: () => true })
    return !this.#successors.progress
  }

  #isFair(steps: readonly number[], path: readonly Passed[], start: number): boolean {
    const obligations = this.#obligations
    const settled = new Set<number>()
    const owed: (readonly number[])[] = []
    for (let at = start; at < Math.max(start + 1, steps.length); at++) {
      this.#load(path[at])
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
  #violates(path: readonly Passed[], start: number): boolean {
    const property = this.#property
    const holds = (predicate: (state: never) => boolean) => (state: number) =>
      Boolean(predicate(this.#views.of(path[state].locals, path[state].network) as never))
    if (!property.demand) {
      if (property.decidedBy !== 'deadlock') return false
      return !property.judges || !holds(property.predicate)(path.length - 1)
    }
    const { replayed } = this
    const { observers } = replayed.model
    const observed = {
      isPending: (state: number) => observers.pending(this.#observer, path[state].locals),
      mistake: (state: number) => observers.mistake(this.#observer, path[state].locals),
    }
    const numberOf = (value: (state: never) => unknown) => {
      const values = new StateValue(replayed.property, this.#views, value)
      // Configurations are not interned here, so the state's index serves as the cache key.
      return (state: number) => values.at(state, path[state].locals, path[state].network)
    }
    const {
      among,
      entered = any,
      visiting = any,
      valueIn,
    } = forbiddenBy(property, holds, numberOf, observed, (state) => state === 0)
    const states = [...path.keys()]
    const outside = states.findLastIndex((state) => !among(state))
    const repeated = states.slice(start)
    const isRepeated = repeated.some(visiting) || (valueIn !== undefined && !isOneValue(repeated, valueIn))
    return outside < start && states.slice(outside + 1).some(entered) && isRepeated
  }
}

/** Compares two actions, ignoring a message's position in its mailbox, which depends on the other messages. */
const isLike = ({ kind, a, b }: CodedAction, other: CodedAction): boolean =>
  kind === other.kind &&
  a === other.a &&
  (isAboutMessage(kind) ? b < 0 === other.b < 0 && outcomeIn(b) === outcomeIn(other.b) : b === other.b)

const any = () => true

const isSame = (one: Passed, other: Passed): boolean =>
  areEqual(one.locals, other.locals) && areEqual(one.network, other.network)
