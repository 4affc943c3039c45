/** Explanation of a property's value: the values of the parts of its source in each state of a trace. */
import type { SourcePosition } from '../sourcePosition.js'

/** The values of a property's sub-expressions along a trace. */
export interface Explanation {
  /**
   * Explanation in one sentence: `"one leader" is false because "leaders.length <= 1" is false: "leaders.length" is 2.`
   */
  readonly text: string
  /** The part of the trace's text that this explanation supersedes. `undefined` if there is none. */
  readonly details?: string
  /** Number of the state that the sentence is about: 0 is the initial state, n the state after step n. */
  readonly state: number
  /** Sub-expressions. Each comes before its parts, and parts are in the order of the source. */
  readonly expressions: readonly ExplainedExpression[]
  /** Parts of the source that could not be evaluated, and why, one sentence each. */
  readonly unfollowed: readonly string[]
}

/** Text of a trace, with the reason why its property has its value. */
export function reasonedText({
  text,
  explanation,
}: {
  readonly text: string
  readonly explanation?: Explanation
}): string {
  if (!explanation || explanation.expressions.length === 0) return text
  const { text: reason, details } = explanation
  return details === undefined ? `${text} ${reason}` : text.replace(details, () => reason)
}

/** A sub-expression of a property's source, with its values along the trace. It is a row of the truth table. */
export interface ExplainedExpression {
  /** Source text of the expression, on one line. */
  readonly text: string
  /** Range of the expression in the source. The end is the position after its last character. */
  readonly at: SourcePosition & { readonly endLine: number; readonly endColumn: number }
  /** Index of the expression that contains this one. `undefined` for an outermost expression. */
  readonly parent?: number
  /** Depth of nesting. 0 for an outermost expression. */
  readonly depth: number
  /** Function that the expression belongs to. Only for outermost expressions of a property with two functions. */
  readonly role?: 'antecedent' | 'consequent'
  /** True if the explanation in `text` depends on this expression. */
  readonly decides: boolean
  /**
   * Values of the expression. Each entry is a change, in the order of states. Before the first entry the expression was
   * not evaluated.
   */
  readonly values: readonly ExplainedValue[]
}

/** Value of an expression from one state until the next entry. */
export interface ExplainedValue {
  /**
   * Number of the state: 0 is the initial state, n the state after step n. For a `step` property: number of the step.
   */
  readonly state: number
  /**
   * The value as text: `true`, `2`, `server1, server3`. In a quantifier it names the element: `false for server2`.
   * `undefined` if the expression was not evaluated.
   */
  readonly text?: string
  /** Truth value. `undefined` if the value is not simply true or false. */
  readonly truth?: boolean
}

/** Returns the value of an expression in a state; `undefined` if it was not evaluated there. */
export function valueIn({ values }: ExplainedExpression, state: number): ExplainedValue | undefined {
  const value = values.filter((one) => one.state <= state).at(-1)
  return value?.text === undefined && value?.truth === undefined ? undefined : value
}
