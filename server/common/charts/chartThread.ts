/**
 * Lays out charts and graphs in a thread of its own, so that the language server stays free
 * for the editor while ELK works.
 */

import type { Chart, ChartRequest } from '../report/chart/chart.js'
import type { GraphRequest, LaidGraph } from '../report/chart/graph.js'
import { Thread } from '../threads/thread.js'

export type LayoutTask = { readonly chart: ChartRequest } | { readonly graph: GraphRequest }

/**
 * Time without requests after which the thread ends, in milliseconds, so that an idle thread does not keep its memory.
 */
const idleTimeoutMs = 120_000

export class ChartThread {
  readonly #file: string
  #thread: Thread<LayoutTask, Chart | LaidGraph> | undefined
  #ending: NodeJS.Timeout | undefined
  /** Layouts take turns, so that one that is given up takes no other along. `tooSlow` has the keys of those. */
  #queue = { last: Promise.resolve<unknown>(undefined), tooSlow: new Set<string>() }

  /**
   * @param file entry of the thread: `chartWorker.js` or its bundle. The thread starts with the first request
   * @param limitMs limit of one layout, in CPU time of the process, so that a busy host loses no chart
   */
  constructor(
    file: string,
    private readonly limitMs = 20_000,
  ) {
    this.#file = file
  }

  /** Lays out a chart. Rejects if the layout fails or takes too long, or if the thread ends. */
  layout(chart: ChartRequest): Promise<Chart> {
    return this.#ask({ chart }) as Promise<Chart>
  }

  /** Lays out a graph. Rejects if the layout fails or takes too long, or if the thread ends. */
  layoutGraph(graph: GraphRequest): Promise<LaidGraph> {
    return this.#ask({ graph }) as Promise<LaidGraph>
  }

  dispose(): void {
    clearTimeout(this.#ending)
    this.#queue = { last: Promise.resolve(), tooSlow: new Set() }
    this.#thread?.close(new Error('Charts are no longer laid out.'))
  }

  #ask(task: LayoutTask): Promise<Chart | LaidGraph> {
    const queue = this.#queue
    const key = JSON.stringify('chart' in task ? task.chart.machine : task.graph)
    const result = queue.last.then(() => {
      if (queue !== this.#queue || queue.tooSlow.has(key)) throw new Error('The layout was given up.')
      const start = process.cpuUsage()
      const watch = setInterval(() => {
        if (process.cpuUsage(start).user / 1000 < this.limitMs) return
        queue.tooSlow.add(key)
        this.#thread?.close(new Error('The layout takes too long.'))
      }, 250)
      return this.#send(task).finally(() => clearInterval(watch))
    })
    queue.last = result.catch(() => {})
    return result
  }

  async #send(task: LayoutTask): Promise<Chart | LaidGraph> {
    clearTimeout(this.#ending)
    if (!this.#thread || this.#thread.isClosed) this.#thread = new Thread(this.#file)
    return this.#thread.ask(task).finally(() => {
      clearTimeout(this.#ending)
      if (this.#thread?.isIdle) this.#ending = setTimeout(() => this.dispose(), idleTimeoutMs).unref()
    })
  }
}
