/** A kernel that evaluates one cell after the other, as if each were the only one of a notebook. */

import { basename, dirname } from 'node:path'
import { type KernelSettings, NotebookSession, silence } from '../../runtime/execution/session.js'
import type { TrialOutcome } from './trial/trials.js'

/** The checks of a trial are bounded by their work. This ends a cell whose code never returns. */
const maxCellMilliseconds = 120_000

/** Drops the exit listeners that some code adds, which would run unguarded when the trial ends. */
export const guardedLoad = (code: string): string => `const $own = process.listeners('exit')
try {
  ${code}
} finally {
  for (const listener of process.listeners('exit')) if (!$own.includes(listener)) process.off('exit', listener)
}`

export class CellRunner {
  readonly #session: NotebookSession
  #outcome: TrialOutcome = {}
  #printed: string[] = []
  #first: { id: string; text: string }[] = []
  #isOver = false

  /** @param notebook path of the notebook, which need not exist */
  constructor(notebook: string, kernel: KernelSettings) {
    this.#session = new NotebookSession(
      { ...kernel, notebook: basename(notebook), folder: dirname(notebook) },
      {
        ...silence,
        output: (_, output) => {
          if (output.type === 'stream') this.#printed.push(output.text)
          if (output.type === 'error')
            this.#printed.push(...output.error.frames.map(({ position }) => position?.uri ?? ''))
          if (output.type === 'check') this.#outcome = { report: output.report }
          if (output.type === 'error' && !this.#outcome.report)
            this.#outcome = { refusal: output.error.message, cure: output.error.cure as TrialOutcome['cure'] }
        },
        status: (status) => {
          this.#isOver ||= status === 'dead'
        },
      },
    )
  }

  /**
   * The outcome is empty once the kernel has ended.
   *
   * @param stays true to keep the cell above the later ones, which may then use its names and its modules
   */
  async evaluate(text: string, stays = false): Promise<TrialOutcome> {
    const cell = { id: stays ? 'first' : 'trial', text }
    if (stays) this.#first = [cell]
    this.#outcome = {}
    this.#printed = []
    const timer = setTimeout(this.stop, maxCellMilliseconds)
    try {
      if (!this.#isOver) await this.#session.run(stays ? [cell] : [...this.#first, cell], [cell.id])
    } finally {
      clearTimeout(timer)
    }
    return { ...this.#outcome, printed: this.#printed.join('\n') }
  }

  readonly stop = async (): Promise<void> => {
    this.#isOver = true
    await this.#session.dispose()
  }
}
