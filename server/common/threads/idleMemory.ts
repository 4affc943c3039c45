/** Gives the garbage of finished work back to the system. V8 by itself keeps it for work that may follow. */
import { Session } from 'node:inspector'
import { clearTimeout, setTimeout } from 'node:timers'
import { getHeapStatistics } from 'node:v8'

/** Pauses after which nothing more is expected, in milliseconds. */
export const idleMs = { afterRun: 2000, afterEdit: 30_000 }

/** Less growth is not worth a collection, in bytes. */
const leastGrowth = 8 * 2 ** 20

let bytesAfterRelease = 0

function heldBytes(): number {
  const { total_physical_size, external_memory } = getHeapStatistics()
  return total_physical_size + external_memory
}

/** Collects the garbage of this thread. Unlike `gc()`, the inspector's collection also shrinks the heap. */
export function releaseMemory(): void {
  if (heldBytes() < bytesAfterRelease + leastGrowth) return
  const session = new Session()
  session.connect()
  const end = () => {
    session.disconnect()
    bytesAfterRelease = heldBytes()
  }
  session.post('HeapProfiler.collectGarbage', () => setTimeout(end).unref())
}

/** @returns a function that calls `act` after some milliseconds, unless it is called again before */
export function whenIdle(act: () => void): (milliseconds: number) => void {
  let timer: NodeJS.Timeout | undefined
  return (milliseconds) => {
    clearTimeout(timer)
    timer = setTimeout(act, milliseconds).unref()
  }
}
