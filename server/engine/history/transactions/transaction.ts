import type { PartAutomaton, TransactionStep as Step } from '../../semantics/index.js'
import type { Operation } from '../operations.js'

/** A recorded transaction, and what the analysis has found out about it. */
export interface Transaction {
  readonly recorded: Operation
  steps: readonly Access[]
  /**
   * A transaction without a response is `unseen` if no read can have seen its writes, so that it may be left out. It is
   * `committed` if a read must have seen them, and else `possible`.
   */
  status: 'committed' | 'possible' | 'unseen' | 'failed'
}

/** A step, with the transaction that it belongs to. */
export interface Access extends Step {
  readonly transaction: Transaction
}

/** Notes that a read has seen one of these writes. @param isCertain false if it may have seen the initial value */
export function markSeen(writes: readonly Access[], isCertain: boolean): void {
  for (const { transaction } of writes) {
    if (isCertain && writes.length === 1) transaction.status = 'committed'
    else if (transaction.status === 'unseen') transaction.status = 'possible'
  }
}

/** Splits the steps on one key into those of each transaction. */
export function byTransaction(steps: readonly Access[]): Access[][] {
  const groups: Access[][] = []
  for (const step of steps) {
    const last = groups.at(-1)
    if (last?.[0].transaction === step.transaction) last.push(step)
    else groups.push([step])
  }
  return groups
}

export const isWrite = ({ access }: Step): boolean => access !== 'read'

export const isCommitted = ({ transaction }: Access): boolean => transaction.status === 'committed'

/** A read that is wrong in every order of the transactions. */
export type BadRead = { readonly step: Access } & (
  | { readonly fault: 'garbage' | 'duplicate' | 'result' }
  /** `other` is the step that it contradicts, or that it must not see. */
  | {
      readonly fault: 'aborted' | 'intermediate' | 'missed own' | 'saw own' | 'unrepeatable' | 'diverged' | 'torn'
      readonly other: Access
    }
)

/** A committed value of a key, with all that is certain about its place among the writes. */
export interface Version {
  /** `undefined` for the initial value. */
  readonly write: Access | undefined
  /** Reads of this value by other transactions. */
  readonly reads: readonly Access[]
  /** Writes that come later, at most one of each transaction. There may be more. */
  readonly later: readonly Access[]
}

/** A key whose reads can be traced to its writes: a register or a list. */
export interface TracedKey extends PartAutomaton {
  /** Traces the reads, and marks the transactions that they have seen. It is called before all other members. */
  trace(): BadRead | undefined
  /** @param inRealTime true if a write that ended before another one began comes first */
  versions(inRealTime: boolean): Version[]
}
