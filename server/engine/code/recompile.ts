/** Compiles a changed copy of a function. The copy sees the variables that the original has captured. */
import { compileFunction } from 'node:vm'
import { unlessThrown } from '../../common/util/errors.js'
import { type AnyFunction, nodesIn, referencesOf, sourceOf, syntaxOf } from './functions.js'
import { type Closure, noteScript, scopeWith } from './inspector.js'
import type { AnyNode } from './syntax.js'

/** Functions that the changed text calls, by their names. */
type Hooks = Readonly<Record<string, unknown>>

/** The text to which the offsets of a function's syntax refer. A method is in an object. */
export const parsedTextOf = (value: AnyFunction): string =>
  syntaxOf(value)?.start === 1 ? `(${sourceOf(value)})` : `({${sourceOf(value)}})`

/**
 * @param text a function, or an object with one method
 * @param names its free variables, which `bind` gives their values
 */
export function compileUnbound(
  text: string,
  names: readonly string[],
  hooks: Hooks,
): { readonly copy: AnyFunction; bind(values: readonly unknown[]): void } {
  const body = `'use strict'; return [${text}, (__all) => { [${names}] = __all }]`
  const [made, bind] = compileFunction(body, [...Object.keys(hooks), ...names])(...Object.values(hooks))
  noteScript(bind)
  return { copy: typeof made === 'function' ? made : (Object.values(made)[0] as AnyFunction), bind }
}

const needsThis = ({ type }: AnyNode): boolean => type === 'ThisExpression' || type === 'Super'

/**
 * @param print gives the changed text of the function's syntax
 * @returns `undefined` if the text is valid only where it was written, as with `this` or `import.meta`
 */
export function recompile(
  original: AnyFunction,
  { scopes }: Closure,
  print: (root: AnyNode) => string,
  hooks: Hooks,
): AnyFunction | undefined {
  const root = syntaxOf(original)
  if (!root || nodesIn(original).some(needsThis)) return undefined
  const source = parsedTextOf(original)
  const names = [...new Set(referencesOf(original).map(({ name }) => name))].filter((name) => scopeWith(name, scopes))
  const text = source.slice(0, root.start) + print(root) + source.slice(root.end)
  const compiled = unlessThrown(() => compileUnbound(text, names, hooks))
  compiled?.bind(names.map((name) => scopeWith(name, scopes)![name]))
  return compiled?.copy
}
