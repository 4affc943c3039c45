/**
 * Content hashes of values. Unlike interned ids, they do not depend on thread timing. They are only used to order
 * states, never to test equality.
 */
import { mix, textHashes } from '../../interning/index.js'
import { aliasingIn, beyondContext, type Model, snapshotKey, treeOf, withoutData } from '../../semantics/index.js'

/** A 64-bit hash. */
type Hash64 = readonly [low: number, high: number]

export class ValueHashes {
  readonly #envelopeHashes: Hash64[] = []

  constructor(readonly model: Model) {}

  /** Hash of a local state, an environment state or a mailbox. @param value its id in the model */
  of(component: number, value: number): Hash64 {
    const { length } = this.model.nodes
    if (component > length) return this.#mailboxHash(value)
    return hashOf(component === length ? this.model.environment.contentOf(value) : this.#localStateContent(value))
  }

  ofEnvelope(envelope: number): Hash64 {
    if (!this.#envelopeHashes[envelope]) {
      const { to, event, left, arrived } = this.model.envelopes.all[envelope]
      const { a, b } = this.model.values.of(event)
      this.#envelopeHashes[envelope] = hashOf([to, a, b, ...(left === undefined && !arrived ? [] : [left, arrived])])
    }
    return this.#envelopeHashes[envelope]
  }

  #localStateContent(local: number): unknown {
    const { localStates, values } = this.model
    const { node, shape, chart, context, timers, survivors } = localStates.all[local]
    const hashes = (value: unknown) => [values.of(value).a, values.of(value).b]
    // Leave the output out of the key, because its interned name depends on thread timing.
    const key = chart && snapshotKey(withoutData(chart), values).key
    const hasMore = chart?.error !== undefined || treeOf(chart) !== undefined || aliasingIn(chart) !== undefined
    return [
      [node, shape.input, key, hashes(context), hashes(hasMore ? beyondContext(chart) : chart?.output)],
      timers.map(({ id, to, forgotten, held, event, left, owner }) => [
        id,
        to,
        forgotten,
        held,
        // Keep the `undefined`: a different hash would change which runs the reports show.
        hashes([event, undefined]),
        ...(left ? [left.earliest, left.latest, left.turn] : []),
        ...(owner === undefined ? [] : [owner]),
      ]),
      survivors?.map(({ a, b }) => [a, b]),
    ]
  }

  #mailboxHash(mailbox: number): Hash64 {
    const { mailboxes } = this.model
    let [low, high] = [0, 0]
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const hash = this.ofEnvelope(mailboxes.at(mailbox, position))
      // Position matters only with FIFO: other mailboxes are sorted by message id, which depends on thread timing.
      const place = mailboxes.discipline === 'fifo' ? mix(position) : 0
      low = (low + mix(hash[0] ^ place)) | 0
      high = (high + mix(hash[1] + place)) | 0
    }
    return [low, high]
  }
}

/** Hash of a JSON-serialisable value. */
export function hashOf(content: unknown): Hash64 {
  const { a, b } = textHashes(JSON.stringify(content))
  return [mix(a), mix(b)]
}
