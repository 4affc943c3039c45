/** Tests whether a step of a machine is the same for all larger values of some keys of its context. */
import { syntaxOf, wordsIn } from '../../../code/functions.js'
import { type AnyNode, childrenOf, memberOf, nameOf, textOf } from '../../../code/syntax.js'
import type { LocalEvent, Model } from '../../../semantics/index.js'
import { type Assignment, type AuthorFunction, dependent, MaskedStep, passes } from './blindfold.js'

/**
 * Does the step do the same whatever the size of some keys is, apart from making them larger?
 *
 * @param local local state before the step
 * @param keys keys of its context whose values grow
 */
export const isIndependent = (model: Model, local: number, event: LocalEvent, keys: ReadonlySet<string>): boolean =>
  passes(model, local, event, (scope) => new SizeMask(scope, event.event, { keys }))

/** Only functions that make a hidden key larger may read it. */
class SizeMask extends MaskedStep {
  protected override assigned(assignment: Assignment, context: object): object {
    const { keys } = this.hidden
    const plain = { ...this.given(context), context }
    if (typeof assignment === 'function') {
      const isGrowing = [...keys].some((key) => alwaysGrows(assignment, key))
      const parts = assignment(isGrowing ? plain : this.given(context), undefined) as object
      if (Object.keys(parts).some((key) => keys.has(key) && !alwaysGrows(assignment, key))) throw dependent
      if (isGrowing && [...keys].some((key) => !(key in parts) && wordsIn(assignment).includes(key))) throw dependent
      return { ...context, ...parts }
    }
    const parts = Object.entries(assignment).map(([key, value]) => {
      if (keys.has(key)) {
        if (typeof value !== 'function' || !alwaysGrows(value as never, key)) throw dependent
        return [key, value(plain, undefined)]
      }
      return [key, typeof value === 'function' ? value(this.given(context), undefined) : value]
    })
    return { ...context, ...Object.fromEntries(parts) }
  }
}

/**
 * Does the function add a number to a key, or an item to the list there, and read the key for nothing else? Only its
 * syntax can prove this: with sample values, the growth might stop at the next one.
 *
 * @param author a function in an `assign`: for this key, or for several
 */
function alwaysGrows(author: AuthorFunction, key: string): boolean {
  const node = syntaxOf(author)
  if (node?.type !== 'ArrowFunctionExpression' || node.params[0]?.type !== 'ObjectPattern') return false
  const { params, body } = node
  const given = node.params[0].properties
  const context = given.find((each) => each.type === 'Property' && each.shorthand && nameOf(each) === 'context')
  const [first] = body.type === 'BlockStatement' ? body.body : [body]
  const result = first?.type === 'ReturnStatement' ? first.argument : first
  if (!context || !result || params.length > 1) return false
  const isValue = (part: AnyNode) => part.type === 'MemberExpression' && textOf(part) === `context.${key}`
  const isSum = (part: AnyNode) =>
    part.type === 'BinaryExpression' &&
    part.operator === '+' &&
    [part.left, part.right].some(isValue) &&
    [part.left, part.right].some((side) => side.type === 'Literal' && Number.isInteger(side.value))
  const isBlind = (part: AnyNode): boolean =>
    ![key, 'context', 'self', 'system'].includes(nameOf(part)) &&
    (textOf(part) === `context.${memberOf(part)}` || childrenOf(part).every(isBlind))
  const parts = childrenOf(result)
  const growing = parts.find((part, at) =>
    part.type === 'Property'
      ? nameOf(part) === key && isSum(part.value)
      : result.type === 'ArrayExpression' && at === 0 && part.type === 'SpreadElement' && isValue(part.argument),
  )
  return growing ? parts.every((part) => part === growing || isBlind(part)) : isSum(result)
}
