/**
 * Finds the values that grow without bound. Breadth-first search is rarely deep enough to notice, and most random runs
 * soon stop raising a value, for example once a leader is elected. So this hill-climbs: it keeps each value's **best
 * run**, which set the most records (new maxima), and branches new runs off it. No verdict depends on the result.
 */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { Growing } from '../../../common/report/estimate.js'
import { getOrMake, runToEnd } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { ActionKind, isDelivery, Model, type Step } from '../../semantics/index.js'
import { GrowthDetector, type SizeRecord } from '../growth/growth.js'
import type { GrowthFindings } from '../growth/growthFindings.js'
import { mayBeCappedByCode } from '../growth/limits.js'
import { keyOf } from '../growth/numbersByKey.js'
import { containsNumber, eachEntry } from '../growth/sites.js'
import { Random } from '../random.js'
import type { FaultPhase } from './faultPhase.js'
import type { Rates } from './rates.js'
import { RunGenerator, type RunScript, stepWork } from './runs.js'
import type { RunMove } from './world/moves.js'
import type { RunObserver } from './world/world.js'

/** How one value grew during one run. */
interface ValueTrend {
  /** The value's latest record, that is, its largest size so far in the run. */
  rise: SizeRecord
  readonly first: number
  /** For each new maximum of the value, the length of the run at that point, in moves. */
  readonly recordMoves: number[]
  /** True if every new maximum was merely copied from elsewhere, such as a message. */
  isCopy: boolean
}

interface FaultSettings {
  readonly rates?: Partial<Rates>
  readonly starved?: string | undefined
}

interface BestRun {
  trend: ValueTrend
  script: RunScript
  /** The fault settings under which the value reached its latest maxima. */
  faults: FaultSettings
  /** The number of continuations of this run that reached no new maximum, and their total steps. */
  failures: number
  wastedSteps: number
  /** The longest streak of failed continuations that was still followed by a new maximum. */
  worstStreak: number
  /** The total steps spent on this value. The value with the fewest is explored next. */
  spentSteps: number
  /** True if the value was still rising when its run hit the length limit. */
  roseUntilLimit: boolean
  /** True if the value has reached enough new maxima to count as rising. */
  readonly hasRisen: boolean
}

/** Lengths of the probe's runs and of their batches, in machine steps. */
const runLengths = { fresh: 200, batch: 60, backlogProbe: 150, listed: 2000, most: 150_000 }

/** Runs from scratch: `first` runs, one per withheld message type (up to `types`), then 1 in `every` until `enough`. */
const freshRuns = { first: 4, types: 12, every: 4, enough: 20 }

/** A value is explored further after `toClimb` new maxima, and counts as rising after `toRise` plus one per node. */
const minRecords = { toClimb: 3, toRise: 6 }

/** Until some value rises, a value that only copies other values gets this share of the usual steps. */
const copiedValueStepShare = 1 / 8

/**
 * A value counts as capped after `failures` failed continuations, and `streaks` times its worst streak. A counter that
 * may rise only in a race needs `ofCounter` failures; `fewer` suffice once they have wasted `steps` steps.
 */
const capCriteria = { failures: 16, ofCounter: 128, streaks: 4, fewer: 5, steps: 20_000 }

/** This many runs without a new maximum are enough for the schedule, which can afford to be wrong. */
const runsToLevelOff = 12

/** After this many runs without a new maximum, a value is retried from the start with one message type withheld. */
const failuresToStarve = 4

/** Rates that provoke races, since duelling proposers outbid each other only while their messages cross. */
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

/** Number of initial states to sample, if there are too many to enumerate. */
const sampledInitialStateCount = 100

export class GrowthFinder implements RunObserver {
  readonly model: Model
  /** The inbox that keeps filling up, if {@link findBacklog} has found one. */
  backlog: Growing | undefined
  readonly #runGenerator: RunGenerator
  readonly #random = new Random(1, 'survey')
  readonly #bestRuns = new Map<string, BestRun>()
  readonly #exploration = this.#explore()
  #trends = new Map<string, ValueTrend>()
  #growthDetector!: GrowthDetector
  #deliveredMessage: object | undefined
  #freshRunCount = 0
  /** The number of runs since one has raised a rising value further than before. */
  #runsSinceRise = 0
  #faultSettings: FaultSettings = {}
  /** The message types seen so far. The first `#starvedTypeCount` types have each been withheld in one run. */
  readonly #messageTypes = new Set<string>()
  #starvedTypeCount = 0
  /** For each value, the fault settings that raised the value most often while withholding a message type. */
  readonly #bestStarvingSettings = new Map<string, { readonly faults: FaultSettings; readonly records: number }>()

  constructor(protocol: Protocol) {
    this.model = new Model({ ...protocol, properties: {} })
    this.model.starts.sampling = { count: sampledInitialStateCount, random: this.#random }
    this.#runGenerator = new RunGenerator(this.model, this.#random)
    this.#runGenerator.world.observer = this
    // These runs pursue ever larger values, so their steps rarely recur and caching would not pay.
    this.#runGenerator.world.nodes.usesCache = false
  }

  /** Work so far, in the units of `workOf`. Measuring the values adds half the cost of each step. */
  get work(): number {
    return 1.5 * stepWork * this.#runGenerator.world.work
  }

  /** True once every value has either stopped at a maximum, or kept rising for a run of maximum length. */
  get isDone(): boolean {
    return this.#freshRunCount >= freshRuns.enough && this.#unresolvedBestRuns.length === 0
  }

  get rises(): GrowthFindings {
    const { protocol } = this.model
    // With the `growing` option, a search can terminate although counters rise, so no value is reported.
    const risen = protocol.growing ? [] : this.#risenBestRuns
    const rising = risen.filter((best) => !isCapped(best)).map(({ trend }) => trend)
    const ofNodes = rising.filter(({ rise }) => !rise.isInMessage)
    const growing = ofNodes.map(({ rise }) => this.#growthDetector.shown(rise))
    const counted = rising.filter(({ rise }) => rise.unit === 'value' || rise.unit === 'entries')
    const isBounded = protocol.within !== undefined || Object.keys(protocol.timers ?? {}).length > 0
    const isFree = ({ rise }: ValueTrend) => !isBounded && !rise.isInMessage && !mayBeCappedByCode(protocol, rise)
    const values = counted.length === 0 ? 'bounded' : counted.some(isFree) ? 'endless' : 'rising'
    return {
      values,
      isClimbing: counted.length === 0 && !protocol.growing && this.#unresolvedBestRuns.some(mayBeSlowCounter),
      hasLevelledOff:
        values === 'rising' &&
        this.#runsSinceRise >= runsToLevelOff &&
        !risen.some(({ roseUntilLimit }) => roseUntilLimit),
      growing,
      copies: ofNodes.flatMap(({ rise, isCopy }) => (isCopy && rise.unit === 'value' ? rise.of : [])),
      capped: risen.filter(isCapped).flatMap(({ trend }) => (isCopiedValue(trend) ? [] : trend.rise.of)),
      records: counted[0]?.recordMoves.length ?? 0,
      counters: this.#countersAmong(rising),
    }
  }

  /** Continues the probe for `work` units, or until it is done. Yields often. */
  *run(work: number): Generator<void, void> {
    for (const end = this.work + work; this.work < end && !this.isDone; yield) this.#exploration.next()
  }

  /**
   * Fires timers far more often than it delivers messages, and records the fullest inbox if a backlog builds up. Where
   * messages have deadlines, only an outage lets one build up, so further runs begin with an outage that lasts.
   */
  *findBacklog(): Generator<void, void> {
    const { world } = this.#runGenerator
    const backlogRates = {
      preemption: 0.8,
      spontaneousEvents: 0,
      loss: 0,
      duplication: 0,
      cuts: 0,
      lateness: 0,
      faultAtCut: 0,
      lossAtCut: 0,
    } as const
    const beginnings = [...Array.from({ length: freshRuns.first }, () => () => true), ...this.#outages]
    for (const [tries, begin] of beginnings.entries()) {
      if (this.backlog || world.network.isSet) return
      const counts: { readonly inFlight: number; readonly sender: string | undefined }[] = []
      yield* this.#unlessThrown(function* (runs) {
        world.begin(runs.drawSetting())
        if (!begin()) return
        const faults = runs.createFaultPhase(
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

  /** Each starts an outage if the protocol allows it. A check drops the messages to a node that never restarts. */
  get #outages(): (() => boolean)[] {
    const { world } = this.#runGenerator
    const { nodes, protocol } = this.model
    const crashes = nodes.map((_, node) => () => world.crash(node, () => 0))
    return [...(protocol.faults.crash?.restart === false ? [] : crashes), () => world.partition(1)]
  }

  /**
   * Returns a new model whose tables hold the contexts and timers of each value's first records, and of a few other
   * runs. The probe's own model is unusable for this, because its runs mutate contexts in place.
   */
  tables(): Model {
    const [model, random] = [new Model(this.model.protocol), new Random(1, 'survey')]
    model.starts.sampling = { count: sampledInitialStateCount, random }
    const runs = new RunGenerator(model, random)
    runs.world.nodes.mayOwn = false
    const scripts = this.#risenBestRuns.map(({ script, trend: { recordMoves } }) => {
      return { ...script, moves: script.moves.slice(0, Math.min(runLengths.listed, recordMoves[minRecords.toRise])) }
    })
    unlessThrown(() => {
      for (const script of scripts) runToEnd(runs.replay(script))
      for (let count = 0; count < freshRuns.first; count++) {
        runs.world.begin(runs.drawSetting())
        runs.createFaultPhase(runLengths.batch).run(runLengths.batch)
      }
    }, ProtocolError)
    return model
  }

  begin(): void {
    this.#trends = new Map()
    this.#deliveredMessage = undefined
    this.#growthDetector = new GrowthDetector(this.model, (rise) => this.#noteRecord(rise))
    for (const node of this.model.nodes.keys()) this.#measureNode(node)
  }

  after({ kind, node, flight }: RunMove, step: Step | undefined): void {
    if (flight) this.#messageTypes.add(flight.envelope.type)
    if (!step || step.silent || kind === ActionKind.byzantine) return
    this.#deliveredMessage = undefined
    if (isDelivery(kind)) this.#growthDetector.measureMessage(flight!.envelope.sent)
    this.#deliveredMessage = isDelivery(kind) ? flight!.envelope.sent : undefined
    this.#measureNode(node)
  }

  get #bestRunsByRecordCount(): BestRun[] {
    return [...this.#bestRuns.values()].sort(
      (one, other) => other.trend.recordMoves.length - one.trend.recordMoves.length,
    )
  }

  get #risenBestRuns(): BestRun[] {
    return this.#bestRunsByRecordCount.filter(({ hasRisen }) => hasRisen)
  }

  /** Among the values that may still rise, the best run of the value that has received the fewest steps. */
  get #leastExploredBestRun(): BestRun | undefined {
    const isFocused = this.#risenBestRuns.length === 0
    const costOf = ({ spentSteps, trend }: BestRun) =>
      isFocused && isCopiedValue(trend) ? spentSteps / copiedValueStepShare : spentSteps
    const open = this.#unresolvedBestRuns
    return open.reduce((least, each) => (costOf(each) < costOf(least) ? each : least), open[0])
  }

  get #unresolvedBestRuns(): BestRun[] {
    const isOpen = (best: BestRun) =>
      best.trend.recordMoves.length >= minRecords.toClimb && !best.roseUntilLimit && !isCapped(best)
    return [...this.#bestRuns.values()].filter(isOpen)
  }

  #measureNode(node: number): void {
    const { world } = this.#runGenerator
    this.#growthDetector.measureLocal(world.localOf(node), world.alarms.times[node])
  }

  #noteRecord(rise: SizeRecord): void {
    const moves = this.#runGenerator.world.moves.length
    const trend = getOrMake(this.#trends, rise.key, () => ({
      rise,
      first: rise.largest,
      recordMoves: [],
      isCopy: true,
    }))
    trend.rise = rise
    trend.recordMoves.push(moves)
    // A number in a list entry usually just copies a counter, as the term of a log entry does.
    if (moves > 0 && trend.isCopy)
      trend.isCopy =
        rise.site.path.includes(eachEntry) ||
        containsNumber(this.#deliveredMessage, rise.largest) ||
        this.#matchesCopiedField(rise)
  }

  /** Whether another field of the same role already holds this number, and is itself a copy. */
  #matchesCopiedField({ key, site, largest, isInMessage }: SizeRecord): boolean {
    const hasSame = ({ rise, isCopy, recordMoves }: ValueTrend) =>
      isCopy &&
      recordMoves.at(-1)! > 0 &&
      rise.key !== key &&
      rise.unit === 'value' &&
      rise.site.role === site.role &&
      rise.largest === largest
    return !isInMessage && [...this.#trends.values()].some(hasSame)
  }

  /** The keys of the fastest-rising counter, and of the other counters that rise, or set half as many records. */
  #countersAmong(rising: readonly ValueTrend[]): GrowthFindings['counters'] {
    const keysOf = ({ rise }: ValueTrend) => (rise.unit === 'value' ? keyOf(this.model, rise.site.path) : [])
    const highest = rising.find((trend) => keysOf(trend).length > 0)
    if (!highest) return undefined
    const trends = this.#bestRunsByRecordCount.map(({ trend }) => trend)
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
      const isDue = count % freshRuns.every === 0 && this.#freshRunCount < freshRuns.enough
      const isFresh = count < freshRuns.first || isDue || this.#nextTypeToStarve !== undefined
      const best = isFresh ? undefined : this.#leastExploredBestRun
      const { work } = this.#runGenerator.world
      yield* this.#unlessThrown(() => this.#continueFrom(best))
      const steps = this.#runGenerator.world.work - work
      if (!best) this.#freshRunCount++
      else {
        best.failures++
        best.wastedSteps += steps
        best.spentSteps += steps
      }
      this.#keepBestRuns(best, steps)
    }
  }

  /** Extends a best run until it has twice as many maxima. After failures, it branches earlier to avoid a dead end. */
  *#continueFrom(best: BestRun | undefined): Generator<void, void> {
    const [runs, random] = [this.#runGenerator, this.#random]
    const { world } = runs
    if (!best) {
      world.begin(runs.drawSetting())
      const starved = this.#nextTypeToStarve
      if (starved !== undefined) this.#starvedTypeCount++
      this.#faultPhaseOf(runLengths.fresh, { starved }).run(runLengths.fresh)
      return
    }
    const { script, trend } = best
    let record = trend.recordMoves.length - 1
    if (best.failures > 0) record -= random.below(Math.min(record + 1, 2 ** Math.ceil(best.failures / 3)))
    // A run that drains a backlog is a dead end long before its last record, so start again and starve the replies.
    const starving = best.failures === failuresToStarve ? this.#bestStarvingSettings.get(trend.rise.key) : undefined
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
    const faults = this.#runGenerator.createFaultPhase(length, rates)
    faults.starved = starved
    this.#faultSettings = { rates: faults.rates, starved }
    return faults
  }

  /** The next message type to withhold. Clients stop once a reply arrives, so withholding replies provokes retries. */
  get #nextTypeToStarve(): string | undefined {
    return this.#freshRunCount < freshRuns.first
      ? undefined
      : [...this.#messageTypes].slice(0, freshRuns.types)[this.#starvedTypeCount]
  }

  #keepBestRuns(continued: BestRun | undefined, steps: number): void {
    const { setting, moves, isOvergrown } = this.#runGenerator.world
    const isLongest = isOvergrown || moves.length > runLengths.most
    this.#runsSinceRise++
    for (const [key, trend] of this.#trends) {
      const best = this.#bestRuns.get(key)
      const { length } = trend.recordMoves
      if (this.#faultSettings.starved && length > (this.#bestStarvingSettings.get(key)?.records ?? minRecords.toRise))
        this.#bestStarvingSettings.set(key, { faults: this.#faultSettings, records: length })
      const isTop = isLongest && 3 * trend.recordMoves.at(-1)! > 2 * moves.length
      if (best && trend.recordMoves.length <= best.trend.recordMoves.length) {
        best.roseUntilLimit ||= isTop
        continue
      }
      const worstStreak = best ? Math.max(best.worstStreak, best.failures - Number(best === continued)) : 0
      const spent = (best?.spentSteps ?? 0) + (best === continued ? 0 : steps)
      trend.isCopy &&= best?.trend.isCopy ?? true
      const hasRisen = length >= this.model.nodes.length + minRecords.toRise
      if (hasRisen) this.#runsSinceRise = 0
      this.#bestRuns.set(key, {
        trend,
        script: { setting, moves },
        faults: this.#faultSettings,
        failures: 0,
        wastedSteps: 0,
        worstStreak,
        spentSteps: spent,
        roseUntilLimit: isTop,
        hasRisen,
      })
    }
  }

  /** Calls `run` and ignores errors in user code, because the probe may reach states that the check never needs. */
  *#unlessThrown(run: (runs: RunGenerator) => Generator<void, void>): Generator<void, void> {
    try {
      yield* run(this.#runGenerator)
    } catch (error) {
      if (!(error instanceof ProtocolError) || !this.#runGenerator.world.setting) throw error
    }
  }
}

const isCopiedValue = ({ isCopy, rise }: ValueTrend): boolean => isCopy || rise.isInMessage

const mayBeSlowCounter = ({ trend, hasRisen }: BestRun): boolean =>
  !hasRisen && !isCopiedValue(trend) && trend.rise.unit === 'value' && trend.recordMoves.length > minRecords.toClimb

function isCapped(best: BestRun): boolean {
  const { roseUntilLimit, failures, wastedSteps, worstStreak } = best
  const least =
    wastedSteps >= capCriteria.steps
      ? capCriteria.fewer
      : mayBeSlowCounter(best)
        ? capCriteria.ofCounter
        : capCriteria.failures
  return !roseUntilLimit && failures >= Math.max(least, capCriteria.streaks * worstStreak)
}
