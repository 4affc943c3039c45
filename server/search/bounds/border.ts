import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { truthOf } from '../../../protocols/model/results.js'
import { propertiesOf, StatePredicate } from '../../properties/index.js'
import {
  type Model,
  messagesView,
  OrderMatters,
  RoleViews,
  type VectorPair,
  Views,
  withMessages,
} from '../../semantics/index.js'

interface Invariant {
  readonly name: string
  readonly predicate: StatePredicate
  /** The value that violates it. */
  readonly decisive: boolean
}

/** What a search has seen at its bound. Plain JSON, because the workers of a cluster send it. */
export interface BorderFacts {
  /** The most that `within` has read of the messages in flight. */
  read?: 'count' | 'contents'
  /** Properties that a state beyond the bound violates. */
  readonly violated: string[]
  /** Invariants whose value beyond the bound does not follow from the configuration. */
  readonly unjudged: string[]
}

/**
 * Judges the first states beyond a bound, while a search drops them. The core shows only one such state for each
 * configuration, and not the step to it. So this only tells `BeyondSearch` what to look for.
 */
export class Border {
  readonly facts: BorderFacts = { violated: [], unjudged: [] }
  /** Invariants that no state beyond the bound has violated yet; `undefined` before the first such state. */
  #invariants: readonly Invariant[] | undefined
  #views: Views | undefined

  constructor(readonly model: Model) {}

  /** Records that `within` has read the messages of a state. @param isByCount has it surely read only their number? */
  noteRead({ configuration, network }: VectorPair, isByCount: boolean): void {
    const { facts, model } = this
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
    const { facts, model } = this
    this.#invariants ??= invariantsOf(model)
    for (const invariant of this.#invariants) {
      const fact = factAbout(invariant, state, number)
      if (!fact) continue
      if (!facts[fact].includes(invariant.name)) facts[fact].push(invariant.name)
      if (fact === 'violated') this.#invariants = this.#invariants.filter((each) => each !== invariant)
    }
    model.observers.all.forEach(({ property }, observer) => {
      if (!facts.violated.includes(property) && model.observers.violated(observer, state.configuration))
        facts.violated.push(property)
    })
  }

  /** Clears the caches when configurations are renumbered. */
  forget(): void {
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
  try {
    if (predicate.at(number, state.configuration, state.network) === decisive) return 'violated'
    return predicate.knownValue(number) === undefined ? 'unjudged' : undefined
  } catch (error) {
    // A predicate may rely on the bound, so its failure beyond it is no fault.
    if (error instanceof ProtocolError || error instanceof OrderMatters) return 'unjudged'
    throw error
  }
}

type Within = NonNullable<Protocol['within']>
type State = Parameters<Within>[0]

/**
 * What `within` reads of the messages in flight, and what remains of it without a bound on their number.
 * Evaluates `within`, and notices whether it reads more of the messages than their number.
 */
export class MessageBound {
  /** Once this is true, `within` is no mere bound on the number of messages, and no counterexample may leave it. */
  hasReadContents = false

  constructor(readonly within: Within) {}

  admits(state: State): boolean {
    return this.#evaluate(state).isInside
  }

  /**
   * Like {@link admits}, but no message counts against a `within` that only counts them.
   *
   * @param initialCount messages in flight at the start. So many may count for a `within` that demands some.
   */
  admitsAnyNumber(state: State, initialCount = 0): boolean {
    const declared = this.#evaluate(state)
    if (declared.read !== 'count') return declared.isInside
    for (let count = Math.min(initialCount, state.messages.length); count >= 0; count--) {
      const { read, isInside } = this.#evaluate(state, count)
      if (read === 'contents') return declared.isInside
      if (isInside) return true
    }
    return false
  }

  /** @param count what `messages.length` says in place of the true number */
  #evaluate(state: State, count?: number): { isInside: boolean; read?: 'count' | 'contents' } {
    let read: 'count' | 'contents' | undefined
    const messages = messagesView(
      () => count ?? state.messages.length,
      () => state.messages,
      (what) => {
        read = what
      },
    )
    const isInside = truthOf(this.within(withMessages(state, () => messages)))
    this.hasReadContents ||= read === 'contents'
    return { isInside, read }
  }
}
