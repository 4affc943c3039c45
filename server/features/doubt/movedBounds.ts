/**
 * Widens `within`. The syntax does not tell which way a constant has to move, because the comparison may be negated
 * anywhere. So it moves both ways, and the search shows which of them admits more states.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/wire/errors.js'
import { type AnyNode, descendantsOf, writtenText } from '../../engine/code/syntax.js'
import { copyOf, opaque, type Rewrite } from './code/copy.js'
import { type Code, CodeGraph } from './code/graph.js'

type Within = NonNullable<Protocol['within']>

/** A copy of `within` in which one constant is larger or smaller by one. */
export interface MovedBound {
  /** The changed comparison. */
  readonly name: string
  readonly within: Within
}

/** Two copies for each constant that `within` compares with. In the first, the comparison itself is true more often. */
export function movedBounds(within: Within): MovedBound[][] {
  const graph = new CodeGraph(within)
  return graph.codeIn(within).flatMap((code) =>
    descendantsOf(code.node).flatMap((node) => {
      if (node.type !== 'BinaryExpression' || !/^[<>]=?$/.test(node.operator)) return []
      const limit = [node.right, node.left].find((side) => typeof constantOf(side, code) === 'number')
      if (!limit) return []
      const movedBy = (distance: number): MovedBound => {
        const value = String(Number(constantOf(limit, code)) + distance)
        const sides = [node.left, node.right].map((side) => (side === limit ? value : writtenText(code, side)))
        const rewrites = new Map<AnyNode, Rewrite>([[limit, () => value]])
        return { name: sides.join(` ${node.operator} `), within: copyOf(within, graph, { rewrites }) }
      }
      const isFromBelow = node.operator.startsWith('>') === (limit === node.right)
      return [(isFromBelow ? [-1, 1] : [1, -1]).map(movedBy)]
    }),
  )
}

/**
 * A bound that admits whatever `within` or one of its copies admits.
 *
 * @param widening receives the names of the copies that admit a state which `within` excludes
 */
export function joined(within: Within, moved: readonly MovedBound[], widening: Set<string>): Within {
  // The checker must not take the set for a constant of the user's.
  const note = opaque((name: string) => widening.add(name))
  return (state) => {
    if (within(state)) return true
    const wider = moved.find((bound) => admits(bound, state))
    if (wider) note(wider.name)
    return wider !== undefined
  }
}

const admits = ({ within }: MovedBound, state: Parameters<Within>[0]): boolean =>
  // The comparison may have protected an access, as in `log.length > 0 && log[0].isNew`.
  unlessThrown(() => within(state), TypeError) ?? false

function constantOf(node: AnyNode, code: Code): unknown {
  if (node.type === 'Literal') return node.value
  if (node.type === 'UnaryExpression' && node.operator === '-') {
    const value = constantOf(node.argument, code)
    return typeof value === 'number' ? -value : undefined
  }
  if (node.type === 'Identifier') return code.variables.get(node.name)
  if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier') return undefined
  return Object(constantOf(node.object, code))[node.property.name]
}
