/** Finds the conditions in the user's code that depend on some keys. Values are followed by the names that they get. */
import { type AnyFunction, nodesIn } from './functions.js'
import { type AnyNode, childrenOf, descendantsOf, memberOf, nameOf, namesOf, stringOf } from './syntax.js'

export interface Condition {
  readonly owner: AnyFunction
  /** Its expression, or the two that a `case` compares. */
  readonly parts: readonly AnyNode[]
  /** Does it only compare the value of a key with that of another, or with none? */
  readonly isPlain: boolean
  /** Is it plain, or does it compare the value of a key with a literal? */
  readonly isLiteral: boolean
  /** Does it compare two values that both depend on the keys? */
  readonly isRelative: boolean
}

/** @param guards those of the functions whose results are conditions */
export function conditionsOn(
  keys: readonly string[],
  functions: readonly AnyFunction[],
  guards: ReadonlySet<unknown>,
): Condition[] {
  const names = namesFrom(keys, functions)
  const depends = (node: AnyNode) => carries(node, names)
  const isKeyOrNone = (node: AnyNode): boolean =>
    node.type === 'Literal' ? !node.value : [...keys, 'undefined'].includes(nameOf(unchained(node)))
  return functions.flatMap((owner) => {
    const nodes = nodesIn(owner)
    const tests = [...nodes.flatMap(testsIn), ...(guards.has(owner) ? resultsOf(nodes[0]) : [])].flatMap(atomsOf)
    const all = [...[...new Set(tests)].map((test) => [test]), ...nodes.flatMap(casesIn)]
    return all.flatMap((parts) => {
      const sides = isComparison(parts[0]) ? childrenOf(parts[0]) : parts
      const isRelative = sides.length > 1 && sides.every(depends)
      const isLiteral = sides.every((side) => side.type === 'Literal' || isKeyOrNone(side))
      return sides.some(depends) ? { owner, parts, isPlain: sides.every(isKeyOrNone), isLiteral, isRelative } : []
    })
  })
}

/** The keys, and the variables, fields, parameters and functions that get a value computed from them. */
function namesFrom(keys: readonly string[], functions: readonly AnyFunction[]): Set<string> {
  const nodes = functions.flatMap(nodesIn)
  const flows = [
    ...functions.flatMap((each) =>
      nodesIn(each)
        .slice(0, 1)
        .map((root): Flow => [[each.name], root]),
    ),
    ...nodes.flatMap(flowsIn),
  ]
  const helpers = flows.flatMap(([[name], value]) => ('params' in value ? { name, params: value.params } : []))
  for (const call of nodes.filter((node) => node.type === 'CallExpression'))
    for (const { params } of helpers.filter(({ name }) => name === nameOf(unchained(call.callee))))
      for (const [at, value] of call.arguments.slice(0, params.length).entries())
        flows.push([namesOf(params[at]), value])
  const names = new Set(keys)
  for (let size = 0; size < names.size;) {
    size = names.size
    for (const [targets, value] of flows)
      if (carries(value, names)) for (const name of targets.filter(Boolean)) names.add(name)
  }
  return names
}

type Flow = readonly [names: readonly string[], value: AnyNode]

function flowsIn(node: AnyNode): Flow[] {
  if (node.type === 'VariableDeclarator') return node.init ? [[namesOf(node), node.init]] : []
  if (node.type === 'AssignmentExpression' || node.type === 'ForOfStatement') return [[namesOf(node.left), node.right]]
  if (node.type === 'FunctionDeclaration') return [[[node.id?.name ?? ''], node]]
  if (node.type === 'ObjectPattern') return node.properties.map((each) => [namesOf(each), Object(each).key ?? each])
  if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression') {
    const { object } = node.callee
    return node.arguments.flatMap((each): Flow[] => ('params' in each ? [[each.params.flatMap(namesOf), object]] : []))
  }
  return node.type === 'Property' ? [[[nameOf(node)], node.value]] : []
}

/** Is the value of an expression computed from one of the names, other than through a condition or a field? */
function carries(node: AnyNode, names: ReadonlySet<string>): boolean {
  if (isComparison(node) || node.type === 'ObjectExpression' || node.type === 'ObjectPattern') return false
  if (nameOf(node)) return names.has(nameOf(node))
  if (node.type === 'MemberExpression' && names.has(stringOf(node.property) ?? '')) return true
  const receiver = node.type === 'CallExpression' && memberOf(node.callee) ? [Object(node.callee).object] : []
  return ('params' in node ? resultsOf(node) : [...childrenOf(node), ...receiver]).some((each) => carries(each, names))
}

const isComparison = (node: AnyNode): boolean =>
  node.type === 'BinaryExpression' && /^([=!]==?|[<>]=?|in)$/.test(node.operator)

/** `a.b` for `a?.b`, and for `(0, a.b)`, which is how compiled code calls an import. */
const unchained = (node: AnyNode): AnyNode =>
  node.type === 'ChainExpression' || node.type === 'SequenceExpression' ? childrenOf(node).at(-1)! : node

const resultsOf = (node: AnyNode): AnyNode[] =>
  node.type === 'ArrowFunctionExpression' && node.expression
    ? [node.body]
    : descendantsOf(node).flatMap((each) => (each.type === 'ReturnStatement' && each.argument) || [])

function testsIn(node: AnyNode): AnyNode[] {
  if (isComparison(node) || Object(node).operator === '!') return [node]
  if (node.type === 'LogicalExpression') return node.operator === '??' ? [] : [node.left]
  return node.type !== 'SwitchCase' && 'test' in node && node.test ? [node.test] : []
}

const atomsOf = (node: AnyNode): AnyNode[] =>
  ['!', '&&', '||'].includes(Object(node).operator) ? childrenOf(node).flatMap(atomsOf) : [node]

const casesIn = (node: AnyNode): AnyNode[][] =>
  node.type === 'SwitchStatement' ? node.cases.flatMap(({ test }) => (test ? [[node.discriminant, test]] : [])) : []
