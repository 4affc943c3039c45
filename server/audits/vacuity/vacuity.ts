/** Did the premises of a property ever occur, and did the code that could break it run? All searches answer together. */
import { instancesOf } from '../../../protocols/model/forEach.js'
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Untested } from '../../common/report/untested.js'
import { getOrMake } from '../../common/util/collections.js'
import {
  type Attempt,
  type SearchingAudit,
  unlessReportUnread,
  withOnlyProperties,
} from '../../engine/checker/attempts/attempt.js'
import { checkVariant, searchVariantAtRandom } from '../../engine/checker/attempts/extraSearches.js'
import { hasProbedSteps } from '../../engine/checker/audit.js'
import { type KnownProperty, propertyOf } from '../../engine/properties/index.js'
import { type Search, unprepared } from '../../engine/search/index.js'
import { falsifiability } from './falsifiable.js'
import { ingredientsOf } from './ingredients.js'
import { changeFor, keysReadBy } from './keys.js'
import { disturbanceOf, pendingGoalOf } from './pendingGoals.js'
import { decisiveAmong, excusedRunIn, type Premise, premisesOf, quiescence } from './premises.js'

/** Limits of the searches for a premise. The first usually suffices. A small model never reaches a limit on states. */
const randomSearchLimits = [
  { member: 'novelty', states: 2000, portions: 25 },
  { member: 'randomRuns', states: 50_000, portions: 100 },
  { member: 'novelty', states: 50_000, portions: 75 },
] as const

export class Vacuity implements SearchingAudit {
  readonly #byProperty = new Map<string, Premise[]>()
  /** Those that follow from a property alone. */
  readonly #declared = new Map<string, Premise[]>()
  /** Whether a premise occurs. One that is missing is open. */
  readonly #occurs = new Map<Premise, boolean>()
  /** The properties whose baseline may have excused a run. */
  readonly #excusing = new Map<string, Untested>()

  readonly followUp = unlessReportUnread((report, attempt) => this.#seekPremises(attempt, report))

  /** @param isTrial true for one of the many bounds that a check tries, which cannot each afford random searches */
  constructor(
    readonly protocol: Protocol,
    readonly isTrial = false,
  ) {}

  *examine(search: Search, { properties, statistics }: CheckReport): Generator<void, void> {
    for (const name of Object.keys(properties)) {
      if (properties[name].verdict === 'violated') continue
      if (hasProbedSteps(search)) {
        yield* this.#examineStates(name, search)
        continue
      }
      const excused = yield* excusedRunIn(this.protocol.properties[name] ?? {}, search)
      if (excused) this.#excusing.set(name, excused)
      for (const premise of this.#of(name, search)) {
        const occurs = this.#occurs.get(premise) || (yield* premise.occursIn(search, statistics.complete))
        // One run overturns an earlier search, which may have had a coarser tick.
        if (occurs !== undefined) this.#occurs.set(premise, occurs)
      }
    }
  }

  /** Only notes conditions, because the other premises read the tables. */
  *#examineStates(name: string, search: Search): Generator<void, void> {
    const isOfStates = ({ absence }: Premise) => absence.kind === 'condition' || absence.kind === 'neverPending'
    for (const premise of this.#declaredOf(name).filter(isOfStates))
      if (!this.#occurs.get(premise) && (yield* premise.occursIn(search, false))) this.#occurs.set(premise, true)
  }

  /**
   * The premises that the searches have left open become the goals of one more check. It chooses its own reductions, and
   * may visit twice as many states.
   */
  async #seekPremises(attempt: Attempt, report: CheckReport): Promise<CheckReport> {
    const all = holdingIn(report).flatMap((name) => [...this.#unmetOf(name).values()].flat())
    const sought = all.filter((premise) => premise.goal && !this.#occurs.has(premise))
    if (!this.isTrial) await this.#searchAtRandom(attempt, report)
    if (sought.length === 0) return this.#noteIn(report)
    const properties = Object.fromEntries(sought.map(({ goal }, index) => [`premise ${index}`, goal])) as never
    const { states = Math.max(4 * attempt.thresholds.many, 2 * report.statistics.distinct) } = attempt.options
    const found = await checkVariant(attempt, { ...unprepared(attempt.protocol), properties }, states)
    if (found) this.#learn(sought, found)
    return this.#noteIn(report)
  }

  /** Only a search of real states notices a premise that is no goal, and message sets may have ended all of those early. */
  async #searchAtRandom(attempt: Attempt, report: CheckReport): Promise<void> {
    const isOpen = (name: string) => this.#of(name).some((premise) => !premise.goal && !this.#occurs.has(premise))
    for (const limits of randomSearchLimits) {
      const names = holdingIn(report).filter((name) => report.properties[name].anyMessages && isOpen(name))
      if (names.length === 0) return
      await searchVariantAtRandom(attempt, withOnlyProperties(unprepared(attempt.protocol), names), limits)
    }
  }

  #learn(sought: readonly Premise[], { properties, statistics: { complete } }: CheckReport): void {
    for (const [index, premise] of sought.entries()) {
      const { verdict, trace, anyMessages } = properties[`premise ${index}`]
      // After a complete search, message sets only find runs beyond the bound.
      if (trace) this.#occurs.set(premise, !(complete && anyMessages))
      else if (complete || verdict !== 'unknown') this.#occurs.set(premise, false)
    }
  }

  #noteIn(report: CheckReport): CheckReport {
    const since = report.assumed?.some(({ kind }) => kind === 'from') ? ' from the last given state on' : ''
    const bound = report.statistics.outside > 0 ? ' within the declared bound' : ''
    const properties = { ...report.properties }
    const antecedents: string[] = []
    for (const name of holdingIn(report)) {
      if (this.#excusing.has(name)) {
        const { untested = [] } = properties[name]
        properties[name] = { ...properties[name], untested: [this.#excusing.get(name)!, ...untested] }
      }
      const found = this.#untestedOf(name)
      if (found.length === 0) continue
      const never = found.flatMap((each) => (each.kind === 'condition' ? each.text : []))
      const { text, untested = [] } = properties[name]
      const sentences = never.map((condition) => `But “${condition}” was never true${since}${bound}.`)
      properties[name] = {
        ...properties[name],
        untested: [...found, ...untested],
        text: [text, ...sentences].join(' '),
      }
      antecedents.push(...never.map((condition) => `${name}: ${condition}${since && ` (${since.trim()})`}`))
    }
    return { ...report, properties, vacuity: { ...report.vacuity, antecedents } }
  }

  /** An instance without its premise is only named, because the others test the property. */
  #untestedOf(name: string): Untested[] {
    const unmet = this.#unmetOf(name)
    const ofWhole = (unmet.get(undefined) ?? []).map((each) =>
      this.#occurs.has(each) ? each.absence : openPremise(each),
    )
    const names = [...unmet].flatMap(
      ([instance, all]) => (all.some((each) => this.#occurs.has(each)) && instance) || [],
    )
    return ofWhole.length > 0 || names.length === 0 ? ofWhole : [{ kind: 'idleInstances', names }]
  }

  /** By instance; `undefined` stands for the whole property. */
  #unmetOf(name: string): Map<string | undefined, Premise[]> {
    const unmet = this.#of(name).filter((premise) => !this.#occurs.get(premise))
    return new Map([...Map.groupBy(unmet, ({ instance }) => instance)].map(([key, all]) => [key, decisiveAmong(all)]))
  }

  #of(name: string, search?: Search): Premise[] {
    return getOrMake(this.#byProperty, name, () => {
      const property = propertyOf(this.protocol, name)
      return property && search ? this.#withSearch(name, property, search) : this.#declaredOf(name)
    })
  }

  #withSearch(name: string, property: KnownProperty, search: Search): Premise[] {
    const { model } = search
    const read = keysReadBy(property, model)
    const isFailure = ({ goal }: Premise) => goal?.kind === 'reachable' && read.alarms?.isMetByFailure(goal.predicate)
    return [
      ...this.#declaredOf(name).filter((premise) => this.#occurs.get(premise) || !isFailure(premise)),
      ...disturbanceOf(name, property, search),
      ...changeFor(read, search),
      ...ingredientsOf(property, read, model),
      ...falsifiability(name, property, model),
    ]
  }

  #declaredOf(name: string): Premise[] {
    const property = propertyOf(this.protocol, name)
    const of = (each: KnownProperty) => [...premisesOf(name, each), ...pendingGoalOf(name, each, this.protocol)]
    return getOrMake(this.#declared, name, () => {
      if (!property) return []
      const { instances = [] } = property
      const ofInstances = (instances.length > 1 ? instancesOf(property) : []).flatMap((each, at) =>
        of(each).flatMap((premise) => (premise === quiescence ? [] : { ...premise, instance: instances[at].label })),
      )
      return [...of(property), ...ofInstances]
    })
  }
}

const openPremise = ({ text }: Premise) => ({ kind: 'openPremise', text }) as const

/** A witness shows what it has tested. */
const holdingIn = ({ properties }: CheckReport): string[] =>
  Object.keys(properties).filter((name) => properties[name].verdict === 'holds' && !properties[name].trace)
