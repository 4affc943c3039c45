/**
 * Discrete time is exact if all time bounds are closed and are whole ticks (Henzinger, Manna, Pnueli, "What good are
 * digital clocks?", ICALP 1992). Otherwise, a verdict that no run exists needs further searches:
 *
 * - The fixed order of timers that expire together is a strict bound. A search with loose ties (see ties.ts in the
 *   semantics) includes all real-time runs, so it can confirm the verdict. If not, finer ticks look for a real run.
 * - Code that reads clocks has constants and strict comparisons of its own. A run that needs n strict comparisons is
 *   found with a tick of 1/n of the grain, the greatest common divisor of the time constants. So the tick is refined to
 *   a half or a quarter of the grain, and further while machines reach new states or the search stays small. Clocks
 *   show whole milliseconds, so a tick of 1 ms is exact.
 */
import { type Protocol, ProtocolError } from '../../../../../protocols/model/index.js'
import type { Assumption } from '../../../../common/report/assumptions.js'
import type { CheckReport, LimitReport, PropertyReport } from '../../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../../common/wording/assumptions.js'
import { clockOf, withLooseTies, withTick } from '../../../semantics/index.js'
import { betweenTicksText, finerTickText, foundWithTickText, looseTiesText, probedText } from '../../sentences.js'
import {
  type Attempt,
  catchProtocolError,
  deriveAttempt,
  executionOptions,
  type FollowUp,
  withOnlyProperties,
} from '../attempt.js'
import { emptyObservations, type ModelObservations } from '../observations.js'
import { namesDecidedWithoutTrace } from '../reports.js'

/** An optional search with a finer tick is made only if it is expected to have at most this many states. */
const maxOptionalSearchStates = 5000
/**
 * Minimum number of ticks in the greatest common divisor of the time constants. `strict` applies if machines act on
 * strict comparisons of times, because a chain of strict comparisons needs finer ticks.
 */
const minTicksPerGrain = { always: 2, strict: 4 }
/** The state count is assumed to grow as (1 / tick) to this power, until two searches give a measured exponent. */
const defaultGrowthExponent = 3

/** The tick length of a complete search, in ms, and what that search found. */
interface TickSearch {
  readonly tick: number
  readonly states: number
  readonly observations: ModelObservations
}

/** Default state limit with a finer tick: `factor` times the states of the first search, but at least `min`. */
const finerStateLimit = { min: 100_000, factor: 64 }

/** The options for a search with a finer tick. @param maxStates an extra cap on its state limit */
export function finerTickOptions({ options }: Attempt, first: CheckReport, maxStates = Number.POSITIVE_INFINITY) {
  const { reductions, states = Math.max(finerStateLimit.min, finerStateLimit.factor * first.statistics.distinct) } =
    options
  return { states: Math.min(states, maxStates), reductions: reductions === 'verify' ? undefined : reductions }
}

export const refineTick: FollowUp = (searched, attempt) => {
  const { protocol, observations } = attempt
  // These verdicts assume that absolute time, or the size of growing numbers, is irrelevant.
  const qualified = (observations.isRelative ? namesDecidedWithoutTrace(searched) : []).map((name) => {
    const known = searched.properties[name]
    return [name, { ...known, text: `${known.text} ${probedText(protocol)}` }] as const
  })
  const report = { ...searched, properties: { ...searched.properties, ...Object.fromEntries(qualified) } }
  if (!observations.hasTies && observations.grain === undefined) return report
  return new TickRefinement(attempt, report, clockOf(protocol)!.tick).decide()
}

class TickRefinement {
  #namesWithoutTrace: readonly string[]
  readonly #changedVerdicts: Record<string, PropertyReport> = {}
  /** The complete searches so far, sorted from the finest tick to the coarsest. */
  readonly #completeSearches: TickSearch[]
  readonly #assumptions: Assumption[] = []
  readonly #reportsByTick = new Map<number, CheckReport>()

  /** @param report report of the search with the protocol's own `tick` */
  constructor(
    readonly attempt: Attempt,
    readonly report: CheckReport,
    readonly tick: number,
  ) {
    this.#namesWithoutTrace = namesDecidedWithoutTrace(report)
    this.#completeSearches = [{ tick, states: report.statistics.distinct, observations: attempt.observations }]
  }

  /** Returns the report with verdicts that are valid in real time. Its statistics remain those of the first search. */
  async decide(): Promise<CheckReport> {
    const { report } = this
    const { observations } = this.attempt
    if (this.#namesWithoutTrace.length === 0) return report
    const tied = observations.hasTies ? await this.#namesSensitiveToTimerOrder() : []
    const cut = await this.#refineTick(tied)
    const [{ tick, states }] = this.#completeSearches
    const isSettled = this.#isTickFineEnough
    let limits: readonly LimitReport[] = []
    for (const name of this.#namesWithoutTrace) {
      const known = report.properties[name]
      const isGoal = known.kind === 'reachable'
      if (isSettled && !tied.includes(name)) {
        if (observations.grain && tick > 1) this.#assumptions.push({ kind: 'probedTick', tick })
        else if (tick < this.tick) this.#assumptions.push({ kind: 'finerTick', tick })
        const added = [
          observations.hasTies && looseTiesText,
          observations.grain && finerTickText(tick, tick < this.tick ? states : undefined),
        ]
        const { bounds = known.bounds } = this.#reportsByTick.get(tick)?.properties[name] ?? known
        this.#changedVerdicts[name] = {
          ...known,
          ...(bounds && { bounds }),
          text: [known.text, ...added].filter(Boolean).join(' '),
        }
      } else {
        const doubt = { isGoal, tick, next: this.#nextTickMs(), isOfTies: isSettled, fault: cut?.fault }
        const hints = [{ kind: 'tick', tick, next: doubt.next }] as const
        this.#changedVerdicts[name] = { ...known, verdict: 'unknown', text: betweenTicksText(doubt), hints }
        limits = cut?.limits ?? []
      }
    }
    const properties = { ...report.properties, ...this.#changedVerdicts }
    return withAssumptions({ ...report, properties, limits: [...report.limits, ...limits] }, this.#assumptions)
  }

  async #checkVariant(variant: Protocol, names: readonly string[], grain: number | undefined, maxStates?: number) {
    const options = finerTickOptions(this.attempt, this.report, maxStates)
    const protocol = withOnlyProperties(variant, names)
    const observations = { ...emptyObservations(protocol), grain }
    const changes = { protocol, options, observations, isSpeculative: true, shownAs: 'finerTick' } as const
    const finer = deriveAttempt(this.attempt, changes, [...executionOptions, 'inFlight', 'memory'])
    return [await catchProtocolError(finer.checker.check(finer, refineTick)), observations] as const
  }

  /** The properties whose verdict is not confirmed once timers that are due in the same tick may fire in any order. */
  async #namesSensitiveToTimerOrder(): Promise<readonly string[]> {
    const [loose] = await this.#checkVariant(withLooseTies(this.attempt.protocol), this.#namesWithoutTrace, 1)
    const confirmed = loose instanceof ProtocolError ? [] : namesDecidedWithoutTrace(loose)
    return this.#namesWithoutTrace.filter((name) => !confirmed.includes(name))
  }

  /**
   * Searches with successively finer ticks.
   *
   * @param tied the properties that may depend on the order of timers, to which only a trace can give a verdict
   * @returns the limits or the error that stopped the last search, if any
   */
  async #refineTick(tied: readonly string[]): Promise<{ limits?: readonly LimitReport[]; fault?: string } | undefined> {
    for (let tick = this.#nextTickMs(); tick && this.#namesWithoutTrace.length > 0; tick = this.#nextTickMs()) {
      const { grain } = this.#completeSearches[0].observations
      const wanted = grain ? this.#namesWithoutTrace : this.#namesWithoutTrace.filter((name) => tied.includes(name))
      const isNeeded = !this.#isTickFineEnough || wanted.some((name) => tied.includes(name))
      if (!isNeeded && (!grain || this.#expectedStateCount(tick) > maxOptionalSearchStates)) break
      const states = isNeeded ? undefined : 2 * maxOptionalSearchStates
      const [finer, observations] = await this.#checkVariant(
        withTick(this.attempt.protocol, tick),
        wanted,
        grain,
        states,
      )
      if (finer instanceof ProtocolError) return { fault: finer.message }
      this.#assumptions.push(...foundAssumptions(finer))
      this.#reportsByTick.set(tick, finer)
      const found = wanted.filter((name) => finer.properties[name].trace)
      for (const name of found) {
        const shown = finer.properties[name]
        const text = `${shown.text} ${foundWithTickText(tick)}`
        this.#changedVerdicts[name] = { ...shown, text, trace: { ...shown.trace!, tick } }
        this.#assumptions.push({ kind: 'finerTick', tick })
      }
      this.#namesWithoutTrace = this.#namesWithoutTrace.filter((name) => !found.includes(name))
      if (namesDecidedWithoutTrace(finer).length + found.length < wanted.length) return { limits: finer.limits }
      if (found.length < wanted.length)
        this.#completeSearches.unshift({ tick, states: finer.statistics.distinct, observations })
    }
    return undefined
  }

  get #isTickFineEnough(): boolean {
    const [{ tick, observations }, coarser] = this.#completeSearches
    if (observations.grain === undefined || tick === 1) return true
    const isNothingNew =
      !coarser || [...(observations.outlines ?? [])].every((each) => coarser.observations.outlines?.has(each))
    return isFineEnough(tick, observations) && isNothingNew
  }

  /**
   * Next tick to try: about half the last one, or a larger one that {@link isFineEnough} already accepts. None after 1 ms.
   */
  #nextTickMs(): number | undefined {
    const [{ tick, observations }] = this.#completeSearches
    const suits = (next: number) => !isFineEnough(tick, observations) && isFineEnough(next, observations)
    for (let next = tick - 1; next >= 1; next--) {
      if (this.tick % next === 0 && (2 * next <= tick || suits(next))) return next
    }
    return undefined
  }

  /** Extrapolates the state count for a tick with a power law, fitted to the last two searches. */
  #expectedStateCount(tick: number): number {
    const [last, before] = this.#completeSearches
    const power = before
      ? Math.log(last.states / before.states) / Math.log(before.tick / last.tick)
      : defaultGrowthExponent
    return last.states * (last.tick / tick) ** power
  }
}

/** True if `grain`, the greatest common divisor of the time constants, spans enough whole ticks. */
const isFineEnough = (tick: number, { grain, isStrict }: ModelObservations): boolean =>
  grain === undefined || (grain % tick === 0 && grain / tick >= minTicksPerGrain[isStrict ? 'strict' : 'always'])
