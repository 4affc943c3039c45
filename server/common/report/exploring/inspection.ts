/**
 * Questions about a trace while its kernel runs: the values of properties and expressions in its states, and the
 * actions that were possible. State 0 is the initial state, state n the state after step n.
 */

import type { PropertyKind } from '../report.js'
import type { ExplainedExpression } from '../trace/explanation.js'
import type { NodeId, Trace } from '../trace/trace.js'
import type { PropertyValue } from './exploring.js'

/** Data about a trace that the trace itself does not contain. Lists have one item for each state of the trace. */
export interface Inspected {
  /** Handle by which later inquiries refer to the trace. */
  readonly inspection: number
  readonly properties: readonly InspectedProperty[]
  /** Budgets of faults and inputs. */
  readonly budgets: readonly Budgeted[]
  /**
   * Values of the durable keys that a crash would leave, by node and state. There are several possible values if the
   * storage is synced explicitly.
   */
  readonly durable: { readonly [id: NodeId]: readonly (readonly ShownValue[])[] }
}

/** A property of the protocol, evaluated along the trace. */
export interface InspectedProperty {
  readonly name: string
  readonly kind: PropertyKind
  /** Value in each state. */
  readonly values: readonly PropertyValue[]
  /** Explanation of the value in each state, one sentence each. */
  readonly why: readonly string[]
}

/** Remaining budget of a fault or an input in each state. */
export interface Budgeted {
  readonly name: string
  readonly left: readonly (number | 'unbounded')[]
}

/** A value for display: its text in one line, and its members. */
export interface ShownValue {
  readonly text: string
  /** Type of the value: `boolean`, `array`, `node`, ... */
  readonly type?: string
  readonly members?: readonly ShownMember[]
}

export interface ShownMember extends ShownValue {
  readonly name: string
}

/** A state of the trace, and the node that the names `context` and `event` refer to. */
export interface InspectedMoment {
  readonly state: number
  readonly node?: NodeId
}

/** Result of an expression in one state: its value, or the error. */
export type Evaluated = { readonly value: ShownValue; readonly truth: boolean } | { readonly error: string }

/** An action that is possible in a state. */
export interface Possibility {
  /** Number of the action in an {@link Inquiry}. The actions of a state always have the same numbers. */
  readonly action: number
  /** Description: "server2 receives requestVote(term 1) from server1". */
  readonly text: string
  /** Changes and sent messages, in one line. */
  readonly detail: string
  /** Node that acts. `undefined` for actions of the network and for passing time. */
  readonly node?: NodeId
  readonly fault: boolean
  /** Properties that the action would violate. */
  readonly violates: readonly string[]
}

/** A run that the reader chose: the steps of a trace up to a state, and another step after it. */
export interface Branched {
  readonly trace: Trace
  readonly inspected: Inspected
}

/** Question about a trace. `inspection` is the id from {@link Inspected}. */
export type Inquiry =
  /** @param protocol name of the protocol, as in the report */
  | { readonly type: 'open'; readonly protocol: string; readonly trace: Trace }
  /** Evaluates a TypeScript expression, written like the expressions in properties. */
  | {
      readonly type: 'evaluate'
      readonly inspection: number
      readonly expression: string
      /** Names that the expression may use, see {@link namesIn}. */
      readonly names: readonly string[]
      readonly moments: readonly InspectedMoment[]
    }
  /** Returns the values of a property's sub-expressions in all states. */
  | { readonly type: 'explain'; readonly inspection: number; readonly property: string }
  | { readonly type: 'possible'; readonly inspection: number; readonly state: number }
  | { readonly type: 'choose'; readonly inspection: number; readonly state: number; readonly action: number }
  | { readonly type: 'close'; readonly inspections: readonly number[] }

/** Answers, by type of question. */
export interface Answers {
  readonly open: Inspected
  readonly evaluate: readonly Evaluated[]
  readonly explain: readonly ExplainedExpression[]
  readonly possible: readonly Possibility[]
  readonly choose: Branched
  readonly close: null
}

export type AnswerTo<I extends Inquiry> = Answers[I['type']]

/**
 * Returns the names that an expression may use in addition to those of the cells: roles and nodes; `messages` and
 * `stabilised`; `before`, `after` and `action` of the step that led to the state; `context` and `event` of the selected
 * node.
 */
export const namesIn = (nodes: Trace['nodes']): string[] => {
  const all = nodes.flatMap(({ id, role }) => [role, id])
  const others = ['messages', 'stabilised', 'before', 'after', 'action', 'context', 'event']
  return [...new Set([...all, ...others])].filter((name) => /^[A-Za-z_$][\w$]*$/.test(name))
}
