/** Did the premises of a property ever occur, and did the code that could break it run? All searches answer together. */
import type { Protocol } from '../../../protocols/model/index.js'
import { serialOf } from '../../../protocols/model/roles/serialProperty.js'
import { getOrMake } from '../../common/wire/collections.js'
import type { CheckReport } from '../../common/wire/report.js'
import type { Untested } from '../../common/wire/untested.js'
import { hasSetExpiry, propertyOf } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import { FunctionRuns } from '../../features/handlers/ran/functionRuns.js'
import { changeFor } from './change.js'
import { falsifiability } from './falsifiable.js'
import { ingredientsOf } from './ingredients.js'
import { excusedRunIn, type Premise, premisesOf } from './premises.js'

export class Vacuity {
  readonly functionRuns = new FunctionRuns()
  /** Has a key had a lifetime? Then `quiescent` may hold only because it has expired. */
  hasExpiries = false
  readonly #byProperty = new Map<string, Premise[]>()
  /** Whether a premise occurs. One that is missing is open. */
  readonly #occurs = new Map<Premise, boolean>()
  /** The premises that the goals stand for, by the index that is their name. */
  #sought: Premise[] = []
  /** The `asIfSerial` properties that may have excused a run. */
  readonly #excusing = new Map<string, Untested>()

  constructor(readonly protocol: Protocol) {}

  /** Yields often. @param search one whose states are all reachable in the protocol */
  *examine(search: Search, { properties, statistics }: CheckReport): Generator<void, void> {
    this.hasExpiries ||= hasSetExpiry(search.model)
    // Macro steps also try steps that no run takes.
    if (!search.reductions?.macroSteps) this.functionRuns.add(search.model, statistics.complete)
    for (const name of Object.keys(properties)) {
      if (properties[name].verdict === 'violated') continue
      const serial = serialOf(this.protocol.properties[name] ?? {})
      const excused = serial && (yield* excusedRunIn(serial, search))
      if (excused) this.#excusing.set(name, excused)
      for (const premise of this.#of(name, search)) {
        const occurs = this.#occurs.get(premise) || (yield* premise.occursIn(search, statistics.complete))
        // One run overturns an earlier search, which may have had a coarser tick.
        if (occurs !== undefined) this.#occurs.set(premise, occurs)
      }
    }
  }

  /** The properties that would settle the open premises of the verdicts that hold. */
  goalsFor(report: CheckReport): Protocol['properties'] {
    const all = holdingIn(report).flatMap((name) => this.#of(name))
    this.#sought = all.filter((premise) => premise.goal && !this.#occurs.has(premise))
    return Object.fromEntries(this.#sought.map(({ goal }, index) => [`premise ${index}`, goal])) as never
  }

  /** @param report that of the check of {@link goalsFor} */
  learn({ properties, statistics: { complete } }: CheckReport): void {
    for (const [index, premise] of this.#sought.entries()) {
      const { verdict, trace, anyMessages } = properties[`premise ${index}`]
      // After a complete search, message sets only find runs beyond the bound.
      if (trace) this.#occurs.set(premise, !(complete && anyMessages))
      else if (complete || verdict !== 'unknown') this.#occurs.set(premise, false)
    }
  }

  noteIn(report: CheckReport): CheckReport {
    const since = report.assumed?.some(({ kind }) => kind === 'from') ? ' from the last given state on' : ''
    const bound = report.statistics.outside > 0 ? ' within the declared bound' : ''
    const properties = { ...report.properties }
    const antecedents: string[] = []
    for (const name of holdingIn(report)) {
      if (this.#excusing.has(name)) {
        const { untested = [] } = properties[name]
        properties[name] = { ...properties[name], untested: [this.#excusing.get(name)!, ...untested] }
      }
      const unmet = this.#of(name).filter((premise) => !this.#occurs.get(premise))
      if (unmet.length === 0) continue
      const found = unmet.map((each) => (this.#occurs.has(each) ? each.absence : openPremise(each)))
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

  #of(name: string, search?: Search): Premise[] {
    return getOrMake(this.#byProperty, name, () => {
      const property = propertyOf(this.protocol, name)
      if (!property) return []
      const ofRuns = search ? [...changeFor(property, search), ...ingredientsOf(property, search.model)] : []
      return [...premisesOf(name, property), ...ofRuns, ...(search ? falsifiability(name, property, search.model) : [])]
    })
  }
}

const openPremise = ({ text }: Premise) => ({ kind: 'openPremise', text }) as const

/** A witness shows what it has tested. */
const holdingIn = ({ properties }: CheckReport): string[] =>
  Object.keys(properties).filter((name) => properties[name].verdict === 'holds' && !properties[name].trace)
