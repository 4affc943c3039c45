/**
 * What lodash and its kin do with their arguments. Their source hides it: they pass values on through layers of
 * wrappers, and a function that copies shares its code with one that writes.
 */
import { anyKey, type Call, isCallback, listOf, nothing, type Things, union } from './things.js'
import type { Meaning } from './walker.js'

const changing =
  /^(pull(All(By|With)?|At)?|remove|reverse|fill|(assign(In)?|extend|merge|set|update)(With)?|unset|defaults(Deep)?)$/
const selecting = /^(filter|reject|values|without|compact|(sort|order)By|uniq(By)?|(take|drop)\w*)$/
const picking = /^(find(Last)?|first|head|last|nth|(min|max)By)$/

/** The curried functions of `lodash/fp` have a placeholder. They take their data last, and change nothing. */
export const isUtility = (callee: object, url: string): boolean =>
  /\/node_modules\/(lodash([-.]\w+)?|es-toolkit|underscore)\/(?!(.*\/)?fp\/)/.test(url) && !('placeholder' in callee)

/** Many of these functions are anonymous. So it is the last word of `_.merge`, or of a compiler's `merge_1.default`. */
export const utilityName = ({ text }: Pick<Call, 'text'>): string =>
  /([a-z]*)[_\d]*(\.default)?$/i.exec(text)?.[1] ?? ''

/** Does a utility that is called by this text change its first argument? */
export const changesArgument = (text: string): boolean => changing.test(utilityName({ text }))

/** Does the call wrap its argument, as `_(list)` and `_.chain(list)` do? */
export const startsChain = (callee: { name: string }, name: string): boolean =>
  name === 'chain' || callee.name === 'lodash'

/** @returns the parts of the first argument that the result may hold */
export function throughUtility(meaning: Meaning, name: string, call: Call): Things {
  const [first = nothing, ...others] = call.args
  const { from, text } = call
  const data = first.filter(({ kind }) => kind === 'given' || kind === 'outer' || kind === 'made')
  const items = meaning.member(data, anyKey, from)
  // Those that fold a collection give their callback the sum first.
  const args = /^reduce/.test(name) ? [nothing, items] : /^transform$|With$/.test(name) ? [] : [items]
  meaning.call(union(...others).filter(isCallback), { self: nothing, args, isUsed: true, from, text })
  for (const method of name === 'invokeMap' ? (others[0] ?? nothing) : nothing) {
    if (method.kind === 'outer' && typeof method.value === 'string')
      meaning.callMethod(method.value, { ...call, self: items, args: others.slice(1) })
  }
  if (!changing.test(name)) return picking.test(name) ? items : selecting.test(name) ? listOf(items) : nothing
  meaning.write(data, anyKey, nothing, from, `the argument of ${text}`)
  return data
}
