import type { EnvelopeView } from '../../../../../protocols/model/index.js'
import { truthOf } from '../../../../../protocols/model/results.js'
import { invariant } from '../../../../common/util/invariant.js'
import { writesOutside } from '../../../../engine/code/effects/reader.js'
import { readsOnlyByName } from '../../../../engine/code/readsByName.js'
import { evaluate, unguarded } from '../../../../engine/confinement/index.js'
import { unlessFailing } from '../../../../engine/search/contentRuns/endings.js'
import {
  type InnerNodeView,
  type Model,
  StateFunction,
  Views,
  watchObject,
} from '../../../../engine/semantics/index.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from '../work.js'
import { ClassesTooCoarse, Classifier, type LocalClass, type StandIn } from './classes.js'

/** Views of states with an empty network, in which a `StandIn` for a class of local states may replace each node. */
class ClassViews extends Views {
  /** The `StandIn` for each node. Set only while a state view is being built from stand-ins. */
  standIns: readonly StandIn[] | undefined

  override node(local: number): InnerNodeView {
    return (this.standIns?.[this.model.localStates.all[local].node].view as InnerNodeView) ?? super.node(local)
  }

  override messagesWithHeld(network: Int32Array): EnvelopeView[] {
    return this.messages(network)
  }
}

/** Evaluates a predicate on one equivalence class of local states per node. The result holds for all members. */
export class ClassPredicate {
  readonly #classifier: Classifier
  readonly #views: ClassViews
  readonly #realPredicate: StateFunction<boolean>
  readonly #locals: Int32Array
  readonly #network: Int32Array
  /** The stand-ins of the current call: one per node, plus one for the node that moves, after its step. */
  #standIns: StandIn[] = []
  #hasReadAction = false
  readonly #action = watchObject({ type: 'heal' }, () => {
    this.#hasReadAction ||= !this.#classifier.isExact || this.#realPredicate.isRunning
  })

  constructor(
    readonly model: Model,
    readonly name: string,
    readonly predicate: (...args: never[]) => unknown,
    readonly meter: WorkMeter,
    readonly isStepProperty = false,
  ) {
    // The predicate must be stateless: it is called out of order, and on states that no run reaches.
    if (unguarded(() => writesOutside(predicate))) throw new ProofAbandoned('It may remember earlier calls.')
    this.#classifier = new Classifier(model, readsOnlyByName(predicate))
    this.#views = new ClassViews(model)
    this.#realPredicate = new StateFunction(this.#views, predicate, truthOf)
    this.#locals = new Int32Array(model.width).fill(model.environment.initial)
    this.#network = new Int32Array(model.nodes.length)
  }

  /** Whether the last call of the predicate read the messages in flight, which it saw as an empty list. */
  get hasReadNetwork(): boolean {
    return this.#views.networkRead
  }

  /** A view of one representative state for the classes that were last passed to {@link valueIn}. */
  get lastState(): object {
    return this.#views.of(this.#locals, this.#network)
  }

  /** Runs `work` on the classes of these local states, refining them and restarting if the predicate reads more. */
  *withClasses<T>(
    locals: readonly (readonly number[])[],
    work: (classes: LocalClass[][]) => Resumable<T>,
  ): Resumable<T> {
    const all = locals.flat()
    this.#classifier.isExact ||= this.#realPredicate.needsWatching(all)
    for (; ; yield) {
      this.meter.count('call', all.length)
      try {
        const result = yield* work(this.#classifier.classify(locals))
        invariant(!this.#classifier.isOutdated, 'the classes of a proof tell apart all that its predicate reads')
        return result
      } catch (error) {
        if (!(error instanceof ClassesTooCoarse)) throw error
      }
    }
  }

  /** The predicate's value for concrete local states; `undefined` if the predicate throws. */
  valueAt(locals: Int32Array, after = locals): boolean | undefined {
    const states = [locals, after].map((each) => [each, this.#network] as const)
    return this.#tryCall(() =>
      this.isStepProperty ? this.#realPredicate.over(states, this.#action) : this.#realPredicate.at(...states[0]),
    )
  }

  /**
   * @param next the class that the moving node enters, if the step changes a local state
   * @returns `undefined` if the predicate fails
   */
  valueIn(tuple: readonly LocalClass[], next?: LocalClass): boolean | undefined {
    const locals = this.#locals
    this.#views.forget()
    for (let node = 0; node < tuple.length; node++) locals[node] = tuple[node].locals[0]
    if (this.#classifier.isExact) return this.valueAt(locals, next && locals.with(next.node, next.locals[0]))
    this.#standIns = tuple.map(({ before }) => before)
    if (next) this.#standIns.push(next.after)
    return this.#classifier.mayReflect ? this.#valueForAllAliasings(1) : this.#tryCall(this.#runOnStandIns)
  }

  /**
   * Equal contexts are one object, and a view cannot observe `===`. So the predicate is called for each way in which
   * the stand-ins from `index` on may share a context with an earlier one.
   */
  #valueForAllAliasings(index: number): boolean | undefined {
    const standIns = this.#standIns
    if (index >= standIns.length) return this.#tryCall(this.#runOnStandIns)
    const { node, signature, isShared, soleContext, facts } = standIns[index]
    if (signature === undefined) return this.#valueForAllAliasings(index + 1)
    const own = facts.context
    let contexts = [own]
    for (let earlier = 0; earlier < index; earlier++) {
      const other = standIns[earlier]
      if (other.signature !== signature || !(other.node === node || (isShared && other.isShared))) continue
      if (soleContext && soleContext === other.soleContext) {
        contexts = [other.facts.context]
        break
      }
      if (!contexts.includes(other.facts.context)) contexts.push(other.facts.context)
    }
    facts.context = contexts[0]
    const value = this.#valueForAllAliasings(index + 1)
    for (let at = 1; at < contexts.length; at++) {
      facts.context = contexts[at]
      if (this.#valueForAllAliasings(index + 1) === value) continue
      this.#classifier.requireExact()
      throw new ClassesTooCoarse()
    }
    facts.context = own
    return value
  }

  readonly #runOnStandIns = (): boolean => {
    const { predicate } = this
    const standIns = this.#standIns
    if (!this.isStepProperty) return truthOf(predicate(this.#stateOf(standIns)))
    const moved = standIns.at(this.model.nodes.length)
    const after = moved ? standIns.with(moved.node, moved) : standIns
    return truthOf(predicate(this.#stateOf(standIns), this.#stateOf(after), this.#action as never))
  }

  #stateOf(standIns: readonly StandIn[]): never {
    this.#views.standIns = standIns
    const state = this.lastState
    this.#views.standIns = undefined
    return state as never
  }

  #tryCall(run: () => boolean): boolean | undefined {
    this.meter.count('call')
    let value: boolean | undefined
    try {
      value = unlessFailing(() => evaluate(this.name, run))
    } catch (error) {
      // A new fact that is read in only some iteration orders of a Set does not show that the order matters.
      if (!this.#classifier.isOutdated) throw error
    }
    if (this.#classifier.isOutdated) throw new ClassesTooCoarse()
    if (this.#hasReadAction) throw new ProofAbandoned('It reads the action of a step.')
    if (value === undefined) this.meter.count('localStep')
    return value
  }
}
