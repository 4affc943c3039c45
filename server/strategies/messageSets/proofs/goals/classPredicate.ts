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

/** Views of states without messages, whose nodes may be replaced by stand-ins. */
class ClassViews extends Views {
  /** The stand-in for each node, while a state is being built from them. */
  standIns: readonly StandIn[] | undefined

  override node(local: number): InnerNodeView {
    return (this.standIns?.[this.model.localStates.all[local].node].view as InnerNodeView) ?? super.node(local)
  }

  override messagesWithHeld(network: Int32Array): EnvelopeView[] {
    return this.messages(network)
  }
}

/** Evaluates a predicate on a tuple of classes, one per node. The result holds for all their local states. */
export class ClassPredicate {
  readonly #classifier: Classifier
  readonly #views: ClassViews
  readonly #real: StateFunction<boolean>
  readonly #locals: Int32Array
  readonly #network: Int32Array
  /** The stand-ins of the current call: one for each node, and perhaps one for a node after its step. */
  #standIns: StandIn[] = []
  #hasReadAction = false
  readonly #action = watchObject({ type: 'heal' }, () => {
    this.#hasReadAction ||= !this.#classifier.isExact || this.#real.isRunning
  })

  constructor(
    readonly model: Model,
    readonly name: string,
    readonly predicate: (...args: never[]) => unknown,
    readonly meter: WorkMeter,
    readonly isStepProperty = false,
  ) {
    // The predicate is called in another order than in any run, and on states that no run reaches.
    if (unguarded(() => writesOutside(predicate))) throw new ProofAbandoned('It may remember earlier calls.')
    this.#classifier = new Classifier(model, readsOnlyByName(predicate))
    this.#views = new ClassViews(model)
    this.#real = new StateFunction(this.#views, predicate, truthOf)
    this.#locals = new Int32Array(model.width).fill(model.environment.initial)
    this.#network = new Int32Array(model.nodes.length)
  }

  /** Whether the last call read the messages in flight. It saw none. */
  get hasReadNetwork(): boolean {
    return this.#views.networkRead
  }

  /** A view of one state of the last tuple. */
  get lastState(): object {
    return this.#views.of(this.#locals, this.#network)
  }

  /** Runs `work` on the classes of these local states, and restarts it whenever the predicate reads a new fact. */
  *withClasses<T>(
    locals: readonly (readonly number[])[],
    work: (classes: LocalClass[][]) => Resumable<T>,
  ): Resumable<T> {
    const all = locals.flat()
    this.#classifier.isExact ||= this.#real.needsWatching(all)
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

  /** The value for real local states; `undefined` if the predicate fails. */
  valueAt(locals: Int32Array, after = locals): boolean | undefined {
    const states = [locals, after].map((each) => [each, this.#network] as const)
    return this.#call(() => (this.isStepProperty ? this.#real.over(states, this.#action) : this.#real.at(...states[0])))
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
    return this.#classifier.mayReflect ? this.#valueWithAnySharing(1) : this.#call(this.#runOnStandIns)
  }

  /**
   * Equal contexts are one object, and a view cannot observe `===`. So the predicate is called for each way in which
   * the stand-ins from `index` on may share a context with an earlier one.
   */
  #valueWithAnySharing(index: number): boolean | undefined {
    const standIns = this.#standIns
    if (index >= standIns.length) return this.#call(this.#runOnStandIns)
    const { node, signature, isShared, soleContext, facts } = standIns[index]
    if (signature === undefined) return this.#valueWithAnySharing(index + 1)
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
    const value = this.#valueWithAnySharing(index + 1)
    for (let at = 1; at < contexts.length; at++) {
      facts.context = contexts[at]
      if (this.#valueWithAnySharing(index + 1) === value) continue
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

  #call(run: () => boolean): boolean | undefined {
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
