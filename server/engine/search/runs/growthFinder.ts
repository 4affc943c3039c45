/**
 * Finds out what grows. A breadth-first search is seldom deep enough to notice, and most random runs soon stop raising
 * a value, for example because a leader is elected. So each value has a **peak**, the run in which it has risen most
 * often, and further runs go on from near there. All of this is a guess, on which no verdict rests.
 */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { Growing } from '../../../common/report/estimate.js'
import { getOrMake, runToEnd } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { ActionKind, isDelivery, Model, type Step } from '../../semantics/index.js'
import { Growth, type Rise } from '../growth/growth.js'
import { mayBeLimited } from '../growth/limits.js'
import { keyOf } from '../growth/numbersByKey.js'
import type { Rises } from '../growth/rises.js'
import { carries, eachEntry } from '../growth/sites.js'
import { Random } from '../random.js'
import type { FaultPhase } from './faultPhase.js'
import type { Rates } from './rates.js'
import { RunGenerator, type RunScript, stepWork } from './runs.js'
import type { RunMove } from './world/moves.js'
import type { RunObserver } from './world/world.js'

/** What one run has shown of a value. */
interface ValueTrend {
  /** Its latest record. */
  rise: Rise
  readonly first: number
  /** The number of moves after which it has had each record. */
  readonly recordMoves: number[]
  /** Has each record arrived in a message? */
  isCopy: boolean
}

interface FaultSettings {
  readonly rates?: Partial<Rates>
  readonly starved?: string | undefined
}

interface BestRun {
  trend: ValueTrend
  script: RunScript
  /** The storm in which it has had its latest records. */
  faults: FaultSettings
  /** The runs from near it that have got no higher, and their steps. */
  failures: number
  wasted: number
  /** The most failures after which a run has still got higher. */
  worstStreak: number
  /** The steps that have gone into it, by which the peaks take turns. */
  spent: number
  /** Was it still rising when its run was as long as a run may be? */
  roseUntilLimit: boolean
  /** Has it had enough records to count as rising? */
  readonly hasRisen: boolean
}

/** In steps of machines. */
const runLengths = { fresh: 200, batch: 60, backlogProbe: 150, listed: 2000, most: 150_000 }

/** The first runs begin at the start, as do those that starve a type, and every nth later one until there are enough. */
const freshRuns = { first: 4, types: 12, every: 4, enough: 20 }

/** A value is climbed once it has had so many records. It rises once it has had so many more than there are nodes. */
const minRecords = { toClimb: 3, toRise: 6 }

/** Until a value rises, one that only follows others gets this share of the steps of its source. */
const followerShare = 1 / 8

/**
 * A value has a ceiling after so many failures, or so many times its worst streak. A counter that may rise only in a race
 * needs more. Fewer suffice if they were so long.
 */
const capCriteria = { failures: 16, ofCounter: 128, streaks: 4, fewer: 5, steps: 20_000 }

/** After so many failures, a climb begins anew, with a type of messages held back. */
const failuresToStarve = 4

/** Rivals outbid each other only while their messages cross. */
const raceRates = {
  order: 'any',
  lateness: 0.5,
  delay: 0.3,
  cuts: 0,
  preemption: 0,
  spontaneousEvents: 0,
  loss: 0,
  slowTypes: 0,
} as const

/** Initial states that are drawn, if they are too many to list. */
const drawnStarts = 100

export class GrowthFinder implements RunObserver {
  readonly model: Model
  /** Set by {@link findBacklog}. */
  backlog: Growing | undefined
  readonly #runs: RunGenerator
  readonly #random = new Random(1, 'survey')
  readonly #bestRuns = new Map<string, BestRun>()
  readonly #exploration = this.#explore()
  #trends = new Map<string, ValueTrend>()
  #growth!: Growth
  /** The message whose delivery is being measured. */
  #message: object | undefined
  #freshRuns = 0
  #faultSettings: FaultSettings = {}
  /** The types of the messages that have arrived, and how many of them a run has starved. */
  readonly #types = new Set<string>()
  #starvedTypes = 0
  /** For each value, the storm that has raised it most often of those that starve a type. */
  readonly #starving = new Map<string, { readonly faults: FaultSettings; readonly records: number }>()

  constructor(protocol: Protocol) {
    this.model = new Model({ ...protocol, properties: {} })
    this.model.starts.sampling = { count: drawnStarts, random: this.#random }
    this.#runs = new RunGenerator(this.model, this.#random)
    this.#runs.world.observer = this
    // These runs seek the values that keep rising, so their steps seldom recur.
    this.#runs.world.nodes.usesCache = false
  }

  /** See `workOf`. Measuring costs half as much as a step. */
  get work(): number {
    return 1.5 * stepWork * this.#runs.world.work
  }

  /** Has each value met a ceiling, or risen for as long as a run may be? */
  get isDone(): boolean {
    return this.#freshRuns >= freshRuns.enough && this.#open.length === 0
  }

  get rises(): Rises {
    const { protocol } = this.model
    // With `growing`, a search may end although numbers rise.
    const risen = protocol.growing ? [] : this.#risen
    const rising = risen.filter((best) => !isCapped(best)).map(({ trend }) => trend)
    const ofNodes = rising.filter(({ rise }) => !rise.isInMessage)
    const growing = ofNodes.map(({ rise }) => this.#growth.shown(rise))
    const counted = rising.filter(({ rise }) => rise.unit === 'value' || rise.unit === 'entries')
    const isBounded = protocol.within !== undefined || Object.keys(protocol.timers ?? {}).length > 0
    const isFree = ({ rise }: ValueTrend) => !isBounded && !rise.isInMessage && !mayBeLimited(protocol, rise)
    return {
      values: counted.length === 0 ? 'bounded' : counted.some(isFree) ? 'endless' : 'rising',
      isClimbing: counted.length === 0 && !protocol.growing && this.#open.some(isPromising),
      growing,
      copies: ofNodes.flatMap(({ rise, isCopy }) => (isCopy && rise.unit === 'value' ? rise.of : [])),
      capped: risen.filter(isCapped).flatMap(({ trend }) => (isFollower(trend) ? [] : trend.rise.of)),
      records: counted[0]?.recordMoves.length ?? 0,
      counters: this.#countersAmong(rising),
    }
  }

  /** Goes on for so much work, or until it is done. Yields often. */
  *run(work: number): Generator<void, void> {
    for (const end = this.work + work; this.work < end && !this.isDone; yield) this.#exploration.next()
  }

  /** Lets timers fire far more often than messages arrive, and notes the fullest inbox if they keep filling it. */
  *findBacklog(): Generator<void, void> {
    const { world } = this.#runs
    const backlogRates = {
      preemption: 0.8,
      spontaneousEvents: 0,
      loss: 0,
      duplication: 0,
      cuts: 0,
      lateness: 0,
      faultAtCut: 0,
    } as const
    for (let tries = 0; tries < freshRuns.first && !this.backlog && !world.network.isSet; tries++) {
      const counts: { readonly inFlight: number; readonly sender: string | undefined }[] = []
      yield* this.#unlessThrown(function* (runs) {
        world.begin(runs.drawSetting())
        const faults = runs.faultPhaseOf(
          runLengths.backlogProbe,
          { ...backlogRates, timersInOrder: tries % 2 === 0 },
          false,
        )
        for (let steps = 0; steps < runLengths.backlogProbe && faults.run(1); steps++, yield) {
          const sender = world.step?.sent.length ? world.moves.at(-1)?.timer : undefined
          counts.push({ inFlight: world.network.count, sender })
        }
      })
      const late = counts.slice(Math.ceil((2 * runLengths.backlogProbe) / 3))
      const before = Math.max(...counts.slice(0, -late.length).map(({ inFlight }) => inFlight))
      const senders = late.flatMap(({ sender, inFlight }) => (sender && inFlight > before ? sender : []))
      if (senders.length < 3) continue
      const [[timer]] = [...Map.groupBy(senders, (name) => name).values()].sort(
        (one, other) => other.length - one.length,
      )
      const sizes = world.network.inboxes.map(({ length }) => length)
      const largest = Math.max(...sizes)
      const { role } = this.model.nodes[sizes.indexOf(largest)]
      this.backlog = { of: role, site: { role, path: '' }, unit: 'messages', largest, timer }
    }
  }

  /**
   * A model in whose tables the first rises of each value, and some other runs, have left their contexts and timers.
   * Those of the survey's own model have been changed in place.
   */
  tables(): Model {
    const [model, random] = [new Model(this.model.protocol), new Random(1, 'survey')]
    model.starts.sampling = { count: drawnStarts, random }
    const runs = new RunGenerator(model, random)
    runs.world.nodes.mayOwn = false
    const scripts = this.#risen.map(({ script, trend: { recordMoves } }) => {
      return { ...script, moves: script.moves.slice(0, Math.min(runLengths.listed, recordMoves[minRecords.toRise])) }
    })
    unlessThrown(() => {
      for (const script of scripts) runToEnd(runs.replay(script))
      for (let count = 0; count < freshRuns.first; count++) {
        runs.world.begin(runs.drawSetting())
        runs.faultPhaseOf(runLengths.batch).run(runLengths.batch)
      }
    }, ProtocolError)
    return model
  }

  begin(): void {
    this.#trends = new Map()
    this.#message = undefined
    this.#growth = new Growth(this.model, (rise) => this.#noteRecord(rise))
    for (const node of this.model.nodes.keys()) this.#measure(node)
  }

  after({ kind, node, flight }: RunMove, step: Step | undefined): void {
    if (flight) this.#types.add(flight.envelope.type)
    if (!step || step.silent || kind === ActionKind.byzantine) return
    this.#message = undefined
    if (isDelivery(kind)) this.#growth.measureMessage(flight!.envelope.sent)
    this.#message = isDelivery(kind) ? flight!.envelope.sent : undefined
    this.#measure(node)
  }

  get #all(): BestRun[] {
    return [...this.#bestRuns.values()].sort(
      (one, other) => other.trend.recordMoves.length - one.trend.recordMoves.length,
    )
  }

  get #risen(): BestRun[] {
    return this.#all.filter(({ hasRisen }) => hasRisen)
  }

  /** The open peak that has had the fewest steps. */
  get #leastExplored(): BestRun | undefined {
    const isFocused = this.#risen.length === 0
    const costOf = ({ spent, trend }: BestRun) => (isFocused && isFollower(trend) ? spent / followerShare : spent)
    const open = this.#open
    return open.reduce((least, each) => (costOf(each) < costOf(least) ? each : least), open[0])
  }

  get #open(): BestRun[] {
    const isOpen = (best: BestRun) =>
      best.trend.recordMoves.length >= minRecords.toClimb && !best.roseUntilLimit && !isCapped(best)
    return [...this.#bestRuns.values()].filter(isOpen)
  }

  #measure(node: number): void {
    const { world } = this.#runs
    this.#growth.measureLocal(world.localOf(node), world.alarms.times[node])
  }

  #noteRecord(rise: Rise): void {
    const moves = this.#runs.world.moves.length
    const trend = getOrMake(this.#trends, rise.key, () => ({
      rise,
      first: rise.largest,
      recordMoves: [],
      isCopy: true,
    }))
    trend.rise = rise
    trend.recordMoves.push(moves)
    // The entries of a list mostly record a counter, too.
    if (moves > 0 && trend.isCopy)
      trend.isCopy = rise.site.path.includes(eachEntry) || carries(this.#message, rise.largest) || this.#isOfCopy(rise)
  }

  /** Does the role have the same value in another copy? */
  #isOfCopy({ key, site, largest, isInMessage }: Rise): boolean {
    const hasSame = ({ rise, isCopy, recordMoves }: ValueTrend) =>
      isCopy &&
      recordMoves.at(-1)! > 0 &&
      rise.key !== key &&
      rise.unit === 'value' &&
      rise.site.role === site.role &&
      rise.largest === largest
    return !isInMessage && [...this.#trends.values()].some(hasSame)
  }

  /** Other counters rise along with the first, though perhaps not each time. */
  #countersAmong(rising: readonly ValueTrend[]): Rises['counters'] {
    const keysOf = ({ rise }: ValueTrend) => (rise.unit === 'value' ? keyOf(this.model, rise.site.path) : [])
    const highest = rising.find((trend) => keysOf(trend).length > 0)
    if (!highest) return undefined
    const trends = this.#all.map(({ trend }) => trend)
    const counting = trends.filter(
      (trend) => rising.includes(trend) || 2 * trend.recordMoves.length >= highest.recordMoves.length,
    )
    const keys = [...new Set(counting.flatMap(keysOf))].sort()
    return {
      keys,
      hasZero: counting.some((trend) => trend.recordMoves[0] === 0 && trend.first === 0 && keysOf(trend).length > 0),
    }
  }

  *#explore(): Generator<void, void> {
    for (let count = 0; ; count++, yield) {
      const isDue = count % freshRuns.every === 0 && this.#freshRuns < freshRuns.enough
      const isFresh = count < freshRuns.first || isDue || this.#nextStarved !== undefined
      const best = isFresh ? undefined : this.#leastExplored
      const { work } = this.#runs.world
      yield* this.#unlessThrown(() => this.#continueFrom(best))
      const steps = this.#runs.world.work - work
      if (!best) this.#freshRuns++
      else Object.assign(best, { failures: best.failures + 1, wasted: best.wasted + steps, spent: best.spent + steps })
      this.#keepBestRuns(best, steps)
    }
  }

  /** The last record may be a dead end, so the run begins at that or an earlier one. It ends when it has doubled. */
  *#continueFrom(best: BestRun | undefined): Generator<void, void> {
    const [runs, random] = [this.#runs, this.#random]
    const { world } = runs
    if (!best) {
      world.begin(runs.drawSetting())
      const starved = this.#nextStarved
      if (starved !== undefined) this.#starvedTypes++
      this.#faultPhaseOf(runLengths.fresh, { starved }).run(runLengths.fresh)
      return
    }
    const { script, trend } = best
    let record = trend.recordMoves.length - 1
    if (best.failures > 0) record -= random.below(Math.min(record + 1, 2 ** Math.ceil(best.failures / 3)))
    // A run that works off a backlog is a dead end long before its last record, unlike one that holds the replies back.
    const starving = best.failures === failuresToStarve ? this.#starving.get(trend.rise.key) : undefined
    yield* runs.replay({ ...script, moves: script.moves.slice(0, starving ? 0 : trend.recordMoves[record]) })
    const batch = Math.max(runLengths.batch, Math.ceil((3 * trend.recordMoves.at(-1)!) / trend.recordMoves.length))
    const other = { starved: best.faults.starved, ...(best.failures % 4 === 3 && { rates: raceRates }) }
    const faults = this.#faultPhaseOf(batch, starving?.faults ?? (best.failures % 2 === 0 ? best.faults : other))
    const height = () => this.#trends.get(trend.rise.key)?.recordMoves.length ?? 0
    for (let before = -1; height() > before && height() < 2 * trend.recordMoves.length + minRecords.toRise; yield) {
      before = height()
      if (world.moves.length > runLengths.most || !faults.run(batch)) return
    }
  }

  #faultPhaseOf(length: number, { rates, starved }: FaultSettings): FaultPhase {
    const faults = this.#runs.faultPhaseOf(length, rates)
    faults.starved = starved
    this.#faultSettings = { rates: faults.rates, starved }
    return faults
  }

  /** A client finishes once its reply arrives. So for each type of message, one run holds it back, and nodes retry. */
  get #nextStarved(): string | undefined {
    return this.#freshRuns < freshRuns.first
      ? undefined
      : [...this.#types].slice(0, freshRuns.types)[this.#starvedTypes]
  }

  #keepBestRuns(continued: BestRun | undefined, steps: number): void {
    const { setting, moves, isOvergrown } = this.#runs.world
    const isLongest = isOvergrown || moves.length > runLengths.most
    for (const [key, trend] of this.#trends) {
      const best = this.#bestRuns.get(key)
      const { length } = trend.recordMoves
      if (this.#faultSettings.starved && length > (this.#starving.get(key)?.records ?? minRecords.toRise))
        this.#starving.set(key, { faults: this.#faultSettings, records: length })
      const isTop = isLongest && 3 * trend.recordMoves.at(-1)! > 2 * moves.length
      if (best && trend.recordMoves.length <= best.trend.recordMoves.length) {
        best.roseUntilLimit ||= isTop
        continue
      }
      const worstStreak = best ? Math.max(best.worstStreak, best.failures - Number(best === continued)) : 0
      const spent = (best?.spent ?? 0) + (best === continued ? 0 : steps)
      trend.isCopy &&= best?.trend.isCopy ?? true
      this.#bestRuns.set(key, {
        trend,
        script: { setting, moves },
        faults: this.#faultSettings,
        failures: 0,
        wasted: 0,
        worstStreak,
        spent,
        roseUntilLimit: isTop,
        hasRisen: trend.recordMoves.length >= this.model.nodes.length + minRecords.toRise,
      })
    }
  }

  /** The runs may get further than the check needs to. An error ends only one of them. */
  *#unlessThrown(run: (runs: RunGenerator) => Generator<void, void>): Generator<void, void> {
    try {
      yield* run(this.#runs)
    } catch (error) {
      if (!(error instanceof ProtocolError) || !this.#runs.world.setting) throw error
    }
  }
}

const isFollower = ({ isCopy, rise }: ValueTrend): boolean => isCopy || rise.isInMessage

const isPromising = ({ trend, hasRisen }: BestRun): boolean =>
  !hasRisen && !isFollower(trend) && trend.rise.unit === 'value' && trend.recordMoves.length > minRecords.toClimb

function isCapped(best: BestRun): boolean {
  const { roseUntilLimit, failures, wasted, worstStreak } = best
  const least =
    wasted >= capCriteria.steps ? capCriteria.fewer : isPromising(best) ? capCriteria.ofCounter : capCriteria.failures
  return !roseUntilLimit && failures >= Math.max(least, capCriteria.streaks * worstStreak)
}
