/** Error handling may stay unused. A retry may not, because it repeats a write. */
import { type AnyFunction, nodesIn } from '../../../engine/code/functions.js'
import { type AnyNode, descendantsOf, memberOf } from '../../../engine/code/syntax.js'
import type { Statement } from './statements.js'

/** Each `catch`, as a clause or as a method, with the code that it guards. */
export const catchesIn = (owner: AnyFunction): { guarded: AnyNode; handler: AnyNode }[] =>
  nodesIn(owner).flatMap((node) => {
    if (node.type === 'TryStatement') return node.handler ? { guarded: node.block, handler: node.handler.body } : []
    const isCatch = node.type === 'CallExpression' && memberOf(node.callee) === 'catch' && node.arguments[0]
    return isCatch ? { guarded: node.callee, handler: node.arguments[0] } : []
  })

/** Can the function go on after a promise has been rejected? */
export const catchesRejections = (owner: AnyFunction): boolean =>
  nodesIn(owner).some((node) => {
    if (node.type === 'TryStatement') return Boolean(node.handler) && descendantsOf(node.block).some(isWaiting)
    if (node.type !== 'CallExpression') return false
    const method = memberOf(node.callee)
    return /^(catch|allSettled|any)$/.test(method) || (method === 'then' && node.arguments.length > 1)
  })

/** A compiler may have turned `await` into `yield`. */
const isWaiting = (node: AnyNode): boolean => /^(Await|Yield)Expression$/.test(node.type) || Object(node).await === true

export const isInside = (node: AnyNode, outer: AnyNode): boolean => outer.start <= node.start && node.end <= outer.end

/** Where a `catch` in a loop gets errors, and never lets the loop try again. `node` is what it would repeat. */
export const idleRetriesIn = (owner: AnyFunction, all: readonly Statement[]): Statement[] =>
  catchesIn(owner).flatMap(({ guarded, handler }) => {
    const loop = nodesIn(owner).findLast((node) => /^(For|While|DoWhile)St/.test(node.type) && isInside(handler, node))
    const own = all.filter((each) => each.owner === owner)
    const handling = own.filter(({ node }) => isInside(node, handler))
    if (!loop || !handling.some(({ hasRun }) => hasRun)) return []
    const last = handler.type === 'BlockStatement' ? handler.body.at(-1) : undefined
    const goesOn = ({ node }: Statement) =>
      node.type === 'ContinueStatement' || (node.start === last?.start && !/^(Throw|Return|Break)/.test(node.type))
    const { update } = Object(loop)
    const again = update ? own.filter(({ node }) => node === update) : handling.filter(goesOn)
    return again.length === 0 || again.some(({ hasRun }) => hasRun) ? [] : { ...handling[0], node: guarded }
  })
