/** The entries of the ledger. Times are in microseconds. */
import type { StateValue } from 'xstate'

/** A request of a workload. */
export interface Ticket {
  readonly arrival: number
  /** Called if the request is refused, or after the step that ends its operation. */
  readonly onEnd: ((outcome: 'refused' | 'answered' | 'failed') => void) | undefined
  /** The last operation that was invoked in the step that took the request. */
  operation?: Operation
  isTaken?: true
  givenUpAt?: number
}

export interface Operation {
  readonly type: string
  readonly arrival: number
  readonly process: Process
  readonly ticket: Ticket | undefined
  readonly node: number
  /** The node's state after the invocation, and its number of steps before. */
  readonly state: StateValue
  readonly steps: number
  /** When its client stopped waiting for it, or crashed. It is abandoned, unless it is answered after all. */
  givenUpAt: number | undefined
  crashedAt?: number
}

export interface Process {
  readonly name: string
  /** Operations without an outcome, the oldest first. */
  readonly open: Set<Operation>
  latest?: Operation
  /** True if the process has invoked twice, with no step in between in which it could have given up. */
  mayOverlap?: true
}
