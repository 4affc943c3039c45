/**
 * Judges the promises that are weaker than linearizability as their definitions say, by trying all orders of the
 * operations.
 */
import { isDeepStrictEqual } from 'node:util'
import type { IsolationLevel, Outcome, SequentialSpec, WeakPromise } from '../../../../protocols/model/index.js'
import type { Operation } from '../../../../server/engine/history/index.js'

/** Must the first operation come before the second? */
type Precedence = (one: Operation, other: Operation) => boolean

/** Did one process get the answer to the first operation before it asked for the other? */
const isSessionOrder: Precedence = (one, other) =>
  one.process === other.process && one.responded !== undefined && one.responded < other.invoked

/** Is there an order of all answered operations in which every answer is right? */
function hasOrder(
  spec: SequentialSpec,
  operations: readonly Operation[],
  precedes: Precedence,
  state: unknown = spec.initial,
): boolean {
  if (operations.every(({ responded }) => responded === undefined)) return true
  return operations.some((one) => {
    const rest = operations.filter((other) => other !== one)
    if (rest.some((other) => precedes(other, one))) return false
    return [spec.apply(state, one.operation)]
      .flat()
      .some(
        ({ state, result }) =>
          (one.responded === undefined || isDeepStrictEqual(result, one.result)) &&
          hasOrder(spec, rest, precedes, state),
      )
  })
}

/**
 * Returns the order of causes and effects. The effects of an operation are all later operations of its process, the
 * reads that return its value, and the effects of these.
 */
function causality(spec: SequentialSpec, operations: readonly Operation[]): Precedence {
  const isSource = (write: Operation, read: Operation) => {
    const accesses = [write, read].map(({ operation }) => spec.accessOf?.(operation))
    if (read.responded === undefined || !isDeepStrictEqual(accesses, ['write', 'read'])) return false
    const { state } = [spec.apply(spec.initial, write.operation)].flat()[0]!
    const { result } = [spec.apply(state, read.operation)].flat()[0]!
    return isSameKey(spec, write, read) && isDeepStrictEqual(result, read.result)
  }
  const effects = new Map(
    operations.map((one) => [
      one,
      new Set(operations.filter((other) => isSessionOrder(one, other) || isSource(one, other))),
    ]),
  )
  for (const middle of operations)
    for (const all of effects.values()) if (all.has(middle)) for (const effect of effects.get(middle)!) all.add(effect)
  return (one, other) => effects.get(one)!.has(other)
}

const isSameKey = (spec: SequentialSpec, one: Operation, other: Operation) =>
  spec.keyOf?.(one.operation) === spec.keyOf?.(other.operation)

/**
 * Is there an order of all writes after which the object gives all answers of the reads? The order keeps the order of
 * each process, and may leave out writes without a response.
 */
export function agreeInTheEnd(
  spec: SequentialSpec,
  writes: readonly Operation[],
  reads: readonly Operation[],
  state: unknown = spec.initial,
): boolean {
  const isRight = ({ operation, result }: Operation) =>
    [spec.apply(state, operation)].flat().some((outcome) => isDeepStrictEqual(outcome.result, result))
  if (writes.every(({ responded }) => responded === undefined) && reads.every(isRight)) return true
  return writes.some((one) => {
    const rest = writes.filter((other) => other !== one)
    if (rest.some((other) => isSessionOrder(other, one))) return false
    return [spec.apply(state, one.operation)].flat().some((outcome) => agreeInTheEnd(spec, rest, reads, outcome.state))
  })
}

/** Do the operations keep the promise? */
export function keeps(
  promise: WeakPromise | IsolationLevel,
  spec: SequentialSpec,
  operations: readonly Operation[],
): boolean {
  const isRead = ({ operation }: Operation) => spec.accessOf?.(operation) === 'read'
  const writes = operations.filter((one) => !isRead(one))
  const reads = operations.filter((one) => isRead(one) && one.responded !== undefined)
  const onPartOf = (read: Operation) => (other: Operation) => isSameKey(spec, read, other)
  switch (promise) {
    case 'sequentiallyConsistent':
      return hasOrder(spec, operations, isSessionOrder)
    case 'causallyConsistent': {
      const isCause = causality(spec, operations)
      return reads.every((read) => {
        const own = reads.filter((other) => other.process === read.process)
        return hasOrder(spec, [...writes, ...own], isCause)
      })
    }
    case 'serializable':
      return hasOrder(transactionsOf(spec), operations, () => false)
    case 'strictlySerializable':
      return isLinearizable(transactionsOf(spec), operations)
    case 'readCommitted':
      return readsCommitted(spec, operations, [spec.initial])
    case 'snapshotIsolation':
      return hasSnapshots(spec, operations)
    case 'readYourWrites':
      return reads.every((read) =>
        hasOrder(
          spec,
          [...writes.filter(onPartOf(read)), read],
          (one, other) => one !== read && isSessionOrder(one, other),
        ),
      )
    case 'monotonicReads':
      return reads.every((read) => {
        const own = reads.filter((other) => other.process === read.process)
        const together = [...writes, ...own].filter(onPartOf(read))
        const isAlike: Precedence = (one, other) => isRead(one) === isRead(other) && isSessionOrder(one, other)
        return hasOrder(spec, together, isAlike)
      })
  }
}

type Single = { readonly key: string }

/** An object that performs a list of operations at once, for specifications with one outcome. */
const transactionsOf = (spec: SequentialSpec): SequentialSpec => ({
  name: spec.name,
  initial: spec.initial,
  apply: (state, transaction) =>
    (transaction as Single[]).reduce<{ state: unknown; result: unknown[] }>(
      (before, operation) => {
        const outcome = spec.apply(before.state, operation) as Outcome
        return { state: outcome.state, result: [...before.result, outcome.result] }
      },
      { state, result: [] },
    ),
})

/**
 * Tries all orders of commits. Until a transaction writes a key, it may read that key in any committed state.
 *
 * @param states the state after each commit so far
 */
function readsCommitted(spec: SequentialSpec, waiting: readonly Operation[], states: readonly unknown[]): boolean {
  if (waiting.every(({ responded }) => responded === undefined)) return true
  return waiting.some((transaction) => {
    let state = states.at(-1)
    const written = new Set<string>()
    const fits = (transaction.operation as Single[]).every((single, index) => {
      if (spec.accessOf?.(single) !== 'read') written.add(single.key)
      const outcomes = (written.has(single.key) ? [state] : states).map((one) => spec.apply(one, single) as Outcome)
      if (written.has(single.key)) state = outcomes[0]!.state
      if (transaction.responded === undefined) return true
      return outcomes.some(({ result }) => isDeepStrictEqual(result, (transaction.result as unknown[])[index]))
    })
    const rest = waiting.filter((other) => other !== transaction)
    return fits && readsCommitted(spec, rest, [...states, state])
  })
}

interface Begun {
  readonly transaction: Operation
  /** Keys that other transactions have written since this one began. */
  readonly written: readonly string[]
}

/** Tries all orders in which the transactions can begin and commit. */
function hasSnapshots(spec: SequentialSpec, operations: readonly Operation[]): boolean {
  const whole = transactionsOf(spec)
  const writesOf = ({ operation }: Operation) =>
    (operation as Single[]).filter((single) => spec.accessOf?.(single) !== 'read')
  const next = (state: unknown, waiting: readonly Operation[], begun: readonly Begun[]): boolean => {
    if ([...waiting, ...begun.map(({ transaction }) => transaction)].every(({ responded }) => responded === undefined))
      return true
    const begins = waiting.some((transaction) => {
      const { result } = whole.apply(state, transaction.operation) as Outcome
      if (transaction.responded !== undefined && !isDeepStrictEqual(result, transaction.result)) return false
      const rest = waiting.filter((other) => other !== transaction)
      return next(state, rest, [...begun, { transaction, written: [] }])
    })
    if (begins) return true
    return begun.some(({ transaction, written }) => {
      const keys = writesOf(transaction).map(({ key }) => key)
      if (keys.some((key) => written.includes(key))) return false
      const others = begun.filter((other) => other.transaction !== transaction)
      return next(
        (whole.apply(state, writesOf(transaction)) as Outcome).state,
        waiting,
        others.map((other) => ({ ...other, written: [...other.written, ...keys] })),
      )
    })
  }
  return next(spec.initial, operations, [])
}

export const isLinearizable = (spec: SequentialSpec, operations: readonly Operation[]): boolean =>
  hasOrder(spec, operations, (one, other) => one.responded !== undefined && one.responded < other.invoked)
