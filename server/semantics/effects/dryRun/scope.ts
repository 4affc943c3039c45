import type { Node } from 'acorn'
import { type Definition, stackFrameAt } from './definitions.js'
import { giveUp, Thrown, Unknown } from './values.js'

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
    const outer = this.definition.variables.find((each) => Object.hasOwn(each, name))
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
    error.stack = `${error.name}: ${error.message}\n${stackFrameAt(node, this.definition)}`
    return error
  }
}
