/** Small pieces of TLA+. */

import { getOrMake } from '../../common/util/collections.js'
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

// Names in a TLA+ module that clash neither with each other, nor with those of the language and its standard modules.

const keywords = new Set(
  `ACTION ASSUME ASSUMPTION AXIOM BOOLEAN BY CASE CHOOSE CONSTANT CONSTANTS COROLLARY DEF DEFINE DEFS DOMAIN ELSE
  ENABLED EXCEPT EXTENDS FALSE HAVE HIDE IF IN INSTANCE LAMBDA LEMMA LET LOCAL MODULE NEW OBVIOUS OMITTED ONLY OTHER
  PICK PROOF PROPOSITION PROVE QED RECURSIVE STATE STRING SUBSET SUFFICES TAKE TEMPORAL THEN THEOREM TRUE UNCHANGED
  UNION USE VARIABLE VARIABLES WITH WITNESS`.split(/\s+/),
)

/** Modules that come with TLC, in lower case, because some file systems ignore case. */
const standardModules = new Set(
  `anyset bags finitesets integers json naturals randomization reals realtime sequences strings tlc tlceval tlcext
  tlcgetset toolbox transitiveclosure`.split(/\s+/),
)

/** Operators beginning with `Is` that every module defines or imports. */
const fixedOperators = ['IsUp', 'IsCut', 'IsDown', 'IsFiniteSet', 'IsABag']

/** A name that TLA+ allows for a module: letters and digits, beginning with a letter. */
export function moduleName(protocol: string): string {
  const name = words(protocol)
  const isFree = /^[A-Z]/.test(name) && !keywords.has(name) && !standardModules.has(name.toLowerCase())
  return isFree ? name : `Protocol${name}`
}

/** @returns a function that names the invariants of one module, each differently */
export function invariantNames(): (property: string) => string {
  const taken = new Set(fixedOperators)
  return (property) => {
    const name = `Is${words(property)}`
    let unique = name
    for (let count = 2; taken.has(unique); count++) unique = `${name}${count}`
    taken.add(unique)
    return unique
  }
}

/** Name of the predicate behind an invariant. No invariant has an underscore. */
export const predicateName = (invariant: string): string => `${invariant}_True`

/** Converts a name to PascalCase, keeping only ASCII letters and digits. */
const words = (name: string): string =>
  (name.normalize('NFKD').match(/[A-Za-z0-9]+/g) ?? []).map((word) => word[0].toUpperCase() + word.slice(1)).join('')
