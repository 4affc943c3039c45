import { Worker, type WorkerOptions } from 'node:worker_threads'
import { Channel } from './channel.js'

/** A new thread, and the channel to it. Each ends with the other. */
export class Thread<Task, Result> extends Channel<Task, Result> {
  readonly worker: Worker

  constructor(file: string | URL, options?: WorkerOptions) {
    const worker = new Worker(file, options)
    super(worker)
    this.worker = worker
    worker.on('error', (error) => this.close(error instanceof Error ? error : undefined))
    worker.on('exit', () => this.close())
  }

  /** Open requests fail at once, without waiting for the thread to exit: it may be blocked in a system call. */
  override close(reason?: Error): void {
    super.close(reason)
    void this.worker.terminate()
  }
}
