import ts from 'typescript'
import { actionsOf } from '../../machines/messages.js'
import { calledName, isLiteralFunction, methodCallsIn, nodesIn, plainName, unwrapped } from '../../syntax.js'
import { placeIn } from '../codeOf.js'
import { pathFromArgument } from '../functions.js'
import type { Rule } from '../rule.js'

/** `context.list.push(...)` in a machine with `assign({ list: [] })`, which assigns the same list every time. */
export const mutatedConstant: Rule = {
  code: 'PN138',
  name: 'mutated-constant',
  severity: 'error',
  *find({ index }) {
    for (const machine of index.machines) {
      const actions = actionsOf(machine)
      const constants = new Map(actions.flatMap(({ kind, node }) => (kind === 'assign' ? collectionsIn(node) : [])))
      if (constants.size === 0) continue
      for (const action of actions) {
        for (const { key, at } of mutationsIn(action.node)) {
          const value = constants.get(key)
          if (!value) continue
          yield {
            ...placeIn(action, at),
            message: `This changes \`context.${key}\` in place, but \`assign({ ${key}: ${value} })\` reuses one object every time. Assign a changed copy here, or write \`${key}: () => ${value}\` there.`,
            // That `assign` may never run.
            harm: 'possible',
          }
        }
      }
    }
  },
}

/** The keys to which an `assign` gives a list, a set or a map that is made only once, with its code. */
function collectionsIn(assign: ts.Node): [key: string, value: string][] {
  // `enqueue.assign(...)` and the like evaluate their argument in every step.
  if (!ts.isCallExpression(assign) || ts.findAncestor(assign, ts.isFunctionLike)) return []
  const [changes] = assign.arguments
  if (!changes || !ts.isObjectLiteralExpression(changes)) return []
  return changes.properties.filter(ts.isPropertyAssignment).flatMap(({ name, initializer }) => {
    const key = plainName(name)
    const value = unwrapped(initializer)
    const isCollection =
      ts.isArrayLiteralExpression(value) ||
      (ts.isNewExpression(value) && /^(?:Set|Map)$/.test(value.expression.getText()))
    return key && isCollection ? [[key, value.getText()]] : []
  })
}

const addingMethods = /^(?:push|unshift|splice|add|set)$/

const mutationsIn = (action: ts.Node): { key: string; at: ts.Node }[] =>
  nodesIn(action)
    .filter(isLiteralFunction)
    .flatMap((owner) =>
      methodCallsIn(owner).flatMap((call) => {
        const path = addingMethods.test(calledName(call))
          ? pathFromArgument(call.expression.expression, owner)
          : undefined
        return path?.length === 2 && path[0] === 'context' ? { key: String(path[1]), at: call.expression } : []
      }),
    )
