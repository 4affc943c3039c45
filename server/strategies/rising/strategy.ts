/**
 * Checks with a guessed `growing`, alongside a search that rising counters make infinite. Bounding the counters
 * suffices for safety, but truncates every endless election. So this strategy starts only for liveness properties, and
 * then checks the other properties too.
 */

import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport, PropertyReport } from '../../common/report/report.js'
import { listed } from '../../common/util/amounts.js'
import { type Attempt, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { variantOf } from '../../engine/checker/attempts/extraSearches.js'
import { GrowthProbe } from '../../engine/checker/attempts/growthProbe.js'
import { unfinished } from '../../engine/checker/attempts/observations.js'
import { growthOf, isFound, statesAfter } from '../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import { isUnknownIn } from '../../engine/checker/attempts/reports.js'
import { Turns, unfinishedOrNewTurns } from '../../engine/checker/attempts/turns.js'
import { type Evidence, type ProofGuarantees, proofsOf, runsOf } from '../../engine/checker/gate/evidence.js'
import { probedText, violatedWithoutBoundText, withoutBoundText } from '../../engine/checker/sentences.js'
import { pure } from '../../engine/confinement/index.js'
import { awaitedNames, propertiesOf } from '../../engine/properties/index.js'
import { mayHaveLimit } from '../../engine/search/growth/limits.js'
import { hasCounters } from '../../engine/search/growth/numbersByKey.js'
import {
  defaultMemory,
  incidentsOf,
  isLivenessIn,
  nodeWithDeadLetters,
  obstacleInOptions,
  pairOf,
  prepared,
  type Search,
  unprepared,
  workOf,
} from '../../engine/search/index.js'
import type { Counters } from '../../engine/semantics/index.js'
import { CounterGuesses } from './counterGuesses.js'
import { GrowingRefused } from './shiftInvariance.js'

/** With `growing` declared, a gap is taken to widen forever once two counters are this far apart. */
const minDivergingGap = 8

/** A search predicted to exceed `thresholds.large` states within this many BFS levels is not expected to finish. */
const lookaheadLevels = 4

/** Work that the growth probe may spend looking for counters after the full search has ended. */
const finalProbeWork = 100_000

export class RelativeCounters extends Strategy {
  override readonly proves = true
  override readonly shiftsCounters = true
  /** The check's shared growth probe, replaced by a new probe when this strategy starts to ignore `within`. */
  #probe = this.attempt.observations.probe
  #guesses: CounterGuesses | undefined
  #hasEnded = false
  #hasSeenRisingCounters = false
  /** Whether this strategy ignores the declared `within`, which truncated an otherwise complete search. */
  #ignoresWithin = false
  /** Properties that depend on the absolute values of the counters, so that this strategy cannot check them. */
  readonly #refusedNames = new Set<string>()
  readonly #evidence: Evidence[] = []

  static override isRuledOut({ protocol, options, turns, observations }: Attempt): boolean {
    if (turns || obstacleInOptions(options) || !propertiesOf(protocol).some(([, { demand }]) => demand)) return true
    const readsClocks = 'skew' in protocol.timing && protocol.timing.skew !== undefined
    if (readsClocks) observations.obstacles.note('growing', 'machines read clocks')
    return readsClocks
  }

  get #counters(): CounterGuesses['counters'] | undefined {
    const { growing } = this.attempt.protocol
    return this.#guesses?.counters ?? (growing ? { keys: growing.keys, hasZero: false } : this.#probe.rises.counters)
  }

  /** False if the BFS levels grow so fast that the search will neither finish nor get deep enough to find a loop. */
  override get mayFinish(): boolean {
    const { few, large } = this.attempt.thresholds
    const search = this.turns.at(-1)?.search
    const size = search && { states: search.states.size, growth: growthOf(search) }
    return super.mayFinish && !(size && size.states > few && statesAfter(size, lookaheadLevels) > large)
  }

  override get evidence(): Evidence[] {
    return this.#evidence
  }

  appliesTo({ search, awaits }: CheckStatus): boolean {
    const awaitsPaths = (name: string) => isLivenessIn(search.model, name) && !isFound(search, name)
    const names = this.#propertyNames
    if (!names.some(awaitsPaths)) return false
    this.#hasSeenRisingCounters ||= search.store.isIndexed && pure(() => showsRisingCounters(search))
    return this.#hasSeenRisingCounters && this.#counters !== undefined && awaits(names)
  }

  async step({ isOpen }: KnownResults): Promise<void> {
    const counters = this.#counters
    if (!counters) return await this.#probe.step(this.attempt.clock, this.attempt.thresholds.portion)
    this.#guesses ??= new CounterGuesses(this.attempt.protocol, counters)
    const turns = unfinishedOrNewTurns(this.turns, () => this.#startSearch(this.#propertyNames.filter(isOpen)))
    await turns.runTurn()
    if (!turns.report) return
    this.#keepEvidence(turns)
    const mayWiden = turns.report.statistics.complete && countersOf(turns).gaps!.hasCut
    this.#hasEnded = !(mayWiden && this.#guesses.doubleGapWidth())
  }

  override lastTurns(report: CheckReport): LastTurns | undefined {
    const { observations, thresholds, protocol, options } = this.attempt
    const { model } = observations.borders
    const { statistics, limits, bounds = [] } = report
    const isOpen = (name: string) =>
      isUnknownIn(report, name) && !this.#evidence.some(({ property }) => property === name)
    const isWanted = () => this.#propertyNames.some((name) => isOpen(name) && isLivenessIn(model!, name))
    if (!model || limits.some(({ limit }) => limit === 'seconds' || limit === 'cancelled')) return undefined
    if (statistics.complete) {
      const isCutBy = (kind: string) => bounds.some((bound) => bound.kind === kind)
      // A violation outside `within` cannot be reported, so with `untilViolation` there is no point in looking.
      const mayLeave = this.turns.length === 0 && !protocol.growing && !options.untilViolation
      if (mayLeave && isCutBy('within') && pure(() => hasCounters(model))) this.#startIgnoringWithin()
      else if (!isCutBy('apart')) return undefined
    } else if (!this.#hasSeenRisingCounters) return undefined
    const maxWork = this.work + 25 * thresholds.portion + 2 * workOf(statistics)
    const maxProbed = this.#probe.work + finalProbeWork
    const isProgressing = () => this.#counters !== undefined || (!this.#probe.isDone && this.#probe.work < maxProbed)
    return { maxWork, isOpen, isWanted: () => isWanted() && isProgressing() }
  }

  override finish(): undefined {
    const last = this.turns.at(-1)
    // A search that was stopped early may still have found counterexamples or witnesses.
    if (last?.isStopped && last.report) this.#keepEvidence(last)
    if (last) this.attempt.observations.obstacles.note('growing', unfinished)
  }

  get #propertyNames(): string[] {
    return this.#hasEnded ? [] : awaitedNames(this.attempt.protocol).filter((name) => !this.#refusedNames.has(name))
  }

  #startIgnoringWithin(): void {
    const { protocol, declared } = this.attempt
    this.#hasEnded = false
    this.#ignoresWithin = true
    this.#probe = new GrowthProbe(prepared(this.#protocolFor([]), declared, incidentsOf(protocol)))
  }

  #protocolFor(names: readonly string[]): Protocol {
    const protocol = withOnlyProperties(unprepared(this.attempt.protocol), names)
    return this.#ignoresWithin ? { ...protocol, within: undefined } : protocol
  }

  #startSearch(names: readonly string[]): Turns {
    const { attempt } = this
    const protocol = prepared({ ...this.#protocolFor(names), growing: this.#guesses!.current() }, attempt.declared, [])
    const { memory = defaultMemory } = attempt.options
    const options = { memory: memory / 2, storage: 'exact', reductions: undefined } as const
    const isHarmless = (error: unknown) => {
      if (error instanceof ProtocolError) this.#hasEnded = !this.#recoverFrom(error, protocol)
      return error instanceof ProtocolError
    }
    return new Turns(variantOf(attempt, protocol, { options }), isHarmless, attempt.checker.check)
  }

  #recoverFrom(error: ProtocolError, { growing }: Protocol): boolean {
    const { obstacles } = this.attempt.observations
    const keys = listed(growing!.keys.map((key) => `\`${key}\``))
    if (!(error instanceof GrowingRefused)) {
      // Ignoring dead letters may cause the error: a loop that loses a dead letter does not close in a real run.
      if (this.#guesses!.keepDeadLetters()) return true
      obstacles.note('growing', `with ${keys} as counters, ${error.message.split('\n')[0]}`)
      return false
    }
    if (this.#guesses!.adjustTo(error.facts)) return true
    const { what, property } = error.facts
    const isOfProperty = property !== undefined && this.#propertyNames.includes(property)
    obstacles.note('growing', `with ${keys} as counters, ${what}`, isOfProperty ? [property] : undefined)
    if (!isOfProperty) return this.#guesses!.tryNextCandidate()
    this.#refusedNames.add(property)
    return true
  }

  #keepEvidence(turns: Turns): void {
    const { gaps, guess, keys } = countersOf(turns)
    if (guess?.untaken)
      this.attempt.observations.obstacles.note('growing', `${guess.untaken}, but may be with a larger counter`)
    const isProof = !gaps!.hasCut && !guess?.untaken
    const guarantees = { shiftsCounters: true, rulesOutErrors: true, ignoresWithin: this.#ignoresWithin } as const
    const proofs = isProof ? proofsOf(turns, guarantees).filter(({ found }) => found.verdict !== 'unknown') : []
    const runs = runsOf(turns).map(({ found, ...run }) => ({
      ...run,
      found: withCaveat(found, turns.attempt.protocol),
      isGuess: Boolean(found.trace!.raised ?? found.trace!.trap) && mayHaveLimit(this.attempt.protocol, keys),
    }))
    const all = [...runs, ...proofs]
    this.#evidence.push(...(this.#ignoresWithin ? all.flatMap((each) => beyondBound(each, guarantees)) : all))
  }
}

const countersOf = ({ attempt }: Turns): Counters => attempt.protocol.growing!

/** Adds a caveat to a lasso or trap: the claim that it never ends rests on sampled shifts, as a `holds` does. */
function withCaveat(found: PropertyReport, protocol: Protocol): PropertyReport {
  const { trace, text } = found
  if (!trace || (trace.loop === undefined && !trace.trap)) return found
  const again = trace.raised ? ` Each round raises ${listed(trace.raised.map((key) => `\`${key}\``))}.` : ''
  return { ...found, text: `${text}${again} ${probedText(protocol)}` }
}

function showsRisingCounters(search: Search): boolean {
  const { relative } = search.model
  if (!relative) return hasCounters(search.model)
  if (nodeWithDeadLetters(search)) return true
  const { least, most } = relative.shifts.measure(pairOf(search, search.states.size - 1))
  return search.model.protocol.growing!.apart === undefined && most - least >= minDivergingGap
}

/** What evidence that was found without `within` says. A `holds` carries over, but a run would have to stay inside. */
function beyondBound(observations: Evidence, guarantees: ProofGuarantees): Evidence[] {
  const { kind, verdict, text, trace } = observations.found
  if (verdict === 'holds' && !trace)
    return [{ ...observations, found: { ...observations.found, text: `${text} ${withoutBoundText}` } }]
  if (verdict !== 'violated' || !trace) return []
  const hints = [{ kind: 'violatedWithoutBound' }] as const
  const found = { kind, verdict: 'unknown', text: violatedWithoutBoundText, hints, asExpected: false } as const
  return [{ ...observations, found, guarantees }]
}
