/** What the user is waiting for. Less urgent work gives way to it. */
import { delay } from 'es-toolkit'
import { Emitter } from 'vscode-languageserver/node'

/** The most urgent first: a notebook's drawing or a run's first output, an edited cell's types, the nearest verdict. */
const stages = ['output', 'types', 'verdict', 'background'] as const
type Stage = (typeof stages)[number]

/** Time for a result to be sent, and for the editor to ask for its lenses, before background work blocks the server. */
const deliveryMs = 100

export class Foreground {
  readonly #waits = new Map<Promise<void>, { stage: Stage; end: () => void }>()
  readonly #began = new Emitter<void>()
  readonly onBegin = this.#began.event

  /** Holds later stages back until the returned function is called, but for at most `maxMs`. */
  begin(maxMs: number, stage: Stage = 'output'): () => void {
    const { promise, resolve: end } = Promise.withResolvers<void>()
    const wait: Promise<void> = promise.then(() => void this.#waits.delete(wait))
    this.#waits.set(wait, { stage, end })
    setTimeout(end, maxMs).unref()
    if (stage === 'output') this.#began.fire()
    return end
  }

  endAll(): void {
    for (const { end } of this.#waits.values()) end()
  }

  /** Work awaits this before each of its steps. */
  async idle(own: Stage = 'background'): Promise<void> {
    for (const [wait, { stage }] of this.#waits) {
      if (stages.indexOf(stage) >= stages.indexOf(own)) continue
      await wait
      if (own === 'background' || stage === 'output') await delay(deliveryMs)
    }
  }
}
