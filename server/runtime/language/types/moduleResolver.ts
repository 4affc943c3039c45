/**
 * Resolves an import to its types, with the same options as `findImport`. Packages installed beside the notebook take
 * precedence over those of the extension. `protocol-notebook` itself always comes from the extension.
 */
import { isBuiltin } from 'node:module'
import { dirname, join } from 'node:path'
import ts from 'typescript'
import { isSupported } from '../../../../protocols/model/validation/xstateVersions.js'
import { getOrMake } from '../../../common/util/collections.js'
import { driversSpecifier, isOwnModule } from '../../../common/util/ownModules.js'
import { fileKey, withSlashes } from '../fileKey.js'
import { findImport, resolvingOptions } from '../project/findImport.js'
import { systemFor, tsconfigOf } from '../project/tsconfigs.js'
import { isXState, xstateAt } from '../project/xstateCopy.js'
import { driversTypes, libraryFolder, type TypesLayout } from './typesLayout.js'

interface Project {
  readonly options: ts.CompilerOptions
  readonly cache: ts.ModuleResolutionCache
}

/** The bundled declarations never change, so all notebooks share what their imports mean. */
const bundledProject = freshProject(resolvingOptions())

export class ModuleResolver {
  readonly #notebook: string
  readonly #layout: TypesLayout
  readonly #bundledFolders: readonly string[]
  readonly #libraryKey: string
  /** Options and earlier results, by the path of the importing file. Files of one project share them. */
  readonly #projects = new Map<string, Project>()
  readonly #byConfig = new Map<string | undefined, Project>()
  /** True if the notebook's project has a supported XState; `undefined` until that is asked. */
  #hasXState: boolean | undefined

  constructor(notebook: string, layout: TypesLayout) {
    this.#notebook = notebook
    this.#layout = layout
    const folders = [libraryFolder(layout), join(layout.packages, 'node_modules'), layout.lib]
    this.#bundledFolders = folders.map((folder) => `${withSlashes(folder)}/`)
    this.#libraryKey = `${fileKey(libraryFolder(layout))}/`
  }

  resolve(specifier: string, from: string, mode: ts.ResolutionMode): ts.ResolvedModuleFull | undefined {
    if (isOwnModule(specifier)) {
      const api = specifier === driversSpecifier ? driversTypes(this.#layout) : this.#layout.api
      return ts.sys.fileExists(api) ? { resolvedFileName: withSlashes(api), extension: ts.Extension.Dts } : undefined
    }
    // Our own library does not count as a third-party package, although npm also installs it in `node_modules`.
    const isOfPackage = () => from.includes('/node_modules/') && !this.isInside(fileKey(from))
    // Node's declarations import its modules hundreds of times. They are ambient, so searching the disk is in vain.
    if (isBuiltin(specifier) && isOfPackage()) return undefined
    if (!isXState(specifier) || isOfPackage()) return this.#find(specifier, from, mode)
    // The library's declarations import xstate, too. They must get the same xstate as the cells, because otherwise a
    // machine of a cell would have another type than a machine of the library.
    this.#hasXState ??= isSupported(xstateAt(dirname(this.#notebook))?.version ?? '0.0.0')
    const own = this.#hasXState ? this.#find(specifier, this.#notebook, mode) : undefined
    return own ?? this.#find(specifier, `${withSlashes(this.#layout.packages)}/node_modules/x.ts`, mode)
  }

  /** Main files of the libraries that every notebook has, by their import names. */
  libraries(): Map<string, string> {
    const found = new Map<string, string>()
    for (const specifier of ['protocol-notebook', 'xstate']) {
      const file = this.resolve(specifier, this.#notebook, ts.ModuleKind.ESNext)
      if (file) found.set(specifier, file.resolvedFileName)
    }
    return found
  }

  /** True if a file belongs to the library's declarations. @param key result of {@link fileKey} */
  isInside(key: string): boolean {
    return key.startsWith(this.#libraryKey)
  }

  /** True for the declarations that come with the extension. @param path as TypeScript writes it */
  isBundled(path: string): boolean {
    return this.#bundledFolders.some((folder) => path.startsWith(folder))
  }

  /** Forgets all results, so that the next import is looked up on disk. */
  forget(): void {
    this.#projects.clear()
    this.#byConfig.clear()
    this.#hasXState = undefined
  }

  #find(specifier: string, from: string, mode: ts.ResolutionMode): ts.ResolvedModuleFull | undefined {
    const { options, cache } = this.#projectOf(from)
    const system = /^\.\.?\//.test(specifier) ? ts.sys : systemFor(dirname(from))
    const resolved = (name: string) =>
      ts.resolveModuleName(name, from, options, system, cache, undefined, mode).resolvedModule
    const typed = resolved(specifier)
    // The library's declarations mention packages that are only bundled, and searching on for them is slow.
    if (typed || isXState(specifier) || this.isInside(fileKey(from))) return typed
    // The kernel also tries the extensions that bundlers try.
    const found = findImport(specifier, from)
    return found.kind === 'file' && found.source === found.path ? resolved(found.path) : undefined
  }

  #projectOf(file: string): Project {
    if (this.isBundled(file)) return bundledProject
    return getOrMake(this.#projects, file, () => {
      const config = tsconfigOf(file)
      return getOrMake(this.#byConfig, config?.path, () => freshProject(resolvingOptions(config?.options)))
    })
  }
}

function freshProject(options: ts.CompilerOptions): Project {
  const canonical = (path: string) => (ts.sys.useCaseSensitiveFileNames ? path : path.toLowerCase())
  return { options, cache: ts.createModuleResolutionCache(ts.sys.getCurrentDirectory(), canonical, options) }
}
