/** Files that modules are loaded from: those of this machine, or those that another machine has sent. */
import { readFileSync } from 'node:fs'
import { readText } from '../../../notebooks/format/index.js'
import type { CompiledModule } from '../kernel/kernelMessages.js'
import { meantFile, meantPaths } from '../meantFiles.js'
import { modifiedTime } from '../modifiedTime.js'

export interface Disk {
  /** File that the path of an import means; `undefined` if there is none. */
  find(path: string): string | undefined
  modified(path: string): number
  json(path: string): unknown
  /** Folder in which the packages are looked up that a file in `folder` imports. */
  packagesFor(folder: string): string
}

export const localDisk: Disk = {
  find: meantFile,
  modified: modifiedTime,
  json: (path) => JSON.parse(readText(readFileSync(path), path).replace(/^\uFEFF/, '')),
  packagesFor: (folder) => folder,
}

/** A file for a thread on another machine. */
export interface SentFile {
  readonly path: string
  /** The path; for a notebook followed by `#` and the part that is imported. */
  readonly source: string
  readonly content: { readonly compiled: CompiledModule } | { readonly json: unknown }
}

/** @param packages folder of this machine with the packages that the files import */
export function sentDisk(files: readonly SentFile[], packages: string): Disk {
  const paths = new Map(files.map((file) => [file.path, file.content]))
  return {
    find: (path) => meantPaths(path).find((each) => paths.has(each)),
    modified: () => 0,
    json(path) {
      const content = paths.get(path)
      return content && 'json' in content ? content.json : undefined
    },
    packagesFor: () => packages,
  }
}

/** The compiler of a machine that has no sources: returns what was compiled where they are. */
export function sentCompiler(files: readonly SentFile[]): (source: string) => Promise<CompiledModule> {
  const known = new Map(files.map(({ source, content }) => [source, content]))
  return async (source) => {
    const content = known.get(source)
    if (content && 'compiled' in content) return content.compiled
    throw new Error(`${source} was not sent with the cells.`)
  }
}
