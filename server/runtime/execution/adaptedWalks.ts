/**
 * Walks in the protocols as the present text of a notebook makes them. They have a kernel of their own, so they go on
 * while a cell runs. It follows the rules of checking while the author types: it runs only cells that can do no harm.
 */
import type { WalkAnswer, WalkRequest } from '../../common/wire/exploring/exploring.js'
import { isNotice } from '../../common/wire/output.js'
import type { LinkedCell } from '../language/cells.js'
import { harmlessCells } from '../language/sideEffects/harmless.js'
import { kernelGone, NotebookSession, type SessionOptions, silence } from './session.js'

type Adapt = WalkRequest & { do: 'adapt' }

/** Only the protocols of the calls are needed, so each check ends at once. */
const trial = { milliseconds: 1, protocols: [], mustBeCheckable: false }

/** `run`: after this time a cell counts as endless. `idle`: after this time an unused kernel is ended. */
const timeoutMs = { run: 10_000, idle: 600_000 }

const overtaken = { fault: 'The code has been edited again.' }

export class AdaptedWalks {
  #session: NotebookSession | undefined
  /** Ids of the walks in its kernel. */
  readonly #walks = new Set<string>()
  /** Message of the first error in the latest run. */
  #error: string | undefined
  #latest: Adapt | undefined
  #queue: Promise<unknown> = Promise.resolve()
  #idle: NodeJS.Timeout | undefined

  constructor(readonly options: Omit<SessionOptions, 'trial'>) {}

  has(walk: string): boolean {
    return this.#walks.has(walk)
  }

  /** Answers a request about one of its walks. */
  async walk(asked: WalkRequest): Promise<WalkAnswer> {
    this.#idle?.refresh()
    return (await this.#session?.walk(asked)) ?? kernelGone
  }

  /** Of several requests that wait for one cell, only the latest is answered with a walk. */
  adapt(cells: readonly LinkedCell[], asked: Adapt): Promise<WalkAnswer> {
    this.#latest = asked
    const isOvertaken = () => this.#latest !== asked && this.#latest?.call?.cell === asked.call?.cell
    const answer = this.#queue.then(() => (isOvertaken() ? overtaken : this.#adapt(cells, asked)))
    this.#queue = answer.catch(() => {})
    return answer
  }

  /** Ends the kernel. The next run starts another one. */
  async rest(): Promise<void> {
    const session = this.#session
    this.#session = undefined
    this.#walks.clear()
    clearTimeout(this.#idle)
    await session?.dispose()
  }

  async #adapt(cells: readonly LinkedCell[], asked: Adapt): Promise<WalkAnswer> {
    const cell = asked.call?.cell ?? ''
    if (!harmlessCells(cells, this.options.folder).has(cell))
      return { gone: 'The code has an error, or may have side effects, so it does not run by itself.' }
    const session = (this.#session ??= this.#start())
    this.#error = undefined
    this.#idle?.refresh()
    const clock = setTimeout(() => {
      this.#error = 'The code does not end.'
      void this.rest()
    }, timeoutMs.run)
    await session.run(cells, [cell])
    const answer = await session.walk(asked)
    clearTimeout(clock)
    if ('exploration' in answer) this.#walks.add(answer.exploration.walk)
    return 'gone' in answer && this.#error ? { fault: this.#error } : answer
  }

  #start(): NotebookSession {
    this.#idle = setTimeout(() => void this.rest(), timeoutMs.idle).unref()
    return new NotebookSession(
      { ...this.options, trial: () => trial },
      {
        ...silence,
        output: (_, output) => {
          if (output.type === 'error' && !isNotice(output.error.name)) this.#error ??= output.error.message
        },
      },
    )
  }
}
