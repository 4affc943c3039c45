/** The premise that something could violate a safety property: some state, or some step that a run takes. */
import { actionNames } from '../../common/report/actionKinds.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import { pure, tryBriefly } from '../../engine/confinement/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { type Model, membersReadBy } from '../../engine/semantics/index.js'
import { actionsIn, kindsOfActions, type SomeAction } from './actions.js'
import { anyRange, canFail, type Range } from './anyState.js'
import { literalsOf } from './literals.js'
import { occurrenceOf, type Premise } from './premises.js'

type Predicate = (...states: unknown[]) => unknown

export function falsifiability(name: string, property: KnownProperty, model: Model): Premise[] {
  if (!('predicate' in property) || property.isGoal || writesOutside(property.predicate)) return []
  const predicate = property.predicate as Predicate
  const ofActions = property.kind === 'step' ? riskyAction(property, predicate, model) : []
  if (property.instances) return ofActions
  const premise = { text: 'some next state would violate it', absence: { kind: 'cannotFail' } } as const
  const range = anyRange(model)
  if (property.kind === 'step') {
    // The state before a step is one that the machines have reached.
    const isAtRisk = (before: unknown) => canFail(model, (any) => !predicate(before, any.state(range), any.only({})))
    // A `StatePredicate` would first analyse all the code that the condition leads to, and that is the whole engine.
    const risk = occurrenceOf(name, property, premise.text, isAtRisk, (views) => ({
      at: (_, locals, network) => isAtRisk(views.of(locals, network)),
      knownValue: () => undefined,
    }))
    return [...(predicate.length > 1 ? [{ ...risk, ...premise }] : []), ...ofActions]
  }
  const mayFail = () => canFail(model, (any) => Boolean(predicate(any.state(range))) === Boolean(property.decisive))
  if (pure(() => tryBriefly(mayFail)) !== false) return []
  function* occursIn() {
    yield
    return false
  }
  return [{ ...premise, occursIn }]
}

/** A property about crashes needs a crash, and one about the delivery of `commit` needs such a message. */
function riskyAction(property: KnownProperty, predicate: Predicate, model: Model): Premise[] {
  const isRiskyIn = (range: (node: number) => Range) => (action: SomeAction) =>
    canFail(model, (any) => {
      const isPartial = !('node' in action || 'message' in action)
      return !predicate(any.state(range), any.state(range), isPartial ? any.only(action) : action)
    })
  const briefly = (test: () => boolean) => pure(() => tryBriefly(test)) ?? true
  const [declared, members] = [kindsOfActions(model.protocol), membersReadBy([property])]
  // For a property that only forbids an action, it is the success that no run takes it.
  const readsState = [...Object.keys(model.protocol.nodes), 'messages'].some((each) => members.has(each))
  const isRiskyWithLiterals = isRiskyIn(anyRange(model, literalsOf(property)))
  const absent = actionNames.filter((type) => !declared.includes(type) && briefly(() => isRiskyWithLiterals({ type })))
  const isRisky = absent.length > 0 ? isRiskyWithLiterals : isRiskyIn(anyRange(model))
  if (!readsState && briefly(() => declared.some((type) => isRisky({ type })))) return []
  const isAboutCopies = absent.includes('duplicate') && model.protocol.network.duplication === 'unbounded'
  return [
    {
      text: 'the action of some step could violate it',
      absence: { kind: isAboutCopies ? 'noDuplicateStep' : 'noRiskyAction' },
      ...(readsState && { goal: { kind: 'step', predicate: (_before, _after, action) => !isRisky(action) } }),
      *occursIn(search, isComplete) {
        yield
        if (!readsState) return false
        if (briefly(() => actionsIn(search.model).some(isRisky))) return true
        return isComplete && !search.distributedResult ? false : undefined
      },
    },
  ]
}
