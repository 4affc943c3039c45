/**
 * Measures the CPU time of a command and all that it starts, on Linux. The kernel's own total misses processes that
 * nobody waits for, such as a browser's, and sampling misses short ones. The larger of the two counts.
 */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import { sum } from './costs.mjs'

const ticksPerSecond = 100
const samplingIntervalMs = 300

/** Ticks of this process's ended children that have been counted. */
let countedTicks = 0

/** @returns the variables to start the command with, and `stop`, which returns the seconds once it has ended */
export function startCpuMeter() {
  const mark = randomUUID()
  /** @type {Map<string, number>} by process id */
  const sampled = new Map()
  const timer = setInterval(() => sample(mark, sampled), samplingIntervalMs)
  const stop = () => {
    clearInterval(timer)
    const waitedFor = statusOf('self').childTicks - countedTicks
    countedTicks += waitedFor
    return Math.max(waitedFor, sum([...sampled.values()])) / ticksPerSecond
  }
  return { env: { PROTOCOL_NOTEBOOK_METER: mark }, stop }
}

function sample(mark, sampled) {
  for (const pid of fs.readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    try {
      const { parent, ownTicks } = statusOf(pid)
      // The parent of a process under Wine is init.
      const isMarked = () => fs.readFileSync(`/proc/${pid}/environ`).includes(mark)
      if (sampled.has(pid) || sampled.has(parent) || isMarked()) sampled.set(pid, ownTicks)
    } catch {
      // The process has ended.
    }
  }
}

/** The fields are numbered as in proc(5). The second is a name, which may contain spaces. */
function statusOf(pid) {
  const text = fs.readFileSync(`/proc/${pid}/stat`, 'utf8')
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ')
  const field = (number) => Number(fields[number - 3])
  return { parent: String(field(4)), ownTicks: field(14) + field(15), childTicks: field(16) + field(17) }
}
