/** Knows which files that a notebook imports have unsaved edits. A kernel reads the disk, so it would not see them. */
import { type Connection, Emitter } from 'vscode-languageserver/node'
import { unsavedImports } from '../../common/editor/importedFiles.js'
import { fileKey, realFileKey } from '../../runtime/language/fileKey.js'
import { importsFrom } from '../../runtime/language/project/importGraph.js'
import type { OpenNotebooks } from './notebooks.js'
import { answer } from './requests.js'

export class UnsavedImports {
  readonly #notebooks: OpenNotebooks
  readonly #changed = new Emitter<string>()
  #paths: readonly string[] = []
  /** Fires with the URI of a notebook when it gets its first unsaved import, or loses its last. */
  readonly onChange = this.#changed.event

  constructor(connection: Connection, notebooks: OpenNotebooks) {
    this.#notebooks = notebooks
    answer(connection, unsavedImports, ({ paths }) => {
      const affected = notebooks.all.filter((notebook) => this.of(notebook).length > 0)
      this.#paths = paths
      const found = notebooks.all.map((notebook) => [notebook, this.of(notebook)] as const)
      for (const [notebook, { length }] of found)
        if (affected.includes(notebook) !== length > 0) this.#changed.fire(notebook)
      return Object.fromEntries(found)
    })
  }

  /** The paths, as the editor spells them. */
  of(notebook: string): string[] {
    const own = this.#notebooks.pathOf(notebook)
    const others = this.#paths.filter((path) => fileKey(path) !== fileKey(own))
    if (others.length === 0) return []
    const texts = this.#notebooks.cellsOf(notebook).map(({ text }) => text)
    const imports = importsFrom(own, undefined, texts.join('\n'))
    const imported = new Set(imports.flatMap(([, found]) => (found.kind === 'file' ? realFileKey(found.path) : [])))
    return others.filter((path) => imported.has(realFileKey(path)))
  }
}
