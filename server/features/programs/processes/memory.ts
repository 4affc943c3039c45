/** Memory of programs, together with the processes that they have started. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { sumOf } from '../../../common/wire/collections.js'

/**
 * Memory of processes with all their descendants, in bytes. It is 0 for a process that has ended, and for all processes
 * on Windows.
 */
export async function memoryOf(pids: readonly number[]): Promise<readonly number[]> {
  if (process.platform === 'linux') return pids.map(memoryInTree)
  if (process.platform === 'win32') return pids.map(() => 0)
  // Each program is a process group leader, so sum the memory by group id.
  const { stdout } = await promisify(execFile)('ps', ['-A', '-o', 'pgid=,rss='])
  const rows = stdout.split('\n').map((line) => line.trim().split(/\s+/).map(Number))
  return pids.map((pid) => sumOf(rows, ([group, kilobytes]) => (group === pid ? 1024 * kilobytes : 0)))
}

function memoryInTree(pid: number): number {
  try {
    const [, kilobytes = 0] = /^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? []
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean)
    return children.reduce((sum, child) => sum + memoryInTree(Number(child)), 1024 * Number(kilobytes))
  } catch {
    // The process has ended.
    return 0
  }
}
