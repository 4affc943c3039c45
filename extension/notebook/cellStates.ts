/**
 * State of cells and kernels, apart from outputs. The keys are the URIs by which the server knows cells and notebooks.
 */
import { type Disposable, EventEmitter } from 'vscode'
import type { KernelStatus } from '../../server/common/editor/messages.js'
import type { Progress } from '../../server/common/report/progress.js'

export interface KernelState {
  readonly status: KernelStatus
  /** Reason why the kernel ended. Absent if it runs. */
  readonly text?: string
}

export class CellStates implements Disposable {
  readonly #changed = new EventEmitter<void>()
  readonly #progress = new Map<string, Progress>()
  readonly #kernels = new Map<string, KernelState>()
  readonly onChange = this.#changed.event

  /** Progress of the check that a cell runs; `undefined` if it runs none. */
  progressOf(cell: string): Progress | undefined {
    return this.#progress.get(cell)
  }

  setProgress(cell: string, progress: Progress | undefined): void {
    if (progress) this.#progress.set(cell, progress)
    else if (!this.#progress.delete(cell)) return
    this.#changed.fire()
  }

  kernelOf(notebook: string): KernelState {
    return this.#kernels.get(notebook) ?? { status: 'none' }
  }

  setKernel(notebook: string, state: KernelState): void {
    this.#kernels.set(notebook, state)
    this.#changed.fire()
  }

  /** Removes the state of a closed notebook. */
  forget(notebook: string): void {
    this.#kernels.delete(notebook)
    this.#changed.fire()
  }

  /** Removes all states. Call this method when the server has ended, because all kernels end with it. */
  clear(): void {
    this.#progress.clear()
    this.#kernels.clear()
    this.#changed.fire()
  }

  dispose(): void {
    this.#changed.dispose()
  }
}
