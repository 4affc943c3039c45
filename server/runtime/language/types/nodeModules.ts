/**
 * Leaves out the declarations of Node's modules, such as `node:http`, until something needs one. They are two fifths of
 * all that TypeScript would parse, and most notebooks use none. Meanwhile the modules are declared as empty. If the
 * checker looks one up, it is stopped, and begins again with all of them.
 */
import ts from 'typescript'
import { getOrMake } from '../../../common/wire/collections.js'

const header = /^declare module (['"])(.+)\1 \{$/gm

/** A line that declares something global, or refers to another file. */
const reachesOut = /^(?!declare module ['"].*\{$|\}$|\/\*|\/\/[^/]|\s|$)|^\s*global \{/m

export class NodeModules {
  /** Only the TypeScript that we bundle calls {@link lookUp} (see `patchTypeScript.ts`). */
  #areLeftOut = 'isPatched' in ts
  readonly #texts = new Map<string, string>()
  readonly #empty = new Set<string>()

  get areLeftOut(): boolean {
    return this.#areLeftOut
  }

  /** The text that stands in for a file, if it is left out. @param read returns the text of the file */
  emptied(path: string, read: () => string | undefined): string | undefined {
    if (!this.#areLeftOut || !/\/node_modules\/@types(?:-\d+)?\/node\//.test(path)) return undefined
    return getOrMake(this.#texts, path, () => this.#emptyModulesOf(read() ?? '')) || undefined
  }

  #emptyModulesOf(text: string): string {
    const headers = reachesOut.test(text) ? [] : [...text.matchAll(header)]
    for (const [, , name] of headers) this.#empty.add(name)
    return headers.map(([line]) => `${line}}\n`).join('')
  }

  /** Called by the checker. @param name of an ambient module; `undefined` for all of them */
  lookUp(name?: string): void {
    if (!this.#areLeftOut || (name !== undefined && !this.#empty.has(name))) return
    this.load()
    throw new ts.OperationCanceledException()
  }

  load(): void {
    this.#areLeftOut = false
  }

  /** The result of a function that asks TypeScript, as it is with all declarations. */
  exactly<T>(ask: () => T): T {
    if (!this.#areLeftOut) return ask()
    try {
      const answer = ask()
      if (this.#areLeftOut) return answer
    } catch (error) {
      if (this.#areLeftOut) throw error
    }
    return ask()
  }
}
