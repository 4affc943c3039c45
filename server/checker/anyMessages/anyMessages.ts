/**
 * Decides safety with any number of messages. Either search may be endless where the other is not, so the search of
 * message sets takes turns with the search of all states, and gets a share of the work that this one has done.
 */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { awaitedNames, isImplied, propertiesOf } from '../../properties/index.js'
import {
  defaultMemory,
  MessageBound,
  networkGrows,
  networksPerConfiguration,
  type Pause,
  type Search,
  type SearchOptions,
  SetTask,
  secondsLeft,
  workOf,
} from '../../search/index.js'
import { now, pure } from '../../semantics/index.js'
import { type AnyMessagesObstacle, attemptText, withAssumptions } from '../../wire/assumptions.js'
import type { CheckReport, PropertyReport } from '../../wire/report.js'
import { Borders, moreMessagesText, withRunsBeyondBound } from '../beyondBound.js'
import { only } from '../only.js'
import { withProperties } from '../report.js'
import { obstacleToSets, scopeOf } from './scope.js'
import { Turns } from './turns.js'

/** Work that the sets get, by the reason to try them: `least`, plus `share` times that of the search of all states. */
const budgets = {
  /** The network grows, and the protocol bounds something else. So the sets are likely to be finite. */
  onlyNetwork: { least: 10_000_000, share: 8 },
  growing: { least: 1_000_000, share: 1 },
  /** The network grows, but `within` reads it, and may end that. */
  boundedGrowth: { least: 1_000_000, share: 0.25 },
  large: { least: 30_000_000, share: 0.25 },
  bounded: { least: 100_000, share: 2 },
}
/** Work between two looks at the clock. */
const portion = 20_000
/**
 * Numbers of states. `first`: the search first pauses. `shortest`: up to here it goes on for a shortest run to what the
 * sets have found. `large`: sets are tried although the network does not grow. `early`: they may be tried
 * if the search is about to become large. `bounded`: they are tried although `within` may end the network's growth.
 */
const sizes = { first: 1000, bounded: 50_000, shortest: 250_000, early: 1_000_000, large: 5_000_000 }
/** With fewer networks for each configuration, sets save less than they cost. An early try needs a clearer sign. */
const worthNetworks = { early: 100, large: 20 }

const alsoHoldsText = 'It also holds with any number of messages.'

type Run = (protocol: Protocol, options: SearchOptions, pause: Pause) => Promise<CheckReport>

export class AnyMessages {
  readonly borders: Borders
  readonly #task: SetTask
  readonly #left: ReturnType<typeof secondsLeft>
  readonly #started = now()
  #knownScope: readonly string[] | undefined
  /** The bound whose number of messages the sets ignore; `undefined` if their runs stay inside `within`. */
  #lifted: MessageBound | undefined
  #reason: keyof typeof budgets | undefined
  #turns: Turns | undefined
  /** Was the search of all states ended because nothing was left for it to decide? */
  #isReplaced = false

  constructor(
    readonly protocol: Protocol,
    readonly options: SearchOptions,
    readonly run: Run,
  ) {
    this.borders = new Borders(protocol)
    this.#task = new SetTask(protocol.within)
    this.#left = secondsLeft(options)
  }

  /** Pauses in which the sets take their turns. @param other a pause that the search has anyway */
  pauses(other: Pause | undefined): Pause | undefined {
    const { reductions, checkpoint, storage } = this.options
    const wantsAllStates = reductions === 'none' || checkpoint !== undefined || storage === 'fingerprints'
    if (wantsAllStates || obstacleToSets(this.protocol, this.options)) return other
    let [own, others] = [sizes.first, other?.above ?? Number.POSITIVE_INFINITY]
    return {
      get above() {
        return Math.min(own, others)
      },
      ends: async (search) => {
        const { size } = search.states
        own = size * (this.#reason ? 1.25 : 2)
        if (size > others) {
          others = Number.POSITIVE_INFINITY
          // No other reduction makes a growing network finite.
          if (
            (!this.#reason || this.#reason === 'large' || this.borders.read || this.#turns?.hasEnded) &&
            (await other!.ends(search))
          )
            return true
        }
        this.#isReplaced = await this.#replaces(search)
        return this.#isReplaced
      },
    }
  }

  /** Runs a check, and adds what the sets decide and what lies beyond the bound. */
  async completing(check: () => Promise<CheckReport>): Promise<CheckReport> {
    let report: CheckReport
    try {
      report = await check()
      const { statistics, properties } = report
      const isCut = statistics.complete && statistics.outside > 0
      if (isCut && this.borders.read && !obstacleToSets(this.protocol, this.options)) {
        this.#reason = 'bounded'
        await this.#takeTurn(workOf(statistics), (name) => properties[name].trace !== undefined)
      }
    } finally {
      await this.#turns?.stop()
    }
    const judged = await withRunsBeyondBound(this.#joined(report), this.borders, { ...this.options, ...this.#left() })
    return this.borders.read ? this.#withAttempts(judged) : judged
  }

  get #scope(): readonly string[] {
    this.#knownScope ??= pure(() => scopeOf(this.protocol))
    return this.#knownScope
  }

  async #replaces(search: Search): Promise<boolean> {
    this.borders.learn(search.model, [search.border.facts])
    if (!this.#reason || this.#reason === 'boundedGrowth')
      this.#reason = pure(() => this.#reasonIn(search)) ?? this.#reason
    if (!this.#reason) return false
    const isFound = (name: string) => search.findings.some(({ property }) => property === name)
    await this.#takeTurn(workOf(search.countsNow()), isFound)
    const verdicts = this.#verdicts()
    if (this.options.untilViolation && Object.values(verdicts).some(({ verdict }) => verdict === 'violated'))
      return true
    const shortest = this.#reason === 'large' || this.borders.read ? sizes.large : sizes.shortest
    const hasRun = (name: string) => isFound(name) || (verdicts[name]?.trace && search.states.size > shortest)
    const isDecided = (name: string) => hasRun(name) || (verdicts[name] && !verdicts[name].trace)
    if (Object.keys(verdicts).length === 0) return false
    return Object.keys(this.protocol.properties).every(isDecided) || awaitedNames(this.protocol).every(hasRun)
  }

  #reasonIn(search: Search): keyof typeof budgets | undefined {
    if (!search.store.isIndexed) return undefined
    if (!this.borders.read && networkGrows(search, this.options.complete))
      return this.protocol.within || Object.keys(this.protocol.timers ?? {}).length > 0 ? 'onlyNetwork' : 'growing'
    // If the states are finite, `complete` asks for all of them.
    if (this.options.complete) return undefined
    const stage = search.states.size > sizes.large ? 'large' : this.#isWorthEarlyTry(search) && 'early'
    if (stage && networksPerConfiguration(search) >= worthNetworks[stage]) return 'large'
    // A bound on messages often leaves few states. Then the sets wait until all of them are visited.
    const isLong = search.states.size > Math.min(sizes.bounded, (this.options.states ?? Number.POSITIVE_INFINITY) / 8)
    return this.borders.read && isLong && networkGrows(search) ? 'boundedGrowth' : undefined
  }

  /** Will the search be large two levels later, at its present rate, and could the sets spare it these levels? */
  #isWorthEarlyTry({ states: { size }, levelEnds }: Search): boolean {
    const rate = size / (levelEnds.at(-2) ?? size)
    return (
      size > sizes.early &&
      Math.min(size * rate ** 2, this.options.states ?? Number.POSITIVE_INFINITY) > sizes.large &&
      awaitedNames(this.protocol).every((name) => this.#scope.includes(name))
    )
  }

  /** @param work of the search of all states @param isFound has that search a run that decides a property? */
  async #takeTurn(work: number, isFound: (name: string) => boolean): Promise<void> {
    const open = this.#scope.filter((name) => !isFound(name))
    if (open.length === 0) return
    const turns = (this.#turns ??= new Turns((pause) => this.#search(open, pause)))
    const { least, share } = budgets[this.#reason!]
    const { seconds = Number.POSITIVE_INFINITY } = this.#left()
    const until = now() + 1000 * (this.#reason === 'bounded' ? seconds : seconds / 2)
    while (!turns.hasEnded && turns.above < least + share * work && now() < until) await turns.allow(portion)
  }

  async #search(names: readonly string[], pause: Pause): Promise<CheckReport | undefined> {
    const { within } = this.protocol
    const { states, memory = defaultMemory, signal, progress, expect, reductions } = this.options
    const bound = within && this.borders.read === 'count' ? new MessageBound(within) : undefined
    this.#lifted = bound
    const lifted: Protocol = {
      ...only(this.protocol, names),
      ...(bound && { within: (state) => bound.admitsAnyNumber(state) }),
    }
    const symmetry = typeof reductions === 'object' && reductions.symmetry
    const options = { states, memory: memory / 2, signal, progress, expect, reductions: { symmetry } }
    try {
      return await this.run(
        lifted,
        { ...options, messageSets: this.#task, untilViolation: this.options.untilViolation },
        pause,
      )
    } catch (error) {
      // A machine may fail on a duplicate that the declared network does not have.
      if (error instanceof ProtocolError) return undefined
      throw error
    }
  }

  /** What the sets have decided. */
  #verdicts(): Record<string, PropertyReport> {
    const { abandoned, hasDoubtfulCuts } = this.#task
    const report = this.#turns?.report
    // Reports omit an implied property that is unknown, so `holds` would pass the check although a node may fail.
    const mayFail = [...abandoned].some((name) => isImplied(this.protocol.properties[name]))
    const coversAll = report?.statistics.complete && !mayFail && !hasDoubtfulCuts
    // `within` may read a message for the first time after its bound was lifted.
    const areRunsValid = !this.#lifted || !(this.#lifted.hasReadContents || this.borders.read === 'contents')
    return Object.fromEntries(
      Object.entries(report?.properties ?? {}).filter(([name, { trace }]) =>
        trace ? areRunsValid : coversAll && !abandoned.has(name),
      ),
    )
  }

  /** Says of each property that holds under a bound on messages what is known without that bound. */
  #withAttempts(report: CheckReport): CheckReport {
    const properties = { ...report.properties }
    const bounded = new Map<AnyMessagesObstacle | undefined, string[]>()
    for (const [name, property] of propertiesOf(this.protocol)) {
      const known = properties[name]
      if (known.verdict !== 'holds' || known.trace || known.anyMessages || isImplied(property)) continue
      // Liveness holds only if some search was not cut at all. With time, a finer tick may still reach the bound.
      const isUncut = report.statistics.outside === 0 || property.decidedBy === 'path'
      if (isUncut && this.protocol.timing.kind === 'asynchronous') {
        const text = report.statistics.outside === 0 ? `${known.text} ${alsoHoldsText}` : known.text
        properties[name] = { ...known, text, anyMessages: true }
        continue
      }
      const notTried =
        obstacleToSets(this.protocol, this.options) ?? (this.#scope.includes(name) ? undefined : 'property')
      properties[name] = {
        ...known,
        text: `${known.text} A proof for any number of messages ${attemptText(notTried)}.`,
      }
      bounded.set(notTried, [...(bounded.get(notTried) ?? []), name])
    }
    return withAssumptions(
      { ...report, properties },
      [...bounded].map(([notTried, names]) => ({ kind: 'messageBound', properties: names, notTried })),
    )
  }

  #joined(report: CheckReport): CheckReport {
    const verdicts = Object.entries(this.#verdicts())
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
    const main = this.#isReplaced ? { ...this.#turns!.report!, limits: [] } : report
    const seconds = Math.max(main.statistics.seconds, (now() - this.#started) / 1000)
    return withProperties({ ...main, statistics: { ...main.statistics, seconds } }, properties)
  }
}
