/** Takes one step of a node again, with another value for a context key or for a field of the event. */
import type { EventObject } from 'xstate'
import { fieldAt, fieldsIn } from '../../../common/report/trace/fields.js'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { runOnProxies } from '../../confinement/index.js'
import { firstOutcome, Model, transitionId, watchObject } from '../../semantics/index.js'
import { keyOf } from '../reason/facts.js'

/** The values after the step that decide something later. */
export interface RelevantValues {
  readonly keys: readonly string[]
  /** `undefined` if nothing depends on the step as it is. Then only its effect on its node's state and keys counts. */
  readonly fieldsOfType?: (type: string) => readonly string[]
}

type Context = Readonly<Record<string, unknown>>

/** The outcome of a step that stops its node with an error. */
const fails = 'fails'

/** Scratch models for hypothetical steps. Using the check's own model would distort its coverage. */
const scratchModels = new WeakMap<Model, Model>()

export class StepTrials {
  count = 0
  #actual: string | undefined
  /** The context after the step as it is. */
  #after: Context | undefined

  /** @param local the local state before the step */
  constructor(
    readonly model: Model,
    readonly local: number,
    readonly event: EventObject,
    readonly relevant: RelevantValues,
  ) {}

  /** Takes the step as it is. Call this first. @returns false if that is refused, which makes trials meaningless */
  isPossible(): boolean {
    this.#actual = this.#outcome({}, this.event)
    return this.#actual !== undefined
  }

  /** A key from another moment may not fit the rest of the context, so an error proves nothing. */
  turnsWithKey(key: string, value: unknown): boolean {
    return ![undefined, fails, this.#actual].includes(this.#outcome({ [key]: value }, this.event))
  }

  turnsWithField(path: string, value: unknown): boolean {
    return this.#outcome({}, withValue(this.event, path.split('.'), value) as EventObject) !== this.#actual
  }

  timersSet() {
    return this.#take({}, this.event).timersSet
  }

  /** Paths of the event's fields that the step reads. */
  fieldsRead(): string[] {
    const all = fieldsIn(this.event)
    if (all.length === 0) return all
    const read = new Set<unknown>()
    const watched = watchObject(this.event, (key) => read.add(key))
    const isFaithful = runOnProxies(() => this.#outcome({}, watched)) === this.#actual
    return all.filter((path) => !isFaithful || read.has(path.split('.')[0]))
  }

  /** The keys that the guards of the step's `always` transitions read. They see values that the step itself has set. */
  keysReadByAlways(): Set<unknown> {
    const { snapshot, transitions } = this.#take({}, this.event)
    const read = new Set<unknown>()
    const watched = { ...snapshot, context: watchObject(snapshot.context, (key) => read.add(key)) }
    for (const { source } of transitions.filter(({ eventType }) => eventType === '')) {
      // XState's public API evaluates only the guards of events, so these pose as such.
      const posing = Object.create(source, { transitions: { value: new Map([[this.event.type, source.always]]) } })
      unlessThrown(() => runOnProxies(() => posing.next(watched, this.event)))
    }
    return read
  }

  /** @returns a text of all that matters after the step; `undefined` if it is refused */
  #outcome(change: Context, event: EventObject): string | undefined {
    const step = unlessThrown(() => this.#take(change, event))
    if (!step) return undefined
    const { snapshot, sent, observed, transitions } = step
    if (snapshot.status === 'error') return fails
    const { keys, fieldsOfType } = this.relevant
    const before = this.model.localStates.all[this.local].context as Context
    this.#after ??= snapshot.context as Context
    // A step does not depend on a key that it merely leaves as it is.
    const isKept = (key: string) =>
      key in change && isSame(snapshot.context[key], change[key]) && isSame(this.#after![key], before[key])
    const after = keys.map((key) => (isKept(key) ? before : snapshot.context)[key])
    if (!fieldsOfType) return keyOf([snapshot.value, after])
    const messages = sent.map(({ to, event: each }) => [
      to,
      each.type,
      fieldsOfType(each.type).map((path) => fieldAt(each, path)),
    ])
    return keyOf([snapshot.value, after, transitions.map(transitionId), messages, observed])
  }

  #take(change: object, event: EventObject) {
    const { model, local } = this
    const { node, chart, context } = model.localStates.all[local]
    const { stepper } = getOrMake(scratchModels, model, () => new Model(model.protocol)).nodes[node]
    stepper.time = model.localStates.timeOf(local)
    this.count++
    return firstOutcome(() => {
      const before = stepper.machine.resolveState({ value: chart!.value, context: { ...context, ...change } })
      return stepper.step(before, event, [])
    })
  }
}

const isSame = (one: unknown, other: unknown): boolean => one === other || keyOf(one) === keyOf(other)

const withValue = (whole: unknown, [key, ...inner]: readonly string[], value: unknown): unknown =>
  key === undefined ? value : { ...Object(whole), [key]: withValue(Object(whole)[key], inner, value) }
