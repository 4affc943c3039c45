/** Tracks pending requests sent as messages. Each request has a numeric id, which its response echoes. */

interface Waiting<Answer> {
  resolve(answer: Answer): void
  reject(reason: Error): void
}

export class OpenRequests<Answer> {
  readonly #waiting = new Map<number, Waiting<Answer>>()
  #last = 0

  /** Number of requests without an answer. */
  get size(): number {
    return this.#waiting.size
  }

  /**
   * Sends a request.
   * @param send sends it with the given number
   * @returns the answer. Rejects if the request fails.
   */
  ask(send: (request: number) => void): Promise<Answer> {
    const request = ++this.#last
    return new Promise((resolve, reject) => {
      this.#waiting.set(request, { resolve, reject })
      send(request)
    })
  }

  /** As {@link ask}, for a request that may get lost. @param otherwise the answer after the timeout */
  askWithin(timeoutMs: number, otherwise: Answer, send: (request: number) => void): Promise<Answer> {
    let timer: ReturnType<typeof setTimeout>
    const answer = this.ask((request) => {
      timer = setTimeout(() => this.answer(request, otherwise), timeoutMs)
      send(request)
    })
    return answer.finally(() => clearTimeout(timer))
  }

  /** Resolves a pending request. Does nothing if it is already settled. */
  answer(request: number, answer: Answer): void {
    this.#take(request)?.resolve(answer)
  }

  /** Rejects a pending request. Does nothing if it is already settled. */
  fail(request: number, reason: Error): void {
    this.#take(request)?.reject(reason)
  }

  /** Gives all open requests the same answer. */
  answerAll(answer: Answer): void {
    for (const request of [...this.#waiting.keys()]) this.answer(request, answer)
  }

  failAll(reason: Error): void {
    for (const request of [...this.#waiting.keys()]) this.fail(request, reason)
  }

  #take(request: number): Waiting<Answer> | undefined {
    const waiting = this.#waiting.get(request)
    this.#waiting.delete(request)
    return waiting
  }
}
