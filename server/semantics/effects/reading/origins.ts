/** Classifies the functions that an action calls by origin, and gets their source and closure. */
import type { Class, Function as FunctionNode } from 'acorn'
import type { AnyFunction, Inside, Scopes } from '../../values/scopes.js'
import { exportedName, isHarmlessInNode, isOfAssertions, isOfPrinting, starters } from './builtins.js'
import { cellScripts } from './cells.js'
import { syntaxOf } from './syntax.js'
import type { Things } from './things.js'

export type Origin =
  /** Exported by XState or by the library. */
  | { readonly kind: 'library'; readonly name: string }
  | { readonly kind: 'bound'; readonly parts: readonly unknown[] }
  /**
   * A function that is not analysed, because it is known to assert, compute, return random values or have side effects.
   */
  | { readonly kind: 'assertion' | 'computation' | 'chance' | 'host' }
  | {
      readonly kind: 'package' | 'author'
      readonly node: FunctionNode | Class
      readonly variables: Inside['variables']
      readonly script: string
    }

export class Origins {
  readonly #insides = new Map<AnyFunction, Inside & { readonly node: FunctionNode | Class | undefined }>()
  /**
   * The script that defines the action counts as user code, even inside a package. Looking up other scripts is slow.
   */
  #ownScript: string | undefined

  constructor(readonly scopes: Scopes) {}

  /** Starts the analysis with this function as the action. @returns the variables that it closes over */
  begin(action: AnyFunction): Inside['variables'] | undefined {
    const { script, variables } = this.#inside(action)
    this.#ownScript = script
    return script === undefined ? undefined : variables
  }

  /** @param self the object on which `callee` is called */
  of(callee: AnyFunction, self: Things): Origin {
    const known = exportedName(callee)
    if (known) return exported(known)
    const { node, bound, variables, script } = this.#inside(callee)
    if (bound) return { kind: 'bound', parts: bound }
    if (!node || script === undefined) return { kind: /^is[A-Z]/.test(callee.name) ? 'computation' : 'host' }
    const url = script === this.#ownScript ? '' : this.scopes.urlOf(script)
    const isMethod = !self.every((each) => each.kind === 'outer' && 'createMachine' in Object(each.value))
    if (url.includes('/node_modules/xstate/') && !isMethod) return exported(callee.name)
    if (isOfAssertions(url)) return { kind: 'assertion' }
    if (isHarmlessInNode(url) || isOfPrinting(url)) return { kind: 'computation' }
    if (url.startsWith('node:')) return { kind: url.endsWith('crypto/random') ? 'chance' : 'host' }
    return { kind: url.includes('/node_modules/') ? 'package' : 'author', node, variables, script }
  }

  /** Is the script a cell? In a Node program, the file that defines the action takes the place of the notebook. */
  isOfNotebook(script: string | undefined): boolean {
    if (script === undefined) return false
    return cellScripts.size > 0 ? cellScripts.has(this.scopes.urlOf(script)) : script === this.#ownScript
  }

  /** Does any function analysed so far close over a variable with this name? */
  hasVariable(name: string): boolean {
    return [...this.#insides.values()].some(({ variables }) => variables.some((each) => Object.hasOwn(each, name)))
  }

  #inside(value: AnyFunction): Inside & { readonly node: FunctionNode | Class | undefined } {
    const inside = this.#insides.get(value) ?? {
      ...this.scopes.of(value),
      node: syntaxOf(Function.prototype.toString.call(value)),
    }
    this.#insides.set(value, inside)
    return inside
  }
}

const exported = (name: string): Origin => (starters.has(name) ? { kind: 'host' } : { kind: 'library', name })
