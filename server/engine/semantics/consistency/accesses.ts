import { ProtocolError } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { Recorded, Sequential } from '../linearizability/sequential.js'

/** Sentinel write index: the initial value. */
export const atStart = -1

/** The recorded operations do not say which writes the reads have seen. */
export class UnknownAccess extends ProtocolError {}

/** An operation that only reads or only writes. */
export interface Access {
  /** Serialised key that the operation accesses. */
  readonly key: string
  /** For a completed read: index of the write that it read from, or {@link atStart}. */
  readonly source?: number | undefined
  readonly isRead: boolean
}

/**
 * Finds out which write each read has seen.
 *
 * @returns `undefined` if a read returned a value that nobody has written
 * @throws UnknownAccess if an operation is neither a pure read nor a pure write, or if a read could have seen several writes
 */
export function accessesOf(sequential: Sequential, operations: readonly Recorded[]): Access[] | undefined {
  const textOf = (operation: number) => sequential.values.of(sequential.operationAt(operation)).key
  const fail = (message: string): never => {
    throw new UnknownAccess(message)
  }
  const plain = operations.map(({ operation }) => {
    const access = sequential.accessOf(operation)
    if (!access)
      fail(
        `${textOf(operation)} of "${sequential.spec.name}" is neither a pure read nor a pure write. Use register() or kvMap(), add accessOf to the specification, or check sequentiallyConsistent instead.`,
      )
    return { key: sequential.keyOf(sequential.operationAt(operation)), isRead: access === 'read' }
  })
  const states = new Map<string, { readonly index: number; readonly state: number }[]>()
  plain.forEach(({ key, isRead }, index) => {
    if (isRead) return
    const { operation } = operations[index]
    const earlier = getOrMake(states, key, () => [{ index: atStart, state: sequential.initial }])
    const [{ state }] = sequential.outcomes(sequential.initial, operation)
    const after = sequential.outcomes(earlier[earlier.length - 1].state, operation)
    if (after.some((outcome) => !sequential.areAlike(outcome.state, state)))
      throw sequential.moreThan('write', operation)
    earlier.push({ index, state })
  })
  const sources = new Map<string, ReadonlyMap<number, number>>()
  /** Maps each possible result of a read to the write that produced it. */
  const sourcesOf = (key: string, operation: number): ReadonlyMap<number, number> => {
    const found = new Map<number, number>()
    for (const { index, state } of states.get(key) ?? [{ index: atStart, state: sequential.initial }]) {
      const outcomes = sequential.outcomes(state, operation)
      if (outcomes.length !== 1 || !sequential.areAlike(outcomes[0].state, state))
        throw sequential.moreThan('read', operation)
      const sameValue = found.get(outcomes[0].result)
      if (sameValue !== undefined) {
        const what = textOf(operations[index].operation)
        fail(
          `a read cannot tell ${what} from ${sameValue === atStart ? 'the value at the start' : 'another write'}. Give each write a unique value.`,
        )
      }
      found.set(outcomes[0].result, index)
    }
    return found
  }
  const accesses = plain.map(({ key, isRead }, index): Access => {
    const { operation, result } = operations[index]
    if (!isRead || result === undefined) return { key, isRead }
    const byResult = getOrMake(sources, `${operation} ${key}`, () => sourcesOf(key, operation))
    return { key, isRead, source: byResult.get(result) }
  })
  const isExplained = accesses.every(
    ({ isRead, source }, index) => !isRead || source !== undefined || operations[index].result === undefined,
  )
  return isExplained ? accesses : undefined
}
