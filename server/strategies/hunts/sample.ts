/**
 * Gives the faulty version of a protocol the same random runs as the hunt gives its fix, and counts those that violate it.
 * "No violation in 10,000 runs" means little, unless those runs have often met the old bug.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import { sumOf } from '../../common/wire/collections.js'
import type { Hint } from '../../common/wire/hints.js'
import type { CheckReport } from '../../common/wire/report.js'
import { withHints } from '../../common/wire/withHints.js'
import { type Attempt, only, type Proposals } from '../../engine/checker/attempts/attempt.js'
import type { EarlierBugs } from '../../engine/checker/attempts/earlierBugs.js'
import { isHarmless } from '../../engine/checker/attempts/extraSearches.js'
import type { Contender, Known, LastTurns, Stage } from '../../engine/checker/attempts/scheduler/strategy.js'
import { restartFor } from '../../engine/confinement/index.js'
import { assertPrepared } from '../../engine/search/incidents.js'
import { incidentsOf, prepared } from '../../engine/search/index.js'
import { type Proposal, type Runs, stepWork } from '../../engine/search/runs/runs.js'
import { runsWith } from './hunt/randomRuns.js'
import { Leg } from './leg.js'
import { LostWork } from './lostWork.js'
import { sampledIn } from './shared.js'

/**
 * The sample has enough with `many` violations, or with `few` after so many `portions` of work. It gives up after
 * `most`.
 */
const enough = { many: 100, few: 5, portions: 10, most: 500, afterLimit: 50 }

/** Runs that have only seemed to violate a property, after which none of that kind is counted. */
const maxUnconfirmed = 3

interface Tally {
  runs: number
  violating: number
  /** Has the semantics confirmed one of them? */
  isConfirmed: boolean
  unconfirmed: number
}

export class Sample implements Contender {
  readonly turns: Leg[] = []
  readonly verdicts = {}
  readonly #earlier: EarlierBugs
  readonly #faulty: Protocol
  readonly #tallies = new Map<string, Tally>()
  #protocol: Protocol
  /** The runs of each leg. Like those of the hunt, they begin anew with the next seed. */
  readonly #legs: { work: number }[] = []
  #runs: Runs | undefined
  readonly #lostWork: LostWork
  /** The runs of the fix in which {@link LostWork} looks. The hunt's own may be taken by other threads. */
  #runsOfFix: Runs | undefined
  #fixed: Protocol
  /** The first runs that seem to violate properties. */
  readonly #claims: Proposal[] = []
  #hasFailed = false

  constructor(readonly attempt: Attempt) {
    const earlier = (this.#earlier = attempt.earlier!)
    const names = sampledIn(attempt)
    this.#faulty = earlier.versionOf(names[0])!
    const own = names.filter((name) => earlier.versionOf(name) === this.#faulty)
    for (const name of own) this.#tallies.set(name, { runs: 0, violating: 0, isConfirmed: false, unconfirmed: 0 })
    this.#protocol = prepared(only(this.#faulty, own), this.#faulty, incidentsOf(attempt.protocol))
    this.#fixed = prepared(only(attempt.declared, own), attempt.declared, incidentsOf(attempt.protocol))
    this.#lostWork = new LostWork(attempt.declared)
  }

  get ownWork(): number {
    return sumOf(this.#legs, ({ work }) => work)
  }

  get stage(): Stage | undefined {
    return this.#claims.length > 0 ? 'confirming' : undefined
  }

  scopeIn(): readonly string[] {
    const isOver = this.#hasFailed || (this.ownWork >= enough.most * this.attempt.thresholds.portion && !this.stage)
    return isOver ? [] : this.#lostWork.isOpen ? [...this.#tallies.keys()] : this.#uncounted
  }

  /** The properties that need more runs of the faulty version. */
  get #uncounted(): string[] {
    const portions = this.ownWork / this.attempt.thresholds.portion
    const isDone = ({ violating, isConfirmed, unconfirmed }: Tally) =>
      unconfirmed >= maxUnconfirmed ||
      (isConfirmed && violating >= (portions < enough.portions ? enough.many : enough.few))
    return [...this.#tallies].flatMap(([name, tally]) => (isDone(tally) ? [] : name))
  }

  hintsOn(name: string): Hint[] {
    const tally = this.#tallies.get(name)
    const isReal = tally && (tally.isConfirmed || tally.violating + tally.unconfirmed === 0)
    const hasTriedSome = this.ownWork >= enough.portions * this.attempt.thresholds.portion
    if (!isReal || !(hasTriedSome || tally.violating >= enough.few)) return []
    const of = this.#earlier.isNamed && { of: this.#faulty.name }
    const { lost } = this.#lostWork
    return [{ kind: 'sampled', runs: tally.runs, violating: tally.violating, ...of, ...(lost.length > 0 && { lost }) }]
  }

  *takeTurn({ isOpen }: Pick<Known, 'isOpen'>): Proposals<void> {
    if (this.#claims.length > 0) return yield* this.#confirm(this.#claims[0])
    try {
      yield { probe: { bytes: 0, isSpeculative: true, run: () => this.#take(this.#uncounted.filter(isOpen)) } }
    } catch (error) {
      const incidents = restartFor(error, 'incident')?.incidents
      if (!incidents && !isHarmless(error)) throw error
      this.#hasFailed = !incidents
      // These runs need not be finite.
      const preparedFor = (version: Protocol) =>
        prepared(only(version, [...this.#tallies.keys()]), version, [...(incidents ?? []), 'freshIds'])
      this.#protocol = preparedFor(this.#faulty)
      this.#fixed = preparedFor(this.attempt.declared)
      this.#runs = this.#runsOfFix = undefined
    }
  }

  lastTurns({ properties, limits }: CheckReport): LastTurns | undefined {
    if (!limits.some(({ limit }) => limit === 'states' || limit === 'memory')) return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown'
    const share = (this.stage ? enough.most : enough.afterLimit) * this.attempt.thresholds.portion
    return { share, isOpen, hasRun: () => false, isWanted: () => this.scopeIn().some(isOpen) }
  }

  /** Takes its turns before a search that gives it none. @param mayGoOn is there time left? */
  *takeAllTurns(mayGoOn: () => boolean): Proposals<void> {
    const isOwed = () => this.stage || this.ownWork < enough.afterLimit * this.attempt.thresholds.portion
    while (mayGoOn() && isOwed() && this.scopeIn().length > 0) yield* this.takeTurn({ isOpen: () => true })
    for (const leg of this.turns) yield* leg.stop()
  }

  merge(report: CheckReport): CheckReport {
    return withHints(report, (name) => this.hintsOn(name))
  }

  /** Takes runs for a portion of work, or until one has to be confirmed. Yields often. */
  *#take(names: readonly string[]): Generator<void, void> {
    const { thresholds, options } = this.attempt
    if (!this.#runs || this.#legs.at(-1)!.work >= thresholds.leg) {
      this.#runs = runsWith(this.#protocol, (options.seed ?? 1) + this.#legs.length, options)
      this.#legs.push({ work: 0 })
    }
    const [runs, leg] = [this.#runs, this.#legs.at(-1)!]
    runs.watch.ignored = Object.keys(this.#protocol.properties).filter((name) => !names.includes(name))
    for (const end = leg.work + thresholds.portion; leg.work < end && !this.stage; ) {
      const work = names.length > 0 ? yield* this.#count(runs, names) : 0
      const workOfFix = this.#lostWork.isOpen ? yield* this.#seekLostWork() : 0
      if (work + workOfFix === 0) return
      leg.work += work + workOfFix
    }
  }

  /** Takes one run of the faulty version. Yields often. @returns its work */
  *#count(runs: Runs, names: readonly string[]): Generator<void, number> {
    const { work } = runs.world
    const claims = yield* this.#lostWork.inFaulty(runs, runs.nextForAll())
    assertPrepared(runs.model)
    for (const name of names) this.#tallies.get(name)!.runs++
    for (const claim of claims) {
      const tally = this.#tallies.get(claim.property!)
      if (tally) tally.violating++
      if (tally && !tally.isConfirmed) this.#claims.push(yield* runs.shrink(claim))
    }
    return Math.max(1, stepWork * (runs.world.work - work))
  }

  /** Takes one run of the fix. Yields often. @returns its work */
  *#seekLostWork(): Generator<void, number> {
    const { options } = this.attempt
    const runs = (this.#runsOfFix ??= runsWith(this.#fixed, options.seed ?? 1, options))
    const { work } = runs.world
    yield* this.#lostWork.inFixed(runs)
    assertPrepared(runs.model)
    return Math.max(1, stepWork * (runs.world.work - work))
  }

  /** A hunt that begins with the run lets the semantics take it, and writes its trace. */
  *#confirm(claim: Proposal): Proposals<void> {
    const name = claim.property!
    if (this.turns.every(({ hasEnded }) => hasEnded)) {
      const plan = { protocol: this.#protocol, names: [name], suspected: [], seed: 1, countsMishaps: false }
      this.turns.push(new Leg({ ...this.attempt, declared: this.#faulty }, { ...plan, firstRuns: [claim] }, isHarmless))
    }
    const leg = this.turns.at(-1)!
    yield* leg.give()
    if (leg.isConcluding) return
    yield* leg.stop()
    const [tally, trace] = [this.#tallies.get(name)!, leg.report?.properties[name].trace]
    this.#claims.shift()
    if (!trace) Object.assign(tally, { violating: 0, unconfirmed: tally.unconfirmed + 1 })
    tally.isConfirmed = trace !== undefined
    if (trace && this.#earlier.isNamed) this.#earlier.replay(trace)
  }
}
