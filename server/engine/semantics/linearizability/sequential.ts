import { isDeepStrictEqual } from 'node:util'
import { type Outcome, ProtocolError, type SequentialSpec } from '../../../../protocols/model/index.js'
import { heedingRefusals } from '../../../../protocols/model/refusal.js'
import { finished } from '../../../../protocols/model/results.js'
import { distinctBy, getOrMake } from '../../../common/util/collections.js'
import { errorMessage } from '../../../common/util/errors.js'
import { restartFor } from '../../confinement/restart.js'
import { valuesForSpec } from '../../confinement/values/inPlace/needsTraps.js'
import { checkWrites, lend, takeWrite } from '../../confinement/values/inPlace/traps.js'
import { inAnyOrder } from '../../confinement/values/orders.js'
import type { CanonicalValues } from '../../confinement/values/values.js'

/** An operation of a history, as ids of a `Sequential`. The operations of each process are in program order. */
export interface Recorded {
  readonly process: string
  readonly operation: number
  /** `undefined` without a response. Then the operation may take effect at any later time, or never. */
  readonly result: number | undefined
  /** True if the operation may even take effect before earlier ones of its process. Set only if it has no response. */
  readonly isFree?: boolean
}

/** Outcome of an operation: ids of the next state and of the result. */
export interface NumberedOutcome {
  readonly state: number
  readonly result: number
}

/** A sequential specification whose states, operations and results are numbers, so that outcomes are cached. */
export class Sequential {
  readonly initial: number
  /** Number of pairs of state and operation whose outcomes were computed. */
  applied = 0
  readonly #states: Numbers
  readonly #operations: Numbers
  readonly #results: Numbers
  /** Values that `keyOf` returned, by their serialised form. */
  readonly #keys = new Map<string, unknown>()
  /** Results of `accessOf`, by operation. */
  readonly #accesses = new Map<number, 'read' | 'write' | undefined>()
  /** Cached outcomes, by operation id and then by state id. In a long history, an operation sees few of the states. */
  readonly #outcomes: Map<number, readonly NumberedOutcome[]>[] = []

  constructor(
    readonly spec: SequentialSpec,
    readonly values = valuesForSpec(spec),
  ) {
    this.#states = new Numbers(values, 'state', 'key')
    this.#operations = new Numbers(values, 'operation', 'key')
    // Results are only compared, so their order is ignored. In states and operations, `apply` may read a Set's order.
    this.#results = new Numbers(values, 'result', 'sortedKey')
    this.initial = this.#states.of(spec.initial)
  }

  state(state: unknown): number {
    return this.#states.of(state)
  }

  stateAt(number: number): unknown {
    return this.#states.at(number)
  }

  /** Are two states equal, apart from the order of their Sets, Maps and keys? */
  areAlike(one: number, other: number): boolean {
    const textOf = (state: number) => this.values.of(this.stateAt(state)).sortedKey
    return one === other || textOf(one) === textOf(other)
  }

  operationAt(number: number): unknown {
    return this.#operations.at(number)
  }

  resultAt(number: number): unknown {
    return this.#results.at(number)
  }

  /** The value that `keyOf` returned. @param key its serialised form */
  keyValue(key: string): unknown {
    return this.#keys.get(key) ?? key
  }

  /** Text of a key after a renaming of ids. @param rename renames the ids in any value */
  renamedKey(key: string, rename: (value: unknown) => unknown): string {
    return this.#keys.has(key) ? this.#keyText(rename(this.#keys.get(key))) : key
  }

  operation(operation: unknown): number {
    return this.#operations.of(operation)
  }

  result(result: unknown): number {
    return this.#results.of(result)
  }

  /** Serialised key of the part of the object that an operation accesses. Empty if the specification has no `keyOf`. */
  keyOf(operation: unknown): string {
    const { spec, values } = this
    if (!spec.keyOf) return ''
    return this.#run(operation, () =>
      inAnyOrder(() => this.#keyText(finished(spec.keyOf?.(values.of(operation).value)))),
    )
  }

  /**
   * Does the operation only read, or only write? `undefined` if it does both, or if the specification does not say it.
   *
   * @param operation id of the operation
   */
  accessOf(operation: number): 'read' | 'write' | undefined {
    const { spec } = this
    if (!spec.accessOf) return undefined
    if (this.#accesses.has(operation)) return this.#accesses.get(operation)
    // Run `apply` first, so that it reports an operation that the specification does not know.
    this.outcomes(this.initial, operation)
    const given = this.#operations.at(operation)
    const access = this.#run(given, () => inAnyOrder(() => finished(spec.accessOf?.(given))))
    if (access === undefined || access === 'read' || access === 'write') {
      this.#accesses.set(operation, access)
      return access
    }
    throw new ProtocolError(
      `The specification "${spec.name}": accessOf must return "read", "write" or undefined, not ${this.values.of(access).key}.`,
    )
  }

  /** The error for an operation that does more than `accessOf` declares. */
  moreThan(access: 'read' | 'write', operation: number): ProtocolError {
    const what = this.values.of(this.#operations.at(operation)).key
    const does = access === 'read' ? 'changes something' : 'depends on the value before it'
    return new ProtocolError(
      `The specification "${this.spec.name}" says that ${what} is a ${access}, but it ${does}. Let accessOf return undefined for it.`,
    )
  }

  #keyText(given: unknown): string {
    const { sortedKey: key, value } = this.values.of(given)
    this.#keys.set(key, value)
    return key
  }

  /**
   * Possible outcomes of an operation in a state.
   *
   * @throws ProtocolError if the specification fails, or is not a function of its arguments
   */
  outcomes(state: number, operation: number): readonly NumberedOutcome[] {
    this.#outcomes[operation] ??= new Map()
    let outcomes = this.#outcomes[operation].get(state)
    if (!outcomes) {
      outcomes = this.#apply(state, operation)
      this.#outcomes[operation].set(state, outcomes)
      this.applied++
    }
    return outcomes
  }

  #apply(state: number, operation: number): NumberedOutcome[] {
    const outcomes = inAnyOrder(() => this.#applyOnce(state, operation), isSame)
    if (!isSame(this.#applyOnce(state, operation), outcomes)) {
      const what = this.values.of(this.#operations.at(operation)).key
      throw new ProtocolError(
        `The specification "${this.spec.name}" gives different results for the same state and the same operation ${what}. Let apply depend on its arguments only.`,
      )
    }
    if (this.spec.keyOf) for (const outcome of outcomes) this.#refuseOtherPart(state, operation, outcome.state)
    return outcomes
  }

  /** Each key is judged by itself, so what an operation does to the entry of another key would be lost. */
  #refuseOtherPart(state: number, operation: number, next: number): void {
    const [given, before, after] = [this.#operations.at(operation), this.#states.at(state), this.#states.at(next)].map(
      Object,
    )
    const isChanged = (key: unknown) => typeof key === 'string' && !isDeepStrictEqual(before[key], after[key])
    const own = this.keyValue(this.keyOf(given))
    const other = isChanged(own) && Object.values(given).find((key) => key !== own && isChanged(key))
    if (other)
      throw new ProtocolError(
        `The specification "${this.spec.name}" gives ${this.values.of(given).key} the key "${own}", but it also changes "${other}". Set \`keyOf: undefined\`.`,
      )
  }

  #applyOnce(state: number, operation: number): NumberedOutcome[] {
    const given = this.#operations.at(operation)
    const returned = this.#run(given, () => finished(this.spec.apply(lend(this.#states.at(state)), lend(given))))
    if (!Array.isArray(returned)) return [this.#numbered(returned as Outcome)]
    const outcomes = Array.from(returned, (outcome) => this.#numbered(outcome))
    return distinctBy(outcomes, ({ state, result }) => `${state}:${result}`)
  }

  #numbered(outcome: Outcome): NumberedOutcome {
    if (typeof outcome !== 'object' || outcome === null || !('state' in outcome)) {
      throw new ProtocolError(
        `The specification "${this.spec.name}": apply must return { state, result }, or an array of them.`,
      )
    }
    return { state: this.#states.of(outcome.state), result: this.#results.of(outcome.result) }
  }

  #run<T>(operation: unknown, run: () => T): T {
    takeWrite()
    try {
      const result = heedingRefusals(run)
      checkWrites()
      return result
    } catch (cause) {
      if (restartFor(cause, 'order')) throw cause
      const fault = errorMessage(cause)
      const what = this.values.of(operation).key
      throw new ProtocolError(`The specification "${this.spec.name}" failed on the operation ${what}: ${fault}`, {
        cause,
      })
    }
  }
}

const isSame = (one: readonly NumberedOutcome[], other: readonly NumberedOutcome[]): boolean =>
  one.length === other.length &&
  one.every(({ state, result }, index) => state === other[index].state && result === other[index].result)

/** Gives each distinct value an id from 0. */
class Numbers {
  readonly #all: unknown[] = []
  readonly #numbers = new Map<string, number>()
  /** A string is its own key. Serialising it would dominate the search if states are long texts. */
  readonly #strings = new Map<string, number>()

  constructor(
    readonly values: CanonicalValues,
    readonly name: string,
    /** Which serialisation decides whether two values are equal. */
    readonly by: 'key' | 'sortedKey',
  ) {}

  of(given: unknown): number {
    if (typeof given === 'string') return this.#numberIn(this.#strings, given, given)
    const canonical = this.values.of(given, this.name)
    return this.#numberIn(this.#numbers, canonical[this.by], canonical.value)
  }

  #numberIn(numbers: Map<string, number>, key: string, value: unknown): number {
    return getOrMake(numbers, key, () => this.#all.push(value) - 1)
  }

  at(number: number): unknown {
    return this.#all[number]
  }
}
