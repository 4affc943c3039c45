import type { EnvelopeView } from '../../../protocols/model/index.js'
import { truthOf } from '../../../protocols/model/results.js'
import { evaluate } from '../../engine/confinement/index.js'
import { type KnownProperty, propertiesOf, RefinementJudge } from '../../engine/properties/index.js'
import { excludesWithAnyMessages } from '../../engine/search/bounds/upperBound.js'
import { unprepared } from '../../engine/search/incidents.js'
import type { Search } from '../../engine/search/search.js'
import { type Model, StateFunction, type StateVectors, Views, watchObject } from '../../engine/semantics/index.js'
import type { CoveringTask } from './task.js'

interface PropertyTest {
  readonly name: string
  readonly of: 'state' | 'step' | 'deadlock'
  decides(before: StateVectors, after: StateVectors): boolean
}

/** Hides the messages that a node holds back in the middle of a step, so that `within` cannot bound their number. */
class ViewsWithoutHeldMessages extends Views {
  override messagesWithHeld(network: Int32Array): EnvelopeView[] {
    return this.messages(network)
  }
}

/**
 * Evaluates properties on configurations and on the steps between them. A property that reads the messages in flight or
 * the action of a step is abandoned, because the search knows neither the real network nor all actions.
 */
export class SetJudge {
  #openPropertyTests: readonly PropertyTest[]
  readonly #finishedProperties = new Set<string>()
  readonly #views: Views
  readonly #within: StateFunction<boolean> | undefined
  readonly #isExcludedWithAnyMessages: ((state: object) => boolean) | undefined

  constructor(
    readonly search: Search,
    readonly task: CoveringTask,
  ) {
    const { model } = search
    this.#views = new ViewsWithoutHeldMessages(model)
    this.#within = task.within && new StateFunction(this.#views, task.within, truthOf)
    const declared = unprepared(model.protocol).within
    this.#isExcludedWithAnyMessages = declared && excludesWithAnyMessages(declared)
    this.#openPropertyTests = propertiesOf(model.protocol).flatMap(([name, property]) => {
      const { decidedBy } = property
      if (decidedBy === 'path') return []
      const of = decidedBy === 'observations' ? 'state' : decidedBy
      return { name, of, decides: propertyTest(model, this.#views, name, property) }
    })
  }

  /** Whether `within` admits a configuration with an empty network. If so, any message set is admitted with it. */
  isInside(locals: Int32Array, empty: Int32Array): boolean {
    const within = this.#within
    this.#views.forget()
    if (!within || evaluate('within', () => within.at(locals, empty))) return true
    if (this.#views.networkRead && !this.#isExcludedWithAnyMessages?.(this.#views.of(locals, empty)))
      this.task.mayHaveMissedStates = true
    return false
  }

  isOpen(name: string): boolean {
    return !this.#finishedProperties.has(name)
  }

  /** Names of the unresolved properties that a step, the state after it, or a deadlock violates or witnesses. */
  settledBy(by: PropertyTest['of'], before: StateVectors, after: StateVectors): string[] {
    const found: string[] = []
    for (const { name, of, decides } of this.#openPropertyTests) {
      if (of !== by) continue
      this.#views.forget()
      const isDecided = decides(before, after)
      if (this.#views.networkRead) this.abandon(name)
      else if (isDecided) found.push(name)
    }
    return found
  }

  abandon(name: string): void {
    this.task.abandoned.add(name)
    this.markSettled(name)
  }

  markSettled(name: string): void {
    this.stopChecking(name)
    this.search.judge.decide([name])
    this.search.stopIfDecided()
  }

  stopChecking(name: string): void {
    this.#finishedProperties.add(name)
    this.#openPropertyTests = this.#openPropertyTests.filter((test) => test.name !== name)
  }
}

function propertyTest(model: Model, views: Views, name: string, property: KnownProperty): PropertyTest['decides'] {
  if (property.kind === 'noDeadlock') return () => true
  if (property.decidedBy === 'state' || property.kind === 'quiescent') {
    const predicate = new StateFunction(views, property.predicate, truthOf)
    return (_, { locals, network }) => evaluate(name, () => predicate.at(locals, network)) === property.decisive
  }
  if (property.decidedBy !== 'step') {
    const observer = model.observers.all.findIndex((each) => each.property === name)
    return (_, { locals }) => model.observers.violated(observer, locals)
  }
  if (!property.judges) {
    const refinement = new RefinementJudge(name, property, model, views)
    return (before, after) => !refinement.allows(before, after)
  }
  const action = watchObject({ type: 'heal' }, () => {
    views.networkRead ||= allows.isRunning
  })
  const allows = new StateFunction(views, property.predicate, truthOf)
  return (before, after) =>
    !evaluate(name, () =>
      allows.over(
        [
          [before.locals, before.network],
          [after.locals, after.network],
        ],
        action,
      ),
    )
}
