/** The files of a notebook that TypeScript cannot take from the disk, or that may change, and what their imports mean. */
import { posix } from 'node:path'
import type ts from 'typescript'
import type { ModuleResolutionEntry } from 'typescript-native/sync'
import { fileKey } from '../fileKey.js'
import { specifiersIn } from '../imports.js'
import { referencedTypes } from './environment.js'

export interface Sources {
  readonly roots: readonly string[]
  /** The files that are left to TypeScript. */
  readonly installed: readonly string[]
  readonly trees: ReadonlyMap<string, ts.SourceFile>
  readonly imports: readonly ModuleResolutionEntry[]
}

interface Project {
  /** `undefined` for a file that is left to TypeScript. */
  treeOf(path: string): ts.SourceFile | undefined
  resolve(literal: ts.StringLiteralLike, from: string): string | undefined
  isCopy(path: string): boolean
}

export function sourcesFrom(roots: readonly string[], project: Project): Sources {
  const paths = new Set(roots)
  const trees = new Map<string, ts.SourceFile>()
  const imports = new Map<string, ModuleResolutionEntry>()
  for (const path of paths) {
    const tree = project.treeOf(path)
    if (!tree) continue
    trees.set(path, tree)
    const containingDirectory = posix.dirname(path)
    for (const { fileName } of tree.referencedFiles) paths.add(posix.join(containingDirectory, fileName))
    for (const { fileName } of tree.typeReferenceDirectives)
      if (fileName !== 'node') paths.add(referencedTypes(fileName, path)?.resolvedFileName ?? path)
    for (const literal of specifiersIn(tree)) {
      const resolvedFileName = project.resolve(literal, path)
      if (resolvedFileName) paths.add(resolvedFileName)
      // An import has one meaning in a folder. The copy of a file exports all that the file does.
      const key = `${containingDirectory}\0${literal.text}`
      if (!imports.has(key) || (resolvedFileName && project.isCopy(resolvedFileName)))
        imports.set(key, { moduleName: literal.text, containingDirectory, result: { resolvedFileName } })
    }
  }
  return { roots, trees, installed: [...paths].filter((path) => !trees.has(path)), imports: [...imports.values()] }
}

/** Texts of the files that are open in editors, saved or not. */
export class EditedFiles {
  readonly #files = new Map<string, { readonly text: string; readonly version: string }>()
  #count = 0

  /** @param text text of the file in an editor; `undefined` if no editor has the file open */
  set(path: string, text: string | undefined): void {
    if (text === undefined) this.#files.delete(fileKey(path))
    else this.#files.set(fileKey(path), { text, version: `edited ${++this.#count}` })
  }

  // Called for every path that TypeScript probes, so it skips `fileKey` in the usual case that no file is open.
  get(path: string): { readonly text: string; readonly version: string } | undefined {
    return this.#files.size === 0 ? undefined : this.#files.get(fileKey(path))
  }
}
