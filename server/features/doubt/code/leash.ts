/** Stops a mutant's code in the middle of a step, where the limits of a search cannot. */
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8'
import { sumOf } from '../../../common/util/collections.js'
import { now } from '../../../engine/confinement/index.js'
import { collectGarbage } from '../../../engine/search/index.js'

const maxIterations = 1_000_000
const maxLargeGrowthBytes = 96 * 2 ** 20
const lookIntervalMs = 5

export class Leash {
  /** The limit that has stopped the code. Whatever the check says after that is void. */
  limit: 'seconds' | 'memory' | undefined
  #leastLargeBytes = Number.POSITIVE_INFINITY
  #nextLook = 0
  #hasLooped = false

  /** @param deadline a value of `now()` */
  constructor(readonly deadline: number) {}

  #isOutOfMemory(): boolean {
    if (!this.#looksFull()) return false
    // If garbage counted, the outcome of a mutant would depend on when V8 collects it.
    collectGarbage()
    return this.#looksFull()
  }

  /** A value that doubles in each step shows among the large objects, long before the heap is full. */
  #looksFull(): boolean {
    const large = sumOf(
      getHeapSpaceStatistics().filter(({ space_name }) => space_name.includes('large_object')),
      ({ space_used_size }) => space_used_size,
    )
    this.#leastLargeBytes = Math.min(this.#leastLargeBytes, large)
    const { used_heap_size: used, heap_size_limit: most } = getHeapStatistics()
    return large > this.#leastLargeBytes + maxLargeGrowthBytes || used > 0.75 * most
  }

  readonly tick = (iterations: number): void => {
    // A check repeats a failing step several times, so later loops are cut at once.
    if (iterations > (this.#hasLooped ? 1000 : maxIterations)) {
      this.#hasLooped = true
      throw new Error('A loop does not end.')
    }
    const time = now()
    if (time > this.#nextLook) {
      this.#nextLook = time + lookIntervalMs
      if (time > this.deadline) this.limit ??= 'seconds'
      else if (this.#isOutOfMemory()) this.limit ??= 'memory'
    }
    if (this.limit) throw new Error(`The mutant has reached the limit on ${this.limit}.`)
  }
}
