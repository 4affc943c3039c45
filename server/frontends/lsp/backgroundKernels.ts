/** The background kernel of each open notebook. */
import { getOrMake } from '../../common/util/collections.js'
import { BackgroundKernel } from '../../runtime/execution/backgroundKernel.js'
import type { KernelSettings } from '../../runtime/execution/session.js'
import type { OpenNotebooks } from './notebooks.js'

const maxMemoryBytes = 512 * 2 ** 20

export class BackgroundKernels {
  readonly #all = new Map<string, BackgroundKernel>()

  constructor(
    readonly notebooks: OpenNotebooks,
    readonly settings: KernelSettings,
  ) {
    notebooks.onClose((notebook) => this.#end(notebook))
  }

  of(notebook: string): BackgroundKernel {
    return getOrMake(this.#all, notebook, () => {
      const memoryLimitBytes = Math.min(this.settings.memoryLimitBytes, maxMemoryBytes)
      const folder = this.notebooks.folderOf(notebook)
      return new BackgroundKernel({ ...this.settings, notebook, folder, memoryLimitBytes, background: true })
    })
  }

  /** Resolves when all kernels have ended. */
  end(): Promise<unknown> {
    return Promise.all([...this.#all.keys()].map((notebook) => this.#end(notebook)))
  }

  #end(notebook: string): Promise<void> | undefined {
    const kernel = this.#all.get(notebook)
    this.#all.delete(notebook)
    return kernel?.rest()
  }
}
