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
  /** The references to variables that the function captures. */
  readonly #captured: ReadonlySet<AnyNode | undefined>
  /** The initialisers of the local constants whose names are declared only once in the function. */
  readonly #locals = new Map<string, AnyNode>()
  /** Maps aliases to the state members that they destructure, as in `({ server: all })`. */
  readonly #aliases = new Map<string, string>()

  /** @param isHelper true for a function that `within` calls, whose plain parameters are limits, not the state */
  constructor(
    value: AnyFunction,
    readonly root: AnyNode & FunctionNode,
    readonly isHelper: boolean,
    readonly roles: readonly string[],
  ) {
    this.#captured = new Set(referencesOf(value).map(({ node }) => node))
    const nodes = nodesIn(value)
    const declared = nodes.flatMap((node) =>
      node.type === 'VariableDeclarator' ? namesOf(node) : 'params' in node ? node.params.flatMap(namesOf) : [],
    )
    for (const node of nodes) {
      if (node.type !== 'VariableDeclaration' || node.kind !== 'const') continue
      for (const { id, init } of node.declarations) {
        if (id.type === 'Identifier' && init && declared.filter((name) => name === id.name).length === 1)
          this.#locals.set(id.name, init)
      }
    }
    for (const member of root.params[0]?.type === 'ObjectPattern' ? root.params[0].properties : [])
      if (member.type === 'Property' && member.value.type === 'Identifier')
        this.#aliases.set(member.value.name, nameOf(member))
    this.#ofFunction(root, true)
  }

  /** True if the expression only refers to a captured function or value, like `helper` or `limits.check`. */
  isCaptured(node: AnyNode): boolean {
    if (node.type === 'SequenceExpression') return this.isCaptured(node.expressions.at(-1)!)
    return node.type === 'MemberExpression' ? !node.computed && this.isCaptured(node.object) : this.#captured.has(node)
  }

  #ofFunction({ body }: FunctionNode, wanted: boolean): void {
    if (body.type === 'BlockStatement') this.#ofStatement(body, wanted)
    else this.#ofExpression(body, wanted)
  }

  #ofStatement(node: AnyNode, wanted: boolean): void {
    if (node.type === 'ReturnStatement') {
      if (node.argument) this.#ofExpression(node.argument, wanted)
      return
    }
    if (node.type === 'IfStatement' && returns(node.consequent, !wanted)) this.#ofExpression(node.test, false)
    for (const child of childrenOf(node))
      if (/Statement$|^SwitchCase$/.test(child.type)) this.#ofStatement(child, wanted)
  }

  #ofExpression(node: AnyNode, wanted: boolean): void {
    if (node.type === 'Literal' || this.all.some((each) => each.node === node)) return
    const local = this.#localOf(node)
    if (local) {
      this.inlined.set(node, local)
      this.#ofExpression(local, wanted)
    } else if (node.type === 'UnaryExpression' && node.operator === '!') {
      this.#ofExpression(node.argument, !wanted)
    } else if (node.type === 'LogicalExpression' && node.operator === (wanted ? '&&' : '||')) {
      for (const side of [node.left, node.right]) this.#ofExpression(side, wanted)
    } else if (node.type === 'ConditionalExpression') {
      for (const branch of [node.consequent, node.alternate]) this.#ofExpression(branch, wanted)
    } else {
      const inner = this.#functionIn(node, wanted)
      const known = this.all.length
      if (inner) this.#ofFunction(inner, wanted)
      if (this.all.length === known)
        this.all.push({
          node,
          wanted,
          constants: this.#constantsIn(node),
          count: childrenOf(node).find((side) => this.#lengthOf(side) === 'messages'),
          aliases: this.#aliases,
        })
    }
  }

  /** The function that determines a call's result: a local helper, or the callback of `every` or a negated `some`. */
  #functionIn(node: AnyNode, wanted: boolean): FunctionNode | undefined {
    if (node.type !== 'CallExpression') return undefined
    const called = isQuantifier(node, wanted) ? node.arguments[0] : node.callee
    const found = this.#localOf(called) ?? called
    // Do not descend into `messages.every(...)`: its condition would be unclear without the word `messages`.
    const isOfMessages = node.callee.type === 'MemberExpression' && this.#memberOf(node.callee.object) === 'messages'
    return 'params' in found && !isOfMessages ? found : undefined
  }

  /** The name of the state member to which an expression may refer: `x` for both `x` and `state.x`. */
  #memberOf(node: AnyNode): string {
    if (node.type === 'Identifier') return this.#aliases.get(node.name) ?? node.name
    const isOfState =
      node.type === 'MemberExpression' && node.object.type === 'Identifier' && node.object.name !== 'context'
    return isOfState ? memberOf(node) : ''
  }

  /** If the expression is the `length` of a state member, returns that member's name; otherwise an empty string. */
  #lengthOf(node: AnyNode): string {
    return node.type === 'MemberExpression' && memberOf(node) === 'length' ? this.#memberOf(node.object) : ''
  }

  #localOf(node: AnyNode): AnyNode | undefined {
    return node.type === 'Identifier' ? this.#locals.get(node.name) : undefined
  }

  #constantsIn(node: AnyNode): AnyNode[] {
    if (node.type === 'BinaryExpression' && this.#isParameter(node.right)) return [node.right]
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

  #isParameter(node: AnyNode): boolean {
    const isSame = (each: AnyNode) => nameOf(each.type === 'AssignmentPattern' ? each.left : each) === nameOf(node)
    return this.isHelper && node.type === 'Identifier' && this.root.params.some(isSame)
  }

  #isConstant(node: AnyNode): boolean {
    const local = this.#localOf(node)
    if (local) return this.#isConstant(local)
    if (node.type === 'Literal' || this.isCaptured(node)) return true
    if (this.roles.includes(this.#lengthOf(node))) return true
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
