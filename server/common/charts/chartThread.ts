/**
 * Lays out charts and graphs in a thread of its own, so that the language server stays free
 * for the editor while ELK works.
 */
import { Thread } from '../threads/thread.js'
import type { Chart, ChartRequest } from '../wire/chart/chart.js'
import type { GraphRequest, LaidGraph } from '../wire/chart/graph.js'

export type LayoutTask = { readonly chart: ChartRequest } | { readonly graph: GraphRequest }

/**
 * Time without requests after which the thread ends, in milliseconds, so that an idle thread does not keep its memory.
 */
const idleTimeoutMs = 120_000

export class ChartThread {
  readonly #file: string
  #thread: Thread<LayoutTask, Chart | LaidGraph> | undefined
  #ending: NodeJS.Timeout | undefined

  /** @param file entry of the thread: `chartWorker.js` or its bundle. The thread starts with the first request */
  constructor(file: string) {
    this.#file = file
  }

  /** Lays out a chart. Rejects if the layout fails or the thread ends. */
  layout(chart: ChartRequest): Promise<Chart> {
    return this.#ask({ chart }) as Promise<Chart>
  }

  /** Lays out a graph. Rejects if the layout fails or the thread ends. */
  layoutGraph(graph: GraphRequest): Promise<LaidGraph> {
    return this.#ask({ graph }) as Promise<LaidGraph>
  }

  dispose(): void {
    clearTimeout(this.#ending)
    this.#thread?.close(new Error('Charts are no longer laid out.'))
  }

  #ask(task: LayoutTask): Promise<Chart | LaidGraph> {
    clearTimeout(this.#ending)
    if (!this.#thread || this.#thread.isClosed) this.#thread = new Thread(this.#file)
    return this.#thread.ask(task).finally(() => {
      clearTimeout(this.#ending)
      if (this.#thread?.isIdle) this.#ending = setTimeout(() => this.dispose(), idleTimeoutMs).unref()
    })
  }
}
