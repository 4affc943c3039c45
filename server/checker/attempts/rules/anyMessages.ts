/**
 * Decides safety with any number of messages. Either search may be endless where the other is not, so the search of
 * message sets takes turns with the search of all states, and gets a share of the work that this one has done.
 */

import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { awaitedNames, isImplied } from '../../../properties/index.js'
import {
  BoundFailure,
  defaultMemory,
  MessageBound,
  networkGrows,
  networksPerConfiguration,
  type Search,
  type SearchOptions,
  SetTask,
  workOf,
} from '../../../search/index.js'
import { pure, TimedOut } from '../../../semantics/index.js'
import { foundAssumptions, obstacleText, withAssumptions } from '../../../wire/assumptions.js'
import type { CheckReport, PropertyReport } from '../../../wire/report.js'
import { alsoHoldsText, moreMessagesText } from '../../sentences.js'
import { type Attempt, type FollowUp, only, type Proposal, type Proposals, type Rule } from '../attempt.js'
import type { Borders, Evidence } from '../evidence.js'
import { mergeVerdicts } from '../merge.js'
import { type Obstacles, unfinished } from '../obstacles.js'
import { obstacleToSets, optionForAllStates, scopeOf } from '../setScope.js'
import { portion, Turns } from '../turns.js'
import { noteBeyondProofs } from './proofs.js'

/** Work that the sets get, by the reason to try them: `min`, plus `share` times that of the search of all states. */
const budgets = {
  /** The network grows, and the protocol bounds something else. So the sets are likely to be finite. */
  onlyNetwork: { min: 10_000_000, share: 8 },
  growing: { min: 1_000_000, share: 1 },
  /** The network grows, but `within` reads it, and may end that. */
  boundedGrowth: { min: 100_000, share: 0.25 },
  /** An advance on `large`. It is small, because it delays a violation that the next levels have. */
  multiplying: { min: 5_000_000, share: 0.25 },
  large: { min: 30_000_000, share: 0.25 },
  bounded: { min: 100_000, share: 2 },
}
/**
 * Numbers of states. `first`: the search first pauses. `shortest`: up to here it goes on for a shortest run to what the
 * sets have found. `large`: sets are tried although the network does not grow. `early`: they may be tried
 * if the search is about to become large. `bounded`: they are tried although `within` may end the network's growth.
 */
const sizes = { first: 1000, bounded: 50_000, shortest: 250_000, early: 1_000_000, large: 5_000_000 }
/** With fewer networks for each configuration, sets save less than they cost. An early try needs a clearer sign. */
const minNetworks = { early: 100, large: 20 }

const growthOf = ({ states: { size }, levelEnds }: Search): number => size / (levelEnds.at(-2) ?? size)

export const tryMessageSets: Rule = ({ protocol, options, evidence: { borders, obstacles } }, secondsLeft) => {
  const obstacle = obstacleToSets(protocol, options)
  if (!obstacle) return new AnyMessages(protocol, options, borders, obstacles, secondsLeft)
  noteForBoth(obstacles, obstacleText(obstacle))
  return undefined
}

/** Proofs are tried only beside message sets. */
function noteForBoth(obstacles: Obstacles, reason: string, names?: readonly string[]): void {
  for (const search of ['messageSets', 'proofs'] as const) obstacles.note(search, reason, names)
}

class AnyMessages implements FollowUp {
  readonly #task: SetTask
  readonly #turns: Turns
  /** Number of states at the next turn, by the options of the search: a retry with other reductions counts anew. */
  readonly #nextTurn = new Map<SearchOptions, number>()
  #knownScope: readonly string[] | undefined
  /** The bound whose number of messages the sets ignore; `undefined` if their runs stay inside `within`. */
  #lifted: MessageBound | undefined
  #reason: keyof typeof budgets | undefined
  #sets: Proposal | undefined
  /** Was the search of all states ended because nothing was left for it to decide? */
  #isReplaced = false

  constructor(
    readonly protocol: Protocol,
    readonly options: SearchOptions,
    readonly borders: Borders,
    readonly obstacles: Obstacles,
    readonly secondsLeft: () => number | undefined,
  ) {
    this.#task = new SetTask(protocol.within)
    this.#turns = new Turns(this.#task, (error) => {
      if (error instanceof BoundFailure) throw error.cause
      // A machine may fail on a duplicate that the declared network does not have.
      const failure = error instanceof TimedOut ? error.message : 'the check fails'
      noteForBoth(obstacles, `${failure} if messages may arrive any number of times`)
      return error instanceof ProtocolError
    })
  }

  /** Are the sets tried only because the states are many, and not because they may be endless? */
  get #isForSize(): boolean {
    return this.#reason === 'large' || this.#reason === 'multiplying'
  }

  pauseAbove({ options }: Attempt): number {
    return optionForAllStates(this.options) ? Number.POSITIVE_INFINITY : (this.#nextTurn.get(options) ?? sizes.first)
  }

  *onPause(search: Search, { options, evidence }: Attempt): Proposals<boolean> {
    this.#nextTurn.set(options, search.states.size * (this.#reason ? 1.25 : 2))
    this.#isReplaced = yield* this.#replaces(search, evidence)
    const isEndless = this.#reason !== undefined && !this.#isForSize && !this.borders.read
    const verdicts = this.#verdicts()
    // Then the search of all states goes on only for shorter runs, which no other search has.
    const isDecided = awaitedNames(this.protocol).every((name) => verdicts[name])
    evidence.isLeftToSets = isDecided || (isEndless && !this.#task.isOver)
    return this.#isReplaced
  }

  *onError(error: unknown): Proposals {
    yield* this.#turns.stop()
    throw error
  }

  *onReport(report: CheckReport): Proposals {
    const { statistics, properties } = report
    if (statistics.complete && statistics.outside > 0 && this.borders.read) {
      this.#reason = 'bounded'
      yield* this.#takeTurn(workOf(statistics), (name) => properties[name].trace !== undefined)
    }
    yield* this.#turns.stop()
    if (report.limits.length > 0 && !this.#isReplaced) this.#noteObstacles()
    return this.#merge(report)
  }

  #noteObstacles(): void {
    const { obstacles, protocol, options } = this
    const option = optionForAllStates(options)
    if (option) noteForBoth(obstacles, `\`${option}\` asks for all states`)
    const beyond = Object.keys(protocol.properties).filter((name) => !this.#scope.includes(name))
    noteForBoth(obstacles, obstacleText('property'), beyond)
    noteBeyondProofs(protocol, obstacles)
    if (!this.#sets) return
    noteForBoth(obstacles, 'the property depends on the messages in flight, or on the action of a step', [
      ...this.#task.abandoned,
    ])
    if (this.#task.hasDoubtfulCuts) obstacles.note('messageSets', '`within` reads the messages in flight')
    obstacles.note('messageSets', unfinished)
  }

  /** For the sets, and again for proofs. */
  get #memory(): number {
    return (this.options.memory ?? defaultMemory) / 2
  }

  get #scope(): readonly string[] {
    this.#knownScope ??= pure(() => scopeOf(this.protocol))
    return this.#knownScope
  }

  *#replaces(search: Search, evidence: Evidence): Proposals<boolean> {
    const { hunted = [] } = evidence
    this.borders.learn(search.model, [search.border.facts])
    if (!this.#reason || this.#reason === 'boundedGrowth' || this.#reason === 'multiplying')
      this.#reason = pure(() => this.#reasonIn(search)) ?? this.#reason
    if (!this.#reason) return false
    const isFound = (name: string) => hunted.includes(name) || search.findings.some(({ property }) => property === name)
    yield* this.#takeTurn(workOf(search.countsNow()), isFound)
    const verdicts = this.#verdicts()
    if (this.options.untilViolation && Object.values(verdicts).some(({ verdict }) => verdict === 'violated'))
      return true
    const shortest = this.#isForSize || this.borders.read ? sizes.large : sizes.shortest
    // In a model that needs proofs, a shorter witness is not worth millions of states.
    const hasProofs = this.#turns.report?.statistics.reductions?.proofs
    const patienceFor = ({ verdict, trace }: PropertyReport) => {
      if (!hasProofs) return shortest
      // The search pauses only between levels, and the next one may be many times as large.
      if (verdict === 'holds') return sizes.shortest / growthOf(search)
      // The next few levels are unlikely to have a violation whose shortened run is this long.
      return trace!.steps.length > 2 * search.levelEnds.length ? Math.min(shortest, sizes.early) : shortest
    }
    const hasRun = (name: string) =>
      isFound(name) || (verdicts[name]?.trace && search.states.size > patienceFor(verdicts[name]))
    const isDecided = (name: string) => hasRun(name) || (verdicts[name] && !verdicts[name].trace)
    if (Object.keys(verdicts).length === 0) return false
    evidence.decidedBySets = Object.keys(verdicts).filter(isDecided)
    return Object.keys(this.protocol.properties).every(isDecided) || awaitedNames(this.protocol).every(hasRun)
  }

  #reasonIn(search: Search): keyof typeof budgets | undefined {
    if (!search.store.isIndexed) return undefined
    if (!this.borders.read && networkGrows(search, this.options.complete))
      return this.protocol.within || Object.keys(this.protocol.timers ?? {}).length > 0 ? 'onlyNetwork' : 'growing'
    // If the states are finite, `complete` asks for all of them.
    if (this.options.complete) return undefined
    const { size } = search.states
    const stage = size > sizes.large ? 'large' : size > sizes.early && this.#isWorthEarlyTry(search, 2) && 'early'
    if (stage && networksPerConfiguration(search) >= minNetworks[stage]) return 'large'
    const isMultiplying = !this.borders.read && size > sizes.shortest && this.#isWorthEarlyTry(search, 4)
    if (isMultiplying && networksPerConfiguration(search) >= minNetworks.early) return 'multiplying'
    // A bound on messages often leaves few states. Then the sets wait until all of them are visited.
    const isLong = size > Math.min(sizes.bounded, (this.options.states ?? Number.POSITIVE_INFINITY) / 8)
    return this.borders.read && isLong && networkGrows(search) ? 'boundedGrowth' : undefined
  }

  /** Will the search be large some levels later, at its present rate, and could the sets spare it these levels? */
  #isWorthEarlyTry(search: Search, levels: number): boolean {
    const expected = search.states.size * growthOf(search) ** levels
    return (
      Math.min(expected, this.options.states ?? Number.POSITIVE_INFINITY) > sizes.large &&
      awaitedNames(this.protocol).every((name) => this.#scope.includes(name))
    )
  }

  /** @param work of the search of all states @param isFound has that search a run that decides a property? */
  *#takeTurn(work: number, isFound: (name: string) => boolean): Proposals<void> {
    const open = this.#scope.filter((name) => !isFound(name))
    if (open.length === 0) return
    this.#sets ??= this.#proposalFor(open)
    const { min, share } = budgets[this.#reason!]
    const reservedSeconds = this.#reason === 'bounded' ? 0 : (this.secondsLeft() ?? 0) / 2
    const hasTime = () => (this.secondsLeft() ?? Number.POSITIVE_INFINITY) > reservedSeconds
    while (!this.#task.isOver && this.#task.allowedWork < min + share * work && hasTime()) {
      this.#task.allowedWork += portion
      yield* this.#turns.give(this.#sets)
    }
  }

  #proposalFor(names: readonly string[]): Proposal {
    const { within } = this.protocol
    const { reductions } = this.options
    const bound = within && this.borders.read === 'count' ? new MessageBound(within) : undefined
    this.#lifted = bound
    const lifted: Protocol = {
      ...only(this.protocol, names),
      ...(bound && { within: (state) => bound.admitsAnyNumber(state) }),
    }
    const symmetry = typeof reductions === 'object' && reductions.symmetry
    const options = { memory: this.#memory, reductions: { symmetry }, messageSets: this.#task }
    return { purpose: 'messageSets', protocol: lifted, options }
  }

  /** What the sets have decided. */
  #verdicts(): Record<string, PropertyReport> {
    const { abandoned, hasDoubtfulCuts } = this.#task
    const report = this.#turns.report
    // Reports omit an implied property that is unknown, so `holds` would pass the check although a node may fail.
    const mayFail = [...abandoned].some((name) => isImplied(this.protocol.properties[name]))
    const coversAll = report?.statistics.complete && !mayFail && !hasDoubtfulCuts
    // `within` may read a message for the first time after its bound was lifted.
    const areRunsValid = !this.#lifted || !(this.#lifted.hasReadContents || this.borders.read === 'contents')
    return Object.fromEntries(
      Object.entries(report?.properties ?? {}).filter(([name, { trace, proof }]) =>
        trace ? areRunsValid : proof || (coversAll && !abandoned.has(name)),
      ),
    )
  }

  #merge(report: CheckReport): CheckReport {
    const decided = this.#verdicts()
    // A run to an error may be lost, because its search began again or it leaves the bound. Then nothing may hold.
    const mayFail = Object.entries(this.protocol.properties).some(
      ([name, property]) => isImplied(property) && !decided[name] && report.properties[name].verdict === 'unknown',
    )
    const verdicts = Object.entries(decided).filter(([, { trace }]) => trace || !mayFail)
    if (verdicts.length === 0) return report
    const properties = { ...report.properties }
    for (const [name, found] of verdicts) {
      const known = properties[name]
      if (known.trace || (found.verdict === 'unknown' && !this.#isReplaced)) continue
      const isBeyond = found.trace && this.#lifted
      const text = isBeyond
        ? `${found.text} ${moreMessagesText}`
        : known.verdict === 'holds'
          ? `${known.text} ${alsoHoldsText}`
          : found.text
      properties[name] = { ...found, text, ...((isBeyond || !found.trace) && { anyMessages: true }) }
    }
    const shown = this.#isReplaced ? { ...this.#turns.report!, limits: [], properties } : report
    return mergeVerdicts(withAssumptions(shown, foundAssumptions(this.#turns.report ?? report)), properties)
  }
}
