import type { AnyStateMachine } from 'xstate'
import type { MutantReport } from '../../../common/report/doubt.js'
import type { BinaryExpression, CallExpression } from '../../../engine/code/syntax.js'
import type { Place } from '../code/graph.js'

interface Described extends Pick<MutantReport, 'name' | 'role' | 'transition'> {
  readonly place: () => Place
  readonly quote?: () => string | undefined
}

/** Leaves out a guard or an action at one site in a machine's configuration. */
export interface SiteMutant extends Described {
  readonly kind: 'guard' | 'action' | 'sync'
  readonly machine: AnyStateMachine
  readonly path: readonly string[]
  /** The value that a guard is forced to. */
  readonly forced?: boolean
}

export interface ComparisonMutant extends Described {
  readonly kind: 'comparison'
  readonly node: BinaryExpression
  /** Another operator, or a constant result. */
  readonly becomes: string | boolean
}

/** Leaves out a call that a handler awaits. */
export interface CallMutant extends Described {
  readonly kind: 'call'
  readonly node: CallExpression
}

/** Runs the transactions of one isolation level at the next weaker one. */
export interface IsolationMutant extends Described {
  readonly kind: 'isolation'
  readonly makeStore: () => AnyStateMachine
}

export type Mutant =
  | SiteMutant
  | ComparisonMutant
  | CallMutant
  | IsolationMutant
  | (Described & { readonly kind: 'durable'; readonly key: string })
