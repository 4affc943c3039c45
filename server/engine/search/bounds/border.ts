import type { BoundReport } from '../../../common/wire/bounds.js'
import { isPure, pure, Speculation, TimedOut, unlessFailing } from '../../confinement/index.js'
import { propertiesOf, StatePredicate } from '../../properties/index.js'
import { copyOf, type Model, RoleViews, type VectorPair, Views } from '../../semantics/index.js'
import { apartBound, Cuts } from './cuts.js'
import { MessageBound } from './messageBound.js'
import { Survey, type SurveyedSearch, type SurveyFacts } from './survey.js'

interface Invariant {
  readonly name: string
  readonly predicate: StatePredicate
  /** The value that violates it. */
  readonly decisive: boolean
}

/** A state beyond the bound, and the number of its configuration. */
interface Beyond {
  readonly state: VectorPair
  readonly number: number
}

const batchSize = 256

/** What a search has seen at its bound. Plain JSON, because the workers of a cluster send it. */
export interface BorderFacts {
  /** The most that `within` has read of the messages in flight. */
  read?: 'count' | 'contents'
  /** Properties that a state beyond the bound violates. */
  readonly violated: string[]
  /** Invariants whose value beyond the bound does not follow from the configuration. */
  readonly unjudged: string[]
}

/** Which bounds have cut a search. Plain JSON, too. */
export interface CutFacts {
  /** The parts of `within`, and `growing.apart`, that have excluded a state. */
  readonly met: readonly BoundReport[]
  readonly survey: SurveyFacts
}

/**
 * Judges the first states beyond a bound, while a search drops them. The core shows only one such state for each
 * configuration, and not the step to it. So this only tells `BeyondSearch` what to look for.
 */
export class Border {
  readonly #facts: BorderFacts = { violated: [], unjudged: [] }
  /** Each time limit costs as much as many predicates, so states are judged in batches. */
  #batch: Beyond[] = []
  readonly #speculation = new Speculation()
  /** Invariants that no state beyond the bound has violated yet; `undefined` before the first such state. */
  #invariants: readonly Invariant[] | undefined
  #views: Views | undefined

  #knownCuts: Cuts | undefined
  #survey: Survey | undefined
  /** Has `growing.apart` excluded a state? */
  isCutByApart = false

  constructor(readonly model: Model) {}

  get facts(): BorderFacts {
    this.#judgeBatch()
    return this.#facts
  }

  /** Made on demand, because most searches meet no bound. */
  get #cuts(): Cuts {
    this.#knownCuts ??= new Cuts(this.model)
    return this.#knownCuts
  }

  get cutFacts(): CutFacts {
    const ofApart = this.isCutByApart ? [apartBound(this.model.protocol)] : []
    const survey = this.#survey?.facts ?? { passed: [], cut: [], timers: [] }
    return { met: [...(this.#knownCuts?.parts ?? []), ...ofApart], survey }
  }

  /**
   * See {@link Survey.run}.
   * @param mayCut may a bound have cut a step? A partition does not know what the others have met.
   */
  *survey(search: SurveyedSearch, mayCut: boolean): Generator<void, SurveyFacts> {
    this.#survey ??= new Survey(search, () => this.#cuts)
    yield* this.#survey.run(mayCut)
    return this.#survey.facts
  }

  /** Records that `within` has read the messages of a state. @param isByCount has it surely read only their number? */
  noteRead({ configuration, network }: VectorPair, isByCount: boolean): void {
    const [facts, model] = [this.#facts, this.model]
    facts.read ??= 'count'
    if (isByCount || facts.read === 'contents') return
    // The engine reads messages on behalf of a predicate, too: for example, to count them in the middle of a step.
    const bound = new MessageBound(model.protocol.within!)
    this.#views ??= new Views(model)
    bound.admits(this.#views.of(configuration, network) as never)
    if (bound.hasReadContents) facts.read = 'contents'
  }

  /** Judges a state beyond the bound. @param number of its configuration */
  judge(state: VectorPair, number: number): void {
    const { model } = this
    this.#cuts.note(state)
    this.#invariants ??= invariantsOf(model)
    const isNew = this.#invariants.some(({ predicate }) => predicate.knownValue(number) === undefined)
    if (isNew && this.#batch.push({ state: copyOf(state), number }) >= batchSize) this.#judgeBatch()
    model.observers.all.forEach(({ property }, observer) => {
      if (model.observers.violated(observer, state.configuration)) this.#note('violated', property)
    })
  }

  #judgeBatch(): void {
    const batch = this.#batch
    if (batch.length === 0) return
    this.#batch = []
    const judgeAll = () => this.#invariants!.filter((invariant) => this.#holdsIn(batch, invariant))
    // A nested `pure` would forget the effects that were blocked before it.
    this.#invariants = isPure() ? judgeAll() : pure(judgeAll)
  }

  /** @returns `false` if more states can tell nothing about the invariant */
  #holdsIn(batch: readonly Beyond[], invariant: Invariant): boolean {
    try {
      return !this.#speculation.find(batch, ({ state, number }) => {
        const fact = factAbout(invariant, state, number)
        if (fact) this.#note(fact, invariant.name)
        return fact === 'violated'
      })
    } catch (error) {
      if (!(error instanceof TimedOut)) throw error
      this.#note('unjudged', invariant.name)
      return false
    }
  }

  #note(fact: 'violated' | 'unjudged', name: string): void {
    if (!this.#facts[fact].includes(name)) this.#facts[fact].push(name)
  }

  /** Clears the caches when configurations are renumbered. */
  forget(): void {
    this.#judgeBatch()
    for (const { predicate } of this.#invariants ?? []) predicate.forget()
  }
}

function invariantsOf(model: Model): Invariant[] {
  const views = new RoleViews(model)
  return propertiesOf(model.protocol).flatMap(([name, property]) =>
    property.decidedBy === 'state' && !property.isGoal
      ? { name, predicate: new StatePredicate(name, views, property.predicate), decisive: property.decisive }
      : [],
  )
}

function factAbout(
  { predicate, decisive }: Invariant,
  state: VectorPair,
  number: number,
): 'violated' | 'unjudged' | undefined {
  // A predicate may rely on the bound, so its failure beyond it is no fault.
  const value = unlessFailing(() => predicate.at(number, state.configuration, state.network))
  if (value === decisive) return 'violated'
  return value === undefined || predicate.knownValue(number) === undefined ? 'unjudged' : undefined
}
