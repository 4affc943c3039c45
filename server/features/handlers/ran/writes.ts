/** Which code writes what a property reads: it names a method that assigns that key, or a write and its table or key. */

import type { Protocol } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { assignedIn } from '../../../audits/vacuity/keys.js'
import type { Key } from '../../../audits/vacuity/trials.js'
import { type AnyFunction, nodesIn, wordsIn } from '../../../engine/code/functions.js'
import { type AnyNode, descendantsOf, stringOf } from '../../../engine/code/syntax.js'
import { actionsOf } from '../../../engine/confinement/index.js'
import { baselineOf, type KnownProperty } from '../../../engine/properties/index.js'
import { functionsReachedBy, membersReadBy } from '../../../engine/semantics/index.js'
import { catchesIn, isInside } from './errorHandling.js'
import type { Statement } from './statements.js'

/** In SQL, in ORMs, and in the commands of Redis and of queues. */
const writing =
  /^((insert|update|upsert|delete|create)(Into|Table|From|Many)?|[hmsz]?(del|set|setnx|add|rem|(in|de)cr(by)?)|[lr]push|compareAndSet)$/i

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
  /** @param reader the property. Without it, any table or key of a store counts. */
  const mayWrite = (owner: AnyFunction, node: AnyNode, { role, path: [key, table] }: Key, reader?: KnownProperty) => {
    const { store, service } = asyncTraitsOf(nodes[role].machine) ?? {}
    const { parts, words } = reachedBy(owner, node)
    if (!store) return service && code.get(role)!.some((each) => assignedIn(parts.get(each) ?? []).includes(key))
    if (!isAsynchronous(node) || !words.some((word) => writing.test(word))) return false
    if (table) return words.map(tableName).includes(tableName(table))
    if (!reader || baselineOf([reader])) return true
    // A key that the store lacks at first is not in the path.
    const read = membersReadBy([reader])
    return [...parts.values()].flat().some((each) => read.has(stringOf(each) ?? ''))
  }
  const catchesAround = ({ owner, node }: Statement) =>
    catchesIn(owner).filter(({ handler }) => isInside(node, handler))
  /** Error handling may stay unused. */
  const writes = (statement: Statement, key: Key, reader: KnownProperty) =>
    catchesAround(statement).length === 0 && mayWrite(statement.owner, statement.node, key, reader)
  /** Is the statement in a `catch`, and repeats a write that has failed? */
  const repeatsWrite = (statement: Statement, key: Key, reader: KnownProperty) => {
    const { owner, node } = statement
    const { words } = reachedBy(owner, node)
    const isRepeated = (call: AnyNode) =>
      call.type === 'CallExpression' && wordsIn(owner, descendantsOf(call)).every((word) => words.includes(word))
    const repeated = catchesAround(statement).flatMap(({ guarded }) => descendantsOf(guarded).filter(isRepeated))
    return repeated.some((each) => mayWrite(owner, each, key, reader))
  }
  const isWrittenOnError = (key: Key) =>
    all.some((owner) => catchesIn(owner).some(({ handler }) => mayWrite(owner, handler, key)))
  return { code, writes, repeatsWrite, isWrittenOnError }
}

/** Distinguishes `await cache.set(...)` from `seen.set(...)`. */
const isAsynchronous = (node: AnyNode): boolean =>
  /^(CallExpression|ReturnStatement)$/.test(node.type) ||
  descendantsOf(node).some(({ type }) => type === 'AwaitExpression')
