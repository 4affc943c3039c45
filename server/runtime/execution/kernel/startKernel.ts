/** The process of a kernel. It receives cells from its parent, and ends together with it. */

import { setFlagsFromString } from 'node:v8'
import { after, once } from 'es-toolkit'
import { isSimulating } from '../../../common/report/progress.js'
import type { SimulationProgress } from '../../../common/report/simulation/simulation.js'
import { simulationFlag } from '../../../common/threads/editorFlag.js'
import { idleMs, releaseMemory, whenIdle } from '../../../common/threads/idleMemory.js'
import { storeCode } from '../../../common/threads/storeCode.js'
import { watchTemporaryFiles } from '../../../engine/checker/index.js'
import { watchedCalls } from '../../../engine/confinement/index.js'
import { lacksGlobal, reasonOf } from '../modules/failedModule.js'
import { isTopLevel } from '../modules/topLevelActors.js'
import { printSummaries } from '../values/summary.js'
import { Interrupted } from './call.js'
import { CellServer } from './cellServer.js'
import type { EndCause, FromKernel, KernelStart, ToKernel } from './kernelMessages.js'
import { cellErrorOf, mapStackTraces } from './stacks.js'
import { captureStreams } from './streams.js'
import { startWatchdog } from './watchdog.js'

/** Messages after which a kernel may have nothing to do. */
const endsOfWork: readonly FromKernel['type'][] = ['ended', 'idle']

/** Reports of progress after which simulations count as long. */
const longSimulation = 3

/** One counts as long at once if it has done less than this share of its work by the time that it reports. */
const earlyShare = 1 / 50

const shareDone = ({ run, runs, time, duration }: SimulationProgress): number => (run - 1 + time / duration) / runs

function tuneForSimulations(): void {
  // A code cache is only valid for the flags with which a kernel starts.
  storeCode()
  if (simulationFlag) setFlagsFromString(simulationFlag)
}

export function startKernel(): void {
  const start = JSON.parse(process.argv[2] ?? '{}') as KernelStart
  const { parent, memoryLimitBytes, lingers } = start
  const tellWatchdog = startWatchdog(parent, memoryLimitBytes, () => endFor('memory'), watchedCalls)
  const releaseIn = whenIdle(() => server.isBusy || releaseMemory())
  const tune = once(tuneForSimulations)
  const onSimulating = after(longSimulation, tune)
  mapStackTraces()
  let lastSent = Promise.resolve()
  let hasProgress = false
  let hasReported = false
  let isEnding = false

  function send(message: FromKernel): void {
    hasProgress ||= message.type === 'progress'
    hasReported ||= message.type === 'output' && 'report' in message.output
    // The report has left, and V8 has compiled an engine. After this message, the kernel may be killed.
    if (hasReported && message.type === 'ended') storeCode()
    if (message.type === 'progress' && isSimulating(message.progress)) {
      if (shareDone(message.progress) < earlyShare) tune()
      else onSimulating()
    }
    tellWatchdog(message)
    if (lingers && endsOfWork.includes(message.type)) releaseIn(idleMs.afterRun)
    if (process.connected)
      lastSent = new Promise((resolve) => process.send?.(message, undefined, undefined, () => resolve()))
  }

  /** Lets the open calls write their checkpoints and send their reports, and exits. @param notice says why */
  async function end(notice?: FromKernel): Promise<void> {
    if (isEnding) return
    isEnding = true
    const ended = server.end()
    if (notice) send(notice)
    await ended
    await lastSent
    process.exit(notice ? 1 : 0)
  }

  const endFor = (cause: EndCause) => void end({ type: 'ending', cause })

  function fail(error: unknown): void {
    // An interrupted check that nobody awaits is not a fatal error.
    if (!(error instanceof Interrupted)) void end({ type: 'fatal', error: cellErrorOf(error) })
  }

  const server = new CellServer(start, send, (areOpen) => {
    // Handle signals only while calls are open. Otherwise there is nothing to save, and a handler would keep the signal
    // from killing an endless loop.
    for (const signal of ['SIGTERM', 'SIGHUP'] as const) process[areOpen ? 'on' : 'off'](signal, endFor)
    if (areOpen || !hasProgress) return
    hasProgress = false
    send({ type: 'idle' })
  })
  watchTemporaryFiles((paths) => send({ type: 'temporary', paths }))
  process.on('message', (message: ToKernel) => (message.type === 'end' ? void end() : server.receive(message)))
  process.on('disconnect', () => void end())
  // Ctrl+C in a terminal may reach this process, too. Only the parent decides what to do then.
  process.on('SIGINT', () => {})
  process.on('uncaughtException', fail)
  process.on('unhandledRejection', (error) => {
    if (isTopLevel() || lacksGlobal(error))
      console.warn(`A promise that nothing waits for has failed: ${reasonOf(error)}.`)
    else fail(error)
  })
  captureStreams((stream, text) => server.print(stream, text))
  printSummaries()
  send({ type: 'ready' })
}
