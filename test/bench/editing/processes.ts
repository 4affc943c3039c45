/** CPU time and memory of a process and its children, from Linux's `/proc`. */
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { unlessThrown } from '../../../server/common/util/errors.js'

const ticksPerSecond = 100

/** Linux lists a child under the thread that has started it. */
const childrenOf = (pid: number): number[] =>
  readdirSync(`/proc/${pid}/task`).flatMap((thread) => {
    const listed = unlessThrown(() => readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8')) ?? ''
    return listed.split(' ').filter(Boolean).map(Number)
  })

/** Resident memory of a process, and of all its descendants. */
export function megabytesOf(pid: number): { own: number; children: number } {
  const kilobytes = Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0)
  const children = childrenOf(pid)
    .map(megabytesOf)
    .reduce((sum, child) => sum + child.own + child.children, 0)
  return { own: Math.round(kilobytes / 1024), children }
}

/** CPU seconds so far, of all threads, and of living and ended children. */
export function cpuSeconds(pid: number): number {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ')
    const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0)
    return childrenOf(pid).reduce((sum, child) => sum + cpuSeconds(child), ticks / ticksPerSecond)
  } catch {
    // A child has just ended, and its parent will have its time.
    return 0
  }
}

/** Longer than each pause of the server, so that the checks of all other cells count for the edit that causes them. */
const quietMs = 4000

/** Waits until a process has next to nothing to do. @returns its CPU seconds by then */
export async function cpuSecondsAtRest(pid: number): Promise<number> {
  for (;;) {
    const before = cpuSeconds(pid)
    await setTimeout(quietMs)
    const after = cpuSeconds(pid)
    if (after - before < 0.05) return after
  }
}
