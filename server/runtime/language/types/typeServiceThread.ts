/** Runs TypeScript in a thread of its own, which starts with the first request. The calling thread only passes messages. */

import { once } from 'es-toolkit'
import { whenIdle } from '../../../common/threads/idleMemory.js'
import { storeCode } from '../../../common/threads/storeCode.js'
import { Thread } from '../../../common/threads/thread.js'
import { errorMessage } from '../../../common/util/errors.js'
import type { Answer, Asked, CellProblem, QuestionKind } from '../questions.js'
import { CompilerProcess } from './compilerProcess.js'
import { canWait } from './requestQueue.js'
import type { CellPlace, NotebookSource, ToWorker, TypeRequest, TypeServiceStart } from './typeService.js'

export interface TypeServiceOptions {
  /** File of the thread's entry point: `typeServiceWorker.js`, or its bundle. */
  readonly worker: string | URL
  /** Root folder of the bundled type declarations; see `typesLayout`. */
  readonly typesRoot: string
  /** Called with a message for the user when the thread has failed. The thread is restarted at most three times. */
  readonly failed?: (message: string) => void
  /** Added to the message of the last failure. */
  readonly advice?: string
  /** After this long without a request, the thread ends. The next request starts another. */
  readonly keepAliveMs?: number
}

const maxFailures = 4

/**
 * Several times the heap that large notebooks need. With the larger default, V8 would let much more garbage pile up.
 */
const resourceLimits = { maxOldGenerationSizeMb: 1024 }

/**
 * Answers requests about the cells of notebooks. An answer is about the texts of the latest {@link update} before the
 * request, or of a later one. The answer is `undefined` if a newer request has replaced this one, if the signal has
 * aborted it, or, for diagnostics, if the text has changed.
 */
export class TypeService {
  readonly #urgent = new Int32Array(new SharedArrayBuffer(4))
  readonly #notebooks = new Map<string, NotebookSource>()
  /** Texts of the files that are open in an editor, by their paths. */
  readonly #files = new Map<string, string>()
  #thread: Thread<TypeRequest, unknown> | undefined
  #compiler = new CompilerProcess()
  #failures = 0
  #disposed = false

  constructor(readonly options: TypeServiceOptions) {}

  /** Opens a notebook or updates its cells. */
  update({ uri, path, cells }: NotebookSource): void {
    const notebook = { uri, path, cells: cells.map(({ id, text }) => ({ id, text })) }
    this.#notebooks.set(uri, notebook)
    this.#notify({ type: 'update', ...notebook })
  }

  close(uri: string): void {
    this.#notebooks.delete(uri)
    this.#notify({ type: 'close', notebook: uri })
  }

  /** To be called when files that cells may import have changed on disk. */
  filesChanged(): void {
    this.#notify({ type: 'filesChanged' })
  }

  /** Lets the thread give its garbage back to the system. That takes a moment, so call it when nobody is waiting. */
  releaseMemory(): void {
    this.#thread?.worker.postMessage({ type: 'releaseMemory' } satisfies ToWorker)
  }

  /** Sets the text of a file in an editor, saved or not. Without a text: the editor has closed the file. */
  fileEdited(path: string, text?: string): void {
    if (text === undefined) this.#files.delete(path)
    else this.#files.set(path, text)
    this.#notify({ type: 'file', path, ...(text !== undefined && { text }) })
  }

  /**
   * Diagnostics of a cell. They are computed in the background: requests that a person waits for interrupt the check,
   * and it starts again afterwards.
   */
  diagnostics(notebook: string, cell: string): Promise<readonly CellProblem[] | undefined> {
    return this.ask('diagnostics', { notebook, cell }, {})
  }

  ask<K extends QuestionKind>(
    kind: K,
    { notebook, cell }: CellPlace,
    asked: Asked<K>,
    signal?: AbortSignal,
  ): Promise<Answer<K> | undefined> {
    if (signal?.aborted || this.#disposed) return Promise.resolve(undefined)
    const thread = this.#thread ?? this.#start()
    const answer = thread.ask({ kind, notebook, cell, asked }, signal && { signal }) as Promise<Answer<K> | undefined>
    if (!canWait.has(kind)) this.#interrupt()
    return answer
      .catch((error) => (thread.isClosed ? undefined : Promise.reject(error)))
      .finally(() => this.options.keepAliveMs && this.#restIn(this.options.keepAliveMs))
  }

  readonly #restIn = whenIdle(() => {
    if (!this.#thread?.isIdle || this.#thread.isClosed) return
    // The thread ends with its process. In the other order, the process would remain as a zombie.
    if (!this.#compiler.kill()) this.#thread.close()
    this.#thread = undefined
  })

  async dispose(): Promise<void> {
    this.#disposed = true
    this.#compiler.kill()
    await this.#thread?.worker.terminate()
  }

  /** Starts a thread, and gives it all texts. If it dies, for example from lack of memory, another takes over. */
  #start(): Thread<TypeRequest, unknown> {
    this.#compiler = new CompilerProcess()
    const { id: compilerId, kill } = this.#compiler
    // The thread then need not compile it again.
    storeCode('typescript.cjs')
    const workerData: TypeServiceStart = { typesRoot: this.options.typesRoot, urgent: this.#urgent, compilerId }
    const thread = new Thread<TypeRequest, unknown>(this.options.worker, { workerData, resourceLimits })
    // An error comes before the exit, and whoever has lost an answer may ask again in between.
    const ended = once((reason: string) => {
      process.off('exit', kill)
      kill()
      if (this.#disposed || thread !== this.#thread) return
      const { failed, advice = '' } = this.options
      if (++this.#failures >= maxFailures) return failed?.(`TypeScript ended again (${reason}). ${advice}`.trim())
      failed?.(`TypeScript ended unexpectedly (${reason}) and was started again.`)
      this.#start()
    })
    thread.worker.on('error', (error) => ended(errorMessage(error))).on('exit', () => ended(''))
    process.on('exit', kill)
    this.#thread = thread
    for (const [path, text] of this.#files) this.#notify({ type: 'file', path, text })
    for (const notebook of this.#notebooks.values()) this.#notify({ type: 'update', ...notebook })
    return thread
  }

  /** Sends a change, which has no answer. */
  #notify(message: ToWorker): void {
    this.#thread?.worker.postMessage(message)
    this.#interrupt()
  }

  /** Keeps the message that was just sent from waiting for running diagnostics. */
  #interrupt(): void {
    Atomics.add(this.#urgent, 0, 1)
  }
}
