/** The fault-free phase that follows a fault phase, and reveals whether the system is stuck. */
import { ActionKind } from '../../semantics/index.js'
import { longRunTimerMultiple, maxBurst, waitLimits } from '../agenda.js'
import { fairActionsOf, mustHoldForever } from '../liveness/goals.js'
import type { FaultPhase } from './faultPhase.js'
import type { RunWatcher } from './runWatcher.js'
import { awaitTimer } from './world/time.js'

/** A liveness goal that the recovery phase failed to reach. */
export interface MissedGoal {
  /** The goal's index in `RunWatcher.goals`. */
  readonly goal: number
  /** The length of the run's prefix, in moves. After the prefix, the run is fault-free and the goal is pending. */
  readonly stem: number
}

/** The minimum length of a recovery phase, even if no goal is pending. */
export interface MinRecovery {
  readonly waits: number
  /** The minimum model time, as a multiple of the longest timer. */
  readonly timerMultiple: number
  /** Once the world's total work exceeds this, the phase ends early, unless a goal is pending. */
  readonly work: number
}

/** A period in which a goal is pending. If the goal must stay true, the period ends once it has held for a while. */
interface PendingPeriod {
  readonly stem: number
  readonly waits: number
  readonly now: number
  lastWait: number
  lastTime: number
}

export class RecoveryPhase {
  readonly #fairActions: ReturnType<typeof fairActionsOf>[]

  /** @param scheduler a fault phase with the rates `faultFree`, which takes the steps */
  constructor(
    readonly watch: RunWatcher,
    readonly scheduler: FaultPhase,
  ) {
    this.#fairActions = watch.goals.map((goal) => fairActionsOf(watch.world.model, goal))
  }

  /**
   * Runs without faults until the goals are reached, or returns one that is missed. Yields often.
   *
   * @param maxMoves the run length at which to stop, unless a goal was already pending before it
   */
  *run(least: MinRecovery, maxMoves = Number.POSITIVE_INFINITY): Generator<void, MissedGoal | undefined> {
    const { world, goals, pendingSince } = this.watch
    const { alarms } = world
    const [first, start] = [world.moves.length, alarms.now]
    const spells: (PendingPeriod | undefined)[] = goals.map(() => undefined)
    let longest = 0
    world.nodes.pick = world.setting.luck.pick
    for (let [waits, isAtRest] = [0, false]; waits < waitLimits.most; waits++) {
      this.#takeDueSteps()
      if (world.isEnded) return undefined
      longest = Math.max(longest, alarms.longest)
      for (let goal = 0; goal < goals.length; goal++) {
        let spell = spells[goal]
        if (pendingSince[goal] >= 0) {
          const stem = Math.max(first, pendingSince[goal])
          const isNew = !spell || (stem > spell.stem && !mustHoldForever(goals[goal]))
          if (isNew) spell = spells[goal] = { stem, waits, now: alarms.now, lastWait: 0, lastTime: 0 }
          spell!.lastWait = waits
          spell!.lastTime = alarms.now
          const hasOutlasted = alarms.now - spell!.now >= longRunTimerMultiple * longest
          const leastWaits = world.isOvergrown ? waitLimits.few : waitLimits.many
          if (isAtRest || (hasOutlasted && waits - spell!.waits >= leastWaits)) return { goal, stem: spell!.stem }
        } else if (spell) {
          const staysRight =
            waits - spell.lastWait >= waitLimits.few &&
            alarms.now - spell.lastTime >= Math.min(1, least.timerMultiple) * longest
          if (staysRight || !mustHoldForever(goals[goal])) spells[goal] = undefined
        }
      }
      const isLong =
        (waits >= least.waits && alarms.now - start >= least.timerMultiple * longest) || world.work > least.work
      const isWatched = spells.some((spell) => spell && spell.stem < maxMoves)
      if (isAtRest || world.isOvergrown || (!isWatched && (isLong || world.moves.length >= maxMoves))) return undefined
      const { length } = world.moves
      this.watch.afterWaiting()
      const hasWaited = this.#waitForNextTimer()
      this.#takeFairActions(spells.findIndex(Boolean))
      isAtRest = !hasWaited && world.moves.length === length && world.network.ready().length === 0
      // A due timer that cannot fire has no budget left, or would violate a bound. The run is truncated, not stuck.
      if (isAtRest && alarms.all.some((all, node) => all.some(({ due }) => due <= alarms.times[node]))) return undefined
      if (waits % 8 === 7) yield
    }
    return undefined
  }

  /** Advances time until the next timer is due. */
  #waitForNextTimer(): boolean {
    const { world } = this.watch
    const { alarms } = world
    if (!Number.isFinite(alarms.soonest)) return false
    const end = alarms.now + alarms.soonest
    const hasWaited = awaitTimer(world)
    while (alarms.areDrifting && alarms.now < end && !world.isEnded && awaitTimer(world));
    return hasWaited
  }

  #takeDueSteps(): void {
    const { world } = this.watch
    let left = maxBurst(world.model)
    while (left-- > 0 && !world.isOver && this.scheduler.takeDueStep());
  }

  /** Takes the actions that fairness requires. @param goal index of the goal whose fairness applies; -1 means 0 */
  #takeFairActions(goal: number): void {
    const { world } = this.watch
    for (const { kind, a, b } of this.#fairActions[Math.max(0, goal)] ?? []) {
      this.#takeDueSteps()
      if (world.isOver) return
      if (kind === ActionKind.stabilise) world.stabilise()
      else if (kind === ActionKind.heal) world.partition(0)
      else if (kind === ActionKind.restart) world.restart(a!)
      else if (kind === ActionKind.join) world.join(a!)
      else world.sendInput(a!, b!)
    }
  }
}
