/** Formats one condition of `within` for a verdict: `term ≤ 2`, `≤ 3 messages`, or otherwise its source text. */
import type { BoundReport } from '../../../common/report/bounds.js'
import { plural, shortened } from '../../../common/util/amounts.js'
import { type AnyNode, rewritten, writtenText } from '../../code/syntax.js'

const maxConditionChars = 60

/** For each comparison operator: its printed sign, its negation, and its equivalent with the operands swapped. */
const comparisons: Readonly<Record<string, { sign: string; negated: string; swapped: string }>> = {
  '<': { sign: '<', negated: '>=', swapped: '>' },
  '<=': { sign: '≤', negated: '>', swapped: '>=' },
  '>': { sign: '>', negated: '<=', swapped: '<' },
  '>=': { sign: '≥', negated: '<', swapped: '<=' },
  '===': { sign: '=', negated: '!==', swapped: '===' },
  '!==': { sign: '≠', negated: '===', swapped: '!==' },
}

/** A condition that must have the value `wanted` in every state inside the bound. */
export interface Condition {
  readonly node: AnyNode
  readonly wanted: boolean
  /** The largest subexpressions, other than literals, whose values do not depend on the state. */
  readonly constants: readonly AnyNode[]
  /** The condition's operand `messages.length`, if there is one. */
  readonly count: AnyNode | undefined
  /** Maps variable names, which a bundler may have changed, to the state members that they hold. */
  readonly aliases: ReadonlyMap<string, string>
}

/**
 * @param source the text to which the nodes' offsets refer
 * @param values the values of the condition's constants
 */
export function boundOf(
  source: string,
  { node, wanted, constants, count, aliases }: Condition,
  values: readonly unknown[],
): BoundReport {
  const numberOf = (part: AnyNode) => {
    const value = part.type === 'Literal' ? part.value : values[constants.indexOf(part)]
    return typeof value === 'number' ? value : undefined
  }
  const textOf = (part: AnyNode) =>
    tidiedSource(
      rewritten(
        source,
        part,
        (each) => numberOf(each)?.toString() ?? aliases.get(each.type === 'Identifier' ? each.name : ''),
      ),
    )
  if (node.type !== 'BinaryExpression' || !(node.operator in comparisons)) {
    const negation = /^(Call|Member)Expression$|^Identifier$/.test(node.type)
      ? `!${textOf(node)}`
      : `!(${textOf(node)})`
    return sourceBound(wanted ? textOf(node) : negation)
  }
  const isSwapped = numberOf(node.right) === undefined && numberOf(node.left) !== undefined
  const [subject, limit] = isSwapped ? [node.right, node.left] : [node.left, node.right]
  const operator = wanted ? node.operator : comparisons[node.operator].negated
  const { sign } = comparisons[isSwapped ? comparisons[operator].swapped : operator]
  const value = numberOf(limit)
  if (value === undefined) return sourceBound(`${textOf(subject)} ${sign} ${textOf(limit)}`)
  if (subject === count && '≤<'.includes(sign))
    return { kind: 'messages', text: `${sign} ${plural(value, 'message')}`, value }
  const name = textOf(subject).replace(/^[\w$.[\]]+\.context\.(?=[\w$.]+$)/, '')
  return { kind: 'within', text: `${shortened(name, maxConditionChars)} ${sign} ${value}`, value }
}

/** The report of a bound that is no simple comparison, and so is shown as source text. */
export const sourceBound = (text: string): BoundReport => ({
  kind: 'within',
  text: shortened(tidiedSource(text), maxConditionChars),
})

const tidiedSource = (text: string): string =>
  writtenText({ text }, { start: 0, end: text.length }).replace(/(?<![\w$.])context\./g, '')
