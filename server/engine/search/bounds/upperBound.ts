import { syntaxOf } from '../../code/functions.js'
import { type AnyNode, childrenOf } from '../../code/syntax.js'
import { watchMessages } from '../../semantics/index.js'

/**
 * Returns a predicate for a message-free state that `within` excludes. The predicate is true if the source of `within`
 * proves that adding messages cannot admit the state. That source may use messages only in `length < n`, `length <= n`,
 * `every` and `!some`, optionally after `filter`, combined by `&&`, `||` and the `every` or `some` of other arrays.
 */
export function excludesWithAnyMessages(within: (state: never) => unknown): (state: object) => boolean {
  const syntax = syntaxOf(within)
  if (!syntax || !('params' in syntax) || syntax.params.length !== 1) return () => false
  const [parameter] = syntax.params
  if (parameter.type === 'Identifier') {
    const uses = new MessageUses(parameter.name)
    if (uses.isUpperBound(syntax.body)) return () => true
    // In `state.messages.length <= 5 && helper(state)`, only running `within` shows that `helper` reads no messages.
    const beginsWithBound = uses.beginsWithBound(syntax.body)
    return (state) => beginsWithBound && countMessageReads(within, state) === 1
  }
  const uses = new MessageUses('arguments')
  const isPlain = (part: AnyNode) =>
    part.type === 'Property' &&
    !part.computed &&
    part.key.type === 'Identifier' &&
    (isName(part.key, 'messages') ? isName(part.value, 'messages') : !uses.mayRead(part.value))
  const isUpperBound =
    parameter.type === 'ObjectPattern' && parameter.properties.every(isPlain) && uses.isUpperBound(syntax.body)
  return () => isUpperBound
}

function countMessageReads(within: (state: never) => unknown, state: object): number {
  let reads = 0
  within(watchMessages(state, () => reads++) as never)
  return reads
}

class MessageUses {
  /** @param state the name of the variable through which `within` can reach the whole state */
  constructor(readonly state: string) {}

  mayRead(node: AnyNode): boolean {
    if (node.type === 'Identifier') return [this.state, 'messages', 'arguments', 'eval'].includes(node.name)
    const isRole = node.type === 'MemberExpression' && !node.computed && isName(node.object, this.state)
    return isRole ? isName(node.property, 'messages') : childrenOf(node).some((child) => this.mayRead(child))
  }

  isUpperBound(node: AnyNode): boolean {
    if (!this.mayRead(node)) return true
    switch (node.type) {
      case 'BlockStatement':
      case 'ReturnStatement':
        return childrenOf(node).every((child) => this.isUpperBound(child))
      case 'LogicalExpression':
        return node.operator !== '??' && this.isUpperBound(node.left) && this.isUpperBound(node.right)
      case 'BinaryExpression':
        return (
          (node.operator === '<' || node.operator === '<=') &&
          this.#isMessageList(objectOfMember(node.left, 'length')) &&
          !this.mayRead(node.right)
        )
      case 'UnaryExpression':
        return node.operator === '!' && this.#isCallOnMessages(node.argument, 'some')
      case 'CallExpression': {
        const items = objectOfMember(node.callee, 'every') ?? objectOfMember(node.callee, 'some')
        if (!items || this.mayRead(items)) return this.#isCallOnMessages(node, 'every')
        return node.arguments.every(
          (each) =>
            each.type === 'ArrowFunctionExpression' &&
            !each.params.some((parameter) => this.mayRead(parameter)) &&
            this.isUpperBound(each.body),
        )
      }
      default:
        return false
    }
  }

  beginsWithBound(node: AnyNode): boolean {
    if (node.type === 'LogicalExpression' && node.operator === '&&') return this.beginsWithBound(node.left)
    return node.type === 'BinaryExpression' && this.mayRead(node) && this.isUpperBound(node)
  }

  #isMessageList(node: AnyNode | undefined): boolean {
    if (!node) return false
    return (
      isName(node, 'messages') ||
      isName(objectOfMember(node, 'messages'), this.state) ||
      this.#isCallOnMessages(node, 'filter')
    )
  }

  /** True for `messages.method(...)`. The callback is ignored, because it never runs while no message is in flight. */
  #isCallOnMessages(node: AnyNode, method: string): boolean {
    return node.type === 'CallExpression' && this.#isMessageList(objectOfMember(node.callee, method))
  }
}

const isName = (node: AnyNode | undefined, name: string): boolean => node?.type === 'Identifier' && node.name === name

/** Returns the `x` of the expression `x.key`; `undefined` for any other expression. */
const objectOfMember = (node: AnyNode, key: string): AnyNode | undefined =>
  node.type === 'MemberExpression' && !node.computed && isName(node.property, key) ? node.object : undefined
