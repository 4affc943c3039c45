// biome-ignore lint/style/noRestrictedImports: the inspector has made this URL from a path of this computer
import { fileURLToPath } from 'node:url'
import { type AnyFunction, sourceOf } from '../../../code/functions.js'
import { type Closure, scopeWith, urlOf } from '../../../code/inspector.js'
import { after, cellScripts, stackFrameAt } from '../../../code/scripts.js'
import type { FunctionNode, Node } from '../../../code/syntax.js'
import { unguarded } from '../../values/purity.js'
import { giveUp, Thrown, Unknown } from './values.js'

/** The syntax, closure and location of a function of the user. */
export interface Definition extends Closure {
  readonly node: FunctionNode
  readonly value: AnyFunction
}

/** The local variables of a block or a call in a dry run. */
export class Scope {
  readonly #variables = new Map<string, unknown>()

  constructor(
    readonly definition: Definition,
    readonly parent?: Scope,
  ) {}

  inner(): Scope {
    return new Scope(this.definition, this)
  }

  declare(name: string, value: unknown): void {
    this.#variables.set(name, value)
  }

  get(name: string): unknown {
    if (this.#variables.has(name)) return this.#variables.get(name)
    if (this.parent) return this.parent.get(name)
    const outer = scopeWith(name, this.definition.scopes)
    if (outer) return new Unknown(outer[name])
    return name === 'undefined' ? undefined : new Unknown(undefined, name)
  }

  /** Setting a variable that is not local is an effect. */
  set(name: string, value: unknown): void {
    if (this.#variables.has(name)) this.#variables.set(name, value)
    else (this.parent ?? giveUp()).set(name, value)
  }

  /** Throws a new error as the user's code at `node` would. */
  fail(error: Error, node: Node): never {
    throw new Thrown(this.placed(error, node))
  }

  placed(error: Error, node: Node): Error {
    if (!frames.has(node)) frames.set(node, frameOf(node, this.definition))
    error.stack = `${error.name}: ${error.message}\n${frames.get(node)}`
    return error
  }
}

const frames = new WeakMap<Node, string>()

/** The line of a stack trace that points to `node`. */
function frameOf(node: Node, { script = '', value, line, column }: Definition): string {
  const address = unguarded(() => urlOf(script))
  const url = address.startsWith('file:') && !cellScripts.has(address) ? fileURLToPath(address) : address
  return stackFrameAt(after({ script, url, line, column }, sourceOf(value).slice(0, node.start - 1)))
}
