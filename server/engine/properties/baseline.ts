/** A property may compare a state with the results of another search, its baseline. A predicate cannot search. */
import type { AnyStateMachine } from 'xstate'
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckProgress, CheckReport } from '../../common/report/report.js'
import type { Untested } from '../../common/report/untested.js'
import { hooks } from '../code/hooks.js'

export interface BaselineLimits {
  readonly states?: number
  readonly seconds?: number
  readonly signal?: AbortSignal
  readonly progress?: (progress: CheckProgress) => void
}

export interface Baseline {
  isUsedBy(property: object): boolean
  /** A copy of the protocol that knows no baseline of an earlier check. */
  renewed(protocol: Protocol): Protocol
  /** Searches the baseline, and then calls `search`, with changes to the options of the check. */
  check(
    protocol: Protocol,
    limits: BaselineLimits,
    search: (changes: object) => Promise<CheckReport>,
  ): Promise<CheckReport>
  /** Searches the baseline at once, unless a check has done so. */
  prepare(protocol: Protocol): void
  /** The keys of a context that are compared. */
  keysOf(machine: AnyStateMachine): string[]
  /** A condition that some state must satisfy, or else the comparison is vacuous. */
  readonly premise: { readonly text: string; readonly condition: (state: never) => boolean }
  /** What the comparison cannot see in this protocol. */
  untested(protocol: Protocol): Untested[]
  /** What the comparison has to excuse, to accept a state. */
  excuses(property: object, state: object): Untested[]
  /** Why a state violates the property, in whole sentences. */
  explain(property: object, state: object): string
}

declare module '../code/hooks.js' {
  interface Hooks {
    baseline: Baseline
  }
}

/** @param properties a list, or by their names */
export function baselineOf(properties: object): Baseline | undefined {
  const { baseline } = hooks
  return baseline && Object.values(properties).some(baseline.isUsedBy) ? baseline : undefined
}
