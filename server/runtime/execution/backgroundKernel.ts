/** The second kernel of a notebook. It runs cells while the author types: for the lenses, and for the run beside the code. */
import type { WalkAnswer, WalkRequest } from '../../common/report/exploring/exploring.js'
import type { LinkedCell } from '../language/cells.js'
import { kernelGone, NotebookSession, type SessionListener, type SessionOptions, silence } from './session.js'

/** Time after which an unused kernel is ended. One with walks stays longer, because the reader may return to them. */
const idleMs = { usual: 60_000, withWalks: 600_000 }

export interface BackgroundRun {
  readonly cells: readonly LinkedCell[]
  readonly requested: readonly string[]
  readonly trial: NonNullable<SessionOptions['trial']>
  readonly listener: Partial<Pick<SessionListener, 'started' | 'output' | 'ended' | 'status'>>
  /** Interrupts this run, and no other. */
  readonly signal: AbortSignal
}

export class BackgroundKernel {
  #session: NotebookSession | undefined
  #running: BackgroundRun | undefined
  #queue: Promise<unknown> = Promise.resolve()
  /** Ids of the walks in the kernel. */
  readonly #walks = new Set<string>()
  #idle: NodeJS.Timeout | undefined

  constructor(readonly options: Omit<SessionOptions, 'trial'>) {}

  /** Runs take turns. @param then is called before the next one begins */
  run<T>(run: BackgroundRun, then?: () => Promise<T>): Promise<T | undefined> {
    const done = this.#queue.then(async () => {
      if (run.signal.aborted) return undefined
      const session = (this.#session ??= this.#start())
      const stop = () => void session.interrupt()
      this.#running = run
      run.signal.addEventListener('abort', stop)
      await session.run(run.cells, run.requested).finally(() => run.signal.removeEventListener('abort', stop))
      this.#running = undefined
      this.#keepAlive()
      return then?.()
    })
    this.#queue = done.catch(() => {})
    return done
  }

  hasWalk(walk: string): boolean {
    return this.#walks.has(walk)
  }

  async walk(asked: WalkRequest): Promise<WalkAnswer> {
    const answer = (await this.#session?.walk(asked)) ?? kernelGone
    if ('exploration' in answer) this.#walks.add(answer.exploration.walk)
    this.#keepAlive()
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

  #keepAlive(): void {
    clearTimeout(this.#idle)
    const rest = () => this.#running || void this.rest()
    this.#idle = setTimeout(rest, idleMs[this.#walks.size > 0 ? 'withWalks' : 'usual']).unref()
  }

  #start(): NotebookSession {
    return new NotebookSession(
      { ...this.options, trial: (cell) => this.#running!.trial(cell) },
      {
        ...silence,
        started: (...news) => this.#running?.listener.started?.(...news),
        output: (...news) => this.#running?.listener.output?.(...news),
        ended: (...news) => this.#running?.listener.ended?.(...news),
        status: (...news) => this.#running?.listener.status?.(...news),
      },
    )
  }
}
