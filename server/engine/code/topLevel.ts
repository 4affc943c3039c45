/** Follows a value through top-level code, which has run before any check could replace its source. */
import { parse, parseExpressionAt } from 'acorn'
import { unlessThrown } from '../../common/util/errors.js'
import { calleeName } from './decisions.js'
import { type AnyNode, descendantsOf, nameOf, namesOf, operandsOf, targetsOf, textOf } from './syntax.js'

export interface Spread {
  /** The variables that may depend on the value. */
  readonly names: ReadonlySet<string>
  /** May the argument of a `protocol(...)` depend on it? */
  readonly isInProtocol: boolean
}

/** @param texts of cells and files, as a kernel runs them. Calls of their own functions are followed. */
export function spreadOf(texts: readonly string[], isSource: (node: AnyNode, parent: AnyNode) => boolean): Spread {
  const parseBody = (code: string) => parseExpressionAt(`async function () {${code}\n}`, 0, { ecmaVersion: 'latest' })
  // Node.js may know newer syntax than the parser.
  const roots = texts.flatMap((code): AnyNode | [] => unlessThrown(() => Object(parseBody(code)).body) ?? [])
  const functions = new Map(roots.flatMap((root) => descendantsOf(root).flatMap(namedFunction)))
  const names = new Set<string>()
  const depends = (root: AnyNode): boolean =>
    [...running([root], functions)].some(([node, parent]) => names.has(textOf(node)) || isSource(node, parent))
  const nodes = [...running(roots, functions).keys()]
  const stores = nodes.flatMap((node) => {
    const stored = node.type === 'VariableDeclarator' ? namesOf(node) : targetsOf(node).map(variableOf)
    return stored.length > 0 ? { node, stored } : []
  })
  for (let known = -1; known < names.size;) {
    known = names.size
    for (const { node, stored } of stores)
      if (stored.some((name) => !names.has(name)) && depends(node)) for (const name of stored) names.add(name)
  }
  const isInProtocol = nodes.some(
    (node) => node.type === 'CallExpression' && calleeName(node) === 'protocol' && depends(node),
  )
  return { names, isInProtocol }
}

/** The `list` of `list.push` or `list[0].size`. */
const variableOf = (target: AnyNode): string => textOf(target).split(/[.[]/)[0]

/** The nodes that are evaluated with the roots, each with its parent. */
function running(roots: readonly AnyNode[], functions: ReadonlyMap<string, AnyNode>): Map<AnyNode, AnyNode> {
  const parents = new Map(roots.map((root) => [root, root]))
  for (const node of parents.keys()) {
    for (const child of operandsOf(node)) if (!('params' in child)) parents.set(child, node)
    if (node.type !== 'CallExpression') continue
    parents.set(functions.get(calleeName(node)) ?? node.callee, node)
    // These call their function at once.
    if (/^(from|map|flatMap|forEach)$/.test(calleeName(node)))
      for (const each of node.arguments) parents.set(each, node)
  }
  return parents
}

export function namedFunction(node: AnyNode): [string, AnyNode][] {
  if (node.type === 'FunctionDeclaration' && node.id) return [[node.id.name, node]]
  return node.type === 'VariableDeclarator' && node.init && 'params' in node.init ? [[nameOf(node.id), node.init]] : []
}

/** The syntax tree of a file, or of cells that are joined as blocks. */
export const programOf = (text: string): AnyNode =>
  parse(text, {
    ecmaVersion: 'latest',
    allowImportExportEverywhere: true,
    allowAwaitOutsideFunction: true,
    allowReturnOutsideFunction: true,
    sourceType: /^(im|ex)port\b/m.test(text) ? 'module' : 'script',
  })
