/**
 * Whole ticks stand for real time if all bounds are whole ticks and include their ends (Henzinger, Manna, Pnueli, "What
 * good are digital clocks?", ICALP 1992). Where that is not so, a verdict that no run exists needs more searches:
 *
 * - Timers that tie are a strict bound. A search with loose ties (see ties.ts of the semantics) has all runs of real
 *   time, so it confirms the verdict. If it does not, finer ticks look for a real run.
 * - Machines and properties that read clocks have constants and strict comparisons of their own. A run that needs n
 *   strict comparisons is found with an nth of the grain as the tick. So the tick is refined to a half or a quarter of
 *   the grain, and further while the machines get into new states, or while the search is small. Clocks show whole
 *   milliseconds, so a tick of 1 ms hides nothing from them.
 */

import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import type { CheckOptions } from '../../search/index.js'
import { withLooseTies, withTick } from '../../semantics/index.js'
import { type Assumption, withAssumptions } from '../../wire/assumptions.js'
import type { CheckReport, LimitReport, PropertyReport } from '../../wire/report.js'
import { withVerdicts } from '../report.js'
import { type Decide, LaterSearches } from './laterSearches.js'
import { exhaustive, Premises } from './premises.js'
import { betweenTicksText, finerTickText, foundWithTickText, looseTiesText } from './sentences.js'

/** An optional search with a finer tick is made only if it is expected to have at most this many states. */
const fewStates = 5000
/**
 * Minimum number of ticks in the greatest common divisor of the time constants. `strict` applies if machines act on
 * strict comparisons of times, because a chain of strict comparisons needs finer ticks.
 */
const leastTicks = { always: 2, strict: 4 }
/** The state count is assumed to grow as (1 / tick) to this power, until two searches give a measured exponent. */
const usualPower = 3

/** A search that has visited all states. */
interface Level {
  readonly tick: number
  readonly states: number
  readonly premises: Premises
}

export class TickRefinement {
  /** Properties that no run has decided so far. */
  #open: readonly string[]
  /** The verdicts that have changed. */
  readonly #verdicts: Record<string, Pick<PropertyReport, 'verdict' | 'text' | 'trace'>> = {}
  /** Complete searches, the finest first. */
  readonly #levels: Level[]
  /** Ticks of the searches that have decided properties. */
  readonly #decisive = new Set<number>()
  readonly #searches: LaterSearches

  /** @param report report of the search with the protocol's own `tick` */
  constructor(
    readonly protocol: Protocol,
    options: CheckOptions,
    decide: Decide,
    readonly report: CheckReport,
    readonly tick: number,
    readonly premises: Premises,
  ) {
    this.#open = exhaustive(report)
    this.#levels = [{ tick, states: report.statistics.distinct, premises }]
    this.#searches = new LaterSearches(options, decide, report, premises)
  }

  /** The report, with verdicts that are true of real time. Its counts stay those of the first search. */
  async refined(): Promise<CheckReport> {
    const { report, premises } = this
    if (this.#open.length === 0 || (!premises.hasTies && premises.grain === undefined)) return report
    const tied = premises.hasTies ? await this.#unconfirmed() : []
    const cut = await this.#refine(tied)
    const [{ tick, states }] = this.#levels
    const isSettled = this.#isSettled
    let limits: readonly LimitReport[] = []
    for (const name of this.#open) {
      const { verdict, text, kind } = report.properties[name]
      const isGoal = kind === 'reachable'
      if (isSettled && !tied.includes(name)) {
        const added = [
          premises.hasTies && looseTiesText,
          premises.grain && finerTickText(tick, tick < this.tick ? states : undefined),
        ]
        this.#verdicts[name] = { verdict, text: [text, ...added].filter(Boolean).join(' ') }
      } else {
        const doubt = { isGoal, tick, next: this.#nextTick(), isOfTies: isSettled, fault: cut?.fault }
        this.#verdicts[name] = { verdict: 'unknown', text: betweenTicksText(doubt) }
        limits = cut?.limits ?? []
      }
    }
    const notes = [...this.#decisive].map((finer): Assumption => ({ kind: 'finerTick', tick: finer }))
    return {
      ...withAssumptions(withVerdicts(report, this.#verdicts), notes),
      statistics: { ...report.statistics, seconds: this.#searches.seconds },
      limits: [...report.limits, ...limits],
    }
  }

  /**
   * The undecided properties whose verdict is not confirmed when timers due in the same tick may overtake each other.
   */
  async #unconfirmed(): Promise<readonly string[]> {
    const loose = await this.#searches.run(withLooseTies(this.protocol), this.#open, new Premises(1))
    const confirmed = loose instanceof ProtocolError ? [] : exhaustive(loose)
    return this.#open.filter((name) => !confirmed.includes(name))
  }

  /**
   * Searches with finer and finer ticks.
   *
   * @param tied properties that only a run can decide
   * @returns what has ended the last search early
   */
  async #refine(tied: readonly string[]): Promise<{ limits?: readonly LimitReport[]; fault?: string } | undefined> {
    for (let tick = this.#nextTick(); tick && this.#open.length > 0; tick = this.#nextTick()) {
      const { grain } = this.#levels[0].premises
      const wanted = grain ? this.#open : this.#open.filter((name) => tied.includes(name))
      const isNeeded = !this.#isSettled || wanted.some((name) => tied.includes(name))
      if (!isNeeded && (!grain || this.#expectedStates(tick) > fewStates)) break
      const premises = new Premises(grain)
      const states = isNeeded ? undefined : 2 * fewStates
      const finer = await this.#searches.run(withTick(this.protocol, tick), wanted, premises, states)
      if (finer instanceof ProtocolError) return { fault: finer.message }
      const found = wanted.filter((name) => finer.properties[name].trace)
      for (const name of found) {
        const { verdict, text, trace } = finer.properties[name]
        this.#verdicts[name] = { verdict, text: `${text} ${foundWithTickText(tick)}`, trace: { ...trace!, tick } }
        this.#decisive.add(tick)
      }
      this.#open = this.#open.filter((name) => !found.includes(name))
      if (exhaustive(finer).length + found.length < wanted.length) return { limits: finer.limits }
      if (found.length < wanted.length) this.#levels.unshift({ tick, states: finer.statistics.distinct, premises })
    }
    return undefined
  }

  /** Was the finest search fine enough for the clocks that machines read? */
  get #isSettled(): boolean {
    const [{ tick, premises }, coarser] = this.#levels
    if (premises.grain === undefined || tick === 1) return true
    const isNothingNew = !coarser || [...premises.outlines].every((outline) => coarser.premises.outlines.has(outline))
    return isFine(tick, premises) && isNothingNew
  }

  /**
   * Next tick to try: about half the last one, or a larger one that {@link isFine} already accepts. None after 1 ms.
   */
  #nextTick(): number | undefined {
    const [{ tick, premises }] = this.#levels
    const suits = (next: number) => !isFine(tick, premises) && isFine(next, premises)
    for (let next = tick - 1; next >= 1; next--) {
      if (this.tick % next === 0 && (2 * next <= tick || suits(next))) return next
    }
    return undefined
  }

  /** Extrapolates the state count for a tick with a power law, fitted to the last two searches. */
  #expectedStates(tick: number): number {
    const [last, before] = this.#levels
    const power = before ? Math.log(last.states / before.states) / Math.log(before.tick / last.tick) : usualPower
    return last.states * (last.tick / tick) ** power
  }
}

/** Does the tick divide `grain`, the common divisor of the protocol's time constants, into enough whole steps? */
const isFine = (tick: number, { grain, isStrict }: Premises): boolean =>
  grain === undefined || (grain % tick === 0 && grain / tick >= leastTicks[isStrict ? 'strict' : 'always'])
