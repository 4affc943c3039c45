/**
 * Owns the open properties of an attempt, and shares out the work among its search and the strategies. Work is counted
 * and not timed, so the speed of the computer decides no verdict, unless `seconds` ends a turn.
 */

import { getOrMake, sumOf } from '../../../../common/wire/collections.js'
import { type Established, joinEstablished } from '../../../../common/wire/established.js'
import type { Growing } from '../../../../common/wire/estimate.js'
import { traitsOf } from '../../../../common/wire/propertyKinds.js'
import type { CheckReport, PropertyReport } from '../../../../common/wire/report.js'
import { awaitedNames, isImplied } from '../../../properties/index.js'
import type { Search, SearchOptions } from '../../../search/index.js'
import { searchedSteps } from '../../sentences.js'
import { withSuspicions } from '../../stalls.js'
import type { Attempt, FollowUp, Proposals, Scheduling } from '../attempt.js'
import { areRunsFinal, isAbsenceFinal } from '../finality.js'
import { isUnknownIn } from '../merge.js'
import { AfterViolation, endedAfterViolation } from './afterViolation.js'
import { GrowthWatch } from './growthWatch.js'
import { isFound, nearsEnd, Standing } from './standing.js'
import { type Contender, type Field, type Known, type Strategy, shareOf } from './strategy.js'
import { pauseFactor } from './turns.js'

/** The factor by which a search grows between two pauses, as long as no strategy has begun. */
const idleFactor = 2

/** The time of a successor in the core, and of a unit of a strategy's work, if that of a search for bugs is 1. */
const unitCost = { core: 1 / 10, strategy: 1 / 4 }

/** A search that seems to near its end is believed until the work has grown by this factor. */
const endFactor = 8

/** Portions of work up to which a search goes on, in order to overturn a guess. */
const doubtPortions = 500

/** Portions of work that a strategy searches before the searches for bugs keep up with it. */
const alonePortions = 5

interface Entry {
  readonly strategy: Strategy
  readonly contender: Contender
  /** Work of the search at the strategy's first turn. */
  begunAt?: number
}

export class Scheduler implements Scheduling {
  isLeftToOthers = false
  afterTurn: Scheduling['afterTurn']
  /** Was some strategy getting somewhere at the last pause? */
  hasLeader = false
  /** Has it ended an endless search after an unexpected violation? */
  hasGivenUp = false
  /** The verdicts of strategies that no later rule can take back, as long as {@link areRunsFinal}. */
  readonly finalVerdicts: Record<string, PropertyReport> = {}
  readonly #afterViolation: AfterViolation | undefined
  readonly #growth: GrowthWatch
  readonly #enlisted: Strategy[] = []
  /** In the order of their turns. Empty until the strategies are needed. */
  readonly #entries: Entry[] = []
  /** By the options of the search: a retry with other reductions counts anew. */
  readonly #nextPause = new Map<SearchOptions, number>()
  #standing: Standing | undefined
  /** The effort at which a search first seemed to near its end. */
  readonly #nearSince = new WeakMap<Search, number>()
  /** The strategy that has left the search nothing to decide. */
  #decider: Entry | undefined
  /** Do messages pile up for ever, with no strategy left that could finish? */
  #pilesUpInVain = false

  /** @param isMain is the attempt's report that of the check? */
  constructor(
    readonly strategies: Readonly<Record<string, Strategy>>,
    readonly attempt: Attempt,
    readonly secondsLeft: () => number | undefined,
    readonly isOverdue: () => boolean,
    isMain: boolean,
  ) {
    this.#afterViolation = isMain ? new AfterViolation(attempt) : undefined
    this.#growth = new GrowthWatch(attempt, () => this.#entries.map(({ contender }) => contender))
  }

  get mayGiveUp(): boolean {
    return this.#afterViolation?.isPending === true
  }

  /** The work of all strategies. */
  get work(): number {
    return sumOf(this.#entries, workOf)
  }

  get growing(): Growing | undefined {
    return this.#growth.growing
  }

  get capped(): readonly string[] | undefined {
    return this.#growth.capped
  }

  /** What is known about the properties that are open at present. */
  get established(): Established | undefined {
    return this.#standing && this.establishedFor(this.#awaited.filter(this.#knownIn(this.#standing.search).isOpen))
  }

  get seemsEndless(): boolean {
    return this.#growth.outgrows(this.#standing?.search.levelEnds.length ?? 0)
  }

  /** What the searches for bugs have covered so far. @param open names of the properties that are not decided */
  establishedFor(open: readonly string[]): Established | undefined {
    const all = this.#entries.flatMap(({ contender }) => contender.established ?? [])
    return joinEstablished(all, open)
  }

  /** Comes after all rules, which may still decide properties. */
  amend(searched: CheckReport): CheckReport {
    const report = this.hasGivenUp ? endedAfterViolation(searched) : searched
    const { properties } = report
    const established = this.establishedFor(
      Object.keys(properties).filter((name) => properties[name].verdict === 'unknown'),
    )
    const notes = this.#entries.flatMap(({ contender }) => contender.notes ?? [])
    const suspicions = this.#entries.flatMap(({ contender }) => contender.suspicions ?? [])
    // If the check has begun again, the report has what the later searches have established.
    return withSuspicions(
      established ? { established: notes.length > 0 ? { ...established, notes } : established, ...report } : report,
      suspicions,
    )
  }

  enlist(name: string): FollowUp | undefined {
    const strategy = this.strategies[name]
    if (this.attempt.thresholds.idle.includes(name) || strategy.isRuledOut(this.attempt)) return undefined
    this.#enlisted.push(strategy)
    const turns = () => this.#entryOf(strategy)?.contender.turns ?? []
    return {
      *onError(error) {
        for (const each of turns()) yield* each.stop()
        throw error
      },
      onReport: (report) => this.#conclude(strategy, report),
    }
  }

  pauseAbove(searched: Attempt): number {
    return this.#nextPause.get(searched.options) ?? this.#nextStart(searched, 0)
  }

  /** @returns `true` if the search need not go on */
  *onPause(search: Search, searched: Attempt): Proposals<boolean> {
    const progress = search.schedule.work ?? search.states.size
    if (progress <= this.pauseAbove(searched)) return false
    if (this.#entries.length === 0) yield { load: () => this.#beginAll() }
    const standing = this.#stand(search, searched)
    const known = this.#knownIn(search)
    let leader: Strategy | undefined
    const started = this.#entries.filter(({ strategy }) => progress > strategy.from(searched))
    const fieldOf = (entry: Entry) => this.#fieldOf(entry, standing, known, leader)
    const isWanted = ({ contender }: Entry) =>
      contender.scopeIn(standing).some((name) => this.#awaited.includes(name) && known.isOpen(name))
    const isDue = (entry: Entry) => isWanted(entry) && workOf(entry) < shareOf(entry.strategy, standing, fieldOf(entry))
    const comesFirst = (entry: Entry) => entry.strategy.prospect(standing, fieldOf(entry)) === 'first' && isDue(entry)
    const { turns } = this.attempt
    if (turns && search.schedule.work === undefined)
      turns.isHopeless = () => standing.pilesUpForEver && !this.#entries.some(canFinish)
    const canFinish = (entry: Entry) => isWanted(entry) && hasHope(entry, standing, fieldOf(entry))
    if (started.some(seeksBugs)) yield* this.#growth.update(standing)
    this.#pilesUpInVain = standing.pilesUpForEver && !this.#entries.some(canFinish)
    for (const entry of started) {
      // The searches for bugs keep up with each strategy, however long its turns last.
      const taking = [...new Set([entry, ...started.filter(seeksBugs)])]
      // A strategy that decides at once has the shorter counterexample.
      const isAtStart = () => !seeksBugs(entry) && searchWorkOf(entry) < alonePortions * searched.thresholds.portion
      // Half of the time stays for the search and the other strategies.
      const reservedSeconds = (this.secondsLeft() ?? 0) / 2
      while (this.#mayGoOn(reservedSeconds) && isDue(entry)) {
        for (const each of taking) {
          if (each !== entry && (isAtStart() || !isDue(each))) continue
          if (seeksBugs(each) && taking.some((other) => other !== each && comesFirst(other))) continue
          each.begunAt ??= standing.work
          yield* each.contender.takeTurn({
            ...known,
            isEndless: this.#isEndless(standing),
            rising: this.#growth.rising,
          })
          if (this.afterTurn) yield* this.afterTurn(search)
          if (seeksBugs(each)) yield* this.#growth.update(standing)
          this.#noteFinalVerdicts(each, standing)
        }
        if (yield* this.#givesUp(standing, known, canFinish)) return true
      }
      this.#decider = taking.find((each) => this.#replacesSearch(each, standing, known))
      if (this.#decider) return true
      const { strategy, begunAt } = entry
      if (begunAt !== undefined && isWanted(entry) && strategy.leads?.(standing, fieldOf(entry))) leader ??= strategy
    }
    if (yield* this.#givesUp(standing, known, canFinish)) return true
    this.hasLeader = leader !== undefined
    this.isLeftToOthers = this.#valuesRise || leader?.leadsAlone || !this.#awaited.some(known.isOpen)
    const factor = this.#entries.some(({ begunAt }) => begunAt !== undefined) ? pauseFactor : idleFactor
    const next = search.schedule.work ? progress + searched.thresholds.portion : progress * factor
    this.#nextPause.set(searched.options, Math.min(next, this.#nextStart(searched, progress)))
    return false
  }

  async #beginAll(): Promise<void> {
    for (const strategy of Object.values(this.strategies).filter((each) => this.#enlisted.includes(each)))
      this.#entries.push({ strategy, contender: await strategy.begin(this.attempt) })
  }

  #entryOf(strategy: Strategy): Entry | undefined {
    return this.#entries.find((entry) => entry.strategy === strategy)
  }

  *#conclude(strategy: Strategy, report: CheckReport): Proposals {
    if (this.#entries.length === 0 && leavesWork(report, this.attempt)) yield { load: () => this.#beginAll() }
    const entry = this.#entryOf(strategy)
    if (!entry) return report
    const { contender } = entry
    const last = this.hasGivenUp ? undefined : contender.lastTurns?.(report)
    while (last && this.#mayGoOn(0) && workOf(entry) < last.share && last.isWanted()) yield* contender.takeTurn(last)
    for (const each of contender.turns) yield* each.stop()
    return contender.merge(report, this.#decider === entry)
  }

  /** The properties that the search has to decide. */
  get #awaited(): string[] {
    const { protocol, options } = this.attempt
    return awaitedNames(protocol).filter((name) => !options.task?.abandoned?.has(name))
  }

  get #valuesRise(): boolean {
    return this.#entries.some(({ contender }) => contender.valuesRise)
  }

  #noteFinalVerdicts(entry: Entry, standing: Standing): void {
    if (!this.#afterViolation) return
    for (const [name, found] of Object.entries(verdictsOf(entry)))
      if (!this.finalVerdicts[name] && isFinal(found, entry, standing)) this.finalVerdicts[name] = found
  }

  /** Ends an endless search soon after an unexpected violation, if no strategy can finish. */
  *#givesUp(standing: Standing, known: Known, canFinish: (entry: Entry) => boolean): Proposals<boolean> {
    const { search, attempt } = standing
    const { properties } = attempt.protocol
    const isViolated = (name: string) =>
      !traitsOf(properties[name].kind).isGoal && (isFound(search, name) || this.finalVerdicts[name]?.trace)
    const open = () => this.#awaited.filter(known.isOpen)
    const work = effortOf(standing, []) + this.work
    if (!this.#afterViolation?.isDue(Object.keys(properties).filter(isViolated), open(), work)) return false
    const hopeful = this.#entries.filter(canFinish)
    if (!areRunsFinal(attempt, search) || hopeful.some(({ strategy }) => strategy.handlesRise)) return false
    const isHopeless = hopeful.length === 0 && standing.pilesUpForEver
    if (!isHopeless && !(yield* this.#growth.hasEndlessValue(search))) return false
    // The searches for bugs may not have had a turn yet.
    const openCount = open().length
    for (const entry of this.#entries.filter((each) => seeksBugs(each) || hopeful.includes(each))) {
      const share = workOf(entry) + attempt.thresholds.afterViolation
      while (this.#mayGoOn(0) && workOf(entry) < share && entry.contender.scopeIn(standing).some(known.isOpen)) {
        entry.begunAt ??= standing.work
        yield* entry.contender.takeTurn(known)
        this.#noteFinalVerdicts(entry, standing)
      }
    }
    this.hasGivenUp = this.#mayGoOn(0) && open().length === openCount
    return this.hasGivenUp
  }

  #nextStart(searched: Attempt, progress: number): number {
    return Math.min(...this.#enlisted.map((strategy) => strategy.from(searched)).filter((from) => from >= progress))
  }

  #stand(search: Search, searched: Attempt): Standing {
    const { seconds } = this.attempt.options
    const isLate = seconds !== undefined && this.secondsLeft()! < seconds / 2
    // What the sets and other reduced searches see at the bound says nothing about the asked search.
    if (!search.schedule.work) searched.evidence.borders.learn(search.model, [search.border.facts])
    this.#standing = new Standing(search, searched, isLate, this.#standing)
    return this.#standing
  }

  #verdictsOn(name: string): PropertyReport[] {
    return this.#entries.flatMap((entry) => verdictsOf(entry)[name] ?? [])
  }

  #knownIn(search: Search): Known {
    return {
      hasRun: (name) => isFound(search, name) || this.#verdictsOn(name).some(({ trace }) => trace),
      isOpen: (name) => !isFound(search, name) && this.#verdictsOn(name).length === 0,
    }
  }

  #fieldOf(entry: Entry, standing: Standing, known: Known, leader: Strategy | undefined): Field {
    const scope = entry.contender.scopeIn(standing)
    const provers = this.#entries.filter((each) => !seeksBugs(each))
    const effort = effortOf(standing, provers)
    return {
      since: entry.begunAt === undefined ? undefined : Math.max(0, standing.work - entry.begunAt),
      coversAll: this.#awaited.filter(known.isOpen).every((name) => scope.includes(name)),
      leader,
      work: workOf(entry),
      effort,
      isEndNear: () => this.#isEndNear(standing, provers, effort),
      valuesRise: this.#valuesRise,
      isEndless: this.#isEndless(standing),
      progress: entry.contender.scouting?.progress ?? 0,
    }
  }

  #isEndless({ isBounded }: Standing): boolean {
    return this.#pilesUpInVain || (!isBounded && this.#growth.risesFreely)
  }

  #isEndNear(standing: Standing, provers: readonly Entry[], effort: number): boolean {
    const searches = provers.flatMap(({ contender }) => contender.turns.flatMap(({ search }) => search ?? []))
    if (nearsEnd(standing.search) && !standing.isNetworkEndless) searches.push(standing.search)
    return searches
      .filter(nearsEnd)
      .some((search) => effort <= endFactor * getOrMake(this.#nearSince, search, () => effort))
  }

  #mayGoOn(reservedSeconds: number): boolean {
    const { options, turns } = this.attempt
    const hasTime = (this.secondsLeft() ?? Number.POSITIVE_INFINITY) > reservedSeconds
    return hasTime && !this.isOverdue() && !options.signal?.aborted && !turns?.isStopped
  }

  #replacesSearch(entry: Entry, standing: Standing, known: Known): boolean {
    const { protocol, options } = this.attempt
    const firmVerdictsOf = (each: Entry) =>
      Object.entries(verdictsOf(each)).filter(
        ([, verdict]) => !(each.contender.doubts?.(verdict) && mayFinish(standing)),
      )
    const own = firmVerdictsOf(entry).filter(([name]) => !isFound(standing.search, name))
    if (options.untilViolation && own.some(([, { verdict }]) => verdict === 'violated')) return true
    const isSettled = (name: string) =>
      isFound(standing.search, name) ||
      this.#entries
        .flatMap(firmVerdictsOf)
        .some(([other, verdict]) => other === name && isLastWord(verdict, standing, this.#valuesRise))
    if (!own.some(([name]) => isSettled(name)) || !this.#awaited.every(isSettled)) return false
    // Reports omit an implied property that is unknown, so a `holds` would hide that a node may fail.
    const implied = Object.keys(protocol.properties).filter((name) => isImplied(protocol.properties[name]))
    return implied.every(isSettled) || entry.strategy.gives === 'holds' || this.#awaited.every(known.hasRun)
  }
}

/** Has a limit or a bound cut the search, or is a property undecided? */
function leavesWork(report: CheckReport, { protocol }: Attempt): boolean {
  const isCut = report.limits.length > 0 || Boolean(report.bounds?.length) || report.statistics.outside > 0
  return isCut || awaitedNames(protocol).some((name) => isUnknownIn(report, name))
}

const seeksBugs = ({ strategy }: Entry): boolean => strategy.gives === 'runs'

const searchWorkOf = ({ contender }: Entry): number => sumOf(contender.turns, ({ work }) => work)

const workOf = (entry: Entry): number => searchWorkOf(entry) + (entry.contender.scouting?.work ?? 0)

/** See {@link Field.effort}. */
const effortOf = ({ work, search }: Standing, provers: readonly Entry[]): number =>
  work - (1 - unitCost.core) * search.generated + unitCost.strategy * sumOf(provers, workOf)

/** Is a strategy that can give `holds` at work, or about to be, with a search that is not known to be endless? */
function hasHope(entry: Entry, standing: Standing, field: Field): boolean {
  const { strategy, contender } = entry
  const prospect = seeksBugs(entry) ? 'none' : strategy.prospect(standing, field)
  if (prospect === 'none' || prospect === 'remote') return false
  const waiting = contender.turns.filter(({ hasEnded }) => !hasEnded)
  return waiting.length === 0 || waiting.some(({ isHopeless }) => !isHopeless?.())
}

function isFinal(found: PropertyReport, { strategy, contender }: Entry, standing: Standing): boolean {
  const { attempt } = standing
  const { verdict, trace } = found
  // Where values rise, the absence of a run rests on probes, and a real run would overturn it.
  if (!trace)
    return verdict !== 'unknown' && !contender.valuesRise && isAbsenceFinal(attempt, found, strategy.gives === 'holds')
  if (contender.turns.some(({ proposal }) => proposal.evidence?.isRounded)) return false
  // A run with more messages than the bound allows is dropped if `within` turns out to read their contents.
  if (strategy.gives !== 'runs' && standing.boundReadsMessages) return false
  // A complete search overturns a loop that is only guessed.
  if (trace.raised && (attempt.protocol.within || mayFinish(standing))) return false
  return !contender.doubts?.(found)
}

function verdictsOf({ strategy: { gives }, contender }: Entry): Record<string, PropertyReport> {
  const mayGive = ({ verdict, trace }: PropertyReport) =>
    gives === 'all' || (gives === 'runs' ? trace !== undefined : verdict === 'holds')
  return Object.fromEntries(Object.entries(contender.verdicts).filter(([, verdict]) => mayGive(verdict)))
}

/** A search that multiplies never gets as deep as a loop has been taken. */
const mayFinish = (standing: Standing): boolean =>
  standing.work < doubtPortions * standing.attempt.thresholds.portion &&
  !standing.multiplies &&
  !standing.isNetworkEndless

/** A breadth-first search goes on for a shorter run while it is small, and for a violation within its reach. */
function isLastWord({ verdict, trace }: PropertyReport, standing: Standing, valuesRise: boolean): boolean {
  const { search, size, attempt } = standing
  const { few, many, large } = attempt.thresholds
  if (!trace || !search.shortest) return true
  // A loop in which counters rise never closes in this search.
  if (trace.raised || (valuesRise && (trace.loop !== undefined || trace.trap || trace.shortest))) return true
  // Nor does one that leaves dead letters.
  if (trace.deadLetters || (trace.loop !== undefined && standing.hasDeadLetters)) return true
  const levelsLeft = searchedSteps(trace) - search.levelEnds.length
  // Where values rise, nearly every state needs new steps of machines, so that no search is small for long.
  const isFarOff = levelsLeft > 3 * search.levelEnds.length && size > few
  if (standing.sizeAfter(valuesRise || isFarOff ? Math.max(1, levelsLeft) : 1) <= many) return false
  if (verdict === 'holds' || standing.isNetworkEndless) return true
  return Math.max(size, standing.sizeAfter(levelsLeft)) > large
}
