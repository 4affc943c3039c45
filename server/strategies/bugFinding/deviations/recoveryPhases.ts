/**
 * A **recovery phase** follows the fault-free schedule, plus the actions that fairness requires. A **starving** phase
 * exploits that weak fairness need not deliver a message that is sometimes disabled: it never delivers the messages
 * that wait in its first quiescent state, and a node that has to restart crashes again at once.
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
import { Backlogs, withoutStrandedMessages } from './backlogs.js'
import { FaultFreeInterval } from './faultFreeInterval.js'
import { LoopProver } from './loopProver.js'
import { type RunPath, type RunState, type RunStepper, withoutDelays } from './runStepper.js'

/** A run that never reaches a goal. The steps after `stem` repeat; if there are none, the run has terminated. */
export interface StuckRun {
  readonly stem: RunPath
  readonly end: RunPath
  readonly recurrence: Recurrence
}

/** The goal is still pending at the end of a recovery phase, but no loop was proved. */
export interface Stall {
  /** How long the goal was pending; `undefined` if the phase did not outlast its timers, so the goal may be late. */
  readonly milliseconds: number | undefined
  readonly end: RunPath | undefined
}

type RecoveryOutcome = StuckRun | Stall | 'harmless'

export const isStuck = (outcome: RecoveryOutcome): outcome is StuckRun => outcome !== 'harmless' && 'stem' in outcome
export const isStall = (outcome: RecoveryOutcome): outcome is Stall => outcome !== 'harmless' && !isStuck(outcome)

export interface RecoveryLimits {
  /** Ends the recovery phase after time has advanced this many times, even if timers are still pending. */
  readonly waits?: number | undefined
  /** The maximum number of steps in the whole run. */
  readonly length?: number
  /** Confirms a stuck run, or a shorter one in its place. If it returns none, the phase goes on. */
  readonly conclude?: (found: StuckRun) => Generator<void, StuckRun | undefined>
  /** The quiescent states visited by earlier phases with the same goal and `Luck`. The new phase adds to the set. */
  readonly known?: Set<number>
  readonly isStarving?: boolean
}

interface RecoveryPolicy {
  readonly luck: Luck
  /** The content ids of the messages that a starving recovery phase never delivers. */
  readonly starved?: ReadonlySet<number>
}

/** A loop may span this many quiescent states that differ only in their numbers, as with a rotating leader. */
const maxLoopQuietStates = 7

/** The size of the nodes' contexts is measured once in this many quiescent states. */
const sizeCheckInterval = 2

export class RecoveryPhases {
  readonly loops: LoopProver
  readonly #stateKeyIds = new ListInterner()
  readonly #fairActions = new Map<object, readonly ActionPattern[]>()

  constructor(readonly stepper: RunStepper) {
    this.loops = new LoopProver(stepper)
  }

  get bytes(): number {
    return 2 * this.#stateKeyIds.bytes
  }

  /** Runs a recovery phase until the goal is reached or the run proves stuck. Yields often. @param index of the goal */
  *run(index: number, from: RunState, luck: Luck, limits: RecoveryLimits): Generator<void, RecoveryOutcome> {
    const { waits, length, known, isStarving, conclude } = limits
    const { stepper, loops } = this
    const goal = stepper.goals.all[index]
    const [passed, alike] = [new Set<number>(), new Map<number, RunPath[]>()]
    let point = yield* this.#runUntilIdle(withoutDelays(from), { luck })
    const policy: RecoveryPolicy = isStarving ? { luck, starved: new Set(point?.queue.map(contentOf)) } : { luck }
    let [failedProofs, nextProof] = [0, 0]
    const whole = new FaultFreeInterval(stepper.agenda)
    /** The interval in which the goal has held without a break. */
    let holding: FaultFreeInterval | undefined
    let firstSize: number | undefined
    try {
      for (let count = 0; count < (waits ?? waitLimits.most) && !whole.isLong(waitLimits.many); count++) {
        if (!point || point.trail.length >= (length ?? Number.POSITIVE_INFINITY)) return 'harmless'
        const { trail, dues, pending } = point
        whole.record(point)
        const isPending = pending.includes(index)
        if (!isPending && !mustHoldForever(goal)) return 'harmless'
        const live = withoutStrandedMessages(stepper.model, pairOf(stepper.search, trail.state))
        // Once the goal holds, the result depends on how long it has held, so cache only the first such state.
        if (isPending || !holding) {
          const key = this.#stateKeyIds.idOf([Number(isPending)], live.configuration, live.network, dues)
          if (known?.has(key)) return 'harmless'
          passed.add(key)
        }
        holding = isPending ? undefined : (holding ?? new FaultFreeInterval(stepper.agenda))
        holding?.record(point)
        if (holding?.isOver(waitLimits.few, 1)) return 'harmless'
        const size = count % sizeCheckInterval === 0 ? this.#largestContextSize(live) : 0
        if (isOvergrown(size, (firstSize ??= size))) {
          const isSuspect = isPending && whole.isLong(waitLimits.few)
          return { milliseconds: isSuspect ? whole.milliseconds : undefined, end: trail }
        }
        if (isPending) {
          const { configuration, network } = loops.withoutNumbers(
            new Backlogs(stepper.model, [live], []).removedFrom(live),
          )
          const earlier = getOrMake(alike, this.#stateKeyIds.idOf(configuration, network, dues), (): RunPath[] => [])
          if (earlier.length > 0 && count >= nextProof) {
            for (const stem of earlier.slice(-maxLoopQuietStates).reverse()) {
              const stuck = yield* this.#proveLoop(goal, stem, trail, conclude)
              if (stuck) return stuck
            }
            if (++failedProofs > maxLoopQuietStates) nextProof = 2 * count
          }
          earlier.push(trail)
        }
        const next = yield* this.#nextIdleState(goal, point, policy)
        if (next === point) return (yield* this.#proveLoop(goal, trail, trail, conclude)) ?? 'harmless'
        if (next && !mustHoldForever(goal) && !stepper.goals.isViolatedByLoop(goal, this.#statesIn(trail, next.trail)))
          return 'harmless'
        point = next
        yield
      }
      return { milliseconds: whole.isLong(waitLimits.many) ? whole.milliseconds : undefined, end: point?.trail }
    } finally {
      for (const key of passed) known?.add(key)
    }
  }

  /** Whether a loop with rising counters still misses the goal after many real iterations. Yields often. */
  *confirm(goal: LivenessGoal, { stem, end, recurrence: { rising } }: StuckRun, share = 1): Generator<void, boolean> {
    return !rising || (yield* this.loops.confirm(goal, this.#loopStatesBetween(stem, end), share * rising.rounds))
  }

  /** Moves a loop's start as early as possible, since it was sought only at quiescent states. Yields often. */
  *withEarliestLoop(goal: LivenessGoal, stuck: StuckRun): Generator<void, StuckRun> {
    const shapeAt = ({ state }: RunPath) => this.loops.withoutNumbers(pairOf(this.stepper.search, state))
    let { stem, end } = stuck
    while (stem.before && end !== stuck.stem && isSameState(shapeAt(stem.before), shapeAt(end.before!)))
      [stem, end] = [stem.before, end.before!]
    return (stem !== stuck.stem && (yield* this.#proveLoop(goal, stem, end))) || stuck
  }

  #largestContextSize({ configuration }: VectorPair): number {
    const { nodes, localStates } = this.stepper.model
    return Math.max(...nodes.map((_, node) => sizeOf(localStates.all[configuration[node]].context)))
  }

  *#proveLoop(
    goal: LivenessGoal,
    stem: RunPath,
    end: RunPath,
    conclude?: RecoveryLimits['conclude'],
  ): Generator<void, StuckRun | undefined> {
    const recurrence = yield* this.loops.prove(goal, this.#loopStatesBetween(stem, end))
    const found = recurrence && { stem, end, recurrence }
    return found && conclude ? yield* conclude(found) : found
  }

  #loopStatesBetween(stem: RunPath, end: RunPath) {
    const steps = chainTo(end).slice(stem.length)
    return steps.map(({ state, kind, a, b, step }) => ({
      ...pairOf(this.stepper.search, state),
      kind,
      a,
      b,
      step,
    }))
  }

  #statesIn(after: RunPath, end: RunPath) {
    const states = []
    for (let trail = end; trail !== after; trail = trail.before!) states.push(pairOf(this.stepper.search, trail.state))
    return states
  }

  /** Runs to the next quiescent state. @returns `quiet` if no step is required; `undefined` if a bound ends the run */
  *#nextIdleState(goal: LivenessGoal, quiet: RunState, policy: RecoveryPolicy): Generator<void, RunState | undefined> {
    const { stepper } = this
    const waited = stepper.wait(quiet)
    const pending = stepper.goals.afterWaiting(quiet.pending, pairOf(stepper.search, quiet.trail.state))
    let point = waited ? yield* this.#runUntilIdle(waited, policy) : { ...quiet, pending }
    for (const wanted of getOrMake(this.#fairActions, goal.labels, () => fairActionsOf(stepper.model, goal))) {
      if (!point) return undefined
      const taken = this.#takeAction(point, wanted, policy)
      if (!taken) continue
      const crashesAgain = policy.starved && wanted.kind === ActionKind.restart && taken[0]
      const [next] =
        (crashesAgain && this.#takeAction(taken[0], { ...wanted, kind: ActionKind.crash }, policy)) || taken
      point = next && (yield* this.#runUntilIdle(next, policy))
    }
    return !waited && point?.trail === quiet.trail ? quiet : point
  }

  /** Like `RunStepper.take`, but picks at most one outcome. */
  #takeAction(from: RunState, wanted: ActionPattern, { luck }: RecoveryPolicy): RunState[] | undefined {
    const { stepper } = this
    stepper.load(from)
    const all = stepper.withLuck(luck, () => stepper.take({ ...from, burst: 0 }, wanted))
    return all?.length ? [all[luck.pick(all.length)]] : all
  }

  /** Follows the fault-free schedule up to the next quiescent state, in which no step is due until time passes. */
  *#runUntilIdle(from: RunState, { luck, starved }: RecoveryPolicy): Generator<void, RunState | undefined> {
    const { stepper } = this
    for (let point = from; ; yield* stepper.yieldToCheckClock()) {
      if (starved)
        point = { ...point, queue: point.queue.map((each) => (starved.has(contentOf(each)) ? held(each) : each)) }
      const next = stepper.withLuck(luck, () => faultFreeStep(stepper, point))?.next
      if (!next || next.length === 0) return next ? undefined : point
      point = next[luck.pick(next.length)]
    }
  }
}
