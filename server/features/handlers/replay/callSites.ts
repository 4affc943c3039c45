/** How the running code has come to a member or a method of a client. Each answer takes a stack trace. */
import type { AnyFunction } from '../../../engine/code/functions.js'
import { callersOf, expressionAt, isOfEngine } from '../../../engine/code/scripts.js'
import { memberOf } from '../../../engine/code/syntax.js'

/** A client may be behind some of our own proxies. */
const maxOwnFrames = 6

const readerOf = (trap: AnyFunction) =>
  callersOf(trap, maxOwnFrames).find((each) => each.getFileName() && !isOfEngine(each.getFileName()!))

/** An ORM looks for what only some drivers have, and is tested with our stand-ins as they are. */
export const isProbeOfOrm = (trap: AnyFunction): boolean =>
  /node_modules[\\/](knex|kysely|drizzle-orm|@prisma)[\\/]/.test(readerOf(trap)?.getFileName() ?? '')

/**
 * Does the code call the member that it is reading, or take a part of it, so that `undefined` would throw?
 * @param trap the function that is asked for it
 */
export function needsMember(key: string, trap: AnyFunction): boolean {
  const { node, parent } = expressionAt(readerOf(trap)) ?? {}
  const member = node?.type === 'CallExpression' ? node.callee : node
  if (member?.type !== 'MemberExpression' || memberOf(member) !== key) return false
  if (node?.type === 'CallExpression') return !node.optional
  const outer = parent?.node
  if (outer?.type === 'TaggedTemplateExpression') return outer.tag === member
  return outer?.type === 'MemberExpression' && outer.object === member && !outer.optional
}

/** Has a built-in called the running method, as in `.then(message.ack)`? Then nobody has written its arguments. */
export function isCallback(method: AnyFunction): boolean {
  const [site] = callersOf(method, 1)
  const file = site?.getFileName()
  return !file || file.startsWith('node:') || site.isAsync()
}
