/**
 * Tells the core what the values of components mean, and gives it hashes of their contents. The numbers of values depend
 * on the threads, and the hashes do not. They only put states in an order, and never decide whether two are equal.
 */
import { imul, type Model, mix, slot, snapshotKey } from '../../../../semantics/index.js'
import type { Components } from '../../../core/components.js'
import { Numbers } from '../../../core/numbers.js'
import { NumberedTexts } from '../../numbered.js'

/** Hash of 64 bits. */
type Hash = readonly [low: number, high: number]

export class ValueFacts {
  /** For each component, three words for each value; see core/assembly/order/catalogue.ts. */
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
    const { components } = this
    this.#values.forEach((values, component) => {
      for (let number = this.#written[component]; number < components.valuesOf(component); number++) {
        const value = components.meaning(component, number)
        const [low, high] = this.#hashOf(component, value)
        values.set(3 * number, component === components.nodes ? this.classOf(value) : value)
        values.set(3 * number + 1, low)
        values.set(3 * number + 2, high)
      }
      this.#written[component] = components.valuesOf(component)
    })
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

  #hashOf(component: number, value: number): Hash {
    const { nodes } = this.components
    if (component > nodes) return this.#ofMailbox(value)
    return hashOf(component === nodes ? this.#budgets(value) : this.#contentOf(value))
  }

  #contentOf(local: number): unknown {
    const { localStates, values } = this.model
    const { node, shape, chart, context, timers, survivors } = localStates.all[local]
    const hashes = (value: unknown) => [values.of(value).a, values.of(value).b]
    // The name of an output depends on the threads, so the key is that of a snapshot without one.
    const key = chart && snapshotKey({ ...chart, context: undefined, output: undefined } as never, values).key
    return [
      [node, shape.input, key, hashes(context), hashes(chart?.output)],
      timers.map(({ id, to, forgotten, held, event, observed }) => [
        id,
        to,
        forgotten,
        held,
        hashes([event, observed]),
      ]),
      survivors?.map(({ a, b }) => [a, b]),
    ]
  }

  #ofMailbox(mailbox: number): Hash {
    const { mailboxes, envelopes, values } = this.model
    let [low, high] = [0, 0]
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const envelope = mailboxes.at(mailbox, position)
      const { to, event } = envelopes.all[envelope]
      this.#envelopes[envelope] ??= hashOf([to, values.of(event).a, values.of(event).b])
      // In other networks, the position of a message depends on its number.
      const place = mailboxes.discipline === 'fifo' ? mix(position) : 0
      low = (low + mix(this.#envelopes[envelope][0] ^ place)) | 0
      high = (high + mix(this.#envelopes[envelope][1] + place)) | 0
    }
    return [low, high]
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
