/** Tells a process that waits for a core from one that is stuck. */
import fs from 'node:fs'
import os from 'node:os'

/** The unit of CPU times in /proc. */
const ticksPerSecond = 100

/**
 * @returns {() => number} to be called once a second. It says how much of that second counts against the process and its
 * descendants: all of it if they sleep, and otherwise only the CPU time that they were given.
 */
export function ownTimeOf(pid) {
  if (process.platform !== 'linux') return () => Math.min(1, os.availableParallelism() / os.loadavg()[0])
  let before
  return () => {
    const tree = treeOf(pid, statsIn('/proc'))
    const ticks = tree.reduce((sum, each) => sum + each.ticks, 0)
    const used = (ticks - (before ?? ticks)) / ticksPerSecond
    before = ticks
    const isRunnable = tree.some(({ id }) => statsIn(`/proc/${id}/task`).some(({ state }) => 'RD'.includes(state)))
    return isRunnable ? Math.min(1, Math.max(0, used)) : 1
  }
}

const treeOf = (pid, all) => [
  ...all.filter(({ id }) => id === pid),
  ...all.filter(({ parent }) => parent === pid).flatMap(({ id }) => treeOf(id, all)),
]

/** The processes or threads in a folder of /proc: see proc_pid_stat(5). */
function statsIn(folder) {
  const ids = unlessEnded(() => fs.readdirSync(folder).map(Number).filter(Boolean))
  return ids.flatMap((id) =>
    unlessEnded(() => {
      const text = fs.readFileSync(`${folder}/${id}/stat`, 'utf8')
      const fields = text.slice(text.lastIndexOf(')') + 2).split(' ')
      const ticks = fields.slice(11, 15).reduce((sum, each) => sum + Number(each), 0)
      return { id, state: fields[0], parent: Number(fields[1]), ticks }
    }),
  )
}

function unlessEnded(read) {
  try {
    return read()
  } catch {
    return []
  }
}
