/**
 * Checks protocols while the user types. A short check follows after a pause, and a longer one when the editor is idle.
 * All other work comes first.
 */
import { getOrMake } from '../../common/wire/collections.js'
import { LookAhead } from '../../runtime/execution/lookAhead.js'
import type { Server } from './server.js'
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
export function register(server: Server): () => void {
  const { notebooks, texts, unsaved } = server
  const watches = new Map<string, Watch | undefined>()
  notebooks.onChange((notebook) => {
    // Opening a notebook starts no check.
    if (!watches.has(notebook)) watches.set(notebook, undefined)
    else getOrMake(watches, notebook, () => new Watch(server, notebook))!.edited()
  })
  const end = (notebook: string) => {
    watches.get(notebook)?.end()
    watches.delete(notebook)
  }
  notebooks.onClose(end)
  unsaved.onChange((notebook) => watches.get(notebook)?.edited())
  texts.onChange((where) => {
    if (where === 'editor') return
    for (const watch of watches.values()) watch?.filesChanged()
  })
  return () => {
    for (const notebook of [...watches.keys()]) end(notebook)
  }
}

class Watch {
  readonly #lookAhead: LookAhead
  #running = new AbortController()
  #timer: NodeJS.Timeout | undefined

  constructor(
    readonly server: Server,
    readonly notebook: string,
  ) {
    const { kernel, notebooks } = server
    const folder = notebooks.folderOf(notebook)
    const memoryLimitBytes = Math.min(kernel.memoryLimitBytes, maxMemoryBytes)
    this.#lookAhead = new LookAhead({ ...kernel, notebook, folder, memoryLimitBytes, background: true })
  }

  /** Cancels the running check, and checks again after a pause in typing. */
  edited(): void {
    this.#running.abort()
    this.#running = new AbortController()
    if (this.server.typedReports.of(this.notebook).length > 0) this.#showStandings()
    this.#after(debounceMs, (signal) => this.#check(1, signal))
  }

  filesChanged(): void {
    if (this.#lookAhead.forgetIfOutdated()) this.edited()
  }

  end(): void {
    this.#running.abort()
    clearTimeout(this.#timer)
    this.#lookAhead.rest()
    this.server.typedReports.set(this.notebook, [])
    this.server.publisher.setInFiles('check', this.notebook, new Map())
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
    const { settings, kernel, unsaved, notebooks, machines } = this.server
    const { checkAsYouType = {} } = await settings.section('protocolNotebook')
    const { enabled = true, budget = defaultBudgetMs } = checkAsYouType as { enabled?: boolean; budget?: number }
    // A kernel would check the saved text of an imported file, which is not the one that the user sees.
    if (!enabled || !kernel.trusted() || unsaved.of(this.notebook).length > 0) {
      this.server.typedReports.set(this.notebook, [])
      this.#publish(new Map())
      return
    }
    if (signal.aborted) return
    // No watcher reports the saving of a file outside the workspace.
    this.#lookAhead.forgetIfOutdated()
    const cells = notebooks.cellsOf(this.notebook)
    const checking = this.#lookAhead.check(cells, budget * times, times > 1, signal)
    this.#showStandings()
    const known = await checking
    if (!known || signal.aborted) return
    this.#showStandings()
    const isWrong = known.some(({ reports, failure }) => failure || reports.some(({ asExpected }) => !asExpected))
    this.#publish(isWrong ? violationsIn(machines, this.notebook, this.#lookAhead.cells, known) : new Map())
    if (times === 1 && this.#lookAhead.isOpen) this.#after(idleMs, (later) => this.#check(deeper, later))
    else this.#after(kernelKeepAliveMs, () => this.#lookAhead.rest())
  }

  #showStandings(): void {
    const { typedReports, notebooks } = this.server
    typedReports.set(this.notebook, this.#lookAhead.standings(notebooks.cellsOf(this.notebook)))
  }

  #publish(found: ReturnType<typeof violationsIn>): void {
    this.server.publisher.setAll('check', this.notebook, found)
  }
}
