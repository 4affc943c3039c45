/**
 * Checks protocols while the user types. A short check follows after a pause, and a longer one when the editor is idle.
 * All other work comes first.
 */
import { LookAhead } from '../execution/lookAhead.js'
import type { TypedReports } from './lastReports.js'
import type { Machines } from './machines.js'
import type { OpenNotebooks } from './notebooks.js'
import type { DiagnosticPublisher } from './publisher.js'
import type { RunOptions } from './run.js'
import type { Settings } from './settings.js'
import type { UnsavedImports } from './unsavedImports.js'
import { violationsIn } from './violations.js'

/** Pause in typing before a check starts. Longer than the pause for type checking, which has priority. */
const debounceMs = 500
/** Idle time after which undecided checks are repeated, with their time limit multiplied by `deeper`. */
const idleMs = 3000
const deeper = 10
/** Time until an unused kernel is ended, in milliseconds. */
const kernelKeepAliveMs = 60_000
const defaultBudgetMs = 300
/** Memory limit of a background kernel, in bytes. */
const maxMemoryBytes = 512 * 2 ** 20

/** @returns a function that stops all background checks */
export function register(
  machines: Machines,
  settings: Settings,
  publisher: DiagnosticPublisher,
  reports: TypedReports,
  unsaved: UnsavedImports,
  options: RunOptions,
): () => void {
  const { notebooks } = machines
  const watches = new Map<string, Watch | undefined>()
  notebooks.onChange((notebook) => {
    // Opening a notebook starts no check.
    if (!watches.has(notebook)) watches.set(notebook, undefined)
    else {
      const watch =
        watches.get(notebook) ?? new Watch(notebook, machines, settings, publisher, reports, unsaved, options)
      watches.set(notebook, watch)
      watch.edited()
    }
  })
  const end = (notebook: string) => {
    watches.get(notebook)?.end()
    watches.delete(notebook)
  }
  notebooks.onClose(end)
  unsaved.onChange((notebook) => watches.get(notebook)?.edited())
  machines.files.onChange((where) => {
    if (where === 'editor') return
    for (const watch of watches.values()) watch?.filesChanged()
  })
  return () => {
    for (const notebook of [...watches.keys()]) end(notebook)
  }
}

class Watch {
  readonly #notebook: string
  readonly #machines: Machines
  readonly #notebooks: OpenNotebooks
  readonly #settings: Settings
  readonly #publisher: DiagnosticPublisher
  readonly #reports: TypedReports
  readonly #unsaved: UnsavedImports
  readonly #trusted: () => boolean
  readonly #lookAhead: LookAhead
  #running = new AbortController()
  #timer: NodeJS.Timeout | undefined

  constructor(
    notebook: string,
    machines: Machines,
    settings: Settings,
    publisher: DiagnosticPublisher,
    reports: TypedReports,
    unsaved: UnsavedImports,
    { kernelPath, memoryLimitBytes, trusted }: RunOptions,
  ) {
    this.#notebook = notebook
    const { notebooks } = machines
    this.#machines = machines
    this.#notebooks = notebooks
    this.#settings = settings
    this.#publisher = publisher
    this.#reports = reports
    this.#unsaved = unsaved
    this.#trusted = trusted
    const folder = notebooks.folderOf(notebook)
    this.#lookAhead = new LookAhead({
      kernelPath,
      notebook,
      folder,
      memoryLimitBytes: Math.min(memoryLimitBytes, maxMemoryBytes),
      trusted,
      background: true,
    })
  }

  /** Cancels the running check, and checks again after a pause in typing. */
  edited(): void {
    this.#running.abort()
    this.#running = new AbortController()
    if (this.#reports.of(this.#notebook).length > 0) this.#showStandings()
    this.#after(debounceMs, (signal) => this.#check(1, signal))
  }

  filesChanged(): void {
    if (this.#lookAhead.forgetIfOutdated()) this.edited()
  }

  end(): void {
    this.#running.abort()
    clearTimeout(this.#timer)
    this.#lookAhead.rest()
    this.#reports.set(this.#notebook, [])
    this.#publisher.setInFiles('check', this.#notebook, new Map())
  }

  #after(milliseconds: number, act: (signal: AbortSignal) => void | Promise<void>): void {
    clearTimeout(this.#timer)
    const { signal } = this.#running
    // Errors are ignored here. The user sees them when the cell runs.
    this.#timer = setTimeout(() => Promise.resolve(act(signal)).catch(() => {}), milliseconds)
    // The timer does not keep a server alive that is about to end.
    this.#timer.unref()
  }

  async #check(times: number, signal: AbortSignal): Promise<void> {
    const { checkAsYouType = {} } = await this.#settings.section('protocolNotebook')
    const { enabled = true, budget = defaultBudgetMs } = checkAsYouType as { enabled?: boolean; budget?: number }
    // A kernel would check the saved text of an imported file, which is not the one that the user sees.
    if (!enabled || !this.#trusted() || this.#unsaved.of(this.#notebook).length > 0) {
      this.#reports.set(this.#notebook, [])
      this.#publish(new Map())
      return
    }
    if (signal.aborted) return
    // No watcher reports the saving of a file outside the workspace.
    this.#lookAhead.forgetIfOutdated()
    const cells = this.#notebooks.cellsOf(this.#notebook)
    const checking = this.#lookAhead.check(cells, budget * times, times > 1, signal)
    this.#showStandings()
    const known = await checking
    if (!known || signal.aborted) return
    this.#showStandings()
    const isWrong = known.some(({ reports, failure }) => failure || reports.some(({ asExpected }) => !asExpected))
    this.#publish(isWrong ? violationsIn(this.#machines, this.#notebook, this.#lookAhead.cells, known) : new Map())
    if (times === 1 && this.#lookAhead.isOpen) this.#after(idleMs, (later) => this.#check(deeper, later))
    else this.#after(kernelKeepAliveMs, () => this.#lookAhead.rest())
  }

  #showStandings(): void {
    this.#reports.set(this.#notebook, this.#lookAhead.standings(this.#notebooks.cellsOf(this.#notebook)))
  }

  #publish(found: ReturnType<typeof violationsIn>): void {
    this.#publisher.setAll('check', this.#notebook, found)
  }
}
