/**
 * Is loaded into the program's process before the program, and makes an ending strike at a given moment. A moment is the
 * number of a callback of the event loop, so the load of the machine hardly moves it.
 */
import { createHook } from 'node:async_hooks'
import type { ChildProcess } from 'node:child_process'
import { subscribe } from 'node:diagnostics_channel'
import { renameSync, writeFileSync, writeSync } from 'node:fs'
import type { Worker } from 'node:worker_threads'

export type Strike =
  | {
      readonly type: 'signal'
      readonly signal: NodeJS.Signals
      /** `all` includes the kernels, which have process groups of their own. */
      readonly to: 'process' | 'group' | 'all'
      /** Delay of a second signal. */
      readonly againMs?: number
    }
  | { readonly type: 'exception' | 'rejection' | 'drained loop' }
  | { readonly type: 'dead kernel'; readonly signal: NodeJS.Signals }
  | { readonly type: 'dead thread'; readonly isLasting: boolean }
  | { readonly type: 'lost folder'; readonly folder: string }
  /** The test itself does what is needed. */
  | { readonly type: 'outside' }

export interface Injection {
  readonly moment: number
  readonly strike: Strike
}

const children = new Set<ChildProcess>()
const threads = new Set<Worker>()
/** All that may keep the event loop alive. */
const resources: { unref?(): void }[] = []

/** Lines for the test. A pipe works on a full disk, too. */
const tell = (line: string) => writeSync(3, `${line}\n`)

/** @returns false if there is nothing to strike yet */
function struck(strike: Strike): boolean {
  const living = [...children].filter((child) => child.exitCode === null && child.signalCode === null)
  switch (strike.type) {
    case 'signal': {
      const send = () => {
        process.kill(strike.to === 'process' ? process.pid : -process.pid, strike.signal)
        if (strike.to === 'all') for (const child of living) child.kill(strike.signal)
      }
      send()
      if (strike.againMs !== undefined) setTimeout(send, strike.againMs).unref()
      return true
    }
    case 'exception':
      process.nextTick(() => {
        throw new TypeError('injected')
      })
      return true
    case 'rejection':
      void Promise.reject(new TypeError('injected'))
      return true
    case 'drained loop':
      for (const resource of [...resources, ...threads]) resource.unref?.()
      for (const child of living) child.channel?.unref()
      return true
    case 'dead kernel':
      return living.some((child) => child.connected && child.kill(strike.signal))
    case 'dead thread':
      for (const thread of threads) void thread.terminate()
      if (strike.isLasting && threads.size > 0) process.on('worker', (thread) => void thread.terminate())
      return threads.size > 0
    case 'lost folder':
      try {
        renameSync(strike.folder, `${strike.folder}.lost`)
        writeFileSync(strike.folder, '')
        return true
      } catch {
        return false
      }
    case 'outside':
      return true
  }
}

function arm({ moment, strike }: Injection): void {
  const callbacks = new Set<number>()
  let count = 0
  let isDone = false
  /** The last moment at which a kernel could have been killed. */
  let lastKernelMoment = 0
  const tick = () => {
    if (isDone || count++ < moment) return
    // A signal may kill the process before it can tell.
    if (strike.type === 'signal') tell('struck')
    isDone = struck(strike)
    if (isDone) tell('struck')
  }
  createHook({
    init(id, type, _trigger, resource) {
      if (['PROMISE', 'TickObject', 'Microtask'].includes(type)) return
      callbacks.add(id)
      if (['Timeout', 'PIPEWRAP', 'PROCESSWRAP', 'TCPWRAP', 'FSEVENTWRAP'].includes(type)) resources.push(resource)
    },
    before(id) {
      // Until the program listens, Node.js itself decides what happens.
      if (callbacks.has(id) && process.listenerCount('uncaughtException') > 0) process.nextTick(tick)
    },
  }).enable()
  subscribe('child_process', (message) => {
    const { process: child } = message as { readonly process: ChildProcess }
    children.add(child)
    child.on('message', () => (lastKernelMoment = count))
    child.on('spawn', () => tell(`child ${child.pid}`))
    child.on('message', ({ type }: { readonly type: string }) => type === 'progress' && tell('progress'))
  })
  process.on('worker', (thread) => {
    threads.add(thread)
    thread.on('exit', () => threads.delete(thread))
  })
  process.on('exit', () => tell(`moments ${strike.type === 'dead kernel' ? lastKernelMoment : count}`))
  tell('started')
}

// Threads and child processes do not get the variable.
const { INJECTION } = process.env
delete process.env.INJECTION
if (INJECTION) arm(JSON.parse(INJECTION))
