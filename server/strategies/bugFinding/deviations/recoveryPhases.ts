/**
 * A **recovery phase** follows the fault-free schedule, plus the actions that fairness requires. A **starving** one
 * exploits the fact that weak fairness need not deliver a message that is disabled now and then: it never delivers the
 * messages that wait at its first quiet point, and a node that has to restart crashes again at once.
 */
import { chainTo, getOrMake } from '../../../common/util/collections.js'
import { contentOf, held, ListInterner, waitLimits } from '../../../engine/search/agenda.js'
import { faultFreeStep } from '../../../engine/search/faultFree/schedule.js'
import type { ActionPattern } from '../../../engine/search/faultFree/stepper.js'
import { isOvergrown, sizeOf } from '../../../engine/search/growth/sites.js'
import { fairActionsOf, type LivenessGoal, mustHoldForever } from '../../../engine/search/liveness/goals.js'
import type { Luck } from '../../../engine/search/luck.js'
import type { Recurrence } from '../../../engine/search/parts.js'
import { pairOf } from '../../../engine/search/vectorPairs.js'
import { ActionKind, isSameState, type VectorPair } from '../../../engine/semantics/index.js'
import { Backlogs, withoutStranded } from './backlogs.js'
import { Loops } from './loops.js'
import { type Moment, type Moments, type Trail, withoutDelays } from './moments.js'
import { Stretch } from './stretch.js'

/** A run that never reaches a goal. The steps after `stem` repeat; if there are none, the run has come to rest. */
export interface StuckRun {
  readonly stem: Trail
  readonly end: Trail
  readonly recurrence: Recurrence
}

/** The goal is still pending at the end of a recovery phase, but no loop was proved. */
export interface Stall {
  /** How long it was pending; `undefined` if the phase did not outlast its timers, so the goal may just be late. */
  readonly milliseconds: number | undefined
  readonly end: Trail | undefined
}

type Outcome = StuckRun | Stall | 'harmless'

export const isStuck = (outcome: Outcome): outcome is StuckRun => outcome !== 'harmless' && 'stem' in outcome
export const isStall = (outcome: Outcome): outcome is Stall => outcome !== 'harmless' && !isStuck(outcome)

interface Limits {
  /** Ends the phase after this many waits, whatever timers are pending. */
  readonly waits?: number | undefined
  /** Maximum steps of the whole run. Only for shrinking, which calls {@link RecoveryPhases.confirm} at its end. */
  readonly length?: number
  /** The quiet states that earlier phases with the same goal and `Luck` have visited. This phase adds its own. */
  readonly known?: Set<number>
  readonly isStubborn?: boolean
}

interface Weather {
  readonly luck: Luck
  /** In a starving phase: the contents of the messages that it never delivers. */
  readonly starved?: ReadonlySet<number>
}

/** A loop may span this many quiet states that differ only in their numbers, as with a rotating leader. */
const maxPeriod = 7

/** The size of the contexts is measured at every nth quiet point. */
const measuredEvery = 2

export class RecoveryPhases {
  readonly loops: Loops
  readonly #keys = new ListInterner()
  readonly #owed = new Map<object, readonly ActionPattern[]>()

  constructor(readonly moments: Moments) {
    this.loops = new Loops(moments)
  }

  get bytes(): number {
    return 2 * this.#keys.bytes
  }

  /** Runs a recovery phase until the goal is reached or the run proves stuck. Yields often. @param index of the goal */
  *run(index: number, from: Moment, luck: Luck, limits: Limits): Generator<void, Outcome> {
    const { waits, length, known, isStubborn } = limits
    const { moments, loops } = this
    const goal = moments.goals.all[index]
    const [passed, alike] = [new Set<number>(), new Map<number, Trail[]>()]
    let moment = yield* this.#settle(withoutDelays(from), { luck })
    const weather: Weather = isStubborn ? { luck, starved: new Set(moment?.queue.map(contentOf)) } : { luck }
    let [failedProofs, nextProof] = [0, 0]
    const whole = new Stretch(moments.agenda)
    /** The interval in which the goal has held without a break. */
    let right: Stretch | undefined
    let firstSize: number | undefined
    try {
      for (let count = 0; count < (waits ?? waitLimits.most) && !whole.isLong(waitLimits.many); count++) {
        if (!moment || moment.trail.length >= (length ?? Number.POSITIVE_INFINITY)) return 'harmless'
        const { trail, dues, pending } = moment
        whole.pass(moment)
        const isPending = pending.includes(index)
        if (!isPending && !mustHoldForever(goal)) return 'harmless'
        const live = withoutStranded(moments.model, pairOf(moments.search, trail.state))
        // Once the goal holds, the outcome depends on how long it has held, so only the first such state is cached.
        if (isPending || !right) {
          const key = this.#keys.idOf([Number(isPending)], live.configuration, live.network, dues)
          if (known?.has(key)) return 'harmless'
          passed.add(key)
        }
        right = isPending ? undefined : (right ?? new Stretch(moments.agenda))
        right?.pass(moment)
        if (right?.isOver(waitLimits.few, 1)) return 'harmless'
        const size = count % measuredEvery === 0 ? this.#largestIn(live) : 0
        if (isOvergrown(size, (firstSize ??= size))) {
          const isSuspect = isPending && whole.isLong(waitLimits.few)
          return { milliseconds: isSuspect ? whole.milliseconds : undefined, end: trail }
        }
        if (isPending) {
          const { configuration, network } = loops.withoutNumbers(
            new Backlogs(moments.model, [live], []).removedFrom(live),
          )
          const earlier = getOrMake(alike, this.#keys.idOf(configuration, network, dues), (): Trail[] => [])
          if (earlier.length > 0 && count >= nextProof) {
            for (const stem of earlier.slice(-maxPeriod).reverse()) {
              const stuck = yield* this.#prove(goal, stem, trail)
              if (stuck && (length !== undefined || (yield* this.lasts(goal, stuck)))) return stuck
            }
            if (++failedProofs > maxPeriod) nextProof = 2 * count
          }
          earlier.push(trail)
        }
        const next = yield* this.#nextQuiet(goal, moment, weather)
        if (next === moment) return (yield* this.#prove(goal, trail, trail)) ?? 'harmless'
        if (next && !mustHoldForever(goal) && !moments.goals.isMissedIn(goal, this.#statesOf(trail, next.trail)))
          return 'harmless'
        moment = next
        yield
      }
      return { milliseconds: whole.isLong(waitLimits.many) ? whole.milliseconds : undefined, end: moment?.trail }
    } finally {
      for (const key of passed) known?.add(key)
    }
  }

  /** Whether the run is still stuck after many executed rounds. Yields often. */
  *lasts(goal: LivenessGoal, { stem, end, recurrence: { rising } }: StuckRun): Generator<void, boolean> {
    return !rising || (yield* this.loops.lasts(goal, this.#roundOf(stem, end), rising.keys))
  }

  /** Moves the start of the loop as early as possible, since a recovery phase only tries quiet points. Yields often. */
  *earliest(goal: LivenessGoal, stuck: StuckRun): Generator<void, StuckRun> {
    const shapeAt = ({ state }: Trail) => this.loops.withoutNumbers(pairOf(this.moments.search, state))
    let { stem, end } = stuck
    while (stem.before && end !== stuck.stem && isSameState(shapeAt(stem.before), shapeAt(end.before!)))
      [stem, end] = [stem.before, end.before!]
    return (stem !== stuck.stem && (yield* this.#prove(goal, stem, end))) || stuck
  }

  /** The number of values in the largest context. */
  #largestIn({ configuration }: VectorPair): number {
    const { nodes, localStates } = this.moments.model
    return Math.max(...nodes.map((_, node) => sizeOf(localStates.all[configuration[node]].context)))
  }

  *#prove(goal: LivenessGoal, stem: Trail, end: Trail): Generator<void, StuckRun | undefined> {
    const recurrence = yield* this.loops.prove(goal, this.#roundOf(stem, end))
    return recurrence && { stem, end, recurrence }
  }

  #roundOf(stem: Trail, end: Trail) {
    const steps = chainTo(end).slice(stem.length)
    return steps.map(({ state, kind, a, b, step }) => ({
      ...pairOf(this.moments.search, state),
      kind,
      a,
      b,
      step,
    }))
  }

  #statesOf(after: Trail, end: Trail) {
    const states = []
    for (let trail = end; trail !== after; trail = trail.before!) states.push(pairOf(this.moments.search, trail.state))
    return states
  }

  /** @returns `quiet` itself if nothing has to happen; `undefined` if the run leaves the bound */
  *#nextQuiet(goal: LivenessGoal, quiet: Moment, weather: Weather): Generator<void, Moment | undefined> {
    const { moments } = this
    const waited = moments.wait(quiet)
    const pending = moments.goals.afterWaiting(quiet.pending, pairOf(moments.search, quiet.trail.state))
    let moment = waited ? yield* this.#settle(waited, weather) : { ...quiet, pending }
    for (const wanted of getOrMake(this.#owed, goal.labels, () => fairActionsOf(moments.model, goal))) {
      if (!moment) return undefined
      const taken = this.#take(moment, wanted, weather)
      if (!taken) continue
      const relapses = weather.starved && wanted.kind === ActionKind.restart && taken[0]
      const [next] = (relapses && this.#take(taken[0], { ...wanted, kind: ActionKind.crash }, weather)) || taken
      moment = next && (yield* this.#settle(next, weather))
    }
    return !waited && moment?.trail === quiet.trail ? quiet : moment
  }

  /** Like `RunStepper.take`, but picks at most one outcome. */
  #take(from: Moment, wanted: ActionPattern, { luck }: Weather): Moment[] | undefined {
    const { moments } = this
    moments.load(from)
    const all = moments.withLuck(luck, () => moments.take({ ...from, burst: 0 }, wanted))
    return all?.length ? [all[luck.pick(all.length)]] : all
  }

  /** Follows the fault-free schedule up to the next quiet point. */
  *#settle(from: Moment, { luck, starved }: Weather): Generator<void, Moment | undefined> {
    const { moments } = this
    for (let moment = from; ; yield* moments.breakOff()) {
      if (starved)
        moment = { ...moment, queue: moment.queue.map((each) => (starved.has(contentOf(each)) ? held(each) : each)) }
      const next = moments.withLuck(luck, () => faultFreeStep(moments, moment))?.next
      if (!next || next.length === 0) return next ? undefined : moment
      moment = next[luck.pick(next.length)]
    }
  }
}
