/** Detects changes in the files that a run imported. It compares contents, because a checkout changes timestamps. */
import { createHash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { memoize } from 'es-toolkit'
import type { ReadFile } from '../../server/common/editor/messages.js'

export interface HashedFile {
  /** Path relative to the notebook's folder, so that it resolves as the imports do if the notebook moves. */
  readonly path: string
  /** Hash of the file's content. Empty if the file changed during the run. */
  readonly hash: string
}

interface Content {
  readonly modified: number
  readonly hash: string
}

const missing: Content = { modified: 0, hash: 'missing' }

export class ImportedFiles {
  readonly #contents = new Map<string, Content>()

  /** @param unsaved returns the paths of the files with unsaved edits, which count as changed */
  constructor(
    readonly folder: string,
    readonly unsaved: () => readonly string[],
  ) {}

  hashed(files: readonly ReadFile[]): HashedFile[] {
    return files.map(({ path, modified }) => {
      const now = this.#contentOf(path)
      return { path: relative(this.folder, path), hash: now.modified === modified ? now.hash : '' }
    })
  }

  includes(files: readonly HashedFile[], path: string): boolean {
    const wanted = relative(this.folder, path)
    return files.some((file) => file.path === wanted)
  }

  /** Returns a test of whether a file has changed. It caches hashes, because most cells import the same files. */
  changeTest(): (file: HashedFile) => boolean {
    const hashOf = memoize((path: string) => this.#contentOf(resolve(this.folder, path)).hash)
    const unsaved = this.unsaved().map((path) => relative(this.folder, path))
    return ({ path, hash }) => unsaved.includes(path) || hashOf(path) !== hash
  }

  #contentOf(path: string): Content {
    try {
      const modified = statSync(path).mtimeMs
      const known = this.#contents.get(path)
      if (known?.modified === modified) return known
      const content = { modified, hash: createHash('sha1').update(readFileSync(path)).digest('base64') }
      this.#contents.set(path, content)
      return content
    } catch {
      return missing
    }
  }
}
