/** Wording of guards and assignments in a statechart, whether it is drawn from a machine or from its source. */

import { shortened } from '../util/amounts.js'

const maxGuardChars = 160

/** The expression that a guard returns, on one line: `event.term > term`. */
export const expressionLabel = (source: string): string =>
  shortened(source.replace(/(?<![\w$]|[^.]\.)context\.|\s*\n\s*(?=\.)/g, '').replace(/\s+/g, ' '), maxGuardChars)

export function combinedLabel(operator: string, operands: readonly string[]): string {
  const needsParentheses = operator === 'not' ? / / : / (and|or|\|\||\?) /
  const texts = operands.map((text) => (needsParentheses.test(text) ? `(${text})` : text))
  return operator === 'not' ? `not ${texts[0]}` : texts.join(` ${operator} `)
}

/** @param keys the assigned keys, with `undefined` for those that the syntax does not reveal */
export const assignLabel = (keys: readonly (string | undefined)[]): string =>
  keys.some(Boolean) ? `assign {${[...new Set(keys)].map((key) => key ?? '…').join(', ')}}` : 'assign'
