/** Determines whether a callback has side effects. If it has none, the order of its calls cannot matter. */
import { getOrMake } from '../../../../common/util/collections.js'
import { type AnyFunction, isFunction, sourceOf, syntaxOf } from '../../../code/functions.js'
import { callersOf, expressionAt } from '../../../code/scripts.js'
import { type AnyNode, type CallExpression, childrenOf, memberOf, memoize } from '../../../code/syntax.js'
import type { Method } from '../../patches.js'

const pureSyntax =
  /^(Literal|Property|PrivateIdentifier|Template\w+|(Array|Object)Pattern|(This|Array|Object|Member|Chain|Binary|Logical|Conditional)Expression)$/
/** `get` is missing, because that of a cache changes the cache. */
export const queries = ['has', 'includes', 'startsWith', 'endsWith', 'localeCompare']

/** Is an expression or a pattern free of side effects? */
export function isPure(node: AnyNode): boolean {
  // `arguments` would give a callback the index of its item.
  if (node.type === 'Identifier') return node.name !== 'arguments'
  if (!childrenOf(node).every(isPure)) return false
  if (node.type === 'CallExpression') return queries.includes(memberOf(node.callee))
  return node.type === 'UnaryExpression' ? node.operator !== 'delete' : pureSyntax.test(node.type)
}

function isPureBody(node: AnyNode): boolean {
  if (node.type === 'VariableDeclaration')
    return node.kind === 'const' && node.declarations.flatMap(childrenOf).every(isPure)
  return /^(Block|If|Return)Statement$/.test(node.type) ? childrenOf(node).every(isPureBody) : isPure(node)
}

/** Is a node a function without side effects? */
export const isPureFunction = (node: AnyNode): boolean =>
  'params' in node && !node.async && !node.generator && node.params.every(isPure) && isPureBody(node.body)

/** Is a node a function without side effects that takes only an item, and not its index? */
export const isPureCallback = memoize(
  (node: AnyNode): boolean => 'params' in node && node.params.length <= 1 && isPureFunction(node),
)

/** By source text, because each step makes new closures. */
const pureSources = new Map<string, boolean>()

function hasPureSource(callback: AnyFunction): boolean {
  const source = sourceOf(callback)
  return getOrMake(pureSources, source, () => {
    const syntax = syntaxOf(callback)
    return syntax !== undefined && isPureCallback(syntax)
  })
}

const arrayMethods = Array.prototype as unknown as Record<string, Method>

/**
 * The source of `list.filter(test)` does not say which function `test` is. So the method is replaced for the rest of a
 * run, to look at each function that this call gets.
 */
export class CallbackWatch {
  /** Were all callbacks of a call pure? `undefined` until the call is made. */
  readonly #calls = new Map<AnyNode, boolean | undefined>()
  readonly #originals = new Map<string, Method>()
  /** True while {@link #examine} runs, which uses the replaced methods itself. */
  #isExamining = false

  add(call: CallExpression): void {
    if (!this.#calls.has(call)) this.#calls.set(call, undefined)
    const name = memberOf(call.callee)
    if (this.#originals.has(name)) return
    const original = arrayMethods[name]
    const watch = this
    this.#originals.set(name, original)
    arrayMethods[name] = function watching(...args) {
      if (!watch.#isExamining) watch.#examine(args[0], watching)
      return original.apply(this, args)
    }
  }

  /** Restores the methods. @returns the calls that were not seen, or whose callback may have a side effect */
  end(): AnyNode[] {
    for (const [name, original] of this.#originals) arrayMethods[name] = original
    return [...this.#calls.keys()].filter((call) => !this.#calls.get(call))
  }

  #examine(callback: unknown, entry: AnyFunction): void {
    this.#isExamining = true
    try {
      const [site] = callersOf(entry, 1)
      const position = site?.getPosition()
      for (const [call, werePure = true] of this.#calls) {
        // Comparing positions first avoids parsing the scripts of most other callers.
        if (call.start <= position && position < call.end && expressionAt(site)?.node === call)
          this.#calls.set(call, werePure && isFunction(callback) && hasPureSource(callback))
      }
    } finally {
      this.#isExamining = false
    }
  }
}
