/** Keeps a program of TypeScript 7 up to date with the sources of a notebook. */
import { isDeepStrictEqual } from 'node:util'
import { createFileSystemLayer } from 'typescript-native/fs'
import type {
  API,
  CreateSnapshotParams,
  ModuleResolver,
  Project,
  RawCompilerOptions,
  Snapshot,
} from 'typescript-native/sync'
import type { Sources } from './sources.js'

export class NativeProject {
  #sources: Sources
  #snapshot: Snapshot
  readonly #resolver: ModuleResolver

  /** @param libraries paths by import names, which mean the same in all files */
  constructor(api: API, compilerOptions: RawCompilerOptions, libraries: Record<string, string>, sources: Sources) {
    const everywhere = Object.entries(libraries).map(([moduleName, resolvedFileName]) => ({
      moduleName,
      result: { resolvedFileName },
    }))
    const entries = [...sources.imports, ...everywhere]
    const rootFiles = [...Object.values(libraries), ...sources.trees.keys()]
    this.#sources = sources
    this.#resolver = api.createModuleResolver(compilerOptions, { moduleResolutions: { fallback: 'resolve', entries } })
    this.#snapshot = api.createSnapshot({
      fileSystem: createFileSystemLayer([...sources.trees].map(([path, { text }]) => [path, text])),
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
    const shapeOf = ({ trees, imports }: Sources) => [[...trees.keys()], imports]
    if (sources === this.#sources) return true
    if (!isDeepStrictEqual(shapeOf(sources), shapeOf(this.#sources))) return false
    const changed = [...sources.trees].filter(([path, { text }]) => text !== this.#sources.trees.get(path)!.text)
    if (changed.length > 0)
      this.#update({ fileSystem: createFileSystemLayer(changed.map(([path, { text }]) => [path, text])) })
    this.#sources = sources
    return true
  }

  dispose(): void {
    this.#snapshot.dispose()
    this.#resolver.dispose()
  }

  #update(changes: CreateSnapshotParams): void {
    const before = this.#snapshot
    this.#snapshot = before.update({ ...changes, ensurePrograms: true })
    before.dispose()
  }
}
