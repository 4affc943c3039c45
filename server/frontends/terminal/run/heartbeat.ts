/** Reports a running cell whenever there has been no other output for a while, so that a long run is never silent. */

export class Heartbeat {
  /** Start time of each running cell, by its `file:line`, oldest first. */
  readonly #cells = new Map<string, number>()
  readonly #timer: NodeJS.Timeout

  /** @param beat called with the cell that runs longest, and its running time in seconds */
  constructor(intervalMs: number, beat: (place: string, seconds: number) => void) {
    this.#timer = setInterval(() => {
      const [oldest] = this.#cells
      if (oldest) beat(oldest[0], Math.round((performance.now() - oldest[1]) / 1000))
    }, intervalMs)
  }

  /** @param place `file:line` of the cell */
  started(place: string): void {
    this.#cells.set(place, performance.now())
  }

  ended(place: string): void {
    this.#cells.delete(place)
  }

  /** Restarts the silence timer. Called whenever something is printed. */
  rest(): void {
    this.#timer.refresh()
  }

  stop(): void {
    clearInterval(this.#timer)
  }
}
