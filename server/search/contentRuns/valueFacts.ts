/**
 * Tells the core what the values of components mean, and gives it hashes of their contents. The numbers of values depend
 * on the threads, and the hashes do not. They only put states in an order, and never decide whether two are equal.
 */
import { imul, type Model, mix, slot, snapshotKey, statesText } from '../../semantics/index.js'
import type { Components } from '../core/components.js'
import { Numbers } from '../core/numbers.js'
import { NumberedTexts } from '../reductions/numbered.js'

/** Hash of 64 bits. */
type Hash = readonly [low: number, high: number]

/** Number of values between two pauses. */
const stride = 256
const budgetsOfFaults: readonly number[] = [
  slot.crash,
  slot.loss,
  slot.duplication,
  slot.partitions,
  slot.byzantine,
  slot.join,
  slot.leave,
]

export class ValueFacts {
  /** For each component, four words for each value; see core/assembly/order/catalogue.ts. */
  readonly #values: readonly Numbers[]
  /** Number of written values of each component. */
  readonly #written: number[]
  readonly #classes = new NumberedTexts()
  readonly #classOf: number[] = []
  readonly #envelopes: Hash[] = []

  /** @param address place for the address of each component's values */
  constructor(
    readonly model: Model,
    readonly components: Components,
    address: number,
  ) {
    this.#values = components.kinds.map((_, component) => new Numbers(components.memory, address + 4 * component))
    this.#written = components.kinds.map(() => 0)
  }

  /** Writes the facts of all new values. */
  update(): void {
    for (const _ of this.updating());
  }

  /** Does the same as {@link update}. Pauses often. */
  *updating(): Generator<void, void> {
    const { components } = this
    for (const [component, values] of this.#values.entries()) {
      while (this.#written[component] < components.valuesOf(component)) {
        const number = this.#written[component]++
        for (const [at, word] of this.of(component, components.meaning(component, number)).entries())
          values.set(4 * number + at, word)
        if (number % stride === stride - 1) yield
      }
    }
  }

  /** The words that the core has for a value. @param value the model's number of the value */
  of(component: number, value: number): readonly number[] {
    const { nodes, width } = this.components
    if (component < nodes) return [value, ...hashOf(this.#contentOf(value)), this.#untimedHash(value)]
    if (component >= width) return [value, ...this.#ofMailbox(value), this.#messageBits(value)]
    // The content of an observer's state has lists in the order of numbers, so it has no hash.
    if (component > nodes) return [value, 0, 0, 0]
    const budgets = this.#budgets(value)
    return [this.classOf(value), ...hashOf(budgets), budgetsOfFaults.reduce((sum, at) => sum + budgets[at], 0)]
  }

  /**
   * Class of surroundings. Those of a class have the same partition in force, and the same budgets are used up. An offer
   * depends on nothing else of them.
   */
  classOf(surroundings: number): number {
    this.#classOf[surroundings] ??= this.#classes.of(
      this.#budgets(surroundings)
        .map((left, at) => (at === slot.partition ? left : Math.sign(left)))
        .join(),
    )
    return this.#classOf[surroundings]
  }

  #budgets(surroundings: number): number[] {
    const { inputs, surroundings: all } = this.model
    return Array.from({ length: slot.inputs + inputs.length }, (_, at) => all.at(surroundings, at))
  }

  #contentOf(local: number): unknown {
    const { localStates, values } = this.model
    const { node, shape, chart, context, timers, survivors } = localStates.all[local]
    const hashes = (value: unknown) => [values.of(value).a, values.of(value).b]
    // The name of an output depends on the threads, so the key is that of a snapshot without one.
    const key = chart && snapshotKey({ ...chart, context: undefined, output: undefined } as never, values).key
    return [
      [node, shape.input, key, hashes(context), hashes(chart?.output)],
      timers.map(({ id, to, forgotten, held, event, observed, left }) => [
        id,
        to,
        forgotten,
        held,
        hashes([event, observed]),
        ...(left ? [left.earliest, left.latest, left.turn] : []),
      ]),
      survivors?.map(({ a, b }) => [a, b]),
    ]
  }

  /** Hash of the parts of a local state that time does not change; 0 if the model has no clock. */
  #untimedHash(local: number): number {
    const { localStates, values, clock } = this.model
    if (!clock) return 0
    const { chart, context } = localStates.all[local]
    return values.of(context).a ^ values.of(chart && statesText(chart._nodes)).b
  }

  #ofMailbox(mailbox: number): Hash {
    const { mailboxes } = this.model
    let [low, high] = [0, 0]
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const hash = this.#ofEnvelope(mailboxes.at(mailbox, position))
      // In other networks, the position of a message depends on its number.
      const place = mailboxes.discipline === 'fifo' ? mix(position) : 0
      low = (low + mix(hash[0] ^ place)) | 0
      high = (high + mix(hash[1] + place)) | 0
    }
    return [low, high]
  }

  /** One of 32 bits for each message of a mailbox, whatever time the message has left. */
  #messageBits(mailbox: number): number {
    const { mailboxes, envelopes } = this.model
    let bits = 0
    for (let position = 0; position < mailboxes.count(mailbox); position++)
      bits |= 1 << this.#ofEnvelope(envelopes.all[mailboxes.at(mailbox, position)].content)[0]
    return bits
  }

  #ofEnvelope(envelope: number): Hash {
    if (!this.#envelopes[envelope]) {
      const { to, event, left, arrived } = this.model.envelopes.all[envelope]
      const { a, b } = this.model.values.of(event)
      this.#envelopes[envelope] = hashOf([to, a, b, ...(left === undefined ? [] : [left, arrived])])
    }
    return this.#envelopes[envelope]
  }
}

function hashOf(content: unknown): Hash {
  const text = JSON.stringify(content)
  let [low, high] = [0x811c9dc5, 0x9e3779b9]
  for (let at = 0; at < text.length; at++) {
    low = imul(low ^ text.charCodeAt(at), 0x01000193)
    high = imul(((high << 5) | (high >>> 27)) ^ text.charCodeAt(at), 0x85ebca6b)
  }
  return [mix(low), mix(high)]
}
