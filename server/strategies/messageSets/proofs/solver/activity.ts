const incrementGrowth = 1.05
const maxIncrement = 1e100

/** A max-heap of SAT variables. Variables in recent conflicts come first (VSIDS; Moskewicz et al. 2001). */
export class ActivityHeap {
  readonly #heap: number[] = []
  /** By variable: its index in the heap, or -1. */
  readonly #heapIndices: number[] = []
  #scores: number[] = []
  #scoreIncrement = 1

  addVariable(): void {
    this.#scores.push(0)
    this.insert(this.#heapIndices.push(-1) - 1)
  }

  insert(variable: number): void {
    if (this.#heapIndices[variable] < 0) this.#siftUp(variable, this.#heap.push(variable) - 1)
  }

  bump(variable: number): void {
    this.#scores[variable] += this.#scoreIncrement
    if (this.#heapIndices[variable] >= 0) this.#siftUp(variable, this.#heapIndices[variable])
  }

  decay(): void {
    this.#scoreIncrement *= incrementGrowth
    if (this.#scoreIncrement < maxIncrement) return
    this.#scores = this.#scores.map((score) => score / maxIncrement)
    this.#scoreIncrement /= maxIncrement
  }

  pop(): number | undefined {
    const heap = this.#heap
    const scores = this.#scores
    if (heap.length === 0) return undefined
    const top = heap[0]
    const last = heap.pop()!
    this.#heapIndices[top] = -1
    if (heap.length === 0) return top
    let place = 0
    for (let child = 1; child < heap.length; child = 2 * place + 1) {
      if (child + 1 < heap.length && scores[heap[child + 1]] > scores[heap[child]]) child++
      if (scores[heap[child]] <= scores[last]) break
      this.#placeInHeap(heap[child], place)
      place = child
    }
    this.#placeInHeap(last, place)
    return top
  }

  #siftUp(variable: number, from: number): void {
    let place = from
    while (place > 0 && this.#scores[this.#heap[(place - 1) >> 1]] < this.#scores[variable]) {
      this.#placeInHeap(this.#heap[(place - 1) >> 1], place)
      place = (place - 1) >> 1
    }
    this.#placeInHeap(variable, place)
  }

  #placeInHeap(variable: number, place: number): void {
    this.#heap[place] = variable
    this.#heapIndices[variable] = place
  }
}
