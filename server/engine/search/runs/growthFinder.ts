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
import { Runs, type Script, stepWork } from './runs.js'
import type { Move } from './world/moves.js'
import type { Onlooker } from './world/world.js'

/** What one run has shown of a value. */
interface Slope {
  /** Its latest record. */
  rise: Rise
  readonly first: number
  /** The number of moves after which it has had each record. */
  readonly marks: number[]
  /** Has each record arrived in a message? */
  isCopy: boolean
}

interface Weather {
  readonly rates?: Partial<Rates>
  readonly starved?: string | undefined
}

interface Peak {
  slope: Slope
  script: Script
  /** The storm in which it has had its latest records. */
  storm: Weather
  /** The runs from near it that have got no higher, and their steps. */
  failures: number
  wasted: number
  /** The most failures after which a run has still got higher. */
  worstStreak: number
  /** The steps that have gone into it, by which the peaks take turns. */
  spent: number
  /** Was it still rising when its run was as long as a run may be? */
  isTop: boolean
  /** Has it had enough records to count as rising? */
  readonly hasRisen: boolean
}

/** In steps of machines. */
const lengths = { fresh: 200, gust: 60, hasty: 150, listed: 2000, most: 150_000 }

/** The first runs begin at the start, as do those that starve a type, and every nth later one until there are enough. */
const freshRuns = { first: 4, types: 12, every: 4, enough: 20 }

/** A value is climbed once it has had so many records. It rises once it has had so many more than there are nodes. */
const records = { toClimb: 3, toRise: 6 }

/** Until a value rises, one that only follows others gets this share of the steps of its source. */
const ofFollowers = 1 / 8

/**
 * A value has a ceiling after so many failures, or so many times its worst streak. A counter that may rise only in a race
 * needs more. Fewer suffice if they were so long.
 */
const ceilings = { failures: 16, ofCounter: 128, streaks: 4, fewer: 5, steps: 20_000 }

/** After so many failures, a climb begins anew, with a type of messages held back. */
const failuresToStarve = 4

/** Rivals outbid each other only while their messages cross. */
const race = {
  order: 'any',
  lateness: 0.5,
  delay: 0.3,
  cuts: 0,
  hurry: 0,
  surprises: 0,
  loss: 0,
  slowTypes: 0,
} as const

/** Initial states that are drawn, if they are too many to list. */
const drawnStarts = 100

export class GrowthFinder implements Onlooker {
  readonly model: Model
  /** Set by {@link seekPile}. */
  pile: Growing | undefined
  readonly #runs: Runs
  readonly #random = new Random(1, 'survey')
  readonly #peaks = new Map<string, Peak>()
  readonly #climbing = this.#climb()
  #slopes = new Map<string, Slope>()
  #growth!: Growth
  /** The message whose delivery is being measured. */
  #message: object | undefined
  #freshRuns = 0
  #weather: Weather = {}
  /** The types of the messages that have arrived, and how many of them a run has starved. */
  readonly #types = new Set<string>()
  #starvedTypes = 0
  /** For each value, the storm that has raised it most often of those that starve a type. */
  readonly #starving = new Map<string, { readonly storm: Weather; readonly records: number }>()

  constructor(protocol: Protocol) {
    this.model = new Model({ ...protocol, properties: {} })
    this.model.starts.sampling = { count: drawnStarts, random: this.#random }
    this.#runs = new Runs(this.model, this.#random)
    this.#runs.world.onlooker = this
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
    const rising = risen.filter((peak) => !isCapped(peak)).map(({ slope }) => slope)
    const ofNodes = rising.filter(({ rise }) => !rise.isInMessage)
    const growing = ofNodes.map(({ rise }) => this.#growth.shown(rise))
    const counted = rising.filter(({ rise }) => rise.unit === 'value' || rise.unit === 'entries')
    const isBounded = protocol.within !== undefined || Object.keys(protocol.timers ?? {}).length > 0
    const isFree = ({ rise }: Slope) => !isBounded && !rise.isInMessage && !mayBeLimited(protocol, rise)
    return {
      values: counted.length === 0 ? 'bounded' : counted.some(isFree) ? 'endless' : 'rising',
      isClimbing: counted.length === 0 && !protocol.growing && this.#open.some(isPromising),
      growing,
      copies: ofNodes.flatMap(({ rise, isCopy }) => (isCopy && rise.unit === 'value' ? rise.of : [])),
      capped: risen.filter(isCapped).flatMap(({ slope }) => (isFollower(slope) ? [] : slope.rise.of)),
      records: counted[0]?.marks.length ?? 0,
      counters: this.#countersAmong(rising),
    }
  }

  /** Goes on for so much work, or until it is done. Yields often. */
  *run(work: number): Generator<void, void> {
    for (const end = this.work + work; this.work < end && !this.isDone; yield) this.#climbing.next()
  }

  /** Lets timers fire far more often than messages arrive, and notes the fullest inbox if they keep filling it. */
  *seekPile(): Generator<void, void> {
    const { world } = this.#runs
    const calm = { hurry: 0.8, surprises: 0, loss: 0, duplication: 0, cuts: 0, lateness: 0, faultAtCut: 0 } as const
    for (let tries = 0; tries < freshRuns.first && !this.pile && !world.network.isSet; tries++) {
      const counts: { readonly inFlight: number; readonly sender: string | undefined }[] = []
      yield* this.#unlessThrown(function* (runs) {
        world.begin(runs.drawSetting())
        const storm = runs.stormOf(lengths.hasty, { ...calm, isInTime: tries % 2 === 0 }, false)
        for (let steps = 0; steps < lengths.hasty && storm.blow(1); steps++, yield) {
          const sender = world.step?.sent.length ? world.moves.at(-1)?.timer : undefined
          counts.push({ inFlight: world.network.count, sender })
        }
      })
      const late = counts.slice(Math.ceil((2 * lengths.hasty) / 3))
      const before = Math.max(...counts.slice(0, -late.length).map(({ inFlight }) => inFlight))
      const senders = late.flatMap(({ sender, inFlight }) => (sender && inFlight > before ? sender : []))
      if (senders.length < 3) continue
      const [[timer]] = [...Map.groupBy(senders, (name) => name).values()].sort(
        (one, other) => other.length - one.length,
      )
      const sizes = world.network.inboxes.map(({ length }) => length)
      const largest = Math.max(...sizes)
      const { role } = this.model.nodes[sizes.indexOf(largest)]
      this.pile = { of: role, site: { role, path: '' }, unit: 'messages', largest, timer }
    }
  }

  /**
   * A model in whose tables the first rises of each value, and some other runs, have left their contexts and timers.
   * Those of the survey's own model have been changed in place.
   */
  tables(): Model {
    const [model, random] = [new Model(this.model.protocol), new Random(1, 'survey')]
    model.starts.sampling = { count: drawnStarts, random }
    const runs = new Runs(model, random)
    runs.world.nodes.mayOwn = false
    const scripts = this.#risen.map(({ script, slope: { marks } }) => {
      return { ...script, moves: script.moves.slice(0, Math.min(lengths.listed, marks[records.toRise])) }
    })
    unlessThrown(() => {
      for (const script of scripts) runToEnd(runs.replay(script))
      for (let count = 0; count < freshRuns.first; count++) {
        runs.world.begin(runs.drawSetting())
        runs.stormOf(lengths.gust).blow(lengths.gust)
      }
    }, ProtocolError)
    return model
  }

  begin(): void {
    this.#slopes = new Map()
    this.#message = undefined
    this.#growth = new Growth(this.model, (rise) => this.#noteRecord(rise))
    for (const node of this.model.nodes.keys()) this.#measure(node)
  }

  after({ kind, node, flight }: Move, step: Step | undefined): void {
    if (flight) this.#types.add(flight.envelope.type)
    if (!step || step.silent || kind === ActionKind.byzantine) return
    this.#message = undefined
    if (isDelivery(kind)) this.#growth.measureMessage(flight!.envelope.sent)
    this.#message = isDelivery(kind) ? flight!.envelope.sent : undefined
    this.#measure(node)
  }

  get #all(): Peak[] {
    return [...this.#peaks.values()].sort((one, other) => other.slope.marks.length - one.slope.marks.length)
  }

  get #risen(): Peak[] {
    return this.#all.filter(({ hasRisen }) => hasRisen)
  }

  /** The open peak that has had the fewest steps. */
  get #neglected(): Peak | undefined {
    const isFocused = this.#risen.length === 0
    const costOf = ({ spent, slope }: Peak) => (isFocused && isFollower(slope) ? spent / ofFollowers : spent)
    const open = this.#open
    return open.reduce((least, each) => (costOf(each) < costOf(least) ? each : least), open[0])
  }

  get #open(): Peak[] {
    const isOpen = (peak: Peak) => peak.slope.marks.length >= records.toClimb && !peak.isTop && !isCapped(peak)
    return [...this.#peaks.values()].filter(isOpen)
  }

  #measure(node: number): void {
    const { world } = this.#runs
    this.#growth.measureLocal(world.localOf(node), world.alarms.times[node])
  }

  #noteRecord(rise: Rise): void {
    const moves = this.#runs.world.moves.length
    const slope = getOrMake(this.#slopes, rise.key, () => ({ rise, first: rise.largest, marks: [], isCopy: true }))
    slope.rise = rise
    slope.marks.push(moves)
    // The entries of a list mostly record a counter, too.
    if (moves > 0 && slope.isCopy)
      slope.isCopy = rise.site.path.includes(eachEntry) || carries(this.#message, rise.largest) || this.#isOfCopy(rise)
  }

  /** Does the role have the same value in another copy? */
  #isOfCopy({ key, site, largest, isInMessage }: Rise): boolean {
    const hasSame = ({ rise, isCopy, marks }: Slope) =>
      isCopy &&
      marks.at(-1)! > 0 &&
      rise.key !== key &&
      rise.unit === 'value' &&
      rise.site.role === site.role &&
      rise.largest === largest
    return !isInMessage && [...this.#slopes.values()].some(hasSame)
  }

  /** Other counters rise along with the first, though perhaps not each time. */
  #countersAmong(rising: readonly Slope[]): Rises['counters'] {
    const keysOf = ({ rise }: Slope) => (rise.unit === 'value' ? keyOf(this.model, rise.site.path) : [])
    const highest = rising.find((slope) => keysOf(slope).length > 0)
    if (!highest) return undefined
    const slopes = this.#all.map(({ slope }) => slope)
    const counting = slopes.filter((slope) => rising.includes(slope) || 2 * slope.marks.length >= highest.marks.length)
    const keys = [...new Set(counting.flatMap(keysOf))].sort()
    return {
      keys,
      hasZero: counting.some((slope) => slope.marks[0] === 0 && slope.first === 0 && keysOf(slope).length > 0),
    }
  }

  *#climb(): Generator<void, void> {
    for (let count = 0; ; count++, yield) {
      const isDue = count % freshRuns.every === 0 && this.#freshRuns < freshRuns.enough
      const isFresh = count < freshRuns.first || isDue || this.#nextStarved !== undefined
      const peak = isFresh ? undefined : this.#neglected
      const { work } = this.#runs.world
      yield* this.#unlessThrown(() => this.#goOnFrom(peak))
      const steps = this.#runs.world.work - work
      if (!peak) this.#freshRuns++
      else Object.assign(peak, { failures: peak.failures + 1, wasted: peak.wasted + steps, spent: peak.spent + steps })
      this.#keepPeaks(peak, steps)
    }
  }

  /** The last record may be a dead end, so the run begins at that or an earlier one. It ends when it has doubled. */
  *#goOnFrom(peak: Peak | undefined): Generator<void, void> {
    const [runs, random] = [this.#runs, this.#random]
    const { world } = runs
    if (!peak) {
      world.begin(runs.drawSetting())
      const starved = this.#nextStarved
      if (starved !== undefined) this.#starvedTypes++
      this.#stormOf(lengths.fresh, { starved }).blow(lengths.fresh)
      return
    }
    const { script, slope } = peak
    let mark = slope.marks.length - 1
    if (peak.failures > 0) mark -= random.below(Math.min(mark + 1, 2 ** Math.ceil(peak.failures / 3)))
    // A run that works off a backlog is a dead end long before its last record, unlike one that holds the replies back.
    const starving = peak.failures === failuresToStarve ? this.#starving.get(slope.rise.key) : undefined
    yield* runs.replay({ ...script, moves: script.moves.slice(0, starving ? 0 : slope.marks[mark]) })
    const gust = Math.max(lengths.gust, Math.ceil((3 * slope.marks.at(-1)!) / slope.marks.length))
    const other = { starved: peak.storm.starved, ...(peak.failures % 4 === 3 && { rates: race }) }
    const storm = this.#stormOf(gust, starving?.storm ?? (peak.failures % 2 === 0 ? peak.storm : other))
    const height = () => this.#slopes.get(slope.rise.key)?.marks.length ?? 0
    for (let before = -1; height() > before && height() < 2 * slope.marks.length + records.toRise; yield) {
      before = height()
      if (world.moves.length > lengths.most || !storm.blow(gust)) return
    }
  }

  #stormOf(length: number, { rates, starved }: Weather): FaultPhase {
    const storm = this.#runs.stormOf(length, rates)
    storm.starved = starved
    this.#weather = { rates: storm.rates, starved }
    return storm
  }

  /** A client finishes once its reply arrives. So for each type of message, one run holds it back, and nodes retry. */
  get #nextStarved(): string | undefined {
    return this.#freshRuns < freshRuns.first
      ? undefined
      : [...this.#types].slice(0, freshRuns.types)[this.#starvedTypes]
  }

  #keepPeaks(climbed: Peak | undefined, steps: number): void {
    const { setting, moves, isOvergrown } = this.#runs.world
    const isLongest = isOvergrown || moves.length > lengths.most
    for (const [key, slope] of this.#slopes) {
      const peak = this.#peaks.get(key)
      const { length } = slope.marks
      if (this.#weather.starved && length > (this.#starving.get(key)?.records ?? records.toRise))
        this.#starving.set(key, { storm: this.#weather, records: length })
      const isTop = isLongest && 3 * slope.marks.at(-1)! > 2 * moves.length
      if (peak && slope.marks.length <= peak.slope.marks.length) {
        peak.isTop ||= isTop
        continue
      }
      const worstStreak = peak ? Math.max(peak.worstStreak, peak.failures - Number(peak === climbed)) : 0
      const spent = (peak?.spent ?? 0) + (peak === climbed ? 0 : steps)
      slope.isCopy &&= peak?.slope.isCopy ?? true
      this.#peaks.set(key, {
        slope,
        script: { setting, moves },
        storm: this.#weather,
        failures: 0,
        wasted: 0,
        worstStreak,
        spent,
        isTop,
        hasRisen: slope.marks.length >= this.model.nodes.length + records.toRise,
      })
    }
  }

  /** The runs may get further than the check needs to. An error ends only one of them. */
  *#unlessThrown(run: (runs: Runs) => Generator<void, void>): Generator<void, void> {
    try {
      yield* run(this.#runs)
    } catch (error) {
      if (!(error instanceof ProtocolError) || !this.#runs.world.setting) throw error
    }
  }
}

const isFollower = ({ isCopy, rise }: Slope): boolean => isCopy || rise.isInMessage

const isPromising = ({ slope, hasRisen }: Peak): boolean =>
  !hasRisen && !isFollower(slope) && slope.rise.unit === 'value' && slope.marks.length > records.toClimb

function isCapped(peak: Peak): boolean {
  const { isTop, failures, wasted, worstStreak } = peak
  const least = wasted >= ceilings.steps ? ceilings.fewer : isPromising(peak) ? ceilings.ofCounter : ceilings.failures
  return !isTop && failures >= Math.max(least, ceilings.streaks * worstStreak)
}
