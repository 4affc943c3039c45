/** Parses a `within` function into its conjuncts: the conditions that can each exclude a state on their own. */
import { type AnyFunction, nodesIn, referencesOf } from '../../code/functions.js'
import {
  type AnyNode,
  childrenOf,
  type FunctionNode,
  memberOf,
  nameOf,
  namesOf,
  operandsOf,
} from '../../code/syntax.js'
import type { Condition } from './partTexts.js'

export class WithinConditions {
  readonly all: Condition[] = []
  /** Maps each use of a local constant as a condition to the constant's initialiser. */
  readonly inlined = new Map<AnyNode, AnyNode>()
  readonly #captures: ReadonlySet<AnyNode | undefined>
  /** The initialisers of the local constants whose names are declared only once in the function. */
  readonly #localInitialisers = new Map<string, AnyNode>()
  /** Maps aliases to the state members that they destructure, as in `({ server: all })`. */
  readonly #aliases = new Map<string, string>()

  /** @param isHelper true for a function that `within` calls, whose plain parameters are limits, not the state */
  constructor(
    value: AnyFunction,
    readonly root: AnyNode & FunctionNode,
    readonly isHelper: boolean,
    readonly roles: readonly string[],
  ) {
    this.#captures = new Set(referencesOf(value).map(({ node }) => node))
    const nodes = nodesIn(value)
    const declared = nodes.flatMap((node) =>
      node.type === 'VariableDeclarator' ? namesOf(node) : 'params' in node ? node.params.flatMap(namesOf) : [],
    )
    for (const node of nodes) {
      if (node.type !== 'VariableDeclaration' || node.kind !== 'const') continue
      for (const { id, init } of node.declarations) {
        if (id.type === 'Identifier' && init && declared.filter((name) => name === id.name).length === 1)
          this.#localInitialisers.set(id.name, init)
      }
    }
    for (const member of root.params[0]?.type === 'ObjectPattern' ? root.params[0].properties : [])
      if (member.type === 'Property' && member.value.type === 'Identifier')
        this.#aliases.set(member.value.name, nameOf(member))
    this.#collectFromFunction(root, true)
  }

  /** True if the expression only refers to a captured function or value, like `helper` or `limits.check`. */
  isCaptured(node: AnyNode): boolean {
    if (node.type === 'SequenceExpression') return this.isCaptured(node.expressions.at(-1)!)
    return node.type === 'MemberExpression' ? !node.computed && this.isCaptured(node.object) : this.#captures.has(node)
  }

  #collectFromFunction({ body }: FunctionNode, wanted: boolean): void {
    if (body.type === 'BlockStatement') this.#collectFromStatement(body, wanted)
    else this.#collectFromExpression(body, wanted)
  }

  #collectFromStatement(node: AnyNode, wanted: boolean): void {
    if (node.type === 'ReturnStatement') {
      if (node.argument) this.#collectFromExpression(node.argument, wanted)
      return
    }
    if (node.type === 'IfStatement' && returns(node.consequent, !wanted)) this.#collectFromExpression(node.test, false)
    for (const child of childrenOf(node))
      if (/Statement$|^SwitchCase$/.test(child.type)) this.#collectFromStatement(child, wanted)
  }

  #collectFromExpression(node: AnyNode, wanted: boolean): void {
    if (node.type === 'Literal' || this.all.some((each) => each.node === node)) return
    const local = this.#initialiserOf(node)
    if (local) {
      this.inlined.set(node, local)
      this.#collectFromExpression(local, wanted)
    } else if (node.type === 'UnaryExpression' && node.operator === '!') {
      this.#collectFromExpression(node.argument, !wanted)
    } else if (node.type === 'LogicalExpression' && node.operator === (wanted ? '&&' : '||')) {
      for (const side of [node.left, node.right]) this.#collectFromExpression(side, wanted)
    } else if (node.type === 'ConditionalExpression') {
      for (const branch of [node.consequent, node.alternate]) this.#collectFromExpression(branch, wanted)
    } else {
      const inner = this.#predicateCalledBy(node, wanted)
      const known = this.all.length
      if (inner) this.#collectFromFunction(inner, wanted)
      if (this.all.length === known)
        this.all.push({
          node,
          wanted,
          constants: this.#constantsIn(node),
          count: childrenOf(node).find((side) => this.#stateMemberCountedBy(side) === 'messages'),
          aliases: this.#aliases,
        })
    }
  }

  /** The function that determines a call's result: a local helper, or the callback of `every` or a negated `some`. */
  #predicateCalledBy(node: AnyNode, wanted: boolean): FunctionNode | undefined {
    if (node.type !== 'CallExpression') return undefined
    const called = isQuantifier(node, wanted) ? node.arguments[0] : node.callee
    const found = this.#initialiserOf(called) ?? called
    // Do not descend into `messages.every(...)`: its condition would be unclear without the word `messages`.
    const isOfMessages =
      node.callee.type === 'MemberExpression' && this.#stateMemberOf(node.callee.object) === 'messages'
    return 'params' in found && !isOfMessages ? found : undefined
  }

  /** The name of the state member to which an expression may refer: `x` for both `x` and `state.x`. */
  #stateMemberOf(node: AnyNode): string {
    if (node.type === 'Identifier') return this.#aliases.get(node.name) ?? node.name
    const isOfState =
      node.type === 'MemberExpression' && node.object.type === 'Identifier' && node.object.name !== 'context'
    return isOfState ? memberOf(node) : ''
  }

  /** If the expression is the `length` of a state member, returns that member's name; otherwise an empty string. */
  #stateMemberCountedBy(node: AnyNode): string {
    return node.type === 'MemberExpression' && memberOf(node) === 'length' ? this.#stateMemberOf(node.object) : ''
  }

  #initialiserOf(node: AnyNode): AnyNode | undefined {
    return node.type === 'Identifier' ? this.#localInitialisers.get(node.name) : undefined
  }

  #constantsIn(node: AnyNode): AnyNode[] {
    if (node.type === 'BinaryExpression' && this.#isHelperParameter(node.right)) return [node.right]
    const find = (part: AnyNode): AnyNode[] => {
      if (part.type === 'Literal') return []
      if (this.#isConstant(part)) return [part]
      // Skip callbacks with a block body, whose local constants are not in scope where the condition is evaluated.
      if ('params' in part && part.body.type === 'BlockStatement') return []
      return (
        part.type === 'CallExpression' && part.callee.type !== 'MemberExpression' ? part.arguments : operandsOf(part)
      ).flatMap(find)
    }
    return find(node)
  }

  #isHelperParameter(node: AnyNode): boolean {
    const isSame = (each: AnyNode) => nameOf(each.type === 'AssignmentPattern' ? each.left : each) === nameOf(node)
    return this.isHelper && node.type === 'Identifier' && this.root.params.some(isSame)
  }

  #isConstant(node: AnyNode): boolean {
    const local = this.#initialiserOf(node)
    if (local) return this.#isConstant(local)
    if (node.type === 'Literal' || this.isCaptured(node)) return true
    if (this.roles.includes(this.#stateMemberCountedBy(node))) return true
    return /^(Binary|Unary|Call)Expression$/.test(node.type) && operandsOf(node).every((each) => this.#isConstant(each))
  }
}

/** True if the syntax node is a call of `every` that must return true, or of `some` that must return false. */
export const isQuantifier = (node: AnyNode, wanted: boolean): boolean =>
  node.type === 'CallExpression' && node.arguments.length > 0 && memberOf(node.callee) === (wanted ? 'every' : 'some')

function returns(node: AnyNode, value: boolean): boolean {
  const last = node.type === 'BlockStatement' ? node.body.at(-1) : node
  return last?.type === 'ReturnStatement' && last.argument?.type === 'Literal' && last.argument.value === value
}
