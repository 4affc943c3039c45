/**
 * Transactions: several operations that take effect together. A recorded transaction is a list of operations, and its
 * result is the list of their results. A single operation is a transaction, too.
 */

import type { IsolationLevel, Outcome, SequentialSpec } from '../../../../../protocols/model/index.js'
import { finished } from '../../../../../protocols/model/results.js'
import { valuesForSpec } from '../../../confinement/values/inPlace/needsTraps.js'
import { Sequential } from '../../linearizability/sequential.js'

const isolationLevels: readonly string[] = [
  'readCommitted',
  'snapshotIsolation',
  'serializable',
  'strictlySerializable',
] satisfies IsolationLevel[]

export const isIsolationLevel = (kind: string): kind is IsolationLevel => isolationLevels.includes(kind)

/** The sequential specification against which the recorded operations are checked. */
export const sequentialOf = (
  { kind, spec }: { readonly kind: string; readonly spec: SequentialSpec },
  values = valuesForSpec(spec),
): Sequential => new Sequential(isIsolationLevel(kind) ? new Transactions(new Sequential(spec, values)) : spec, values)

/** The specification of single operations. @param sequential what {@link sequentialOf} made for an isolation level */
export const singleOf = (sequential: Sequential): Sequential => (sequential.spec as Transactions).single

/** One operation of a transaction. */
export interface Step {
  /** Serialised key of the part of the object that it accesses. */
  readonly key: string
  /** Id of the operation in the specification of single operations. */
  readonly operation: number
  /** An append counts as a write. */
  readonly access: 'read' | 'write' | undefined
  readonly isAnswered: boolean
  readonly result: unknown
}

/**
 * The operations of a transaction with their results.
 *
 * @param answer `undefined` if the transaction has no response
 * @returns `undefined` if the response does not have one result for each operation
 */
export function stepsOf(single: Sequential, transaction: unknown, answer?: { result?: unknown }): Step[] | undefined {
  const operations = listOf(transaction)
  const results = Array.isArray(transaction) ? answer?.result : [answer?.result]
  const steps = operations.map((given, index): Step => {
    const operation = single.operation(given)
    return {
      key: single.keyOf(given),
      operation,
      access: single.accessOf(operation) ?? (finished(single.spec.isAppend?.(given)) ? 'write' : undefined),
      isAnswered: answer !== undefined,
      result: Array.isArray(results) ? results[index] : undefined,
    }
  })
  return !answer || (Array.isArray(results) && results.length === steps.length) ? steps : undefined
}

const listOf = (transaction: unknown): readonly unknown[] => (Array.isArray(transaction) ? transaction : [transaction])

/** The parts of the object that were written, with their states. All others are in the initial state. */
type Parts = readonly (readonly [key: unknown, state: unknown])[]

/** Lifts a specification of single operations to one that executes whole transactions serially. */
class Transactions implements SequentialSpec<Parts> {
  readonly name: string
  readonly initial: Parts = []

  constructor(readonly single: Sequential) {
    this.name = single.spec.name
  }

  apply(state: Parts, transaction: unknown): Outcome<Parts>[] {
    let points: Outcome<Parts, unknown[]>[] = [{ state, result: [] }]
    for (const operation of listOf(transaction)) {
      points = points.flatMap(({ state, result }) =>
        this.#after(state, operation).map((next) => ({ state: next.state, result: [...result, next.result] })),
      )
    }
    return Array.isArray(transaction) ? points : points.map(({ state, result }) => ({ state, result: result[0] }))
  }

  accessOf(transaction: unknown): 'read' | undefined {
    const { spec } = this.single
    return listOf(transaction).every((operation) => finished(spec.accessOf?.(operation)) === 'read')
      ? 'read'
      : undefined
  }

  #after(parts: Parts, operation: unknown): Outcome<Parts>[] {
    const { spec, values } = this.single
    const key = finished(spec.keyOf?.(operation))
    const at = parts.findIndex(([other]) => values.of(other).sortedKey === values.of(key).sortedKey)
    const before = at < 0 ? this.single.stateAt(this.single.initial) : parts[at][1]
    return [finished(spec.apply(before, operation))].flat().map(({ state, result }) => {
      if (state === before) return { state: parts, result }
      return { state: at < 0 ? [...parts, [key, state]] : parts.with(at, [key, state]), result }
    })
  }
}
