/** Serves an `import()` inside a step. A step cannot wait for the compiler, so the module must be loaded already. */
import { dirname, resolve } from 'node:path'
import { ImpureError, loadingScope } from '../../checker/index.js'

interface Imported {
  readonly exports: unknown
  /** Set for a file. */
  readonly source: string | undefined
}

/** The same for all ways to spell the path of a script. */
const keyOf = (specifier: string, from: string): string =>
  specifier.startsWith('.')
    ? resolve(dirname(from), specifier).replace(/([\\/]index)?(\.[cm]?[jt]sx?)?$/, '')
    : specifier

export class ImportedModules {
  readonly #all = new Map<string, Imported>()

  /** @param from path of the file with the import */
  add(specifier: string, from: string, imported: Imported): void {
    this.#all.set(keyOf(specifier, from), imported)
  }

  /** A file counts only if the running cell depends on it. Otherwise it may have been edited since. */
  get(specifier: string, from: string): unknown {
    const { exports, source } = this.#all.get(keyOf(specifier, from)) ?? {}
    return source && loadingScope.sources?.().includes(source) === false ? undefined : exports
  }
}

export function refuseImport(specifier: string): never {
  throw new ImpureError(
    `import("${specifier}") cannot load a module during a step. Import that module at the top of the cell, too.`,
  )
}
