/**
 * Each check reads the closures of a protocol anew, because their variables may have changed. A program that runs many
 * checks would spend most of its time on that. So a closure is kept if its module shows that no code can change them.
 */
import type { AnyFunction, Reference } from './functions.js'
import { type Closure, closureOf, isOurBundle, scopeWith, sourceOfScript, urlOf } from './inspector.js'
import { isOfEngine, maxScriptLength, parseScript } from './scripts.js'
import { type AnyNode, assignedBy, descendantsOf, nameOf, namesOf } from './syntax.js'

/** Reading a script costs about as much as this many closures. */
const readsBeforeParsing = 100

const reads = new Map<string, number>()
/** By script: the names that may get another value. `undefined` if any may. */
const changeable = new Map<string, ReadonlySet<string> | undefined>()
const kept = new WeakMap<AnyFunction, { readonly closure: Closure; readonly names: ReadonlySet<string> }>()

/** The closure of a function. Its scopes may lack the variables that are not among the references. */
export function closureFor(value: AnyFunction, references: readonly Reference[]): Closure {
  const known = kept.get(value)
  if (known && references.every(({ name }) => known.names.has(name))) return known.closure
  const closure = closureOf(value)
  const names = new Set([...(known?.names ?? []), ...references.map(({ name }) => name)])
  if (isOfLargeLibrary(closure)) kept.set(value, { closure, names })
  else if (areConstant([...names], closure)) kept.set(value, { closure: withOnly(names, closure), names })
  return closure
}

/** The inspector takes very long over a whole library in one scope, such as lodash. So that is read only once. */
export const isOfLargeLibrary = ({ script, scopes }: Closure): boolean =>
  scopes.some((scope) => Object.keys(scope).length > 200) &&
  !scopes.some(isOurBundle) &&
  urlOf(script ?? '').includes('/node_modules/')

function areConstant(names: readonly string[], { script, scopes, isInModule }: Closure): boolean {
  if (!isInModule || script === undefined || scopes.some(isOurBundle)) return false
  reads.set(script, (reads.get(script) ?? 0) + 1)
  if (reads.get(script) === readsBeforeParsing) changeable.set(script, changeableIn(script))
  const mayChange = changeable.get(script)
  return (
    mayChange !== undefined &&
    names.every((name) => {
      const scope = scopeWith(name, scopes)
      // A variable is `undefined` until it is initialised.
      return !scope || (!mayChange.has(name) && scope[name] !== undefined)
    })
  )
}

function changeableIn(script: string): ReadonlySet<string> | undefined {
  const text = sourceOfScript(script)
  const root = text && text.length <= maxScriptLength && !/\beval\b/.test(text) ? parseScript(text) : undefined
  const isOurs = isOfEngine(urlOf(script))
  const changedBy = (node: AnyNode): string[] => {
    if (node.type === 'VariableDeclaration' && node.kind === 'var')
      return node.declarations.flatMap(({ id }) => namesOf(id))
    // The exporting module may assign it. Ours and XState never do.
    if (node.type === 'ImportDeclaration')
      return isOurs || node.source.value === 'xstate' ? [] : node.specifiers.map(({ local }) => local.name)
    return assignedBy(node).flatMap((target) => (target.type === 'Identifier' ? nameOf(target) : []))
  }
  return root && new Set(descendantsOf(root).flatMap(changedBy))
}

/** The other variables may change, and would keep their values alive. */
function withOnly(names: ReadonlySet<string>, closure: Closure): Closure {
  const scopes = closure.scopes.map((scope) =>
    Object.fromEntries([...names].filter((name) => scopeWith(name, [scope])).map((name) => [name, scope[name]])),
  )
  return { ...closure, scopes }
}
