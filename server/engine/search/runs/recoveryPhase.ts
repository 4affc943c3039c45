/** The good weather after a storm, in which a system that is stuck shows. */
import { ActionKind } from '../../semantics/index.js'
import { maxBurst, severalTimes, waitLimits } from '../agenda.js'
import { fairActionsOf, mustLast } from '../liveness/goals.js'
import type { FaultPhase } from './faultPhase.js'
import type { Watch } from './watch.js'
import { awaitTimer } from './world/time.js'

/** A goal that a calm has not met. */
export interface Miss {
  /** Its index in `Watch.goals`. */
  readonly goal: number
  /** The number of moves after which only good weather has followed, while it was pending. */
  readonly stem: number
}

/** The least that a calm lasts, even if no goal is pending. */
export interface Duration {
  readonly waits: number
  /** How many times the longest timer. */
  readonly times: number
  /** The calm ends with this work of the world, unless a goal is pending. */
  readonly work: number
}

/** A goal since it became pending. One that has to last is in trouble until it has been right for some time. */
interface Trouble {
  readonly stem: number
  readonly waits: number
  readonly now: number
  lastWait: number
  lastTime: number
}

export class RecoveryPhase {
  readonly #fairActions: ReturnType<typeof fairActionsOf>[]

  /** @param scheduler one with the rates `faultFree` */
  constructor(
    readonly watch: Watch,
    readonly scheduler: FaultPhase,
  ) {
    this.#fairActions = watch.goals.map((goal) => fairActionsOf(watch.world.model, goal))
  }

  /**
   * Yields often.
   *
   * @param maxMoves it gives up if no goal has been pending since the run had so many moves
   */
  *run(least: Duration, maxMoves = Number.POSITIVE_INFINITY): Generator<void, Miss | undefined> {
    const { world, goals, since } = this.watch
    const { alarms } = world
    const [first, start] = [world.moves.length, alarms.now]
    const troubles: (Trouble | undefined)[] = goals.map(() => undefined)
    let longest = 0
    world.nodes.pick = world.setting.luck.pick
    for (let [waits, isAtRest] = [0, false]; waits < waitLimits.most; waits++) {
      this.#settle()
      if (world.isEnded) return undefined
      longest = Math.max(longest, alarms.longest)
      for (let goal = 0; goal < goals.length; goal++) {
        let trouble = troubles[goal]
        if (since[goal] >= 0) {
          const stem = Math.max(first, since[goal])
          const isNew = !trouble || (stem > trouble.stem && !mustLast(goals[goal]))
          if (isNew) trouble = troubles[goal] = { stem, waits, now: alarms.now, lastWait: 0, lastTime: 0 }
          trouble!.lastWait = waits
          trouble!.lastTime = alarms.now
          const hasOutlasted = alarms.now - trouble!.now >= severalTimes * longest
          const leastWaits = world.isOvergrown ? waitLimits.few : waitLimits.many
          if (isAtRest || (hasOutlasted && waits - trouble!.waits >= leastWaits)) return { goal, stem: trouble!.stem }
        } else if (trouble) {
          const staysRight =
            waits - trouble.lastWait >= waitLimits.few &&
            alarms.now - trouble.lastTime >= Math.min(1, least.times) * longest
          if (staysRight || !mustLast(goals[goal])) troubles[goal] = undefined
        }
      }
      const isLong = (waits >= least.waits && alarms.now - start >= least.times * longest) || world.work > least.work
      const isWatched = troubles.some((trouble) => trouble && trouble.stem < maxMoves)
      if (isAtRest || world.isOvergrown || (!isWatched && (isLong || world.moves.length >= maxMoves))) return undefined
      const { length } = world.moves
      this.watch.afterWaiting()
      const hasWaited = this.#wait()
      this.#takeFairActions(troubles.findIndex(Boolean))
      isAtRest = !hasWaited && world.moves.length === length && world.network.ready().length === 0
      // A timer that is left has no budget, or would leave the bound. Such a run is cut, and not stuck.
      if (isAtRest && alarms.all.some((all, node) => all.some(({ due }) => due <= alarms.times[node]))) return undefined
      if (waits % 8 === 7) yield
    }
    return undefined
  }

  /** Goes on until the next timer is due. */
  #wait(): boolean {
    const { world } = this.watch
    const { alarms } = world
    if (!Number.isFinite(alarms.soonest)) return false
    const end = alarms.now + alarms.soonest
    const hasWaited = awaitTimer(world)
    while (alarms.areDrifting && alarms.now < end && !world.isEnded && awaitTimer(world));
    return hasWaited
  }

  #settle(): void {
    const { world } = this.watch
    let left = maxBurst(world.model)
    while (left-- > 0 && !world.isOver && this.scheduler.takeDue());
  }

  /** @param goal the one whose fairness counts; -1 for that of the first */
  #takeFairActions(goal: number): void {
    const { world } = this.watch
    for (const { kind, a, b } of this.#fairActions[Math.max(0, goal)] ?? []) {
      this.#settle()
      if (world.isOver) return
      if (kind === ActionKind.stabilise) world.stabilise()
      else if (kind === ActionKind.heal) world.partition(0)
      else if (kind === ActionKind.restart) world.restart(a!)
      else if (kind === ActionKind.join) world.join(a!)
      else world.give(a!, b!)
    }
  }
}
