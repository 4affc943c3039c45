/** Mutants of the comparisons inside functions. */
import { positionIn } from '../../../engine/code/scripts.js'
import {
  type AnyNode,
  type BinaryExpression,
  childrenOf,
  descendantsOf,
  writtenText,
} from '../../../engine/code/syntax.js'
import type { Code } from '../code/graph.js'
import { placeAt } from '../code/graph.js'
import type { ComparisonMutant } from './mutant.js'

export const operators: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '===': (a, b) => a === b,
  '!==': (a, b) => a !== b,
  // biome-ignore lint/suspicious/noDoubleEquals: the author's operator
  '==': (a, b) => a == b,
  // biome-ignore lint/suspicious/noDoubleEquals: the author's operator
  '!=': (a, b) => a != b,
}

const offByOne: Readonly<Record<string, string>> = { '<': '<=', '<=': '<', '>': '>=', '>=': '>' }

/** @param path leads from the role to the function */
export function comparisonsIn(code: Code, path: readonly string[], owner: string): ComparisonMutant[] {
  const [role] = path
  const isGuard = path.at(-1) === 'guard' || path.at(-2) === 'guards'
  const changesOf = (node: BinaryExpression, parent: AnyNode): (string | boolean)[] => {
    const shifted = node.operator in offByOne ? [offByOne[node.operator]] : []
    if (parent.type === 'LogicalExpression') return [parent.operator === '&&', ...shifted]
    // A whole guard is forced at each of its sites.
    return shifted.length > 0 || (isGuard && parent === code.node) ? shifted : [true]
  }
  return descendantsOf(code.node).flatMap((parent) =>
    childrenOf(parent).flatMap((node) => {
      if (node.type !== 'BinaryExpression' || !(node.operator in operators)) return []
      // Such tests mostly narrow a type for the compiler.
      if (/^typeof |^event\.type$/.test(writtenText(code, node.left))) return []
      const place = () => placeAt(positionIn(code.value, node))
      return changesOf(node, parent).map((becomes): ComparisonMutant => {
        const name = `${role}: ${owner} with ${becomes} for ${writtenText(code, node)}`
        return { kind: 'comparison', name, role, node, becomes, place }
      })
    }),
  )
}
