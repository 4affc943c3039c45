/** Mutants of async handlers, and of the stores that they call. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { kindOf } from '../../../engine/code/nodeKind.js'
import { exportOf } from '../../../engine/code/objects.js'
import { positionIn } from '../../../engine/code/scripts.js'
import {
  type AnyNode,
  type CallExpression,
  childrenOf,
  descendantsOf,
  stringOf,
  textOf,
} from '../../../engine/code/syntax.js'
import { quoted } from '../code/copy.js'
import type { Code, CodeGraph } from '../code/graph.js'
import { placeAt } from '../code/places.js'
import type { CallMutant, IsolationMutant } from './mutant.js'

/** The calls in an awaited expression: the expression itself, or the members of its `Promise.all`. */
function callsOf(node: AnyNode): CallExpression[] {
  if (node.type !== 'CallExpression') return []
  const [list] = node.arguments
  const isJoin = /^Promise\.all(Settled)?$/.test(textOf(node.callee)) && list?.type === 'ArrayExpression'
  return isJoin ? childrenOf(list).flatMap(callsOf) : [node]
}

/** Only a call whose result is unused is left out. Without any other, the code would merely throw a `TypeError`. */
export function awaitedCallsIn(code: Code, role: string, owner: string): CallMutant[] {
  return descendantsOf(code.node).flatMap((statement) => {
    if (statement.type !== 'ExpressionStatement' || statement.expression.type !== 'AwaitExpression') return []
    return callsOf(statement.expression.argument).map((node) => ({
      kind: 'call',
      name: `${role}: ${owner} without ${textOf(node)}`,
      role,
      node,
      place: () => placeAt(positionIn(code.value, node)),
      quote: () => quoted(`await ${code.text.slice(node.start, node.end)}`),
    }))
  })
}

const weakerLevels = [
  ['serializable', 'repeatable read'],
  ['repeatable read', 'read committed'],
] as const

/** For each row store, a mutant for each isolation level that the author's code names. */
export function isolationMutantsOf({ nodes }: Protocol, graph: CodeGraph): IsolationMutant[] {
  return Object.entries(nodes).flatMap(([role, { machine }]) => {
    const weaken = kindOf(machine).source?.weaken
    if (!weaken) return []
    const kinds = Object.values(nodes).map((each) => kindOf(each.machine))
    const codes = kinds.flatMap(({ isReplayed, source }) => (isReplayed ? graph.codeIn(source) : []))
    return weakerLevels.flatMap(([level, weaker]) => {
      const [written] = codes.flatMap(({ value, node: root }) =>
        descendantsOf(root).flatMap((node) => (stringOf(node) === level ? positionIn(value, node) : [])),
      )
      const position = written ?? codes.find((code) => constantsOf(code, graph).has(level))?.position
      if (!position) return []
      const place = () => placeAt(position)
      return { kind: 'isolation', name: `${role}: ${weaker} for ${level}`, role, place, makeStore: () => weaken(level) }
    })
  })
}

/** The values of a function's outside variables, and the data inside them. */
function constantsOf({ variables }: Code, { parts }: CodeGraph): Set<unknown> {
  const values = new Set(variables.values())
  for (const value of values) {
    const part = parts.get(value as object)
    if (part?.members) for (const member of part.members) values.add(exportOf(value as never, member))
    else if (part) for (const field of Object.values(Object.getOwnPropertyDescriptors(value))) values.add(field.value)
  }
  return values
}
