/**
 * Walks in the protocols as the present text of a notebook makes them. They are in the background kernel, so they go on
 * while a cell runs, and only cells that can do no harm run for them.
 */
import type { WalkAnswer, WalkRequest } from '../../common/report/exploring/exploring.js'
import { type CellOutput, isNotice } from '../../common/report/output.js'
import type { LinkedCell } from '../language/cells.js'
import { harmlessCells } from '../language/sideEffects/harmless.js'
import type { BackgroundKernel } from './backgroundKernel.js'

type Adapt = WalkRequest & { do: 'adapt' }

/** Only the protocols of the calls are needed, so each check ends at once. */
const trial = { milliseconds: 1, protocols: [], mustBeCheckable: false }

/** After this time a cell counts as endless. */
const timeoutMs = 10_000

export class AdaptedWalks {
  /** For each cell, cancels the request that waits. */
  readonly #waiting = new Map<string, AbortController>()

  constructor(readonly kernel: BackgroundKernel) {}

  /** Of several requests that wait for one cell, only the latest is answered with a walk. */
  async adapt(cells: readonly LinkedCell[], asked: Adapt): Promise<WalkAnswer> {
    const { kernel } = this
    const cell = asked.call?.cell ?? ''
    if (!harmlessCells(cells, kernel.options.folder).has(cell))
      return { gone: 'The code has an error, or may have side effects, so it does not run by itself.' }
    const own = new AbortController()
    this.#waiting.get(cell)?.abort()
    this.#waiting.set(cell, own)
    let error: string | undefined
    let clock: NodeJS.Timeout | undefined
    const started = () => {
      if (this.#waiting.get(cell) === own) this.#waiting.delete(cell)
      clock ??= setTimeout(() => {
        error = 'The code does not end.'
        void kernel.rest()
      }, timeoutMs)
    }
    const output = (_: string, output: CellOutput) => {
      if (output.type === 'error' && !isNotice(output.error.name)) error ??= output.error.message
    }
    const run = { cells, requested: [cell], trial: () => trial, listener: { started, output }, signal: own.signal }
    const answer = await kernel.run(run, () => kernel.walk(asked))
    clearTimeout(clock)
    if (!answer) return { fault: 'The code has been edited again.' }
    return 'gone' in answer && error ? { fault: error } : answer
  }
}
