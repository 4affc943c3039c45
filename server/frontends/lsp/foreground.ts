/** What the user is waiting for: the drawing of a notebook, or a run's first output. Background work gives way to it. */
import { Emitter } from 'vscode-languageserver/node'

export class Foreground {
  /** For each wait, the function that ends it. */
  readonly #waits = new Map<Promise<void>, () => void>()
  readonly #began = new Emitter<void>()
  readonly onBegin = this.#began.event

  /** Holds background work back until the returned function is called, but for at most `maxMs`. */
  begin(maxMs: number): () => void {
    let end = () => {}
    const wait: Promise<void> = new Promise<void>((resolve) => {
      end = resolve
    }).then(() => void this.#waits.delete(wait))
    this.#waits.set(wait, end)
    setTimeout(end, maxMs).unref()
    this.#began.fire()
    return end
  }

  endAll(): void {
    for (const end of this.#waits.values()) end()
  }

  /** Background work awaits this before each of its steps. */
  async idle(): Promise<void> {
    for (const wait of this.#waits.keys()) await wait
  }
}
