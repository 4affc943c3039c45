/** Evaluates the properties of a protocol in a single state, and for the step that led to it. */
import { type Action, ProtocolError } from '../../../protocols/model/index.js'
import type { PropertyValue } from '../../common/report/exploring/exploring.js'
import { evaluate } from '../../engine/confinement/index.js'
import {
  awaitsOnlyExpiries,
  hasOnlyExpiries,
  hasWrongValues,
  type KnownProperty,
  noValue,
  propertiesOf,
  RefinementJudge,
  StatePredicate,
  StateValue,
  whyViolated,
} from '../../engine/properties/index.js'
import {
  continuesStep,
  copyInto,
  type Model,
  type StateVectors,
  Successors,
  Views,
} from '../../engine/semantics/index.js'
import { failureIn } from '../../engine/traces/writer.js'

/** A step: the state before it, and its action. */
export interface Moved {
  readonly before: StateVectors
  readonly action: Action
}

export interface ValueWithReason {
  readonly value: PropertyValue
  /** Reason for the value, in one sentence. */
  readonly why: string
}

/** Evaluates one property. @param moved the step that led to the state; `undefined` for the initial state */
type Evaluation = (state: StateVectors, isStuck: () => boolean, moved: Moved | undefined) => ValueWithReason

export class PropertyValues {
  readonly #evaluations: readonly { readonly name: string; readonly evaluate: Evaluation }[]

  constructor(model: Model) {
    const views = new Views(model)
    this.#evaluations = propertiesOf(model.protocol).map(([name, property]) => ({
      name,
      evaluate: evaluationOf(name, property, model, views),
    }))
  }

  /**
   * Values of all properties, in the order of declaration.
   * @param isStuck is the state a deadlock? Called only if a property needs it
   */
  of(state: StateVectors, isStuck: () => boolean, moved: Moved | undefined): ValueWithReason[] {
    return this.#evaluations.map(({ evaluate }) => {
      try {
        return evaluate(state, isStuck, moved)
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error
        return { value: 'failed', why: error.message }
      }
    })
  }

  /** Is one property violated? */
  isViolated(name: string, state: StateVectors, isStuck: () => boolean, moved: Moved | undefined): boolean {
    const found = this.#evaluations.find((each) => each.name === name)
    return found?.evaluate(state, isStuck, moved).value === 'violated'
  }

  /** Names of the properties that are violated. */
  violated(state: StateVectors, isStuck: () => boolean, moved: Moved | undefined): string[] {
    const values = this.of(state, isStuck, moved)
    return this.#evaluations.flatMap(({ name }, index) => (values[index].value === 'violated' ? [name] : []))
  }
}

function evaluationOf(name: string, property: KnownProperty, model: Model, views: Views): Evaluation {
  switch (property.decidedBy) {
    case 'state': {
      const predicate = new StatePredicate(name, views, property.predicate)
      const { isGoal, decisive } = property
      const isDecisive = (state: StateVectors) => at(predicate, state) === decisive
      if (isGoal) {
        return (state) =>
          isDecisive(state)
            ? { value: 'true', why: 'It is satisfied in this state.' }
            : { value: 'false', why: 'It is not satisfied in this state.' }
      }
      if (property.kind === 'noUnhandledError') {
        return (state) =>
          isDecisive(state)
            ? violated(failureIn(model, name, views.of(state.locals, state.network), () => undefined)!.text)
            : holds('No node has stopped with an error that this property forbids.')
      }
      const antecedent = property.implication && new StatePredicate(name, views, property.implication.antecedent)
      return (state) => {
        if (isDecisive(state)) return violated(`In this state “${name}” is ${decisive}.`)
        return antecedent && !at(antecedent, state)
          ? holds('Its condition is false in this state, so it demands nothing.')
          : holds(`It is ${!decisive} in this state.`)
      }
    }
    case 'step': {
      if (!property.judges) return refinement(name, property, model, views)
      return (state, _, moved) => {
        if (!moved) return holds('No step has been taken yet.')
        views.forget()
        const before = views.of(moved.before.locals, moved.before.network) as never
        const after = views.of(state.locals, state.network) as never
        return continuesStep(moved.action) || evaluate(name, () => property.predicate(before, after, moved.action))
          ? holds('The last step satisfies it.')
          : violated(`The last step breaks “${name}”.`)
      }
    }
    case 'deadlock': {
      const allowed = property.judges && new StatePredicate(name, views, property.predicate)
      return (state, isStuck) => {
        if (allowed && isWrongBeforeExpiry(allowed, state))
          return violated(`In this state only the expiry of keys is left, and “${name}” is false.`)
        if (!isStuck()) return holds('Something can happen in this state.')
        if (!allowed) return violated('In this state nothing can happen any more.')
        return at(allowed, state)
          ? holds('Nothing can happen any more, which is allowed in this state.')
          : violated(`In this state nothing can happen any more, and “${name}” is false.`)
      }
    }
    case 'observations':
      return ofObservations(name, property, model)
    case 'path':
      return ofPaths(name, property, views)
  }
}

function isWrongBeforeExpiry({ name, predicate, views }: StatePredicate, { locals, network }: StateVectors): boolean {
  if (!hasOnlyExpiries(views.model, locals)) return false
  const successors = new Successors(views.model)
  copyInto(successors, { configuration: locals, network })
  return awaitsOnlyExpiries(successors) && hasWrongValues(name, predicate, views, successors)
}

type DecidedBy<By extends KnownProperty['decidedBy']> = Extract<KnownProperty, { readonly decidedBy: By }>

/** Value of a property about observations, by the state of its observer. */
function ofObservations(name: string, property: DecidedBy<'observations'>, model: Model): Evaluation {
  return (state) => {
    const { observer, state: observed } = model.observers.of(name, state.locals)!
    const violation = whyViolated(observer, observed)
    if (violation !== undefined) return violated(violation)
    if (!observer.mayPend) return holds('Everything observed so far is allowed.')
    if (property.demand === 'right answers') {
      return truthSoFar(
        !observer.mistake?.(observed),
        'The latest response is consistent',
        'The latest response is inconsistent',
      )
    }
    return observer.pending?.(observed)
      ? holds('The monitor is in a state that must not last forever.')
      : holds('The monitor waits for nothing.')
  }
}

/** What a liveness property shows in a single state. */
function ofPaths(name: string, property: DecidedBy<'path'>, views: Views): Evaluation {
  if ('states' in property) return () => holds('It is about all runs, so only a check judges it.')
  if (property.demand === 'one value') {
    const value = new StateValue(name, views, property.value)
    return ({ configuration, locals, network }) =>
      truthSoFar(
        value.at(configuration, locals, network) !== noValue,
        'It has a value in this state',
        'It has no value in this state',
      )
  }
  const predicate = new StatePredicate(name, views, property.predicate)
  if (property.demand !== 'each') {
    return (state) => truthSoFar(at(predicate, state), 'It is true in this state', 'It is false in this state')
  }
  const antecedent = new StatePredicate(name, views, property.antecedent)
  return (state) => {
    if (at(predicate, state)) return { value: 'true', why: 'Its consequence is true in this state.' }
    return at(antecedent, state)
      ? { value: 'false', why: 'Its condition is true in this state, so its consequence must follow.' }
      : { value: 'false', why: 'Neither its condition nor its consequence is true in this state.' }
  }
}

type Refines = Extract<KnownProperty, { readonly kind: 'refines' }>

function refinement(name: string, property: Refines, model: Model, views: Views): Evaluation {
  const judge = new RefinementJudge(name, property, model, views)
  return (state, _, moved) => {
    if (!moved)
      return judge.startsRight(state)
        ? holds('The initial state matches the abstract machine.')
        : violated(judge.whyNotStart(state))
    return judge.allows(moved.before, state)
      ? holds('The last step is a step of the abstract machine, or does not change its state.')
      : violated(judge.whyNot(moved.before, state))
  }
}

const at = (predicate: StatePredicate, { configuration, locals, network }: StateVectors): boolean =>
  predicate.at(configuration, locals, network)

const holds = (why: string): ValueWithReason => ({ value: 'holds', why })
const violated = (why: string): ValueWithReason => ({ value: 'violated', why })

const truthSoFar = (is: boolean, yes: string, no: string): ValueWithReason => ({
  value: is ? 'true' : 'false',
  why: `${is ? yes : no}, but a liveness property depends on the whole run.`,
})
