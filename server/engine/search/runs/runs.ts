/**
 * Stateless random runs, each a fault phase with its own rates followed by a recovery phase. A run that seems to
 * violate or witness a property is a **proposal**: it is shrunk, and counts once the reference semantics replays it.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { sumOf } from '../../../common/util/collections.js'
import { ActionKind, type Model } from '../../semantics/index.js'
import { longRunTimerMultiple, waitLimits } from '../agenda.js'
import { evenLuck, type Luck, randomLuck, tiedLuck } from '../luck.js'
import type { Random } from '../random.js'
import { shorterLists } from '../shorterLists.js'
import type { NetworkCut } from './cuts.js'
import { type ExternalEventSource, eventSourcesIn } from './eventSources.js'
import { FaultPhase } from './faultPhase.js'
import { RareSteps } from './rareSteps.js'
import { drawRates, faultFree, type Rates } from './rates.js'
import { type MinRecovery, RecoveryPhase } from './recoveryPhase.js'
import { repeatMove } from './replay.js'
import { RunWatcher } from './runWatcher.js'
import type { RunMove } from './world/moves.js'
import { type RunSetting, World } from './world/world.js'

/** A run as replayable data. */
export interface RunScript {
  readonly setting: RunSetting
  readonly moves: readonly RunMove[]
}

export interface ProposedRun extends RunScript {
  /**
   * What the run is claimed to show:
   * - `decides`: its last move decides the property, or leads to a deadlock that does.
   * - `stuck`: its fault-free continuation never reaches the property's goal.
   * - `milestone`: its last move passes a milestone that no run has passed before.
   * - `throws`: its last move throws.
   * - `nothing`: it found nothing, and holds only the moves of its fault phase.
   */
  readonly claim: 'decides' | 'stuck' | 'milestone' | 'throws' | 'nothing'
  readonly property?: string | undefined
  /** For a stuck run: the first moves of its fault-free continuation. */
  readonly recovery?: readonly RunMove[]
}

export interface RunOptions {
  readonly depth?: number | undefined
  readonly inFlight?: number | undefined
  readonly milestones?: Readonly<Record<string, (state: never) => boolean>> | undefined
}

/** A prefix of a run, with its network cut, from which another fault phase can resume. */
interface ResumePoint extends RunScript {
  readonly cut: NetworkCut
}

/** Candidate lengths of a fault phase, in steps per node. Most bugs need few steps, so 1 in `longEvery` is long. */
const faultPhaseSteps = {
  fromStart: [4, 6, 6, 10, 10, 10, 20, 20, 20, 40],
  fromRareStep: [4, 7, 7, 14, 28],
  long: 100,
  longEvery: 40,
}

/** The share of runs that resume from a rare step. */
const rareStepShare = 0.5

/** The share of fault phases that omit restarts and heals, if a liveness property must hold without those. */
const noRecoveryShare = 0.25

/** The cost of a step that mutates its context in place, in the units of `workOf`. */
export const stepWork = 8

const stepsPerYield = 50

/** Long recovery phases, which outlast all timers, get `share` of all work, and at least `work` units each. */
const longRecoveries = { share: 1 / 5, work: 2000 }

/** How many moves {@link ProposedRun.recovery} keeps. */
const keptRecoveryMoves = 200

/** The work budget for shrinking a run: a base amount, plus an amount per move. */
const shrinkBudget = { work: 20_000, perMove: 10 }

export class RunGenerator {
  readonly world: World
  readonly watch: RunWatcher
  readonly #recovery: RecoveryPhase
  readonly #rareSteps: RareSteps<ResumePoint>
  readonly #eventSources: readonly ExternalEventSource[]
  readonly #choicePolicies: readonly Luck[]
  /** Whether a fair run may leave a node crashed, or the network partitioned, forever. */
  readonly #mayNotRecover: boolean
  /** For each milestone that has been passed, a short run that ends at that milestone. */
  readonly #milestoneRuns: RunScript[] = []
  #longRecoveryWork = 0

  /** @param model a model for this generator's exclusive use */
  constructor(
    readonly model: Model,
    readonly random: Random,
    readonly options: RunOptions = {},
  ) {
    this.world = new World(model, options.inFlight)
    this.watch = new RunWatcher(this.world, options.milestones)
    this.world.observer = this.watch
    this.#rareSteps = new RareSteps(this.world)
    this.#recovery = new RecoveryPhase(
      this.watch,
      new FaultPhase(this.world, random, [], { ...drawRates(random), ...faultFree }, 1),
    )
    this.#eventSources = eventSourcesIn(this.world, random)
    const { goals } = this.watch
    const isFair = goals.length > 0 && goals.every(({ fairness }) => fairness.chance === 'fair')
    const { crash, partition } = model.protocol.faults
    this.#mayNotRecover = goals.some(
      ({ labels }) =>
        (crash?.max && crash.restart !== false && labels.declaredFor('restarts') === 'none') ||
        (partition?.max && labels.declaredFor('heals') === 'none'),
    )
    const even = evenLuck(model)
    this.#choicePolicies = isFair ? [randomLuck(random)] : [even, even, tiedLuck, randomLuck(random)]
  }

  /** Generates one random run, and returns what it found. Yields often. */
  *next(): Generator<void, ProposedRun> {
    const { world, watch, random } = this
    const place = random.draw(rareStepShare) ? this.#rareSteps.draw(random) : undefined
    const from = place ?? this.#drawMilestoneRun() ?? { setting: this.drawSetting(), moves: [] }
    const isLong = random.below(faultPhaseSteps.longEvery) === 0
    const length = Math.min(
      (this.options.depth ?? Number.POSITIVE_INFINITY) - from.moves.length,
      this.model.nodes.length *
        (isLong
          ? faultPhaseSteps.long
          : random.oneOf(place ? faultPhaseSteps.fromRareStep : faultPhaseSteps.fromStart)),
    )
    try {
      yield* this.replay(from)
      const faults =
        this.#mayNotRecover && random.draw(noRecoveryShare)
          ? this.#faultPhaseWithoutRecovery(length)
          : this.createFaultPhase(length)
      const placeNow = () => ({ setting: world.setting, moves: world.moves.slice(), cut: faults.cut })
      if (place) faults.resume(place.cut)
      this.#rareSteps.begin()
      faults.onStep = (node) => this.#rareSteps.recordStep(node, placeNow)
      for (let left = length; left > 0 && faults.run(Math.min(left, stepsPerYield)); left -= stepsPerYield) yield
      const { length: faultsEnd } = world.moves
      const stuck = yield* this.#recoverWithinBudget()
      const proposal = this.#proposalOf(stuck)
      if (proposal) return proposal
      const isFurther = watch.passed.count > this.#milestoneRuns.length
      const moves = world.moves.slice(0, isFurther ? watch.passed.moves : faultsEnd)
      return { setting: world.setting, moves, claim: isFurther ? 'milestone' : 'nothing' }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      return { setting: world.setting, moves: world.moves, claim: 'throws' }
    }
  }

  /** Like {@link next}, but continues past the first violation, and returns one proposal per property. */
  *nextRunForAllProperties(): Generator<void, ProposedRun[]> {
    const { world, watch } = this
    const found = (watch.movesAtVerdict = new Map<string, number>())
    const run = yield* this.next()
    watch.movesAtVerdict = undefined
    const decided = [...found].map(
      ([property, length]): ProposedRun => ({
        setting: run.setting,
        moves: world.moves.slice(0, length),
        claim: 'decides',
        property,
      }),
    )
    // The recovery phase reports only the first missed goal, so find the others.
    const isMissed = (goal: number) =>
      run.claim === 'stuck' && watch.pendingSince[goal] >= 0 && watch.pendingSince[goal] <= run.moves.length
    const missed = watch.goals.flatMap(({ property }, goal) => (isMissed(goal) ? property : []))
    const stuck = new Set(run.claim === 'stuck' ? [run.property!, ...missed] : [])
    return [
      ...decided,
      ...[...stuck].filter((property) => !found.has(property)).map((property) => ({ ...run, property })),
    ]
  }

  drawSetting(): RunSetting {
    const { random, model, world } = this
    const drifts = model.clock?.drifts && random.draw(0.5) ? model.nodes.map(() => random.oneOf([-1, 0, 1])) : []
    return { start: random.oneOf(world.starts), luck: random.oneOf(this.#choicePolicies), drifts }
  }

  /**
   * Creates a fault phase that starts from the world's current state, with random rates for those not given.
   *
   * @param hasFaults false to leave the faults as they are, so that none begins and none ends
   */
  createFaultPhase(length: number, rates?: Partial<Rates>, hasFaults = true): FaultPhase {
    const sources = hasFaults
      ? this.#eventSources
      : this.#eventSources.filter(({ isFault, isRecovery }) => !isFault && !isRecovery)
    return new FaultPhase(this.world, this.random, sources, { ...drawRates(this.random), ...rates }, length)
  }

  /** Creates a fault phase without restarts or heals. An ordinary fault phase ends nearly every outage by chance. */
  #faultPhaseWithoutRecovery(length: number): FaultPhase {
    const sources = this.#eventSources.filter(({ isRecovery }) => !isRecovery)
    return new FaultPhase(this.world, this.random, sources, { ...drawRates(this.random), instantRestart: 0 }, length)
  }

  /** Starts a new run and replays a script, skipping the moves that are not enabled. Yields often. */
  *replay({ setting, moves }: RunScript, maxMoves = Number.POSITIVE_INFINITY): Generator<void, void> {
    const { world } = this
    world.begin(setting)
    for (let at = 0; at < moves.length && !world.isOver && world.moves.length < maxMoves; at++) {
      repeatMove(world, moves[at], maxMoves)
      if (at % stepsPerYield === stepsPerYield - 1) yield
    }
  }

  /** Shrinks a run by removing moves and shortening waits, as long as its claim still holds. Yields often. */
  *shrink(found: ProposedRun): Generator<void, ProposedRun> {
    if (found.claim === 'throws' || found.claim === 'nothing') return found
    const { world, watch } = this
    const [{ ignored }, maxWork] = [watch, world.work + shrinkBudget.work + shrinkBudget.perMove * found.moves.length]
    const sought = watch.passed.count
    let best = found
    watch.ignored = Object.keys(this.model.protocol.properties).filter((name) => name !== found.property)
    for (const moves of this.#shrinkCandidates(() => best.moves)) {
      if (world.work > maxWork) break
      const other = yield* this.#retest({ ...best, moves }, best.moves.length, sought)
      if (other && this.#traceLengthOf(other) < this.#traceLengthOf(best)) best = other
    }
    watch.ignored = ignored
    if (found.claim === 'milestone') while (this.#milestoneRuns.length < sought) this.#milestoneRuns.push(best)
    return best
  }

  *#shrinkCandidates(best: () => readonly RunMove[]): Generator<readonly RunMove[], void> {
    const tick = this.model.clock?.ways.tick ?? 0
    yield* shorterLists(best, 'thorough')
    for (let at = 0; at < best().length; at++) {
      for (let less = best()[at].operand / 2; best()[at]?.kind === ActionKind.tick && less >= tick / 2; less /= 2) {
        const move = best()[at]
        yield best().with(at, { ...move, operand: move.operand - tick * Math.ceil(less / tick) })
      }
    }
  }

  /** Replays a shrunk run, and tests its claim. @param milestones how many milestones a `milestone` run must pass */
  *#retest(wanted: ProposedRun, maxMoves: number, milestones: number): Generator<void, ProposedRun | undefined> {
    const { world, watch } = this
    const { crashes, timeouts } = world.events
    try {
      yield* this.replay(wanted, maxMoves + 1)
      yield
      if (wanted.claim === 'milestone')
        return watch.passed.count >= milestones
          ? { ...wanted, moves: world.moves.slice(0, watch.passed.moves) }
          : undefined
      const least = {
        waits: wanted.claim === 'stuck' ? waitLimits.few : waitLimits.most,
        timerMultiple: 0,
        work: Infinity,
      }
      const proposal = this.#proposalOf(yield* this.#runRecovery(least, maxMoves + 1))
      return proposal?.claim === wanted.claim ? proposal : undefined
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      return undefined
    } finally {
      // A replay does not count as a run, so remove its crashes and timeouts from the statistics.
      Object.assign(world.events, { crashes, timeouts })
    }
  }

  /** The length of a run as a counterexample, in which each tick is a separate step. */
  #traceLengthOf({ moves }: RunScript): number {
    const tick = this.model.clock?.ways.tick
    return sumOf(moves, ({ kind, operand }) => (kind === ActionKind.tick ? Math.ceil(operand / tick!) : 1))
  }

  /** Draws a milestone to resume from. The furthest gets most runs, but never all, because it may be a dead end. */
  #drawMilestoneRun(): RunScript | undefined {
    const { length } = this.#milestoneRuns
    return this.#milestoneRuns[length > 0 && this.random.draw(0.5) ? this.random.below(length + 1) - 1 : length - 1]
  }

  *#recoverWithinBudget(): Generator<void, ProposedRun | undefined> {
    const { world, watch } = this
    const { work } = world
    const isLong = this.#longRecoveryWork <= longRecoveries.share * work
    const least = isLong
      ? {
          waits: waitLimits.many,
          timerMultiple: longRunTimerMultiple,
          work: work + Math.max(longRecoveries.work, work / 2),
        }
      : { waits: watch.goals.length > 0 ? waitLimits.few : 0, timerMultiple: 0, work: Number.POSITIVE_INFINITY }
    const stuck = yield* this.#runRecovery(least, this.options.depth)
    if (isLong) this.#longRecoveryWork += world.work - work
    return stuck
  }

  *#runRecovery(least: MinRecovery, maxMoves: number | undefined): Generator<void, ProposedRun | undefined> {
    const { world, watch } = this
    if (watch.hasDeadlockProperties) this.#checkForDeadlock()
    const miss = world.isEnded ? undefined : yield* this.#recovery.run(least, maxMoves)
    if (watch.hasDeadlockProperties && !miss) this.#checkForDeadlock()
    if (!miss) return undefined
    const [moves, recovery] = [
      world.moves.slice(0, miss.stem),
      world.moves.slice(miss.stem, miss.stem + keptRecoveryMoves),
    ]
    return { setting: world.setting, moves, recovery, claim: 'stuck', property: watch.goals[miss.goal].property }
  }

  /** Checks for a deadlock. If an input is enabled, the state is not deadlocked, and the input is sent. */
  #checkForDeadlock(): void {
    const { world, watch, model } = this
    const takesInput = ({ role }: { role: string }, node: number) =>
      model.inputs.some((each, input) => each.role === role && world.sendInput(node, input))
    if (!world.isOver && world.isAtRest && !model.nodes.some(takesInput)) watch.judgeDeadlock()
  }

  #proposalOf(stuck: ProposedRun | undefined): ProposedRun | undefined {
    const { setting, moves } = this.world
    const property = this.watch.found
    return property === undefined ? stuck : { setting, moves, claim: 'decides', property }
  }
}
