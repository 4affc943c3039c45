/** What the syntax of one function says about its reads and writes. `effects/reader.ts` follows them through calls. */
import { type AnyFunction, isNative, nodesIn, syntaxOf } from '../functions.js'
import { positionIn, stackAt } from '../scripts.js'
import {
  type AnyNode,
  assignedBy,
  childrenOf,
  descendantsOf,
  memoize,
  mirroredBy,
  nameOf,
  targetsOf,
} from '../syntax.js'

export const parentsIn = memoize(
  (user: AnyFunction): ReadonlyMap<AnyNode | undefined, AnyNode> =>
    new Map(nodesIn(user).flatMap((parent) => childrenOf(parent).map((child) => [child, parent] as const))),
)

interface Writes {
  /** The variables and members that it assigns. */
  readonly assigned: ReadonlySet<AnyNode>
  /** For `a.b.push(c)`, it maps `a`, `a.b` and `a.b.push` to the last. */
  readonly through: ReadonlyMap<AnyNode | undefined, AnyNode>
  /** The expressions in which it stores a new value: `a` and `a.b` in `a.b ??= c`. */
  readonly replaced: ReadonlySet<AnyNode | undefined>
}

/** An expression such as `a.b.c`, with `a.b` and `a`. */
const pathOf = (node: AnyNode): AnyNode[] =>
  node.type === 'MemberExpression' ? [node, ...pathOf(node.object)] : [node]

export const writesIn = memoize((user: AnyFunction): Writes => {
  const nodes = nodesIn(user)
  const stores = nodes.filter((node) => node.type === 'AssignmentExpression' && /^(\?\?|\|\|)?=$/.test(node.operator))
  return {
    assigned: new Set(nodes.flatMap(assignedBy)),
    through: new Map(nodes.flatMap(targetsOf).flatMap((target) => pathOf(target).map((node) => [node, target]))),
    replaced: new Set(stores.flatMap(targetsOf).flatMap(pathOf)),
  }
})

/** Is the expression only written to, by a statement such as `samples.push(level)`? */
export function isOnlyWritten(node: AnyNode | undefined, user: AnyFunction): boolean {
  const parents = parentsIn(user)
  const mirror = nodesIn(user).find((each) => {
    const change = mirroredBy(each)
    return node && change && [...assignedBy(change), Object(each).right.expressions?.[1]].includes(node)
  })
  const write = mirror ?? parents.get(writesIn(user).through.get(node))
  const statement = parents.get(write)
  return statement?.type === 'ExpressionStatement' || Object(statement).operator === 'void' || isAlwaysTrue(write, user)
}

/** Is it an insertion whose result only serves as `true`, as in `seen.add(value).size > 0`? */
function isAlwaysTrue(write: AnyNode | undefined, user: AnyFunction): boolean {
  if (write?.type !== 'CallExpression' || !/^(add|set)$/.test(nameOf(write.callee))) return false
  const parent = parentsIn(user).get(write)!
  const { operator, right, callee } = Object(parentsIn(user).get(parent))
  if (parent.type === 'CallExpression') return nameOf(parent.callee) === 'Boolean'
  if (parent.type === 'ArrowFunctionExpression') return Boolean(callee) && nameOf(callee) === 'every'
  return nameOf(parent) === 'size' && operator === '>' && right.value === 0
}

/** Stands for a member whose name is computed. */
export const computed = '[]'

/** Names of the members that a function reads. Methods whose result is discarded, such as a logger's, do not count. */
export const membersIn = memoize((user: AnyFunction): string[] => {
  const names = new Set<string>()
  const visit = (node: AnyNode): void => {
    const call = node.type === 'ExpressionStatement' && node.expression.type === 'CallExpression' && node.expression
    if (node.type === 'MemberExpression' || node.type === 'Property') names.add(node.computed ? computed : nameOf(node))
    for (const child of call ? call.arguments : childrenOf(node)) visit(child)
  }
  const syntax = syntaxOf(user)
  if (syntax) visit(syntax)
  return [...names]
})

/** The variable of the user's code that leads to a value, and the function that uses it. */
export interface Origin {
  readonly variable: string
  readonly user?: AnyFunction
}

/** Makes an error point to where the variable is changed, or else used. */
export function pointingTo({ variable, user }: Origin, error: Error): Error {
  if (!user || isNative(user)) return error
  const changes = [...writesIn(user).through.values()].flatMap((target) => descendantsOf(target))
  const node = [...changes, ...nodesIn(user)].find((each) => nameOf(each) === variable)
  return Object.assign(error, { stack: error + stackAt(positionIn(user, node)) })
}
