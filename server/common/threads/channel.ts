/** Requests from one thread to another, and their responses. Tasks and results must be plain data. */

import { errorMessage } from '../util/errors.js'
import { OpenRequests } from '../util/openRequests.js'

export type Request<Task> =
  | { readonly type: 'request'; readonly id: number; readonly request: Task }
  | { readonly type: 'cancel'; readonly id: number }

export type Response<Result> =
  | { readonly type: 'progress'; readonly id: number; readonly progress: object }
  | { readonly type: 'answer'; readonly id: number; readonly result: Result }
  | { readonly type: 'failed'; readonly id: number; readonly message: string }

/** A `Worker` or a `MessagePort`. */
interface Port<Sent, Received> {
  postMessage(message: Sent): void
  on(event: 'message', listener: (message: Received) => void): unknown
}

/** Connects the two threads while a task runs. */
interface Controls {
  /** Asks the task to end early. It still has a result. */
  readonly signal: AbortSignal
  readonly progress: (now: object) => void
}

export type Handler<Task, Result> = (task: Task, controls: Controls) => Result | Promise<Result>

/** The end that sends requests. The other end calls {@link serve}. */
export class Channel<Task, Result> {
  readonly #port: Port<Request<Task>, Response<Result>>
  readonly #open = new OpenRequests<Result>()
  readonly #progress = new Map<number, Controls['progress']>()
  #closedBy: Error | undefined

  constructor(port: Port<Request<Task>, Response<Result>>) {
    this.#port = port
    port.on('message', (response) => {
      if (response.type === 'progress') this.#progress.get(response.id)?.(response.progress)
      else if (response.type === 'answer') this.#open.answer(response.id, response.result)
      else this.#open.fail(response.id, new Error(response.message))
    })
  }

  get isIdle(): boolean {
    return this.#open.size === 0
  }

  get isClosed(): boolean {
    return this.#closedBy !== undefined
  }

  /** Sends a task at once. Rejects if its handler throws, or if the channel closes. */
  ask(task: Task, { signal, progress }: Partial<Controls> = {}): Promise<Result> {
    if (this.#closedBy) return Promise.reject(this.#closedBy)
    let id: number
    const cancel = () => this.#port.postMessage({ type: 'cancel', id })
    const result = this.#open.ask((number) => {
      id = number
      this.#port.postMessage({ type: 'request', id, request: task })
      if (progress) this.#progress.set(id, progress)
      if (signal?.aborted) cancel()
      signal?.addEventListener('abort', cancel)
    })
    return result.finally(() => {
      this.#progress.delete(id)
      signal?.removeEventListener('abort', cancel)
    })
  }

  /** Rejects all open and later requests. Only the first reason counts. */
  close(reason = new Error('The thread ended.')): void {
    this.#closedBy ??= reason
    this.#open.failAll(this.#closedBy)
  }
}

/** Answers the requests of a {@link Channel}. */
export function serve<Task, Result>(port: Port<Response<Result>, Request<Task>>, handle: Handler<Task, Result>): void {
  const running = new Map<number, AbortController>()
  port.on('message', async (message) => {
    const { id } = message
    if (message.type === 'cancel') return running.get(id)?.abort()
    const controller = new AbortController()
    running.set(id, controller)
    const progress = (now: object) => port.postMessage({ type: 'progress', id, progress: now })
    try {
      const result = await handle(message.request, { signal: controller.signal, progress })
      port.postMessage({ type: 'answer', id, result })
    } catch (error) {
      port.postMessage({ type: 'failed', id, message: errorMessage(error) })
    } finally {
      running.delete(id)
    }
  })
}
