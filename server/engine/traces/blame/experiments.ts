/** Changes a counterexample at one step, continues without faults, and judges whether the violation remains. */
import { briefTimeoutMs, withTimeout } from '../../confinement/index.js'
import { isAlmostSure } from '../../properties/index.js'
import { faultFreeStep } from '../../search/index.js'
import { ActionKind, type CodedAction, copyInto, kindsWith } from '../../semantics/index.js'
import { isFairLoop } from '../explain/fairLoop.js'
import { isAboutPaths, violatesFrom } from '../explain/forbiddenAmong.js'
import { decidedIn, type Replayed } from '../explain/replayed.js'
import { Variants } from '../explain/variants.js'
import { type Moment, SideSteps } from './sideSteps.js'

/** How a run goes if one of its deviations goes well. */
export interface Alternative {
  /** Index of the first step that is different, and the moments in its place. */
  readonly at: number
  readonly instead: readonly Moment[]
  /** The moment in which the run then starts, if that is another one. */
  readonly first?: Moment
}

/** Counts rather than times, so that a busy computer shows the same trace. */
const maxSteps = { ofOne: 2000, ofAll: 20_000 }

/** The fault-free schedule lasts this many times as long as the longest timer. Liveness is judged by its last third. */
const timesLongestTimer = { safety: 3, liveness: 6 }

/** Steps of the fault-free schedule for a protocol without timers, whose messages answer each other forever. */
const maxStepsWithoutWaiting = 300

const isRepair = kindsWith(({ isAvoided, isFault }) => isAvoided && !isFault)

/** Inputs and repairs come from outside, so the fault-free schedule alone would never bring them. */
const isGiven = ({ kind }: CodedAction): boolean =>
  kind === ActionKind.input || kind === ActionKind.heal || kind === ActionKind.stabilise || isRepair(kind)

export interface ExperimentResult {
  /** For liveness, also true if the goal may only be late. */
  readonly isViolated: boolean
  /** Does the run show the violation for certain? */
  readonly isCertain: boolean
  readonly moments: readonly Moment[]
}

export class Experiments {
  readonly sideSteps: SideSteps
  /** Those of the counterexample, from its initial state on. */
  readonly moments: readonly Moment[]
  readonly #variants: Variants
  #steps = 0

  constructor(readonly replayed: Replayed) {
    if (replayed.coded.length > maxSteps.ofAll) throw new RangeError('The run is too long.')
    const variants = new Variants(replayed)
    this.#variants = variants
    this.sideSteps = new SideSteps(variants.successors, (state) => variants.isInside(state))
    const moments = [this.sideSteps.first(variants.states[0])]
    for (const action of replayed.coded) {
      const next = this.sideSteps.repeat(moments.at(-1)!, action)
      if (!next) throw new RangeError('The run cannot be followed.')
      moments.push(next)
    }
    this.moments = moments
  }

  /**
   * @param kept actions that are taken after the change, as far as they are possible
   * @throws if the budget is spent, or if the user's code fails or does not end
   */
  run({ at, instead, first }: Alternative, kept: readonly CodedAction[] = []): ExperimentResult {
    if (this.#steps > maxSteps.ofAll) throw new RangeError('Too many steps were taken.')
    return withTimeout(2 * briefTimeoutMs, () => {
      const moments = first ? [first] : this.moments.slice(0, at + 1)
      const violates = (next: Moment) => this.#isViolatedBy(moments.at(-1)!, moments[moments.push(next) - 1])
      const violation = { isViolated: true, isCertain: true, moments }
      if (instead.some(violates)) return violation
      const given = kept.length > 0 ? [] : this.replayed.coded.slice(at).filter(isGiven)
      for (const action of kept) {
        const next = this.sideSteps.repeat(moments.at(-1)!, action)
        if (next && violates(next)) return violation
        if (!next && isGiven(action)) given.push(action)
      }
      const faultFree = this.#faultFree(moments, given)
      for (let next = faultFree.next(); ; next = faultFree.next()) {
        if (next.done) return { ...this.#judged(moments, next.value), moments }
        if (violates(next.value)) return violation
      }
    })
  }

  /**
   * Yields the moments of the fault-free schedule after the last one of a run. Each of the given actions comes at the
   * first quiet moment at which it is possible.
   *
   * @returns the index of the moment from which the run repeats; `undefined` if it was cut off
   */
  *#faultFree(moments: readonly Moment[], given: CodedAction[]): Generator<Moment, number | undefined> {
    const { sideSteps } = this
    const seen = new Map<string, number>()
    const times = timesLongestTimer[isAboutPaths(decidedIn(this.replayed)!) ? 'liveness' : 'safety']
    let moment = moments.at(-1)!
    let [since, longest, withoutWaiting] = [moment.now, 0, 0]
    for (let count = 0; count < maxSteps.ofOne && withoutWaiting++ < maxStepsWithoutWaiting; count++) {
      this.#steps++
      const good = faultFreeStep(sideSteps, moment)
      if (good?.next.length === 0) return undefined
      let next = good?.next[0]
      if (!next) {
        const index = given.findIndex((action) => (next = sideSteps.repeat(moment, action)))
        if (index >= 0) since = moment.now
        if (index >= 0) given.splice(index, 1)
      }
      if (next) {
        moment = next
        yield next
        continue
      }
      const key = [moment.configuration, moment.network, moment.dues, given.length].join(' ')
      if (seen.has(key)) return seen.get(key)
      seen.set(key, moments.length - 1)
      longest = Math.max(longest, sideSteps.agenda.msToLastTimer(moment.dues))
      if (moment.now - since > Math.max(times * longest, this.moments.at(-1)!.now)) return undefined
      const waited = sideSteps.wait(moment)
      if (!waited) return moments.length - 1
      if (waited.later.now > moment.now) withoutWaiting = 0
      this.#steps += waited.ticks.length
      yield* waited.ticks
      moment = waited.later
    }
    return undefined
  }

  #isViolatedBy(before: Moment, after: Moment): boolean {
    const variants = this.#variants
    const { decidedBy } = variants.test.property
    return decidedBy !== 'path' && variants.isDecidedBy({ path: [before, after], taken: [after.trail] }, 0)
  }

  /** Judges a run in which no step violates the property. @param loop see {@link #faultFree} */
  #judged(moments: readonly Moment[], loop: number | undefined): Omit<ExperimentResult, 'moments'> {
    const { test, successors, store } = this.#variants
    const property = decidedIn(this.replayed)!
    const start = loop ?? Math.floor((2 * moments.length) / 3)
    if (test.isAboutDeadlocks) {
      copyInto(successors, moments.at(-1)!)
      return {
        isViolated: successors.isStuck() && test.isDecidedByDeadlock(store.numbered(moments.at(-1)!)),
        isCertain: true,
      }
    }
    if (property.demand === 'possible') {
      const { predicate } = property as { readonly predicate: (state: never) => boolean }
      const isGoal = ({ configuration, network }: Moment) => predicate(test.views.of(configuration, network) as never)
      return { isViolated: !moments.slice(start).some(isGoal), isCertain: false }
    }
    const isViolated = isAboutPaths(property) && violatesFrom(moments, start, test.views, test.name, property)
    // Fairness may demand an input that this loop lacks, and chance may lead out of it.
    const run = { path: moments, taken: moments.slice(1).map(({ trail }) => trail) }
    const mayLast = isViolated && loop !== undefined && !isAlmostSure(this.replayed.model.protocol, property)
    return { isViolated, isCertain: mayLast && isFairLoop(successors, property, run, start) }
  }
}
