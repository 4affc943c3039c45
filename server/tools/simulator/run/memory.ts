/**
 * The step cache of a simulation: a machine runs only once for each distinct pair of local state and event. If contexts
 * grow, few pairs recur and the tables grow with the run, so full tables are replaced by empty ones (see
 * {@link StepCache.renewed}). A run never depends on what is cached.
 */

import type { EventObject } from 'xstate'
import { asynchronous, type EnvelopeView, type Protocol } from '../../../../protocols/model/index.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import { getOrMake, numberIn } from '../../../common/util/collections.js'
import { asSimulated, clockReads, strictCopyOf } from '../../../engine/confinement/index.js'
import { mix, PairMemo, TupleTree, textHashes } from '../../../engine/interning/index.js'
import { isImplied, Judge, type StatePredicate, type StateValue } from '../../../engine/properties/index.js'
import { isFlat, Model, PassingEnvelope, type Step, Views } from '../../../engine/semantics/index.js'
import { Digest } from './digest.js'
import type { Flights } from './flights.js'

/** A function of the state, written by the user. */
export interface Condition {
  readonly name: string
  readonly predicate: (state: never) => unknown
  /** Ids of the function's results so far. Present only if the results are compared, not just tested for truth. */
  readonly values?: Map<string, number>
}

/** Sizes at which the tables count as full. They limit the memory that a simulation takes. */
const maxLocalStates = 40_000
/** Lower cap on local states for runs in which most steps reach new states, where caching saves no time. */
const maxTransientStates = 8_000
const maxEnvelopes = 100_000
const maxConfigurations = 400_000
const maxInputs = 50_000
/** Limit on the total size of interned values, in parts. Each collection item and each field is one part. */
const maxParts = 5_000_000

/**
 * Number of steps that are all computed twice, to find machines with hidden state. It is small, because with growing
 * contexts every step is new, and hidden state shows in a machine's first steps.
 */
const doubleRunSteps = 500

export class StepCache {
  readonly model: Model
  readonly judge: Judge
  readonly views: RunViews
  /** Ids of the configurations. A configuration is the local states, and whether the network is stable. */
  readonly configurations: TupleTree
  readonly conditions: readonly (StatePredicate | StateValue)[]
  /** Ids of the message types. They stay the same when the tables are renewed. */
  readonly types: Map<string, number>
  /** For each envelope: id of the message type, size in bytes, and hash of sender, receiver and message. */
  readonly typeOf: number[] = []
  readonly bytesOf: number[] = []
  readonly hashOf: number[] = []
  /** Inputs and their hashes, by the id from {@link input}. */
  readonly inputs: EventObject[] = []
  readonly inputHashes: number[] = []
  readonly #inputNumbers = new Map<string, number>()
  #latest: { readonly event: EventObject; readonly entries: Entries; readonly input: number } | undefined
  readonly #digest: Digest
  readonly #onInput = new PairMemo()
  readonly #inputSteps: (Step | undefined)[] = []
  /** Time that each property has taken on the live state. It goes on counting when the tables are renewed. */
  readonly millisecondsOf: Map<string, number>
  /** Size of the values that the tables have begun with. */
  adoptedParts = 0
  /** Number of steps since the tables were empty. */
  steps = 0

  /**
   * @param protocol result of {@link simulated}
   * @param bytes size of a message; default: the length of its text
   * @param earlier step cache whose machines are reused
   */
  constructor(
    readonly protocol: Protocol,
    readonly wanted: readonly Condition[],
    readonly bytes: ((message: EventObject) => number) | undefined,
    earlier?: StepCache,
  ) {
    this.model = new Model(protocol, earlier?.model)
    this.model.localStates.simulate()
    this.model.values.sharesMemberLists = true
    this.model.localStates.runs.twice = doubleRunSteps
    this.#digest = new Digest(this.model.values)
    this.types = earlier?.types ?? new Map()
    this.millisecondsOf = earlier?.millisecondsOf ?? new Map()
    this.views = new RunViews(this.model)
    this.judge = new Judge(this.model, this.views)
    this.configurations = new TupleTree(this.model.nodes.length + 1)
    this.conditions = wanted.map(({ name, predicate, values }) =>
      values
        ? this.judge.value(name, predicate, values)
        : this.judge.predicate(name, predicate as (state: never) => boolean),
    )
  }

  get isFull(): boolean {
    const locals = this.model.localStates.all.length
    return (
      locals > maxLocalStates + 4 * this.model.nodes.length ||
      // Renewing the tables costs time for each node, so the threshold grows with the number of nodes.
      (locals > maxTransientStates && locals > 40 * this.model.nodes.length && this.steps < 2 * locals) ||
      this.model.envelopes.all.length > maxEnvelopes ||
      this.configurations.size > maxConfigurations ||
      this.inputs.length > maxInputs ||
      this.model.values.size > maxParts + 2 * this.adoptedParts
    )
  }

  /** A new step cache with empty tables. */
  renewed(): StepCache {
    return new StepCache(this.protocol, this.wanted, this.bytes, this)
  }

  /** Fills in {@link typeOf}, {@link bytesOf} and {@link hashOf} for an envelope that enters the network. */
  register(envelope: number): void {
    const known = this.model.envelopes.all[envelope]
    const isPassing = known instanceof PassingEnvelope
    if (!isPassing && this.typeOf[envelope] !== undefined) return
    const { type, sent, from, to } = known
    this.typeOf[envelope] = this.types.get(type) ?? numberIn(this.types, type)
    this.hashOf[envelope] = this.#digest.of(from, to, sent, isPassing)
    // The user's function must not change the message.
    this.bytesOf[envelope] = this.bytes ? this.bytes(isPassing ? strictCopyOf(sent)! : sent) : this.#digest.size
  }

  /** Interns an input event, and returns its id. @throws NotPlainError if the event is not plain data */
  input(event: EventObject): number {
    // A workload often sends one object again and again, but its author may change that.
    if (event === this.#latest?.event && hasSameEntries(event, this.#latest.entries)) return this.#latest.input
    const canonical = this.model.values.of(event, `input "${event.type}"`)
    const input = getOrMake(this.#inputNumbers, canonical.name, () => {
      this.inputHashes.push(hashOfText(canonical.sortedKey))
      return this.inputs.push(canonical.value as EventObject) - 1
    })
    this.#latest = isFlat(event) ? { event, entries: Object.entries(event), input } : undefined
    return input
  }

  /**
   * The step that an input causes, which may have several outcomes; `undefined` if the machine has no transition for
   * the input in this state.
   */
  onInput(local: number, input: number): Step | undefined {
    const known = this.#onInput.get(local, input)
    if (known >= 0) return this.#inputSteps[known]
    const reads = clockReads()
    const step = this.model.localStates.onEvent(local, this.inputs[input])
    if (this.model.localStates.dependsOnClock(reads)) return step
    this.#onInput.add(local, input, this.#inputSteps.push(step) - 1)
    return step
  }
}

type Entries = readonly (readonly [string, unknown])[]

function hasSameEntries(object: object, entries: Entries): boolean {
  let at = 0
  for (const key in object) {
    if (key !== entries[at]?.[0] || !Object.is(object[key as never], entries[at][1])) return false
    at++
  }
  return at === entries.length
}

/** FNV-1a hash with a final mixing step. */
export const hashOfText = (text: string): number => mix(textHashes(text).a)

/** Appends to `RunViews.taken` or `put`. These are nearly always empty, and then nothing is copied. */
export const joined = (list: readonly number[], more: readonly number[]): readonly number[] =>
  list.length === 0 ? more : [...list, ...more]

/**
 * Views of a run's state. The messages are those in `flights`; the last id of the state shows whether the network is
 * stable.
 */
export class RunViews extends Views {
  flights: Pick<Flights, 'messages'> | undefined
  /** For each node: time that its clock showed, if the state is a past one. */
  clocks: readonly number[] | undefined
  /** Envelopes that a step took out of the network and put into it, while the step is judged. */
  taken: readonly number[] = []
  put: readonly number[] = []
  /** Network vector that stands for the messages before the step. Any other vector stands for the current messages. */
  readonly before = new Int32Array(0)

  /** Equal values are one object for a property, as in a check, also if a node owns them. */
  override shown<T>(value: T): T {
    const { values } = this.model
    return values.unnoted(() => values.of(value)).value as T
  }

  protected override envelope(envelope: number): EnvelopeView {
    return super.envelope(this.model.envelopes.lasting(envelope))
  }

  protected override clockOf(local: number): number {
    // Time passes without a step, so the value of the predicate must not be remembered.
    this.networkRead = true
    return this.clocks?.[this.model.localStates.all[local].node] ?? super.clockOf(local)
  }

  protected override countInFlight(network: Int32Array): number {
    return this.inFlight(network).length
  }

  protected override stabilised(environment: number): boolean {
    return environment === 1
  }

  protected override inFlight(network: Int32Array): number[] {
    const now = this.flights?.messages ?? []
    if (network !== this.before) return now
    now.push(...this.taken)
    for (const envelope of this.put) {
      const at = now.indexOf(envelope)
      if (at >= 0) now.splice(at, 1)
    }
    return now
  }
}

/**
 * The protocol as a simulation runs it: without bounds, and with virtual time in place of its timing.
 *
 * Properties of observations are judged outside the model's tables, because their state would grow with the run. So is
 * the implicit property "no unhandled error", which matters only once a step fails.
 *
 * @param delays by name, in place of those of the protocol; XState only passes on their numbers
 */
export const simulated = (protocol: Protocol, delays: Protocol['delays']): Protocol => ({
  ...asSimulated(protocol),
  timing: asynchronous,
  within: undefined,
  timers: undefined,
  delays,
  properties: Object.fromEntries(
    Object.entries(protocol.properties).filter(
      ([, property]) => traitsOf(property.kind).decidedBy !== 'observations' && !isImplied(property),
    ),
  ),
})
