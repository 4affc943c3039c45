/** Which statements of handlers and services run: their steps are repeated with a breakpoint on each. */
import { type AnyFunction, nodesIn, sourceOf, wordsIn } from '../../../engine/code/functions.js'
import { Breakpoints } from '../../../engine/code/inspector.js'
import { positionIn, rangeIn, type ScriptPosition } from '../../../engine/code/scripts.js'
import { type AnyNode, descendantsOf } from '../../../engine/code/syntax.js'
import { Slices } from '../../../engine/confinement/index.js'

export interface Statement {
  readonly owner: AnyFunction
  /** Its method, if the owner is a class, or else the owner. */
  readonly unit: object
  readonly node: AnyNode
  readonly start: ScriptPosition
  readonly hasRun: boolean
}

/** The parts of a node that may be skipped, without the statements inside it. */
function partsOf(node: AnyNode): AnyNode[] {
  if (/^(Expression|Return|Throw|Break|Continue)Statement$|^VariableDeclaration$/.test(node.type)) return [node]
  if (node.type === 'IfStatement') return [{ ...node.test, start: node.start }]
  if (node.type === 'ForStatement') return node.update ? [node.update] : []
  if (node.type === 'ArrowFunctionExpression') return node.expression ? [node.body] : []
  if (node.type === 'LogicalExpression') return [node.right].filter(isCall)
  return node.type === 'ConditionalExpression' ? [node.consequent, node.alternate].filter(isCall) : []
}

export const isLoopUpdate = ({ owner, node }: Statement) => nodesIn(owner).some((each) => Object(each).update === node)

export const mentions = ({ owner, node }: Statement, name: string) => wordsIn(owner, descendantsOf(node)).includes(name)

const isCall = ({ type }: AnyNode): boolean => type === 'CallExpression' || type === 'AwaitExpression'

const methodAround = ({ start, end }: AnyNode, owner: AnyFunction): AnyNode | undefined =>
  sourceOf(owner).startsWith('class')
    ? nodesIn(owner).find((each) => each.type === 'MethodDefinition' && each.start <= start && end <= each.end)
    : undefined

/** @param steps each runs some of the functions */
export async function statementsOf(
  functions: Iterable<AnyFunction>,
  steps: Iterable<() => void>,
): Promise<Statement[]> {
  const breakpoints = new Breakpoints()
  function* repeat() {
    for (const step of steps) {
      if (breakpoints.waiting.size === 0) return
      step()
      yield breakpoints.removeHit()
    }
  }
  try {
    const all = [...functions].flatMap((owner) =>
      nodesIn(owner)
        .flatMap(partsOf)
        .flatMap((node) => {
          const start = positionIn(owner, node)
          const places = breakpoints.add(...rangeIn(owner, node))
          return places.length > 0 ? { owner, unit: methodAround(node, owner) ?? owner, node, start, places } : []
        }),
    )
    await new Slices().run(repeat())
    return all.map(({ places, ...statement }) => ({
      ...statement,
      hasRun: places.some((place) => !breakpoints.waiting.has(place)),
    }))
  } finally {
    breakpoints.close()
  }
}
