/** Finds out whether a key is a register or a list, by running the specification on the writes of the history. */
import type { Outcome } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { Sequential, TransactionStep as Step } from '../../semantics/index.js'

/** How the specification treats the operations that a history has on one key. */
export class Shape {
  /** What a read returns at the start. */
  readonly initial: unknown
  /** By the id of a write: its result, and what a read returns if it was the only write. */
  readonly #effects = new Map<number, { readonly result: unknown; readonly shown: unknown }>()

  /** `undefined` if the key is neither a register nor a list. @param steps all steps on the key */
  static of(single: Sequential, steps: readonly Step[]): Shape | undefined {
    const read = steps.find(({ access }) => access === 'read')?.operation
    if (steps.some(({ access, operation }) => !access || (access === 'read' && operation !== read))) return undefined
    const writes = steps.filter(({ access }) => access === 'write')
    const shapes = [new Shape(single, 'register', read), new Shape(single, 'list', read)]
    if (writes.some(({ operation }) => single.accessOf(operation) !== 'write')) shapes.reverse()
    return shapes.find((shape) => shape.fits(writes) && shape.fits(writes.toReversed()))
  }

  private constructor(
    readonly single: Sequential,
    readonly kind: 'register' | 'list',
    /** Id of the only operation that reads the key; `undefined` if nobody reads it. */
    readonly read: number | undefined,
  ) {
    this.initial = this.#shownIn(single.stateAt(single.initial))
  }

  /** Id of a value. Equal values have equal ids. */
  idOf(value: unknown): number {
    return this.single.result(value)
  }

  areEqual(one: unknown, other: unknown): boolean {
    return Object.is(one, other) || this.idOf(one) === this.idOf(other)
  }

  /** Does `list` have these items from the index `from` on? */
  hasItems(list: readonly unknown[], items: readonly unknown[], from = 0): boolean {
    if (from < 0 || from + items.length > list.length) return false
    return items.every((item, index) => this.areEqual(item, list[from + index]))
  }

  /** The value that a write stores, or appends. */
  valueOf(write: Step): unknown {
    const { shown } = this.#effectOf(write)
    return this.kind === 'list' && Array.isArray(shown) ? shown.at(-1) : shown
  }

  resultOf(write: Step): unknown {
    return this.#effectOf(write).result
  }

  /** Does the specification behave like this shape after each of these writes, in this order? */
  fits(writes: readonly Step[]): boolean {
    const { single, initial, kind } = this
    if (initial === irregular || (kind === 'list' && !Array.isArray(initial))) return false
    const list = kind === 'list' ? [...(initial as unknown[])] : undefined
    let state = single.stateAt(single.initial)
    return writes.every((write) => {
      const outcome = this.#apply(state, write.operation)
      if (!outcome || this.#effectOf(write).shown === irregular) return false
      state = outcome.state
      const shown = this.#shownIn(state)
      if (shown === irregular || !this.areEqual(outcome.result, this.resultOf(write))) return false
      if (!list) return this.areEqual(shown, this.valueOf(write))
      list.push(this.valueOf(write))
      return Array.isArray(shown) && shown.length === list.length && this.hasItems(shown, list)
    })
  }

  #effectOf({ operation }: Step): { readonly result: unknown; readonly shown: unknown } {
    return getOrMake(this.#effects, operation, () => {
      const outcome = this.#apply(this.single.stateAt(this.single.initial), operation)
      return { result: outcome?.result, shown: outcome ? this.#shownIn(outcome.state) : irregular }
    })
  }

  #shownIn(state: unknown): unknown {
    if (this.read === undefined) return undefined
    const outcome = this.#apply(state, this.read)
    return outcome && this.areEqual(outcome.state, state) ? outcome.result : irregular
  }

  /**
   * The only outcome of an operation. It bypasses the cache of `Sequential`, which would keep every state of every list.
   * If the specification throws, the key is left to the search, which reports the error if a real order leads to it.
   */
  #apply(state: unknown, operation: number): Outcome | undefined {
    const given = unlessThrown(() => this.single.spec.apply(state, this.single.operationAt(operation)))
    if (!Array.isArray(given)) return given as Outcome | undefined
    return given.length === 1 ? given[0] : undefined
  }
}

/** Stands for the result of a read that has no single outcome, or that changes the state. */
const irregular = Symbol('irregular')
