/** Notices changes of notebooks, and of the files that they import. */
import { type FSWatcher, watch } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { importGraphOf } from '../../language/project/importGraph.js'
import { isInstalled } from '../../language/project/tsconfigs.js'

/** Editors write a file in several steps, which together take less than this time, in milliseconds. */
const settling = 100

export class WatchedFiles {
  #watchers: FSWatcher[] = []
  /** Notebooks by the absolute path of a file that they depend on. */
  #notebooks = new Map<string, Set<string>>()
  readonly #changed = new Set<string>()
  #noticed: (() => void) | undefined

  /** @param onChange called at each change */
  constructor(readonly onChange: () => void) {}

  /** Watches these notebooks instead of those before. Changes that were noticed before stay known. */
  watch(notebooks: readonly string[]): void {
    this.close()
    this.#notebooks = new Map()
    for (const notebook of notebooks) {
      for (const file of filesOf(notebook)) {
        const dependent = this.#notebooks.get(file) ?? new Set()
        this.#notebooks.set(file, dependent.add(notebook))
      }
    }
    // Many editors replace a file instead of writing into it. Only its folder notices that.
    for (const folder of new Set([...this.#notebooks.keys()].map((file) => dirname(file)))) {
      try {
        this.#watchers.push(watch(folder, (_, name) => name && this.#notice(join(folder, name))))
      } catch (error) {
        // Imports are also looked for in folders that do not exist, and in those above the project.
        if (!['ENOENT', 'ENOTDIR', 'EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
      }
    }
  }

  /** Notebooks that changes concern. Waits for a change if there was none. An abort ends the waiting. */
  async changes(signal: AbortSignal): Promise<readonly string[]> {
    while (this.#changed.size === 0 && !signal.aborted) {
      await new Promise<void>((resolve) => {
        this.#noticed = resolve
        signal.addEventListener('abort', () => resolve(), { once: true })
      })
    }
    if (!signal.aborted) await new Promise((resolve) => setTimeout(resolve, settling))
    const changed = [...this.#changed]
    this.#changed.clear()
    return changed
  }

  close(): void {
    for (const watcher of this.#watchers) watcher.close()
    this.#watchers = []
  }

  #notice(file: string): void {
    const concerned = this.#notebooks.get(file) ?? (file.endsWith('.protocol.md') ? [file] : [])
    for (const notebook of concerned) this.#changed.add(notebook)
    if (this.#changed.size === 0) return
    this.onChange()
    this.#noticed?.()
  }
}

/** Absolute paths of a notebook, of the files that it imports, and of those that would change what an import means. */
function filesOf(notebook: string): string[] {
  const { files, consulted } = importGraphOf(resolve(notebook))
  return [...files.keys(), ...[...consulted].filter((path) => !isInstalled(path))]
}
