import { getOrMake, numberIn } from '../../../common/util/collections.js'
import { imul, mix, mixPair } from '../../../engine/interning/index.js'
import { type Model, statesText } from '../../../engine/semantics/index.js'

/** Local states or mailboxes, grouped by their *rest*: what remains if one part, such as a context key, is ignored. */
export class Rest {
  /** For each local state or mailbox, the first one in its group. */
  readonly first: Int32Array
  /** The groups with several members, by their first one. */
  readonly #groups = new Map<number, number[]>()

  /**
   * @param nodes nodes whose local states or mailboxes contain the part
   * @param size number of all local states, or of all mailboxes
   * @param keyOf key of a rest: a whole number of up to 53 bits. `undefined` if the number does not have the part.
   */
  constructor(
    readonly of: 'locals' | 'mailboxes',
    readonly nodes: readonly number[],
    size: number,
    keyOf: (number: number) => number | undefined,
  ) {
    this.first = new Int32Array(size)
    const firstByKey = new Map<number, number>()
    for (let number = 0; number < size; number++) {
      const key = keyOf(number)
      const first = key === undefined ? number : getOrMake(firstByKey, key, () => number)
      this.first[number] = first
      if (first !== number) getOrMake(this.#groups, first, () => [first]).push(number)
    }
  }

  /** All local states or mailboxes in the same group as `number`. */
  alike(number: number): readonly number[] {
    return this.#groups.get(this.first[number]) ?? [number]
  }
}

/** Groups a model's local states or mailboxes while ignoring one part; see {@link Rest}. */
export class Rests {
  /** Hashes of whole contexts, by local state: sums over their keys, so that one key can be taken out. */
  readonly #high: Int32Array
  readonly #low: Int32Array
  readonly #numbers = new Map<unknown, number>()

  constructor(readonly model: Model) {
    const { all } = model.localStates
    this.#high = new Int32Array(all.length)
    this.#low = new Int32Array(all.length)
    for (let local = 0; local < all.length; local++) {
      const context = all[local].context as Record<string, unknown>
      for (const key in context) {
        this.#high[local] += this.#hash(key, context[key], 0)
        this.#low[local] += this.#hash(key, context[key], 1)
      }
    }
  }

  /**
   * Local states without one key of the context.
   *
   * @param kept value of the key that stays, as a hash. Default: nothing stays.
   */
  withoutKey(role: string, key: string, kept: (value: unknown) => number = () => 0): Rest {
    const { all } = this.model.localStates
    return this.#ofRole(role, (local) => {
      const { node, shape, context } = all[local]
      const value = (context as Record<string, unknown>)[key]
      const form = mixPair(node, shape.number) + kept(value)
      const isThere = key in context
      const high = this.#high[local] - (isThere ? this.#hash(key, value, 0) : 0)
      const low = this.#low[local] - (isThere ? this.#hash(key, value, 1) : 0)
      return joined(high ^ mix(form), low + form)
    })
  }

  /** Local states in which a list counts as a Set: neither the order nor the number of equal items matters. */
  withoutOrder(role: string, key: string): Rest {
    return this.withoutKey(role, key, (value) =>
      Array.isArray(value)
        ? [...new Set(value.map((item) => this.#numberOf(item)))].reduce((sum, item) => (sum + mix(item)) | 0, 1)
        : this.#numberOf(value),
    )
  }

  /** Local states without one timer. */
  withoutTimer(role: string, timer: string): Rest {
    const { all } = this.model.localStates
    const forms = new Map<object, number>()
    const numbers = new Map<string, number>()
    return this.#ofRole(role, (local) => {
      const { node, shape, timers, chart } = all[local]
      const form = getOrMake(forms, shape, () => {
        const others = timers.flatMap(({ name, number }) => (name === timer ? [] : [number]))
        const text = chart ? `${statesText(chart._nodes)} ${chart.status} ${others}` : `${shape.number}`
        return numberIn(numbers, text)
      })
      const place = mixPair(node, form)
      return joined(this.#high[local] ^ mix(place), this.#low[local] + place)
    })
  }

  /** Mailboxes without one kind of message. */
  withoutMessages(type: string): Rest {
    const likeOf = this.model.envelopes.all.map(({ sent }, envelope) => (sent.type === type ? -1 : envelope))
    return this.#ofMailboxes(type, likeOf)
  }

  /** Mailboxes in which one field is left out of a type of messages. The field `from` is the sender. */
  withoutField(type: string, field: string): Rest {
    const { envelopes } = this.model
    const numbers = new Map<string, number>()
    const likeOf = envelopes.all.map(({ sent, from, to, left, arrived }, envelope) => {
      if (sent.type !== type) return envelope
      const others = Object.entries(sent).flatMap(([key, value]) => (key === field ? [] : [this.#numberOf(value)]))
      const text = [field === 'from' || from, to, left, arrived, ...others].join()
      return getOrMake(numbers, text, () => envelope)
    })
    return this.#ofMailboxes(type, likeOf)
  }

  /** @param likeOf for each envelope, the one that it counts as; -1 if it is left out */
  #ofMailboxes(type: string, likeOf: readonly number[]): Rest {
    const { mailboxes, envelopes } = this.model
    const nodes = new Set(envelopes.all.flatMap(({ to, sent }) => (sent.type === type ? [to] : [])))
    const isOrdered = mailboxes.discipline === 'fifo'
    return new Rest('mailboxes', [...nodes], mailboxes.size, (mailbox) => {
      let high = 1
      let low = 1
      for (let position = 0, count = mailboxes.count(mailbox); position < count; position++) {
        const envelope = likeOf[mailboxes.at(mailbox, position)]
        if (envelope < 0) continue
        high = isOrdered ? mixPair(high, envelope) : (high + mixPair(1, envelope)) | 0
        low = isOrdered ? mix(imul(low, 31) + envelope) : (low + mix(envelope + 7)) | 0
      }
      return joined(high, low)
    })
  }

  #ofRole(role: string, keyOf: (local: number) => number): Rest {
    const { nodes, localStates } = this.model
    const own = nodes.flatMap((node, number) => (node.role === role ? [number] : []))
    return new Rest('locals', own, localStates.all.length, (local) =>
      own.includes(localStates.all[local].node) ? keyOf(local) : undefined,
    )
  }

  #hash(key: string, value: unknown, half: 0 | 1): number {
    const pair = mixPair(this.#numberOf(value), this.#numberOf(key))
    return half === 0 ? pair : mix(imul(pair, 31) + this.#numberOf(value))
  }

  /** Number of a value. Equal values have one number. */
  #numberOf(value: unknown): number {
    const canonical = this.model.values.of(value)
    return getOrMake(this.#numbers, canonical, () => this.#numbers.size + 1)
  }
}

/** Joins two hashes of 32 bits to one of 53. */
const joined = (high: number, low: number): number => (high >>> 11) * 2 ** 32 + (low >>> 0)
