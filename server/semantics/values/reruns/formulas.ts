/** Expressions without side effects, such as most callbacks of `map` and `filter`. The order of their calls is free. */
import type { AnyNode } from 'acorn'
import { childrenOf, namesOf } from '../../effects/reading/syntax.js'
import { codeOf } from './callSites.js'

export interface Formula {
  /** Variables that it reads, apart from its parameters. */
  readonly free: readonly string[]
  /** Evaluates it; `undefined` if it has free variables. */
  readonly run: ((...args: unknown[]) => unknown) | undefined
}

const formulas = new WeakMap<AnyNode, Formula | undefined>()

/** @returns `undefined` if `body` may have a side effect */
export function formulaOf(params: readonly AnyNode[], body: AnyNode): Formula | undefined {
  if (!formulas.has(body)) formulas.set(body, [...params, body].every(isPure) ? compiled(params, body) : undefined)
  return formulas.get(body)
}

/** The parts of an inline callback. @param count limit on parameters, because the next one would be the index */
export function callbackOf(node: AnyNode | undefined, count: number): [AnyNode[], AnyNode] | undefined {
  const isPlain = node?.type === 'ArrowFunctionExpression' && !node.async && node.params.length <= count
  return isPlain ? [node.params, node.body] : undefined
}

function compiled(params: readonly AnyNode[], body: AnyNode): Formula {
  const own = params.flatMap(namesOf)
  const free = [...params, body].flatMap(variablesOf).filter((name) => !own.includes(name))
  const run = free.length > 0 ? undefined : new Function(...params.map(codeOf), `return (${codeOf(body)})`)
  return { free, run: run as Formula['run'] }
}

/** The children of a node, without names of properties. */
export function operandsOf(node: AnyNode): AnyNode[] {
  if (node.type === 'MemberExpression' && !node.computed) return [node.object]
  return node.type === 'Property' && !node.computed ? [node.value] : childrenOf(node)
}

/** The names that occur in a node, apart from those of properties. */
export const variablesOf = (node: AnyNode): string[] =>
  node.type === 'Identifier' ? [node.name] : operandsOf(node).flatMap(variablesOf)

/** The `b` of `a.b`; otherwise empty. */
export const memberOf = (node: AnyNode): string =>
  node.type === 'MemberExpression' && !node.computed && node.property.type === 'Identifier' ? node.property.name : ''

const pureSyntax =
  /^(Identifier|Literal|Property|Template\w+|(Array|Object)Pattern|(Array|Object|Member|Chain|Binary|Logical|Conditional)Expression)$/
/** `get` is missing, because that of a cache changes the cache. */
const queries = ['has', 'includes', 'startsWith', 'endsWith', 'localeCompare']

function isPure(node: AnyNode): boolean {
  if (!childrenOf(node).every(isPure)) return false
  if (node.type === 'CallExpression') return queries.includes(memberOf(node.callee))
  return node.type === 'UnaryExpression' ? node.operator !== 'delete' : pureSyntax.test(node.type)
}
