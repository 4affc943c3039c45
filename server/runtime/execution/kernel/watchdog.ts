/**
 * Ends the kernel from a thread of its own. The kernel itself may be busy forever, or use memory that no option of
 * Node.js limits. It also ends a call of a protocol's code that never returns; see `endlessCalls.ts`.
 */
import { Worker } from 'node:worker_threads'
import type { watchedCalls } from '../../../engine/confinement/index.js'
import type { FromKernel } from './kernelMessages.js'

/** Line that the kernel prints when it ends because of its memory limit. */
export const memoryExceeded = 'protocol-notebook: memory limit exceeded'

/** Memory of a process in addition to its heap and its tables, in bytes. */
const overheadBytes = 128 * 2 ** 20

/** Time that a kernel has to stop before it is killed, in milliseconds. */
export const graceMs = {
  /** Grace period if no call reports progress, in which case the kernel may be in an endless loop. */
  silent: 800,
  /** Grace period after each progress report, while a call is still saving its checkpoint or its results. */
  working: 5000,
  /** Overall limit, because a write to a broken disk may never return. */
  max: 600_000,
}

const callsKey = 'protocol-notebook.watchedCalls'

// Source of the watchdog thread. It is a string, because the thread needs nothing else from the kernel's bundle.
const watch = `
const { parentPort, workerData: { parent, limit, overheadBytes, text, graceMs, userCalls, isClockDue, maxCallSeconds, callsKey } } = require('node:worker_threads')
const { rmSync, writeSync } = require('node:fs')
let paths = []
let isWorking = false
let doomedAt, deadline
parentPort.on('message', (message) => {
  if (message.type === 'temporary') paths = message.paths
  else isWorking = message.type === 'progress'
  if (message.type === 'progress') deadline = performance.now() + graceMs.working
})
function parentIsGone() {
  try {
    process.kill(parent, 0)
    return process.ppid !== parent
  } catch {
    return true
  }
}
function kill(isFull) {
  for (const path of paths) try { rmSync(path, { recursive: true, force: true }) } catch {}
  if (isFull) try { writeSync(2, text) } catch {}
  process.kill(process.pid, 'SIGKILL')
}
// CPU time, so that neither a busy computer nor a breakpoint makes a call look endless.
const cpuSeconds = () => process.cpuUsage().user / 1e6
// A pause is expensive, so it comes a little late, when the time is most likely up.
const after = (seconds) => cpuSeconds() + seconds + 0.5
let call, pauseAt, isPausing
function pauseCall(call) {
  const session = new (require('node:inspector').Session)()
  session.connectToMainThread()
  isPausing = true
  const pausedAt = cpuSeconds()
  let phase = 'asking'
  const resume = (secondsLeft = 0) => {
    session.disconnect()
    isPausing = false
    pauseAt = after(secondsLeft)
  }
  const evaluate = ({ callFrameId }, code, then) => {
    const expression = 'globalThis[Symbol.for("' + callsKey + '")].' + code
    session.post('Debugger.evaluateOnCallFrame', { callFrameId, expression }, then)
  }
  session.on('Debugger.paused', ({ params: { callFrames, reason } }) => {
    const frame = callFrames.find(({ functionName }) => functionName === 'restartableCall')
    if (phase === 'restarted' || userCalls[0] !== call || !frame) return resume()
    if (phase === 'asking')
      return evaluate(frame, 'secondsLeft(' + pausedAt + ')', (_, answer) => {
        const secondsLeft = answer?.result.value ?? maxCallSeconds
        if (secondsLeft > 0) return resume(secondsLeft)
        phase = 'stepping'
        session.post('Debugger.stepInto')
      })
    // V8 restarts a frame only after a step or from a breakpoint. From another pause, it does nothing or crashes.
    if (reason !== 'step' || !frame.canBeRestarted) return resume()
    phase = 'restarted'
    evaluate(frame, 'giveUp(new Error().stack)')
    session.post('Debugger.restartFrame', { callFrameId: frame.callFrameId, mode: 'StepInto' })
  })
  session.post('Debugger.enable')
  session.post('Debugger.pause')
}
function watchCall() {
  isClockDue[0] = 1
  if (isPausing) return
  if (userCalls[0] !== call) [call, pauseAt] = [userCalls[0], after(maxCallSeconds)]
  if (call & 1 && cpuSeconds() >= pauseAt) pauseCall(call)
}
setInterval(() => {
  watchCall()
  const now = performance.now()
  const excess = process.memoryUsage.rss() - limit
  if (excess > (isWorking || doomedAt ? overheadBytes : 0)) kill(true)
  if (!doomedAt && (excess > 0 || parentIsGone())) {
    doomedAt = now
    deadline = now + (isWorking ? graceMs.working : graceMs.silent)
    if (excess > 0) parentPort.postMessage('memory')
  }
  if (doomedAt && (now > deadline || now > doomedAt + graceMs.max)) kill(excess > 0)
}, 200)
`

/**
 * Kills this process when its parent is gone or its memory exceeds the limit. A call that reports progress first gets
 * the time, and a little more memory, to save what it has.
 *
 * @param onFull called when the memory exceeds the limit, unless the process is killed at once
 * @returns a function that has to get all messages that the kernel sends
 */
export function startWatchdog(
  parent: number,
  memoryLimitBytes: number,
  onFull: () => void,
  { userCalls, isClockDue, maxCallSeconds, ...calls }: typeof watchedCalls,
): (message: FromKernel) => void {
  Object.assign(globalThis, { [Symbol.for(callsKey)]: calls })
  const worker = new Worker(watch, {
    eval: true,
    // Without the project's preloaded modules, for which its heap is too small.
    env: {},
    execArgv: [],
    workerData: {
      parent,
      limit: memoryLimitBytes + overheadBytes,
      overheadBytes,
      text: `${memoryExceeded}\n`,
      graceMs,
      userCalls,
      isClockDue,
      maxCallSeconds,
      callsKey,
    },
    resourceLimits: { maxOldGenerationSizeMb: 16, maxYoungGenerationSizeMb: 4, stackSizeMb: 1 },
  })
  worker.on('message', onFull)
  worker.unref()
  return (message) => {
    if (message.type === 'temporary') worker.postMessage(message)
    else if (message.type === 'progress' || message.type === 'idle') worker.postMessage({ type: message.type })
  }
}
