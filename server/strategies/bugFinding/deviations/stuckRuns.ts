/** Looks for a stuck system: one that never reaches its goal, even after all faults have stopped. */
import { chainTo, getOrMake } from '../../../common/util/collections.js'
import { never } from '../../../engine/search/agenda.js'
import { ActionTranslator } from '../../../engine/search/contentRuns/actionTranslator.js'
import type { LivenessGoal } from '../../../engine/search/liveness/goals.js'
import { type Luck, randomLuck } from '../../../engine/search/luck.js'
import type { StallFindings, StuckPath, Suspicion } from '../../../engine/search/parts.js'
import { Random } from '../../../engine/search/random.js'
import { shorterLists } from '../../../engine/search/shorterLists.js'
import { envelopesIn, pairOf } from '../../../engine/search/vectorPairs.js'
import { ActionKind, type CodedAction, indexIn, isAboutMessage, isLike } from '../../../engine/semantics/index.js'
import { isStall, isStuck, type RecoveryLimits, RecoveryPhases, type StuckRun } from './recoveryPhases.js'
import type { RunPath, RunState, RunStepper } from './runStepper.js'

/** A goal that stays pending is reported only if it also does in this many recovery phases with other choices. */
const stallConfirmationPhases = 6
/** When a goal stays pending, this many steps of the recovery phase are kept, to find what repeats in them. */
const keptStallSteps = 300
/** For a property in `inDoubt`, a recovery phase looks only for a short loop: time advances at most this often. */
const maxWaitsInDoubt = 40
/** Time advances at most this often in a recovery phase that starves messages. Most are unfair, and never end. */
const maxStarvingWaits = 16
/** Shrinking stops after this many steps, or once its uncached steps have visited this many values. */
const shrinkingLimits = { steps: 300_000, values: 100_000 }
/** A loop with rising counters gets this share of its confirmation before it is shrunk, and the whole afterwards. */
const firstConfirmationShare = 1 / 20

export class StuckRuns implements StallFindings {
  readonly violations = new Map<string, StuckPath>()
  readonly suspicions = new Map<string, Suspicion>()
  /** The properties whose goal was still pending after a recovery phase, although no loop was proved. */
  readonly inDoubt = new Set<string>()
  isRecovering = false
  /** Whether a liveness violation is being confirmed or shrunk. */
  isConcluding = false
  /** The properties for which a loop was shrunk in vain. Their later loops are fully confirmed first. */
  readonly #withLateLimit = new Set<string>()
  readonly #recoveryPhases: RecoveryPhases
  readonly #visitedInRecovery = new Map<Luck, Set<number>[]>()
  readonly #visitedInStarvingRecovery: Set<number>[] = []
  readonly #confirmationChoices = randomLuck(new Random(1, 'calms'))

  constructor(readonly stepper: RunStepper) {
    this.#recoveryPhases = new RecoveryPhases(stepper)
  }

  get hasGoals(): boolean {
    return this.stepper.goals.all.length > 0
  }

  get work(): number {
    return this.#recoveryPhases.loops.work
  }

  get excusedWork(): number {
    return this.#recoveryPhases.loops.excusedWork
  }

  get bytes(): number {
    return this.#recoveryPhases.bytes
  }

  /** Checks for a deadlock. @param quiet a quiescent run state, which must be loaded */
  judgeDeadlock(quiet: RunState): void {
    const { search } = this.stepper
    if (search.judge.judgesStuck && search.successors.isStuck()) search.judgeStuck(quiet.trail.state)
  }

  /** Checks that each pending goal is reached if no more faults occur after this point. Yields often. */
  *checkRecoveryFrom(point: RunState, luck = this.stepper.luck): Generator<void, void> {
    const { goals, search } = this.stepper
    this.isRecovering = true
    for (const index of point.pending) {
      const { property } = goals.all[index]
      if (this.violations.has(property)) continue
      const waits = this.inDoubt.has(property) ? maxWaitsInDoubt : undefined
      const known = (getOrMake(this.#visitedInRecovery, luck, (): Set<number>[] => [])[index] ??= new Set())
      const recover = (choices: Luck, limits: RecoveryLimits) => {
        const conclude = (found: StuckRun) => this.#conclude(index, found, luck, limits.isStarving === true)
        return this.#recoveryPhases.run(index, point, choices, { ...limits, conclude })
      }
      let outcome = yield* recover(luck, { waits, known })
      for (
        let count = 0;
        !waits && isStall(outcome) && outcome.milliseconds !== undefined && count < stallConfirmationPhases;
        count++
      )
        outcome = yield* recover(this.#confirmationChoices, {})
      if (!waits && isStall(outcome)) {
        const { milliseconds, end = point.trail } = outcome
        this.inDoubt.add(property)
        const { length } = point.trail
        const states = statesOf(end).slice(0, length + keptStallSteps)
        if (milliseconds !== undefined)
          this.suspicions.set(property, { states, length, runs: 1 + stallConfirmationPhases, milliseconds })
      }
      const isStarving = !isStuck(outcome) && this.#mayStarveMessage(goals.all[index], point)
      if (isStarving) {
        const limits = {
          waits: maxStarvingWaits,
          known: (this.#visitedInStarvingRecovery[index] ??= new Set()),
          isStarving,
        }
        outcome = yield* recover(luck, limits)
      }
      if (!isStuck(outcome)) continue
      search.recordLivenessViolation(property)
      search.stopped ||= !search.complete
    }
    this.isRecovering = false
  }

  /** Takes an action that another scheduler has chosen. @returns `undefined` if the action is not enabled */
  follow(from: RunState, action: CodedAction): RunState | undefined {
    const { stepper } = this
    const { model, agenda, search } = stepper
    const { kind, a } = action
    stepper.load(from)
    let b = indexIn(action.b)
    if (isAboutMessage(kind)) {
      const { to } = model.envelopes.all[a]
      const position = envelopesIn(model, search.successors.network[to]).indexOf(a)
      if (position < 0 || (action.b < 0 && !search.successors.rejectable(to).includes(position))) return undefined
      b = action.b < 0 ? -1 - position : position
    }
    const left = kind === ActionKind.timer && !model.clock ? agenda.timesLeft(from.dues, a)[b] : 0
    const due = left > 0 && left < never ? agenda.advanced(from, left) : from
    const isStart = kind === ActionKind.restart || kind === ActionKind.join
    const taken = stepper.take({ ...due, burst: 0 }, isStart ? { kind, a } : { kind, a, b })
    return taken?.find(({ trail }) => isLike(trail, action))
  }

  /** Whether a waiting message could be enabled infinitely often but never continuously, which weak fairness allows. */
  #mayStarveMessage({ fairness, labels }: LivenessGoal, { queue }: RunState): boolean {
    const { network, faults } = this.stepper.model.protocol
    const mayCrashForever = faults.crash?.max === Number.POSITIVE_INFINITY && labels.declaredFor('restarts') !== 'none'
    return queue.length > 0 && fairness.deliveries !== 'strong' && (network.unhandled === 'keep' || mayCrashForever)
  }

  /** Shrinks and confirms a stuck run, and records the violation. @returns `undefined` if its loop ends after all */
  *#conclude(index: number, found: StuckRun, luck: Luck, isStarving: boolean): Generator<void, StuckRun | undefined> {
    const goal = this.stepper.goals.all[index]
    const phases = this.#recoveryPhases
    let confirmed: StuckRun | undefined
    this.isConcluding = true
    if (yield* phases.confirm(goal, found, this.#withLateLimit.has(goal.property) ? 1 : firstConfirmationShare)) {
      const candidates = yield* this.#shrink(index, found, luck, isStarving)
      for (const run of candidates) if (!confirmed && (yield* phases.confirm(goal, run))) confirmed = run
      if (confirmed) {
        this.#record(goal, confirmed)
        this.#record(goal, yield* phases.withEarliestLoop(goal, confirmed))
      } else this.#withLateLimit.add(goal.property)
    }
    this.isConcluding = false
    return confirmed
  }

  /** Keeps the shorter of two violations. */
  #record(goal: LivenessGoal, run: StuckRun): void {
    const known = this.violations.get(goal.property)
    if (!known || run.end.length < known.stem.length + known.loop.length)
      this.violations.set(goal.property, violationOf(goal, run))
  }

  /**
   * Shrinks a stuck run by dropping steps, as long as a recovery phase after the remaining steps gets stuck sooner. A
   * run without rising counters needs no confirmation, so it is recorded at once, in case the check is interrupted.
   *
   * @returns the runs to confirm, the shortest first
   */
  *#shrink(index: number, found: StuckRun, luck: Luck, isStarving: boolean): Generator<void, Set<StuckRun>> {
    const { goals, search, model } = this.stepper
    const goal = goals.all[index]
    const [visits, generated] = [model.values.visits, search.generated]
    let [best, fallback] = [found, found]
    let [first, ...steps] = chainTo(best.stem)
    if (!best.recurrence.rising) this.#record(goal, best)
    for (const rest of shorterLists(() => steps, 'thorough')) {
      if (model.values.visits > visits + shrinkingLimits.values) break
      if (search.generated > generated + shrinkingLimits.steps) break
      const end = yield* this.#replaySteps(first, rest, luck)
      const outcome = yield* this.#recoveryPhases.run(index, end, luck, { length: best.end.length, isStarving })
      yield
      if (!isStuck(outcome)) continue
      best = outcome
      steps = chainTo(best.stem).slice(1)
      if (best.recurrence.rising) continue
      fallback = best
      this.#record(goal, best)
    }
    return new Set([best, fallback])
  }

  /** Replays steps from an initial state, skipping those that are not enabled. */
  *#replaySteps(first: RunPath, steps: readonly RunPath[], luck: Luck): Generator<void, RunState> {
    const { stepper } = this
    const counterparts = new ActionTranslator(stepper.model)
    let point = stepper.withLuck(luck, () => stepper.first(first.a)!)
    for (const step of steps) {
      const [then, now] = [step.before!, point.trail].map(({ state }) => pairOf(stepper.search, state))
      const next = stepper.withLuck(luck, () => this.follow(point, counterparts.of(step, then, now)))
      if (next) counterparts.matchSent(step.step?.sent, next.trail.step?.sent)
      point = next ?? point
      yield* stepper.yieldToCheckClock()
    }
    return point
  }
}

const statesOf = (trail: RunPath): number[] => chainTo(trail).map(({ state }) => state)

function violationOf({ property, instance }: LivenessGoal, { stem, end, recurrence }: StuckRun): StuckPath {
  const loop = chainTo(end)
    .slice(stem.length + 1)
    .map(({ before, kind, a, b, state }) => ({ from: before!.state, action: { kind, a, b }, to: state }))
  return { property, instance, stem: statesOf(stem), loop, recurrence }
}
