/** Serves an `import()` inside a step. A step cannot wait for the compiler, so the module must be loaded already. */
import { dirname, resolve } from 'node:path'
import { ImpureError, loadingScope } from '../../../engine/confinement/index.js'
import type { CompiledModule, Meaning } from '../kernel/kernelMessages.js'
import type { Sources } from './sources.js'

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

interface LazyImport {
  readonly specifier: string
  readonly importer: string
  load(): Promise<unknown>
}

/** The calls of `import()` that a handler may come to. Loading their modules ahead must have no effect of its own. */
export class LazyImports {
  readonly #due = new Set<LazyImport>()

  constructor(readonly sources: Sources) {}

  add({ lazyImports = [] }: CompiledModule, importer: string, load: (specifier: string) => Promise<unknown>): void {
    for (const specifier of lazyImports) this.#due.add({ specifier, importer, load: () => load(specifier) })
  }

  /** @param hasStandIns then a module may also make clients. A script that acts when it loads is never loaded. */
  async load(hasStandIns: boolean): Promise<void> {
    // The set grows while modules are loaded.
    for (const lazy of this.#due) {
      const { specifier, importer } = lazy
      const answer = await this.sources.ask({ specifier, importer, isLazy: true }).catch(() => ({}))
      const { loading } = answer as Meaning
      if (loading !== 'computes' && !(loading === 'declares' && hasStandIns)) continue
      this.#due.delete(lazy)
      // A step that needs the module is refused.
      await lazy.load().catch(() => {})
    }
  }
}

export function refuseImport(specifier: string): never {
  throw new ImpureError(
    `import("${specifier}") cannot load a module during a step. Import that module before the check, too: at the top ` +
      'of the cell, or inside withDrivers() if it uses a client.',
  )
}
