/** Texts of the files that are open in editors, saved or not. */
import { fileKey } from '../fileKey.js'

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
