/** Texts of the files that cells import: from editors, saved or not, or else from the disk. */
import { statSync } from 'node:fs'
import ts from 'typescript'
import { Emitter, type Event } from 'vscode-languageserver/node'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { fileAddress, filePath } from '../../common/editor/fileAddress.js'
import { fileKey } from '../../runtime/language/fileKey.js'

interface Known {
  /** Change stamp: differs whenever the file's text does. */
  readonly stamp: string
  readonly document: TextDocument
}

export class FileTexts {
  readonly #edited = new Map<string, Known>()
  readonly #read = new Map<string, Known>()
  readonly #changed = new Emitter<'disk' | 'editor'>()
  #edits = 0

  /** Fires when any file may have changed, and reports whether on disk or in an editor. */
  readonly onChange: Event<'disk' | 'editor'> = this.#changed.event

  /** @param document document of the file in an editor; `undefined` if no editor has the file open */
  set(uri: string, document: TextDocument | undefined): void {
    if (document) this.#edited.set(fileKey(uri), { stamp: `edited ${++this.#edits}`, document })
    else this.#edited.delete(fileKey(uri))
    this.#changed.fire('editor')
  }

  /** To be called when files on disk have been created, deleted or changed. */
  changedOnDisk(): void {
    this.#changed.fire('disk')
  }

  /** Document of a file, with the URI that the editor uses; `undefined` if there is no such file. */
  documentOf(uri: string): TextDocument | undefined {
    return this.#find(uri)?.document
  }

  /** True if the file is open in an editor. Its document then has the editor's version. */
  isEdited(uri: string): boolean {
    return this.#edited.has(fileKey(uri))
  }

  /** Change stamp of a file: a string that differs after every change. */
  stampOf(uri: string): string {
    return this.#find(uri)?.stamp ?? ''
  }

  #find(uri: string): Known | undefined {
    const key = fileKey(uri)
    return this.#edited.get(key) ?? this.#onDisk(key, uri)
  }

  #onDisk(key: string, uri: string): Known | undefined {
    const path = filePath(uri)
    if (path === undefined) return undefined
    try {
      const found = statSync(path, { throwIfNoEntry: false })
      if (!found?.isFile()) return undefined
      const stamp = `${found.mtimeMs} ${found.size}`
      const before = this.#read.get(key)
      if (before?.stamp === stamp) return before
      // TypeScript reads the text as editors show it: without a byte order mark.
      const text = ts.sys.readFile(path)
      if (text === undefined) return undefined
      const known = { stamp, document: TextDocument.create(fileAddress(path), 'typescript', 0, text) }
      this.#read.set(key, known)
      return known
    } catch {
      // A file that cannot be read counts as missing.
      return undefined
    }
  }
}
