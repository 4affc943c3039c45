/** Keeps a program of TypeScript 7 up to date with the sources of a notebook. */
import { isDeepStrictEqual } from 'node:util'
import { createFileSystemLayer } from 'typescript-native/fs'
import type { API, ModuleResolver, Project, RawCompilerOptions, Snapshot } from 'typescript-native/sync'
import type { Sources } from './sources.js'

export class NativeProject {
  #sources: Sources
  #isExpired = false
  #snapshot: Snapshot
  readonly #resolver: ModuleResolver

  /** @param libraries paths by import names, which mean the same in all files */
  constructor(api: API, compilerOptions: RawCompilerOptions, libraries: ReadonlyMap<string, string>, sources: Sources) {
    const everywhere = [...libraries].map(([moduleName, resolvedFileName]) => ({
      moduleName,
      result: { resolvedFileName },
    }))
    const entries = [...sources.imports, ...everywhere]
    const rootFiles = [...new Set([...sources.roots, ...sources.trees.keys()])]
    this.#sources = sources
    this.#resolver = api.createModuleResolver(compilerOptions, { moduleResolutions: { fallback: 'resolve', entries } })
    this.#snapshot = api.createSnapshot({
      fileSystem: layerOf([...sources.trees]),
      createPrograms: [{ rootFiles, compilerOptions, options: { moduleResolver: this.#resolver } }],
      // It would index all packages, and still miss our libraries. See `answers/autoImports.ts`.
      userPreferences: { includeCompletionsForModuleExports: false, includeCompletionsForImportStatements: false },
    })
  }

  get project(): Project {
    return this.#snapshot.getProjects()[0]
  }

  /** Passes on the changed texts. @returns false if files or imports have changed, which needs a new program */
  follow(sources: Sources): boolean {
    const shapeOf = ({ roots, trees, imports }: Sources) => [roots, [...trees.keys()], imports]
    if (sources === this.#sources) return true
    if (this.#isExpired || !isDeepStrictEqual(shapeOf(sources), shapeOf(this.#sources))) return false
    const changed = [...sources.trees].filter(([path, { text }]) => text !== this.#sources.trees.get(path)!.text)
    if (changed.length > 0) {
      const before = this.#snapshot
      this.#snapshot = before.update({ fileSystem: layerOf(changed), ensurePrograms: true })
      before.dispose()
    }
    this.#sources = sources
    return true
  }

  expire(): void {
    this.#isExpired = true
  }

  dispose(): void {
    this.#snapshot.dispose()
    this.#resolver.dispose()
  }
}

/** TypeScript 7 takes UTF-8, which cannot hold half an emoji. Its replacement keeps all offsets. */
const layerOf = (
  files: readonly (readonly [string, { readonly text: string }])[],
): ReturnType<typeof createFileSystemLayer> =>
  createFileSystemLayer(files.map(([path, { text }]) => [path, text.replace(/\p{Surrogate}/gu, '\ufffd')]))
