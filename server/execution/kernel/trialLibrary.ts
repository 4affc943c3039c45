/**
 * What the cells import with which a starter notebook is tried. Their limits count processor time, so that a busy
 * computer writes the same notebook as an idle one.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import { scout } from '../../explorer/index.js'
import type { ScoutTask, TrialAnswer } from '../../wire/scouting.js'
import type { Exports } from '../modules/packages.js'

/** The first check also compiles the engine, and analyses the machine's actions. */
let isWarm = false

/** The real one. The patch refuses a call while a scout runs machines. */
const { cpuUsage } = process

function cpuSeconds(): number {
  const { user, system } = cpuUsage()
  return (user + system) / 1e6
}

export const trialLibraryWith = (answer: (answer: TrialAnswer) => void): Exports => ({
  __esModule: true,

  async runLimited(maxSeconds: number, work: (signal: AbortSignal) => Promise<unknown>): Promise<void> {
    const start = cpuSeconds()
    const stop = new AbortController()
    const allowed = maxSeconds * (isWarm ? 1 : 2)
    const timer = setInterval(() => cpuSeconds() - start > allowed && stop.abort(), 100)
    try {
      await work(stop.signal)
    } finally {
      isWarm = true
      clearInterval(timer)
      answer({ cpuSeconds: cpuSeconds() - start })
    }
  },

  async runScout(maxSeconds: number, protocol: Protocol, task: ScoutTask): Promise<void> {
    const start = cpuSeconds()
    const scouted = await scout(protocol, task, () => (cpuSeconds() - start) / maxSeconds)
    answer({ cpuSeconds: cpuSeconds() - start, scouted })
  },
})
