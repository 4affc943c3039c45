/**
 * Checks protocols while the user types: the cell nearest to the edit at once, and the others once typing has stopped.
 * Runs and the types of the edited cell come first.
 */
import { setTimeout } from 'node:timers/promises'
import { type CellStanding, LookAhead, type Scope } from '../../runtime/execution/lookAhead.js'
import type { Server } from './server.js'
import { violationsIn } from './violations.js'

/** The checks after an edit. Each waits for a pause after the one before, and multiplies the time limit by `factor`. */
const passes: readonly { scope: Scope; pauseMs: number; factor: number }[] = [
  // The user waits for this verdict, and the next keystroke cancels it anyway.
  { scope: 'nearest', pauseMs: 250, factor: 10 },
  // A check that runs out of time starts over. So only cells of unknown cost get a short try, lest one delay the rest.
  { scope: 'untried', pauseMs: 3000, factor: 1 },
  { scope: 'all', pauseMs: 0, factor: 10 },
]
/** Code with a type error is probably half typed, so its check waits this much longer. */
const halfTypedMs = 1000
/** How long background work waits for the nearest verdict. */
const nearestMs = 4000
const defaultBudgetMs = 300

/** @returns a function that stops all background checks */
export function register(server: Server): () => void {
  const { notebooks, texts, unsaved } = server
  const watches = new Map<string, Watch>()
  notebooks.onChange((notebook) => {
    // Opening a notebook starts no check.
    if (watches.has(notebook)) watches.get(notebook)!.edited()
    else watches.set(notebook, new Watch(server, notebook))
  })
  const end = (notebook: string) => {
    watches.get(notebook)?.end()
    watches.delete(notebook)
  }
  notebooks.onClose(end)
  unsaved.onChange((notebook) => watches.get(notebook)?.restart())
  notebooks.foreground.onBegin(() => {
    for (const watch of watches.values()) watch.restart()
  })
  texts.onChange((where) => {
    if (where === 'editor') return
    for (const watch of watches.values()) watch.filesChanged()
  })
  return () => [...watches.keys()].forEach(end)
}

class Watch {
  readonly #lookAhead: LookAhead
  /** Cancels the checks of the latest edit; `undefined` before the first edit. */
  #running: AbortController | undefined

  constructor(
    readonly server: Server,
    readonly notebook: string,
  ) {
    this.#lookAhead = new LookAhead(server.backgroundKernels.of(notebook), server.notebooks.analysed(notebook))
  }

  /** Cancels the running check, removes the outdated results, and checks again after a pause in typing. */
  edited(): void {
    this.#running?.abort()
    this.#running = new AbortController()
    // Errors are ignored here. The user sees them when the cell runs.
    this.#check(this.#running.signal).catch(() => {})
  }

  restart(): void {
    if (this.#running) this.edited()
  }

  filesChanged(): void {
    if (this.#lookAhead.forgetIfOutdated()) this.restart()
  }

  end(): void {
    this.#running?.abort()
    this.#show([])
  }

  async #check(signal: AbortSignal): Promise<void> {
    const { settings, kernel, unsaved, notebooks, typedReports, publisher } = this.server
    this.#lookAhead.update(notebooks.analysed(this.notebook))
    // A kernel would check the saved text of an imported file, which is not the one that the user sees.
    const isSaved = unsaved.of(this.notebook).length === 0
    if (typedReports.of(this.notebook).length > 0) this.#show(isSaved ? this.#lookAhead.standings : [])
    const endWait = notebooks.foreground.begin(nearestMs, 'verdict')
    signal.addEventListener('abort', endWait)
    const edited = this.#lookAhead.cells.filter(({ id }) => publisher.awaitsTypes(id))
    for (const { scope, pauseMs, factor } of passes) {
      await setTimeout(pauseMs, undefined, { signal, ref: false })
      await notebooks.foreground.idle('verdict')
      if (scope === 'nearest' && edited.some(({ id }) => publisher.typeErrorsOf(id).length > 0)) {
        endWait()
        await setTimeout(halfTypedMs, undefined, { signal, ref: false })
      }
      const { checkAsYouType = {} } = await settings.section('protocolNotebook')
      const { enabled = true, budget = defaultBudgetMs } = checkAsYouType as { enabled?: boolean; budget?: number }
      signal.throwIfAborted()
      if (!enabled || !kernel.trusted() || !isSaved) this.#show([])
      else await this.#lookAhead.check(scope, budget * factor, signal, () => this.#show(this.#lookAhead.standings))
      endWait()
    }
  }

  #show(standings: readonly CellStanding[]): void {
    const { typedReports, machines, publisher } = this.server
    typedReports.set(this.notebook, standings)
    const isWrong = standings.some(({ reports, failure }) => failure || reports.some(({ asExpected }) => !asExpected))
    const found = isWrong ? violationsIn(machines, this.notebook, this.#lookAhead.cells, standings) : new Map()
    publisher.setAll('check', this.notebook, found)
  }
}
