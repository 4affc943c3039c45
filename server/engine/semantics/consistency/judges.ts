/** The consistency models that are weaker than linearizability, each with its checker. */
import type { WeakPromise } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { Recorded, Sequential } from '../linearizability/sequential.js'
import { UnknownAccess } from './accesses.js'
import { hasOrder, type Work } from './order.js'
import { areReadsExplained, type ConstraintOf } from './reads.js'
import { isIsolated } from './transactions/serialOrder.js'

/**
 * Does a history satisfy the consistency model?
 *
 * @param work limit on the work; see {@link Work}
 * @returns `undefined` if the budget runs out before the answer is known
 * @throws ProtocolError if the consistency model cannot be judged for these operations
 */
export type Judge = (sequential: Sequential, operations: readonly Recorded[], work: Work) => boolean | undefined

const ofReads =
  (constraintOf: ConstraintOf): Judge =>
  (sequential, operations) =>
    areReadsExplained(sequential, operations, constraintOf)

const chainOfWrites = (process: string, key: string) => `write ${JSON.stringify(process)} ${key}`

/** A process's writes to one key apply in program order. A write without a response may apply later. */
const constraintOfWrite: ConstraintOf = (_, { process, result, isFree }, { key }, index) => {
  const chain = chainOfWrites(process, key)
  if (result !== undefined) return { chain }
  return { chain: `${index}`, after: isFree ? undefined : chain }
}

const isCausal = ofReads((reader, { process, result, isFree }, { isRead }, index) => {
  const chain = `process ${process}`
  if (result !== undefined) return { chain, isJudged: isRead && process === reader }
  return isRead ? undefined : { chain: `${index}`, after: isFree ? undefined : chain }
})

/** Histories this long are checked for causal consistency first, before all orders are tried. */
const longHistoryOperations = 40

/**
 * Does a long history violate causal consistency? Then it is not sequentially consistent either, and this test is much
 * faster than trying all orders.
 */
export function breaksCausality(sequential: Sequential, operations: readonly Recorded[]): boolean {
  if (operations.length < longHistoryOperations) return false
  return unlessThrown(() => !isCausal(sequential, operations, { left: 0 }), UnknownAccess) ?? false
}

/** The consistency models that ignore real time. */
export type Timeless = WeakPromise | 'readCommitted'

export const judges: Record<Timeless, Judge> = {
  serializable: (...history) => isIsolated('serializable', ...history),
  snapshotIsolation: (...history) => isIsolated('snapshotIsolation', ...history),
  readCommitted: (...history) => isIsolated('readCommitted', ...history),
  sequentiallyConsistent: (sequential, operations, work) =>
    !breaksCausality(sequential, operations) && hasOrder(sequential, operations, work),
  causallyConsistent: isCausal,
  monotonicReads: ofReads((reader, operation, access, index) => {
    if (!access.isRead) return constraintOfWrite(reader, operation, access, index)
    if (access.source === undefined || operation.process !== reader) return undefined
    return { chain: `read ${access.key}`, isJudged: true }
  }),
  readYourWrites: ofReads((reader, operation, access, index) => {
    if (!access.isRead) return constraintOfWrite(reader, operation, access, index)
    if (access.source === undefined || operation.process !== reader) return undefined
    return { after: chainOfWrites(reader, access.key), isJudged: true }
  }),
}
