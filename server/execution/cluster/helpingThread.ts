/** A thread of a worker that has evaluated the cells of a notebook up to the call that needs help. */
import { Worker } from 'node:worker_threads'
import type { FromThread, ThreadStart } from '../kernel/thread.js'

export class HelpingThread {
  #hasEnded = false

  private constructor(readonly worker: Worker) {
    // After an uncaught error the thread also exits.
    worker.on('error', () => {})
    worker.on('exit', () => {
      this.#hasEnded = true
    })
  }

  /** @param kernelPath file that the thread starts with @throws Error if the cells fail in this thread */
  static async started(kernelPath: string, start: ThreadStart): Promise<HelpingThread> {
    // The output of the cells is ignored, because it belongs to the machine with the notebook.
    const worker = new Worker(kernelPath, { workerData: start, stdout: true, stderr: true })
    worker.stdout.resume()
    worker.stderr.resume()
    const thread = new HelpingThread(worker)
    const ready = (await thread.#next()) as FromThread
    if (ready.type === 'failed') throw new Error(ready.reason)
    return thread
  }

  /** @param progress called with the messages that come before the answer */
  async ask(message: object, progress?: (now: object) => void): Promise<object> {
    const next = this.#next(progress)
    this.worker.postMessage({ id: 0, ...message })
    const answer = await next
    if ('failed' in answer) throw new Error(String(answer.failed))
    return answer
  }

  end(): void {
    void this.worker.terminate()
  }

  /** The next message of the thread that is not about progress. */
  #next(progress?: (now: object) => void): Promise<object> {
    return new Promise((resolve, reject) => {
      const { worker } = this
      const ended = (reason?: unknown) => {
        worker.off('message', answered)
        reject(reason instanceof Error ? reason : new Error('The thread ended.'))
      }
      const answered = (message: { readonly progress?: object }) => {
        if (message.progress) return progress?.(message.progress)
        worker.off('message', answered)
        worker.off('error', ended)
        worker.off('exit', ended)
        resolve(message)
      }
      if (this.#hasEnded) return ended()
      worker.on('message', answered)
      worker.once('error', ended)
      worker.once('exit', ended)
    })
  }
}
