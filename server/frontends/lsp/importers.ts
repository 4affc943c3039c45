/**
 * Finds a notebook on disk that imports a file, so that a file which is opened by itself gets help, too. The notebooks
 * are only read.
 */
import { basename, dirname, relative, sep } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { Emitter, type Event } from 'vscode-languageserver/node'
import { fileAddress, filePath } from '../../common/editor/fileAddress.js'
import { unlessThrown } from '../../common/util/errors.js'
import { fileKey } from '../../runtime/language/fileKey.js'
import { notebooksNear } from '../../runtime/language/importers.js'
import { importsFrom } from '../../runtime/language/project/importGraph.js'
import { isInstalled } from '../../runtime/language/project/tsconfigs.js'

/** A cheap test that lets the search skip most files of a project. */
const mayBeOfProtocol = (text: string): boolean => /xstate|protocol-notebook|createMachine/.test(text)

interface Search {
  /** URI of the importing notebook. The result of the previous search stays until this one ends. */
  notebook: string | undefined
}

export class Importers {
  /** Searches by the path of an open file. */
  readonly #searches = new Map<string, Search>()
  readonly #changed = new Emitter<void>()
  #inWorkspace: readonly string[] = []

  /** Fires when {@link all} may have changed. */
  readonly onChange: Event<void> = this.#changed.event

  /** URIs of the notebooks that import an open file: the nearest for each file. */
  get all(): string[] {
    return [...new Set([...this.#searches.values()].flatMap(({ notebook }) => notebook ?? []))]
  }

  /** URIs of the saved notebooks near a file, and of those in the workspace. */
  around(path: string): string[] {
    return [...new Set([...notebooksNear(path), ...this.#inWorkspace])].map(fileAddress)
  }

  /** @param text text of the file in an editor; `undefined` if it has been closed */
  fileEdited(path: string, text: string | undefined): void {
    if (text === undefined) {
      if (this.#searches.delete(path)) this.#changed.fire()
    } else if (!this.#searches.has(path) && !isInstalled(path) && mayBeOfProtocol(text)) void this.#search(path)
  }

  /** To be called with the URIs of the workspace's notebooks, whenever one of them changes on disk. */
  notebooksChanged(notebooks: readonly string[]): void {
    this.#inWorkspace = notebooks.flatMap((uri) => filePath(uri) ?? [])
    for (const path of this.#searches.keys()) void this.#search(path)
  }

  async #search(path: string): Promise<void> {
    const search: Search = { notebook: this.#searches.get(path)?.notebook }
    this.#searches.set(path, search)
    let found: string | undefined
    // The file may be outside of the workspace, as the gallery's copies are in a window without a folder.
    for (const notebook of nearestFirst(path, [...notebooksNear(path), ...this.#inWorkspace])) {
      // Requests are answered between two notebooks.
      await setImmediate()
      if (this.#searches.get(path) !== search) return
      if (!unlessThrown(() => imports(notebook, path))) continue
      found = fileAddress(notebook)
      break
    }
    if (found === search.notebook) return
    search.notebook = found
    this.#changed.fire()
  }
}

/** Sorts by the distance between the folders. Within a folder, a notebook with the file's name comes first. */
function nearestFirst(path: string, notebooks: readonly string[]): string[] {
  const stemOf = (file: string) => basename(file).split('.')[0]
  const distance = (notebook: string) =>
    relative(dirname(path), notebook).split(sep).length - (stemOf(notebook) === stemOf(path) ? 0.5 : 0)
  return [...new Set(notebooks)].sort((a, b) => distance(a) - distance(b) || a.length - b.length)
}

export const imports = (notebook: string, path: string): boolean =>
  importsFrom(notebook).some(([, found]) => found.kind === 'file' && fileKey(found.path) === fileKey(path))
