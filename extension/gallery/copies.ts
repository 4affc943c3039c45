/** The learner's copies of the gallery's notebooks. Each is created once and reopened afterwards. */
import { Disposable, type ExtensionContext, type NotebookDocument, Uri, workspace } from 'vscode'
import { galleryFolder } from '../../server/common/editor/galleryFolder.js'
import { suffix } from '../examples/fileNames.js'
import { defaultFolder, exists, onDisk, read, showNotebook, unusedIn } from '../examples/files.js'
import type { Example, InstalledGallery } from './installed.js'

/** Storage key for the map from the id of each example to the URI of its copy. */
const key = 'gallery.copies'
type Places = { readonly [id: string]: string }

export class Copies implements Disposable {
  readonly #listening: Disposable

  constructor(
    readonly context: ExtensionContext,
    readonly gallery: InstalledGallery,
  ) {
    this.#listening = Disposable.from(
      workspace.onDidSaveNotebookDocument((notebook) => this.adopt(notebook)),
      workspace.onDidRenameFiles(async ({ files }) => {
        for (const { oldUri, newUri } of files) await this.#follow(oldUri.toString(), newUri.toString())
      }),
    )
  }

  /**
   * Opens the learner's copy of a notebook, and makes one if there is none.
   *
   * @param target folder in which to make another copy, in a new folder
   */
  async open(example: Example, target?: Uri): Promise<void> {
    const copy = target
      ? await write(example, await unusedIn(target, example.file.slice(0, -suffix.length)))
      : ((await this.#remembered(example.id)) ?? (await this.#inUsualPlace(example)))
    await this.#remember(example.id, copy.toString())
    await showNotebook(copy)
  }

  /** Records a gallery notebook that the learner has worked in as the copy to reopen next time. */
  async adopt(notebook: NotebookDocument): Promise<void> {
    const original = await this.gallery.originalOf(notebook)
    const isInstalled = notebook.uri.toString().startsWith(`${this.gallery.folder}/`)
    if (!original || notebook.uri.scheme !== 'file' || isInstalled) return
    await this.#remember(original.edition.file, notebook.uri.toString())
  }

  dispose(): void {
    this.#listening.dispose()
  }

  get #places(): Places {
    return this.context.globalState.get(key, {})
  }

  async #remember(id: string, uri: string): Promise<void> {
    await this.context.globalState.update(key, { ...this.#places, [id]: uri })
  }

  async #remembered(id: string): Promise<Uri | undefined> {
    const uri = id in this.#places ? Uri.parse(this.#places[id]) : undefined
    return uri && (await exists(uri)) ? uri : undefined
  }

  /** Updates the stored URIs of copies after a file or folder is renamed. */
  async #follow(from: string, to: string): Promise<void> {
    for (const [id, uri] of Object.entries(this.#places)) {
      if (`${uri}/`.startsWith(`${from}/`)) await this.#remember(id, to + uri.slice(from.length))
    }
  }

  #inUsualPlace(example: Example): Promise<Uri> {
    const storage = this.context.globalStorageUri
    const writeIn = (parent: Uri) => write(example, Uri.joinPath(parent, galleryFolder, ...example.place))
    // Fall back to the extension's storage, because the workspace may be read-only.
    return writeIn(defaultFolder(storage)).catch(() => writeIn(onDisk(storage)))
  }
}

/** Copies a notebook and the files that it needs, except for those that are there already. */
async function write({ source, file, files, adapt }: Example, folder: Uri): Promise<Uri> {
  for (const path of [...files, file]) {
    const [original, copy] = [Uri.joinPath(source, path), Uri.joinPath(folder, path)]
    if (await exists(copy)) continue
    const bytes = path === file ? Buffer.from(adapt(await read(original))) : await workspace.fs.readFile(original)
    await workspace.fs.writeFile(copy, bytes)
  }
  return Uri.joinPath(folder, file)
}
