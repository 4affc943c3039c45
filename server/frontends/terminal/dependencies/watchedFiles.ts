/**
 * Finds the notebooks affected by file changes. It polls change stamps, because file system events miss retargeted
 * links, recreated folders, and all changes on many mounted disks.
 */

import { type Dirent, readdirSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { memoize } from 'es-toolkit'
import { unlessThrown } from '../../../common/util/errors.js'
import { stampOf } from '../../../runtime/language/project/fileStamp.js'
import { isWithin } from '../../../runtime/language/project/projectFolder.js'
import { type Dependencies, dependenciesOf } from './dependencies.js'

interface Watched extends Pick<Dependencies, 'mayWrite' | 'written'> {
  /** Change stamps of the notebook's code, and of the files that determine how its imports resolve. */
  readonly code: ReadonlyMap<string, string>
  /** Data files and folders that the notebook reads, or may read. */
  readonly places: ReadonlySet<string>
  /** Change stamps of the files in `places`. */
  data: ReadonlyMap<string, string>
}

export class WatchedFiles {
  readonly #notebooks = new Map<string, Watched>()
  /** Files that changed during a run since the watcher was last idle. The run itself may have written them. */
  #suspects = new Set<string>()
  /**
   * Files that changed during two back-to-back runs, and so count as outputs. Rerunning for them would loop forever.
   */
  readonly #outputs = new Set<string>()

  /**
   * @param reports files and folders that the CLI writes
   * @param onOutput called with a file that from then on counts as written by the runs
   */
  constructor(
    readonly reports: readonly string[],
    readonly onOutput: (path: string) => void,
  ) {}

  /** Records the current state of the notebooks' files as the baseline for changes. Call it before they run. */
  renew(notebooks: readonly string[]): void {
    const look = looking()
    for (const notebook of notebooks) {
      const dependencies = dependenciesOf(notebook)
      const { files, logs, written, mayWrite, unknowns } = dependencies
      const folder = dirname(resolve(notebook))
      const project = isWithin(folder, process.cwd()) ? process.cwd() : folder
      const guessed = unknowns.has('files') || unknowns.has('programs') ? [project, ...dependencies.mentioned()] : []
      const generated = [...written].filter((path) => files.has(path))
      const places = new Set([...logs, ...generated, ...guessed])
      const code = new Map([...files].filter(([path]) => !logs.has(path) && !written.has(path)))
      this.#notebooks.set(notebook, { code, places, data: look(places), mayWrite, written })
    }
  }

  /** Returns the notebooks that are new or whose code has changed. Stops watching any that are not in `notebooks`. */
  withNewCode(notebooks: readonly string[]): string[] {
    const present = new Set(notebooks)
    for (const known of this.#notebooks.keys()) if (!present.has(known)) this.#notebooks.delete(known)
    const now = memoize(stampOf)
    return notebooks.filter((notebook) => {
      const code = this.#notebooks.get(notebook)?.code
      return !code || [...code].some(([path, stamp]) => now(path) !== stamp)
    })
  }

  /**
   * Notebooks whose data has changed since the last call.
   * @param ran notebooks that have run in that time. What they wrote themselves does not count for them.
   */
  withNewData(ran: readonly string[]): string[] {
    const look = looking()
    const running = ran.flatMap((notebook) => this.#notebooks.get(notebook) ?? [])
    const mayBeWritten = running.some(({ mayWrite }) => mayWrite)
    const suspects = new Set<string>()
    const concerned = [...this.#notebooks].filter(([, watched]) => {
      const { data: before, places } = watched
      const after = look(places)
      watched.data = after
      const counts = (path: string): boolean => {
        if (before.get(path) === after.get(path) || this.reports.some((each) => isWithin(path, each))) return false
        const isNamed = places.has(path)
        if (running.length === 0 || (isNamed && !mayBeWritten)) return true
        if (!isNamed && mayBeWritten && !before.has(path)) return false
        const isOutput = this.#outputs.has(path) || running.some(({ written }) => written.has(path))
        // Ignore a run's output, unless a notebook that did not run names that file, and so may read it.
        if (isOutput && (!isNamed || running.includes(watched))) return false
        suspects.add(path)
        return !this.#suspects.has(path)
      }
      return [...new Set([...before.keys(), ...after.keys()])].filter(counts).length > 0
    })
    for (const path of suspects) {
      if (!this.#suspects.has(path) || this.#outputs.has(path)) continue
      this.#outputs.add(path)
      this.onOutput(path)
    }
    this.#suspects = new Set(concerned.length > 0 ? [...this.#suspects, ...suspects] : [])
    return concerned.map(([notebook]) => notebook)
  }

  /** Ignores the changes so far to files that the runs write, such as a redirected standard output. */
  skipOutputs(): void {
    for (const watched of this.#notebooks.values()) {
      const known = [...this.#outputs].filter((path) => watched.data.has(path))
      watched.data = new Map([...watched.data, ...known.map((path) => [path, stampOf(path)] as const)])
    }
  }
}

/** Returns a function that collects the change stamps under some files and folders, scanning each only once. */
function looking(): (places: ReadonlySet<string>) => ReadonlyMap<string, string> {
  const at = memoize(stampsAt)
  return (places) => new Map([...places].flatMap((place) => [...at(place)]))
}

/** Maximum number of entries listed under one folder, breadth first. */
const maxEntries = 10_000

/** Names to skip: packages, notebooks, hidden files except `.env`, and editor backups. */
const uninteresting = /^node_modules$|\.protocol\.md$|^\.(?!env\b)|~$|\.sw[a-p]$/

/**
 * Lists the files that a notebook probably reads, for when its code does not show their exact names.
 * Stamps of a file, or of the files in a folder and the folders in it, by their paths.
 */
function stampsAt(start: string): ReadonlyMap<string, string> {
  const stamps = new Map<string, string>()
  const due = [start]
  for (const path of due) {
    const stamp = stampOf(path)
    if (stamp) stamps.set(path, stamp)
    else if (due.length < maxEntries)
      for (const { name } of entriesOf(path)) if (!uninteresting.test(name)) due.push(join(path, name))
  }
  return stamps
}

const entriesOf = (folder: string): readonly Dirent[] =>
  unlessThrown(() => readdirSync(folder, { withFileTypes: true }).slice(0, maxEntries)) ?? []
