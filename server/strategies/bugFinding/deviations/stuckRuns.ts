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
import type { Moment, Moments, Trail } from './moments.js'
import { isStall, isStuck, RecoveryPhases, type StuckRun } from './recoveryPhases.js'

/** A stall is reported only if this many more recovery phases, with other random choices, stall too. */
const otherCalms = 6
/** Number of steps of a stall that are kept, to find what repeats in it. */
const shownSteps = 300
/** Once a property is in doubt, later recovery phases only look for a short loop, within this many waits. */
const waitsInDoubt = 40
/** A starving phase also looks only for a short loop. Most such phases are unfair, and would never end. */
const stubbornWaits = 16
/** Shrinking stops after this many steps, or once its uncached steps have visited this many values. */
const shrinkingLimits = { steps: 300_000, values: 100_000 }

export class StuckRuns implements StallFindings {
  readonly violations = new Map<string, StuckPath>()
  readonly suspicions = new Map<string, Suspicion>()
  /** The properties that have stalled, or whose goal waits for a timer that no recovery phase can outlast. */
  readonly inDoubt = new Set<string>()
  isInCalm = false
  readonly #calms: RecoveryPhases
  readonly #known = new Map<Luck, Set<number>[]>()
  readonly #knownStubborn: Set<number>[] = []
  readonly #otherLuck = randomLuck(new Random(1, 'calms'))

  constructor(readonly moments: Moments) {
    this.#calms = new RecoveryPhases(moments)
  }

  get hasGoals(): boolean {
    return this.moments.goals.all.length > 0
  }

  /** Whether it is confirming or shrinking a violation. */
  get isConcluding(): boolean {
    return this.#calms.loops.isTaking || this.violations.size > this.moments.search.violatedOnPaths.size
  }

  get work(): number {
    return this.#calms.loops.work
  }

  get excusedWork(): number {
    return this.#calms.loops.excusedWork
  }

  get bytes(): number {
    return this.#calms.bytes
  }

  /** Checks for a deadlock. @param quiet a quiet run state, which must be loaded */
  judgeDeadlock(quiet: Moment): void {
    const { search } = this.moments
    if (search.judge.judgesStuck && search.successors.isStuck()) search.judgeStuck(quiet.trail.state)
  }

  /** Runs a recovery phase from this point for each pending goal. Yields often. */
  *seekAfter(moment: Moment, luck = this.moments.luck): Generator<void, void> {
    const { goals, search } = this.moments
    this.isInCalm = true
    for (const index of moment.pending) {
      const { property } = goals.all[index]
      if (this.violations.has(property)) continue
      const waits = this.inDoubt.has(property) ? waitsInDoubt : undefined
      const known = (getOrMake(this.#known, luck, (): Set<number>[] => [])[index] ??= new Set())
      let outcome = yield* this.#calms.run(index, moment, luck, { waits, known })
      for (
        let count = 0;
        !waits && isStall(outcome) && outcome.milliseconds !== undefined && count < otherCalms;
        count++
      )
        outcome = yield* this.#calms.run(index, moment, this.#otherLuck, {})
      if (!waits && isStall(outcome)) {
        const { milliseconds, end = moment.trail } = outcome
        this.inDoubt.add(property)
        const { length } = moment.trail
        const states = statesOf(end).slice(0, length + shownSteps)
        if (milliseconds !== undefined)
          this.suspicions.set(property, { states, length, runs: 1 + otherCalms, milliseconds })
      }
      const isStubborn = !isStuck(outcome) && this.#mayStarve(goals.all[index], moment)
      if (isStubborn) {
        const limits = { waits: stubbornWaits, known: (this.#knownStubborn[index] ??= new Set()), isStubborn }
        outcome = yield* this.#calms.run(index, moment, luck, limits)
      }
      if (!isStuck(outcome)) continue
      yield* this.#shrink(index, outcome, luck, isStubborn)
      search.decideOnPaths(property)
      search.stopped ||= !search.complete
    }
    this.isInCalm = false
  }

  /** Takes an action that another scheduler has chosen. @returns `undefined` if it is not enabled */
  follow(from: Moment, action: CodedAction): Moment | undefined {
    const { moments } = this
    const { model, agenda, search } = moments
    const { kind, a } = action
    moments.load(from)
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
    const taken = moments.take({ ...due, burst: 0 }, isStart ? { kind, a } : { kind, a, b })
    return taken?.find(({ trail }) => isLike(trail, action))
  }

  /** Whether a waiting message could be enabled infinitely often but never continuously, which weak fairness allows. */
  #mayStarve({ fairness, labels }: LivenessGoal, { queue }: Moment): boolean {
    const { network, faults } = this.moments.model.protocol
    const mayRelapse = faults.crash?.max === Number.POSITIVE_INFINITY && labels.declaredFor('restarts') !== 'none'
    return queue.length > 0 && fairness.deliveries !== 'strong' && (network.unhandled === 'keep' || mayRelapse)
  }

  /** Shrinks a stuck run: drops steps as long as a recovery phase after the remaining ones gets stuck sooner. */
  *#shrink(index: number, found: StuckRun, luck: Luck, isStubborn: boolean): Generator<void, void> {
    const { goals, search, model } = this.moments
    const goal = goals.all[index]
    const [visits, generated] = [model.values.visits, search.generated]
    let best = found
    let [first, ...steps] = chainTo(best.stem)
    this.violations.set(goal.property, violationOf(goal, best))
    for (const rest of shorterLists(() => steps, 'thorough')) {
      if (model.values.visits > visits + shrinkingLimits.values) break
      if (search.generated > generated + shrinkingLimits.steps) break
      const end = yield* this.#replay(first, rest, luck)
      const outcome = yield* this.#calms.run(index, end, luck, { length: best.end.length, isStubborn })
      yield
      if (!isStuck(outcome)) continue
      best = outcome
      steps = chainTo(best.stem).slice(1)
      if (!best.recurrence.rising) this.violations.set(goal.property, violationOf(goal, best))
    }
    if (best !== found && !(yield* this.#calms.lasts(goal, best))) best = found
    // A shorter run without counters may already be recorded.
    const shown = this.violations.get(goal.property)!
    const earliest = yield* this.#calms.earliest(goal, best)
    if (earliest.end.length < shown.stem.length + shown.loop.length)
      this.violations.set(goal.property, violationOf(goal, earliest))
  }

  /** Replays steps from an initial state, skipping those that are not enabled. */
  *#replay(first: Trail, steps: readonly Trail[], luck: Luck): Generator<void, Moment> {
    const { moments } = this
    const counterparts = new ActionTranslator(moments.model)
    let moment = moments.withLuck(luck, () => moments.first(first.a)!)
    for (const step of steps) {
      const [then, now] = [step.before!, moment.trail].map(({ state }) => pairOf(moments.search, state))
      const next = moments.withLuck(luck, () => this.follow(moment, counterparts.of(step, then, now)))
      if (next) counterparts.matchSent(step.step?.sent, next.trail.step?.sent)
      moment = next ?? moment
      yield* moments.breakOff()
    }
    return moment
  }
}

const statesOf = (trail: Trail): number[] => chainTo(trail).map(({ state }) => state)

function violationOf({ property, instance }: LivenessGoal, { stem, end, recurrence }: StuckRun): StuckPath {
  const loop = chainTo(end)
    .slice(stem.length + 1)
    .map(({ before, kind, a, b, state }) => ({ from: before!.state, action: { kind, a, b }, to: state }))
  return { property, instance, stem: statesOf(stem), loop, recurrence }
}
