/** Classifies the functions that an action calls by origin, and gets their source and closure. */

import { refusal } from '../../../../protocols/model/refusal.js'
import { getOrMake } from '../../../common/util/collections.js'
import { type AnyFunction, syntaxOf } from '../functions.js'
import { type Closure, closureOf, isGenerated, isOfYarn, scopeWith, urlOf } from '../inspector.js'
import { cellScripts } from '../scripts.js'
import type { Class, FunctionNode } from '../syntax.js'
import { exportedName, isHarmlessInNode, isOfAssertions, isOfPrinting, starters } from './builtins.js'
import type { Frame, Things } from './things.js'

export type Origin =
  /** Exported by XState or by the library. */
  | { readonly kind: 'library'; readonly name: string }
  | { readonly kind: 'bound'; readonly parts: readonly unknown[] }
  /**
   * A function that is not analysed, because it is known to assert, compute, return random values or have side effects.
   */
  | { readonly kind: 'assertion' | 'computation' | 'chance' | 'host' }
  | (Closure & { readonly kind: 'package' | 'author'; readonly node: FunctionNode | Class; readonly url: string })

export class Origins {
  readonly #closures = new Map<AnyFunction, Closure>()

  /**
   * @param ownScript the script that defines the action. It counts as user code, even inside a package. Looking up
   *   other scripts is slow.
   */
  constructor(public ownScript?: string) {}

  /** Starts the analysis with this function as the action. @returns the scopes around it */
  begin(action: AnyFunction): Closure['scopes'] | undefined {
    const { script, scopes } = this.#closureOf(action)
    this.ownScript = script
    return script === undefined ? undefined : scopes
  }

  /** @param self the object on which `callee` is called */
  of(callee: AnyFunction, self: Things, caller?: Frame): Origin {
    const known = exportedName(callee)
    if (known) return exported(known)
    // What `refusal` notes ends the check, so no later call sees the note.
    if (callee === refusal) return { kind: 'computation' }
    const closure = this.#closureOf(callee)
    const { bound, script } = closure
    if (bound) return { kind: 'bound', parts: [bound[0], bound[1], ...bound[2]] }
    const node = syntaxOf(callee)
    if (!node || script === undefined) return { kind: /^is[A-Z]/.test(callee.name) ? 'computation' : 'host' }
    const url = script === this.ownScript ? '' : urlOf(script)
    const isMethod = !self.every((each) => each.kind === 'outer' && 'createMachine' in Object(each.value))
    if (url.includes('/node_modules/xstate/') && !isMethod) return exported(callee.name)
    if (isOfAssertions(url)) return { kind: 'assertion' }
    if (isHarmlessInNode(url) || isOfPrinting(url)) return { kind: 'computation' }
    if (isOfYarn(script)) return { kind: 'host' }
    if (url.startsWith('node:')) return { kind: url.endsWith('crypto/random') ? 'chance' : 'host' }
    // A package such as Zod compiles code once it has been used. That code must not change what a later check decides.
    const isCompiledByCaller = caller?.isOfPackage && script !== this.ownScript && isGenerated(script)
    return { kind: isCompiledByCaller || url.includes('/node_modules/') ? 'package' : 'author', node, url, ...closure }
  }

  /** Is the script a cell? In a Node program, the file that defines the action takes the place of the notebook. */
  isOfNotebook(script: string | undefined): boolean {
    if (script === undefined) return false
    return cellScripts.size > 0 ? cellScripts.has(urlOf(script)) : script === this.ownScript
  }

  /** Does any function analysed so far close over a variable with this name? */
  hasVariable(name: string): boolean {
    return [...this.#closures.values()].some(({ scopes }) => scopeWith(name, scopes))
  }

  #closureOf(value: AnyFunction): Closure {
    return getOrMake(this.#closures, value, () => closureOf(value))
  }
}

const exported = (name: string): Origin => (starters.has(name) ? { kind: 'host' } : { kind: 'library', name })
