/**
 * Random runs that store nothing. Each is a storm with rates of its own, and then a calm. A run that seems to decide
 * a property becomes a **proposal**, which is shrunk here, and counts only once the semantics has taken it.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { sumOf } from '../../../common/util/collections.js'
import { ActionKind, type Model } from '../../semantics/index.js'
import { severalTimes, waitLimits } from '../agenda.js'
import { evenLuck, type Luck, randomLuck, tiedLuck } from '../luck.js'
import type { Random } from '../random.js'
import { shorterLists } from '../shorterLists.js'
import { type Cause, causesIn } from './causes.js'
import type { Cut } from './cuts.js'
import { FaultPhase } from './faultPhase.js'
import { RareSteps } from './rareSteps.js'
import { drawRates, faultFree, type Rates } from './rates.js'
import { type Duration, RecoveryPhase } from './recoveryPhase.js'
import { repeat } from './replay.js'
import { Watch } from './watch.js'
import type { Move } from './world/moves.js'
import { type Setting, World } from './world/world.js'

/** A run, as data. */
export interface Script {
  readonly setting: Setting
  readonly moves: readonly Move[]
}

export interface Proposal extends Script {
  /**
   * - `decides`: its last move decides the property, or ends in a deadlock that does.
   * - `stuck`: good weather after it does not meet the property's goal.
   * - `milestone`: its last move passes one that no run has passed before.
   * - `throws`: its last move does.
   * - `nothing`: its moves are those of its storm.
   */
  readonly claim: 'decides' | 'stuck' | 'milestone' | 'throws' | 'nothing'
  readonly property?: string | undefined
  /** Of a stuck run: the first moves of that good weather. */
  readonly calm?: readonly Move[]
}

export interface RunOptions {
  readonly depth?: number | undefined
  readonly inFlight?: number | undefined
  readonly milestones?: Readonly<Record<string, (state: never) => boolean>> | undefined
}

/** Where a storm has been, so that another can go on from there. */
interface Place extends Script {
  readonly cut: Cut
}

/** Steps of machines in a storm, for each node. Most bugs need few. One of so many storms is a long one. */
const lengths = {
  fromStart: [4, 6, 6, 10, 10, 10, 20, 20, 20, 40],
  fromRareStep: [4, 7, 7, 14, 28],
  long: 100,
  longEvery: 40,
}

/** The share of the runs that go on from a rare step. */
const fromRareSteps = 0.5

/** The share of the storms in which nothing recovers, if a liveness property has to hold without a restart or a heal. */
const withoutRecovery = 0.25

/** The work of a step on an owned context. See `workOf`. */
export const stepWork = 8

/** The steps of a storm between two yields. */
const gust = 50

/** The share of the work that goes into calms which outlast the timers, and the work that each of them gets at least. */
const longCalms = { share: 1 / 5, work: 2000 }

/** See {@link Proposal.calm}. */
const keptOfCalm = 200

/** Shrinking may do this much work, and this much more for each move of the run. */
const shrinking = { work: 20_000, perMove: 10 }

export class Runs {
  readonly world: World
  readonly watch: Watch
  readonly #calm: RecoveryPhase
  readonly #rareSteps: RareSteps<Place>
  readonly #causes: readonly Cause[]
  readonly #lucks: readonly Luck[]
  /** May a node stay down, or a partition last, in a fair run? */
  readonly #mayNotRecover: boolean
  /** For each milestone that has been passed, a short run that ends there. */
  readonly #stages: Script[] = []
  #workOfLongCalms = 0

  /** @param model one that nobody else uses */
  constructor(
    readonly model: Model,
    readonly random: Random,
    readonly options: RunOptions = {},
  ) {
    this.world = new World(model, options.inFlight)
    this.watch = new Watch(this.world, options.milestones)
    this.world.onlooker = this.watch
    this.#rareSteps = new RareSteps(this.world)
    this.#calm = new RecoveryPhase(
      this.watch,
      new FaultPhase(this.world, random, [], { ...drawRates(random), ...faultFree }, 1),
    )
    this.#causes = causesIn(this.world, random)
    const { goals } = this.watch
    const isFair = goals.length > 0 && goals.every(({ fairness }) => fairness.chance === 'fair')
    const { crash, partition } = model.protocol.faults
    this.#mayNotRecover = goals.some(
      ({ labels }) =>
        (crash?.max && crash.restart !== false && labels.declaredFor('restarts') === 'none') ||
        (partition?.max && labels.declaredFor('heals') === 'none'),
    )
    const even = evenLuck(model)
    this.#lucks = isFair ? [randomLuck(random)] : [even, even, tiedLuck, randomLuck(random)]
  }

  /** Takes one run. Yields often. */
  *next(): Generator<void, Proposal> {
    const { world, watch, random } = this
    const place = random.draw(fromRareSteps) ? this.#rareSteps.draw(random) : undefined
    const from = place ?? this.#drawStage() ?? { setting: this.drawSetting(), moves: [] }
    const isLong = random.below(lengths.longEvery) === 0
    const length = Math.min(
      (this.options.depth ?? Number.POSITIVE_INFINITY) - from.moves.length,
      this.model.nodes.length *
        (isLong ? lengths.long : random.oneOf(place ? lengths.fromRareStep : lengths.fromStart)),
    )
    try {
      yield* this.replay(from)
      const storm =
        this.#mayNotRecover && random.draw(withoutRecovery) ? this.#lastingStorm(length) : this.stormOf(length)
      const placeNow = () => ({ setting: world.setting, moves: world.moves.slice(), cut: storm.cut })
      if (place) storm.resume(place.cut)
      this.#rareSteps.begin()
      storm.onStep = (node) => this.#rareSteps.meet(node, placeNow)
      for (let left = length; left > 0 && storm.blow(Math.min(left, gust)); left -= gust) yield
      const { length: stormEnd } = world.moves
      const stuck = yield* this.#calmDown()
      const proposal = this.#proposalOf(stuck)
      if (proposal) return proposal
      const isFurther = watch.passed.count > this.#stages.length
      const moves = world.moves.slice(0, isFurther ? watch.passed.moves : stormEnd)
      return { setting: world.setting, moves, claim: isFurther ? 'milestone' : 'nothing' }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      return { setting: world.setting, moves: world.moves, claim: 'throws' }
    }
  }

  /** Takes one run, which counts for every property that it violates. Yields often. */
  *nextForAll(): Generator<void, Proposal[]> {
    const { world, watch } = this
    const found = (watch.allFound = new Map<string, number>())
    const run = yield* this.next()
    watch.allFound = undefined
    const decided = [...found].map(
      ([property, length]): Proposal => ({
        setting: run.setting,
        moves: world.moves.slice(0, length),
        claim: 'decides',
        property,
      }),
    )
    // The calm names only the first goal that it has missed.
    const isMissed = (goal: number) =>
      run.claim === 'stuck' && watch.since[goal] >= 0 && watch.since[goal] <= run.moves.length
    const missed = watch.goals.flatMap(({ property }, goal) => (isMissed(goal) ? property : []))
    const stuck = new Set(run.claim === 'stuck' ? [run.property!, ...missed] : [])
    return [
      ...decided,
      ...[...stuck].filter((property) => !found.has(property)).map((property) => ({ ...run, property })),
    ]
  }

  drawSetting(): Setting {
    const { random, model, world } = this
    const drifts = model.clock?.drifts && random.draw(0.5) ? model.nodes.map(() => random.oneOf([-1, 0, 1])) : []
    return { start: random.oneOf(world.starts), luck: random.oneOf(this.#lucks), drifts }
  }

  /** A storm that goes on from where the world is. */
  stormOf(length: number, rates?: Partial<Rates>, hasFaults = true): FaultPhase {
    const causes = hasFaults ? this.#causes : this.#causes.filter(({ isFault }) => !isFault)
    return new FaultPhase(this.world, this.random, causes, { ...drawRates(this.random), ...rates }, length)
  }

  /** A usual storm ends nearly every outage, because it has many chances to. */
  #lastingStorm(length: number): FaultPhase {
    const causes = this.#causes.filter(({ isRecovery }) => !isRecovery)
    return new FaultPhase(this.world, this.random, causes, { ...drawRates(this.random), reboot: 0 }, length)
  }

  /** Begins a run, and takes those moves of a script that are possible. Yields often. */
  *replay({ setting, moves }: Script, maxMoves = Number.POSITIVE_INFINITY): Generator<void, void> {
    const { world } = this
    world.begin(setting)
    for (let at = 0; at < moves.length && !world.isOver && world.moves.length < maxMoves; at++) {
      repeat(world, moves[at], maxMoves)
      if (at % gust === gust - 1) yield
    }
  }

  /** Leaves out moves and shortens waits, as long as the run claims the same. Yields often. */
  *shrink(found: Proposal): Generator<void, Proposal> {
    if (found.claim === 'throws' || found.claim === 'nothing') return found
    const { world, watch } = this
    const [{ ignored }, maxWork] = [watch, world.work + shrinking.work + shrinking.perMove * found.moves.length]
    const sought = watch.passed.count
    let best = found
    watch.ignored = Object.keys(this.model.protocol.properties).filter((name) => name !== found.property)
    for (const moves of this.#variantsOf(() => best.moves)) {
      if (world.work > maxWork) break
      const other = yield* this.#attempt({ ...best, moves }, best.moves.length, sought)
      if (other && this.#lengthOf(other) < this.#lengthOf(best)) best = other
    }
    watch.ignored = ignored
    if (found.claim === 'milestone') while (this.#stages.length < sought) this.#stages.push(best)
    return best
  }

  *#variantsOf(best: () => readonly Move[]): Generator<readonly Move[], void> {
    const tick = this.model.clock?.ways.tick ?? 0
    yield* shorterLists(best, 'thorough')
    for (let at = 0; at < best().length; at++) {
      for (let less = best()[at].operand / 2; best()[at]?.kind === ActionKind.tick && less >= tick / 2; less /= 2) {
        const move = best()[at]
        yield best().with(at, { ...move, operand: move.operand - tick * Math.ceil(less / tick) })
      }
    }
  }

  /** @param milestones the number that it has to pass, if that is its claim */
  *#attempt(wanted: Proposal, maxMoves: number, milestones: number): Generator<void, Proposal | undefined> {
    const { world, watch } = this
    const { crashes, timeouts } = world.events
    try {
      yield* this.replay(wanted, maxMoves + 1)
      yield
      if (wanted.claim === 'milestone')
        return watch.passed.count >= milestones
          ? { ...wanted, moves: world.moves.slice(0, watch.passed.moves) }
          : undefined
      const least = { waits: wanted.claim === 'stuck' ? waitLimits.few : waitLimits.most, times: 0, work: Infinity }
      const proposal = this.#proposalOf(yield* this.#calmOf(least, maxMoves + 1))
      return proposal?.claim === wanted.claim ? proposal : undefined
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      return undefined
    } finally {
      // A repetition is not counted as a run, so neither are its events.
      Object.assign(world.events, { crashes, timeouts })
    }
  }

  /** Each tick is a step of a counterexample. */
  #lengthOf({ moves }: Script): number {
    const tick = this.model.clock?.ways.tick
    return sumOf(moves, ({ kind, operand }) => (kind === ActionKind.tick ? Math.ceil(operand / tick!) : 1))
  }

  /** The furthest milestone gets most runs, but never all, because it may be a dead end. */
  #drawStage(): Script | undefined {
    const { length } = this.#stages
    return this.#stages[length > 0 && this.random.draw(0.5) ? this.random.below(length + 1) - 1 : length - 1]
  }

  *#calmDown(): Generator<void, Proposal | undefined> {
    const { world, watch } = this
    const { work } = world
    const isLong = this.#workOfLongCalms <= longCalms.share * work
    const least = isLong
      ? { waits: waitLimits.many, times: severalTimes, work: work + Math.max(longCalms.work, work / 2) }
      : { waits: watch.goals.length > 0 ? waitLimits.few : 0, times: 0, work: Number.POSITIVE_INFINITY }
    const stuck = yield* this.#calmOf(least, this.options.depth)
    if (isLong) this.#workOfLongCalms += world.work - work
    return stuck
  }

  *#calmOf(least: Duration, maxMoves: number | undefined): Generator<void, Proposal | undefined> {
    const { world, watch } = this
    if (watch.judgesDeadlocks) this.#judgeDeadlock()
    const miss = world.isEnded ? undefined : yield* this.#calm.run(least, maxMoves)
    if (watch.judgesDeadlocks && !miss) this.#judgeDeadlock()
    if (!miss) return undefined
    const [moves, calm] = [world.moves.slice(0, miss.stem), world.moves.slice(miss.stem, miss.stem + keptOfCalm)]
    return { setting: world.setting, moves, calm, claim: 'stuck', property: watch.goals[miss.goal].property }
  }

  /** An input that is possible shows that the state is no deadlock, and is taken. */
  #judgeDeadlock(): void {
    const { world, watch, model } = this
    const takesInput = ({ role }: { role: string }, node: number) =>
      model.inputs.some((each, input) => each.role === role && world.give(node, input))
    if (!world.isOver && world.isAtRest && !model.nodes.some(takesInput)) watch.judgeDeadlock()
  }

  #proposalOf(stuck: Proposal | undefined): Proposal | undefined {
    const { setting, moves } = this.world
    const property = this.watch.found
    return property === undefined ? stuck : { setting, moves, claim: 'decides', property }
  }
}
