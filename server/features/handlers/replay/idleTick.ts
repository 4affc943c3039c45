/** A tick of `setInterval` that leaves its run as it was need not enter the history. */
import { type AnyFunction, isNative, mayContain } from '../../../engine/code/functions.js'
import { type AnyNode, assignedBy } from '../../../engine/code/syntax.js'

/** Syntax that runs other code, such as an iterator. */
const runningOthers =
  /^(Await|Yield|New|TaggedTemplate|Import)Expression$|^(ForOfStatement|SpreadElement|ArrayPattern)$/

/** A replay notices what these do. */
const noticed = ['console', 'clearInterval', 'clearTimeout']

const rootOf = (node: AnyNode): string =>
  node.type === 'MemberExpression' ? rootOf(node.object) : node.type === 'Identifier' ? node.name : ''

/**
 * Can a callback only read, print and clear timers?
 * @param ignore the variables whose changes the user has declared harmless
 */
export const changesNothing = (callback: AnyFunction, ignore: readonly string[]): boolean =>
  !isNative(callback) &&
  !mayContain(callback, (node) => {
    if (node.type === 'CallExpression') return ![...noticed, ...ignore].includes(rootOf(node.callee))
    return runningOthers.test(node.type) || assignedBy(node).length > 0
  })
