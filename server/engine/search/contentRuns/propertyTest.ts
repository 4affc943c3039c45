import { evaluate } from '../../confinement/index.js'
import { type Judge, type KnownProperty, propertyOf, type StatePredicate } from '../../properties/index.js'
import { actionOf, type CodedAction, continuesStep, type StateVectors, type Views } from '../../semantics/index.js'

/** Tests if a step or state violates or witnesses one property. Unlike a `Judge`, it continues after the first hit. */
export class PropertyTest {
  readonly property: KnownProperty
  /** Index of the property's observer; -1 if it has none. */
  readonly observer: number
  /** `undefined` if the property has no predicate of states. */
  readonly #predicate: StatePredicate | undefined

  /** @param views creates the state views that are passed to a step predicate */
  constructor(
    readonly name: string,
    readonly judge: Judge,
    readonly views: Views,
  ) {
    const { protocol, observers } = judge.model
    const property = propertyOf(protocol, name)!
    this.property = property
    this.observer = observers.all.findIndex((each) => each.property === name)
    this.#predicate = property.judges === 'states' ? judge.predicate(name, property.predicate) : undefined
  }

  /** Whether the property is evaluated only in deadlocked states. */
  get isAboutDeadlocks(): boolean {
    return this.property.decidedBy === 'deadlock'
  }

  /** Whether a step, or the state after it, violates or witnesses the property. False for deadlock properties. */
  isDecidedBy(before: StateVectors, action: CodedAction, after: StateVectors): boolean {
    if (this.isAboutDeadlocks) return false
    const { name, property, judge, views } = this
    const { model } = judge
    if (property.judges === 'steps') {
      const [view, next] = [views.of(before.locals, before.network), views.of(after.locals, after.network)]
      const taken = actionOf(model, action, before.locals[action.a])
      return !continuesStep(taken) && !evaluate(name, () => property.predicate(view as never, next as never, taken))
    }
    if (property.decidedBy === 'step') return !judge.refinement(name)!.allows(before, after)
    return this.isDecidedAt(after)
  }

  /** Whether a state violates the invariant or the observer, or satisfies the `reachable` goal. */
  isDecidedAt({ configuration, locals, network }: StateVectors): boolean {
    if (!this.#predicate) return this.judge.model.observers.violated(this.observer, locals)
    return this.#predicate.at(configuration, locals, network) === this.property.decisive
  }

  /** Whether {@link isDecidedAt} is already known to be false in every state with this configuration. */
  isKnownUndecided(configuration: number): boolean {
    return this.#predicate?.knownValue(configuration) === !this.property.decisive
  }

  /** Whether a deadlocked state violates the property. Requires {@link isAboutDeadlocks}. */
  isDecidedByDeadlock({ configuration, locals, network }: StateVectors): boolean {
    return !this.#predicate?.at(configuration, locals, network)
  }
}
