/** Which code may write what a property reads. Names decide this, so it may remove a check mark, and never gives a verdict. */

import type { Protocol } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { assignedIn, type Key } from '../../../audits/vacuity/keys.js'
import { type AnyFunction, nodesIn, wordsIn } from '../../../engine/code/functions.js'
import { type AnyNode, descendantsOf } from '../../../engine/code/syntax.js'
import { actionsOf } from '../../../engine/confinement/index.js'
import { functionsReachedBy } from '../../../engine/semantics/index.js'
import { catchesIn, isInside } from './errorHandling.js'
import type { Statement } from './statements.js'

/** In SQL, in ORMs, and in the commands of Redis and of queues. */
const writing = /^(insert|update|upsert|merge|create|save|put|remove|[hmsz]?(del|set|add|rem|incr|decr)|[lr]?push)/i

/** `order_items`, `orderItems` and `OrderItem` are one table. */
const tableName = (word: string): string => word.toLowerCase().replace(/_|s$/g, '')

/** What the handlers and services of a protocol may write. */
export function writesIn({ nodes }: Protocol) {
  const code = new Map<string, readonly AnyFunction[]>()
  for (const [role, { machine }] of Object.entries(nodes)) {
    const traits = asyncTraitsOf(machine)
    if (!traits || traits.store) continue
    code.set(role, functionsReachedBy(traits.handler ? [traits.handler.run] : actionsOf(machine)))
  }
  const all = [...code.values()].flat()
  const reachedBy = (owner: AnyFunction, node: AnyNode) => {
    const parts = new Map([[owner, descendantsOf(node) as readonly AnyNode[]]])
    const words = new Set<string>()
    for (const [user, nodes] of parts) {
      for (const word of wordsIn(user, nodes)) words.add(word)
      for (const each of all) if (words.has(each.name) && !parts.has(each)) parts.set(each, nodesIn(each))
    }
    return { parts, words: [...words] }
  }
  const mayWrite = (owner: AnyFunction, node: AnyNode, { role, path: [key, table] }: Key) => {
    const { store, service } = asyncTraitsOf(nodes[role].machine) ?? {}
    const { parts, words } = reachedBy(owner, node)
    if (!store) return service && code.get(role)!.some((each) => assignedIn(parts.get(each) ?? []).includes(key))
    const isOtherTable = key === 'tables' && table && !words.map(tableName).includes(tableName(table))
    return !isOtherTable && isAsynchronous(node) && words.some((word) => writing.test(word))
  }
  /** In a `catch`, a write counts only if it repeats a call that has failed. */
  const isNeededFor = ({ owner, node }: Statement, key: Key) => {
    const around = catchesIn(owner).filter(({ handler }) => isInside(node, handler))
    const { words } = reachedBy(owner, node)
    const isRepeated = (call: AnyNode) =>
      call.type === 'CallExpression' && wordsIn(owner, descendantsOf(call)).every((word) => words.includes(word))
    const repeated = around.flatMap(({ guarded }) => descendantsOf(guarded).filter(isRepeated))
    return (around.length > 0 ? repeated : [node]).some((each) => mayWrite(owner, each, key))
  }
  const isWrittenOnError = (key: Key) =>
    all.some((owner) => catchesIn(owner).some(({ handler }) => mayWrite(owner, handler, key)))
  return { code, isNeededFor, isWrittenOnError }
}

/** Tells `await cache.set(...)` from `seen.set(...)`. */
const isAsynchronous = (node: AnyNode): boolean =>
  /^(CallExpression|ReturnStatement)$/.test(node.type) ||
  descendantsOf(node).some(({ type }) => type === 'AwaitExpression')
