/** Small pieces of TLA+. */

import { getOrMake } from '../wire/collections.js'
import type { Decision } from './decisions.js'

/** A TLA+ string literal. TLA+ supports only ASCII, so all other characters are written as `\u{...}`. */
export function stringText(text: string): string {
  const plain = text.replace(/[^\x20-\x7e]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`)
  return `"${plain.replace(/["\\]/g, '\\$&')}"`
}

export const tuple = (items: readonly (string | number)[]): string => `<<${items.join(', ')}>>`

export const setOf = (items: readonly (string | number)[]): string => `{${items.join(', ')}}`

/** An operator, with a comment above it. */
export const defined = (name: string, formula: string, comment?: string): string =>
  `${comment === undefined ? '' : `\\* ${stringText(comment).slice(1, -1)}\n`}${name} == ${formula}`

/** Maps the branches of a {@link Decision} to the module's 1-based indices. */
export interface AnswerIndices {
  indexOf(node: number, answer: number): number
  /** Number of branches. */
  countOf(node: number): number
  /** The node's number in the TLA+ module. */
  nodeOf(node: number): number
}

/** A decision tree as table rows for the TLA+ operator `Decide`. `first` is the number of the root's row. */
export interface DecisionRows {
  readonly rows: readonly string[]
  readonly first: number
}

/**
 * Encodes a decision tree as a table with one row per branching point. A row holds the protocol node to test (0: the
 * network) and the next row for each of its local states (for the network: for each message count, from 0). In place of
 * a next row, 0 means true, -1 false, and -2 a case that never occurs.
 */
export function decisionRows(decision: Decision | undefined, indices: AnswerIndices): DecisionRows {
  const rows: string[] = []
  const known = new Map<string, number>()
  const rowOf = (at: Decision): number => {
    if (typeof at !== 'object') return at ? 0 : -1
    const next = new Array<number>(indices.countOf(at.node)).fill(-2)
    for (const [answer, decision] of at.answers) next[indices.indexOf(at.node, answer) - 1] = rowOf(decision)
    const row = tuple([indices.nodeOf(at.node), tuple(next)])
    return getOrMake(known, row, () => rows.push(row))
  }
  const first = rowOf(decision ?? true)
  return { rows, first }
}

/**
 * Defines a predicate as the operator `name`. Its table is a separate definition, so that TLC evaluates it only once.
 */
export const decided = (name: string, { rows, first }: DecisionRows, comment: string): string =>
  rows.length === 0
    ? defined(name, first < 0 ? 'FALSE' : 'TRUE', comment)
    : `${defined(`${name}Rows`, `<<\n  ${rows.join(',\n  ')}\n>>`, comment)}\n${defined(name, `Decide(${name}Rows, ${first}, Answers)`)}`
