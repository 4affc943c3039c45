/** The globals that an async function sees while it is replayed, and the hook that notices what it starts. */
import { AsyncResource, createHook } from 'node:async_hooks'
import timers from 'node:timers'
import { inspect } from 'node:util'
import { promiseHooks } from 'node:v8'
import { chooserOfNode } from '../../../../protocols/model/actions/choice.js'
import { defer, unwind } from '../../../../protocols/model/cleanups.js'
import { clockOfNode } from '../../../../protocols/model/index.js'
import { heedingRefusals, isRefused } from '../../../../protocols/model/refusal.js'
import type { Execution, Handler } from '../../../../protocols/model/roles/asyncRuntime.js'
import { workDone } from '../../../common/util/workDone.js'
import { type AnyFunction, isFunction } from '../../../engine/code/functions.js'
import { swap, withPatches } from '../../../engine/confinement/patches.js'
import { BlockedEffect, guard, ImpureError } from '../../../engine/confinement/values/purity.js'
import { silenceLoggers } from './loggers.js'
import { type NodeTimer, Sleep } from './sleep.js'

/** The replayed process, as its host sees it. */
export interface Guest {
  readonly handler: Handler
  /** The run whose code is running. */
  readonly execution: Execution
  /** Has it come to the end of its history? */
  readonly isLive: boolean
  /** Called for each new promise, tick, timer and request. */
  noteResource(resource: object): void
  /** Returns the recorded value of a source, or records a new one. @param asked the function that its code has called */
  draw<T>(source: string, fresh: () => T, asked?: AnyFunction): T
  sleep(sleep: Sleep): void
  /** Does a new timer never fire? @param hook the function that Node.js notified about it */
  leavesOut(sleep: Sleep, hook: AnyFunction): boolean
  /** Ends the step with an error that the function cannot catch. */
  abort(error: unknown): void
}

// biome-ignore lint/suspicious/noExplicitAny: each replacement has the type of the global that it replaces.
type Global = any
type Replacement = readonly [owner: Global, key: string | symbol, replace: (outer: Global, host: Host) => unknown]

const recorded = (owner: object, key: string | symbol, source: string): Replacement => [
  owner,
  key,
  (outer, { guest }) =>
    function asked(...args: unknown[]) {
      return guest.draw(source, () => outer.apply(owner, args), asked)
    },
]

/** An error in such a callback would end the real process. */
const catching =
  (schedule: (callback: () => void) => void): Replacement[2] =>
  (_, { guest }) =>
  (callback: (...args: unknown[]) => void, ...args: unknown[]) =>
    schedule(() => {
      try {
        callback(...args)
      } catch (error) {
        guest.abort(error)
      }
    })

function recordedDate(outer: DateConstructor, { guest }: Host): DateConstructor {
  const now = (): number => guest.draw('Date', outer.now, now)
  const construct = (target: DateConstructor, args: unknown[], newTarget: Global): Date =>
    Reflect.construct(target, args.length ? args : [guest.draw('Date', outer.now, construct)], newTarget)
  return new Proxy(outer, {
    apply: () => String(new outer(now())),
    construct,
    get: (target, key) => (key === 'now' ? now : Reflect.get(target, key)),
  })
}

const recordedBytes: Replacement[2] = (outer, { guest }) =>
  function asked(array: Uint8Array, ...rest: unknown[]) {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength)
    bytes.set(guest.draw('getRandomValues', () => [...outer.call(crypto, bytes, ...rest)], asked))
    return array
  }

/** An object is recorded by its index, which keeps its identity. A name is recorded itself, for symmetry to rename. */
const recordedChoice: Replacement[2] =
  (outer, { guest }) =>
  (options: Iterable<unknown>, probability?: number) => {
    const all = [...options]
    if (all.every((option) => Object(option) !== option)) return guest.draw('choose', () => outer(options, probability))
    return all[guest.draw<number>('choose', () => outer([...all.keys()], probability))]
  }

/** Prints only what is new, and after the replay, because a console may set timers of its own. */
const deferredConsole: Replacement[2] = (outer, { guest, prints }) =>
  new Proxy(outer, {
    get: (_, key) =>
      typeof outer[key] === 'function'
        ? (...args: unknown[]) => void (guest.isLive && prints.push({ args, print: () => outer[key](...args) }))
        : outer[key],
  })

/** So may a stream: that of a kernel collects its output for a while. */
const deferredWrite = (stream: NodeJS.WriteStream): Replacement => [
  stream,
  'write',
  (outer, { guest, prints }) =>
    (...given: unknown[]) => {
      const args = given.filter((each) => !isFunction(each))
      if (guest.isLive) prints.push({ args, print: () => outer.apply(stream, args) })
      for (const callback of given.filter(isFunction)) process.nextTick(callback)
      return true
    },
]

const modelledFetch: Replacement[2] =
  (_, { guest }) =>
  (...args: never[]) => {
    const answer = Object.values(guest.execution.handler.services).find((each) => each.fetch)?.fetch
    if (answer) return answer(...args)
    const advice =
      "Model the other system with webService() of 'protocol-notebook/drivers', and give it to fromAsync()."
    guest.abort(
      new ImpureError(`fetch() is not allowed in a handler that has no web service. ${advice}`, {
        kind: 'addWebService',
      }),
    )
    return new Promise(() => {})
  }

const catchingRejections: Replacement[2] =
  (outer, { guest, promises }) =>
  (name: string, ...args: unknown[]) => {
    if (name === 'unhandledRejection') {
      guest.abort(args[0])
      promises.delete(args[1] as object)
    }
    return name === 'unhandledRejection' || name === 'rejectionHandled' || outer.call(process, name, ...args)
  }

const refusedHrtime: Replacement[2] = (_, { guest }) => {
  const refuse =
    <T>(zero: T) =>
    (): T => {
      if (isRefused()) return zero
      const error = new ImpureError('process.hrtime() is not allowed in a handler that is checked: use Date.now().')
      guest.abort(error)
      throw error
    }
  return Object.assign(refuse([0, 0]), { bigint: refuse(0n) })
}

const replacements: readonly Replacement[] = [
  recorded(Math, 'random', 'Math.random'),
  recorded(performance, 'now', 'performance.now'),
  recorded(crypto, 'randomUUID', 'randomUUID'),
  recorded(globalThis, clockOfNode, 'readClock'),
  [crypto, 'getRandomValues', recordedBytes],
  [globalThis, 'Date', recordedDate],
  [Date.prototype, 'constructor', () => Date],
  [globalThis, chooserOfNode, recordedChoice],
  [globalThis, 'console', deferredConsole],
  deferredWrite(process.stdout),
  deferredWrite(process.stderr),
  [globalThis, 'fetch', modelledFetch],
  [globalThis, 'queueMicrotask', catching(queueMicrotask)],
  [process, 'nextTick', catching(process.nextTick)],
  [process, 'emit', catchingRejections],
  [process, 'hrtime', refusedHrtime],
  // Node's own timers, because the hook then finds all of them alike, also those of `node:timers/promises`.
  ...Object.entries(timers)
    .filter(([key]) => /^(set|clear)/.test(key))
    .map(([key, real]): Replacement => [globalThis, key, () => real]),
]

const outsideError = (what: string): Error =>
  new ImpureError(
    `${what} is not allowed in a handler that is checked. Model the other system with service(), and pass its client ` +
      'to this code.',
  )

/** Resources for which nothing waits beyond the step. The last four are those of the standard output. */
const harmless = new Set(['TickObject', 'INSPECTORJSBINDING', 'WRITEWRAP', 'PIPEWRAP', 'TTYWRAP', 'SIGNALWRAP'])

/** Only `inspect` reveals the state of a promise synchronously. */
const isPending = (promise: object): boolean =>
  /^[^{]*\{\s*<pending>/.test(inspect(promise, { depth: 0, customInspect: false, colors: false }))

let current: Host | undefined

export const isReplaying = (): boolean => current !== undefined

export const currentExecution = (): Execution | undefined => current?.guest.execution

const init = (_id: number, type: string, _trigger: number, resource: object): void => current?.notice(type, resource)

const hook = createHook({ init })

export class Host {
  readonly prints: { readonly args: readonly unknown[]; print(): void }[] = []
  readonly #sleeps: Sleep[] = []
  /** The function's promises, except those that Node has reported as rejected. */
  readonly promises = new Set<object>()
  /** Requests to Node. One that completes at once, as in `pbkdf2Sync`, never gets a callback. */
  readonly #requests: { readonly resource: object; readonly type: string; readonly place: Error }[] = []

  constructor(readonly guest: Guest) {}

  notice(type: string, resource: object): void {
    this.guest.noteResource(resource)
    if (type === 'PROMISE') this.promises.add(resource)
    else if (type === 'Timeout' || type === 'Immediate') {
      const sleep = new Sleep(resource as NodeTimer, () => this.guest.sleep(sleep))
      this.#sleeps.push(sleep)
      if (!this.guest.leavesOut(sleep, init)) this.guest.sleep(sleep)
    } else if (!harmless.has(type) && !(resource instanceof AsyncResource)) {
      this.#requests.push({ resource, type, place: new Error() })
    }
  }

  /** No step of the model settles a promise from outside, so what follows it would never be checked. */
  #noticeWait(awaited: object | undefined): void {
    if (!awaited || this.promises.has(awaited) || !isPending(awaited)) return
    this.guest.abort(
      new ImpureError(
        'the handler waits for a promise from outside that is still pending, so a check would miss what follows it. ' +
          'Await that promise before the check, or model what it waits for with service().',
      ),
    )
  }

  /** Runs the function. Afterwards, none of its timers is left. */
  run(work: () => void): void {
    workDone.replays++
    withPatches(() => this.#runReplaced(work))
    const awaited = this.#requests.find(({ resource, type }) => !type.endsWith('REQUEST') || 'ondone' in resource)
    if (!awaited) return
    const what = /^(FS|FILE)/.test(awaited.type) ? 'Using a file' : `Waiting for Node.js (${awaited.type})`
    this.guest.abort(Object.assign(outsideError(what), { stack: awaited.place.stack }))
  }

  #runReplaced(work: () => void): void {
    const restorers: (() => void)[] = []
    const { stackTraceLimit } = Error
    hook.enable()
    const stopNoticingWaits = promiseHooks.onInit((_, parent) => this.#noticeWait(parent))
    let isTerminated = true
    const level = defer(() => {
      current = undefined
      stopNoticingWaits()
      hook.disable()
      for (const restore of restorers) restore()
      Error.stackTraceLimit = stackTraceLimit
      for (const sleep of this.#sleeps) sleep.clear()
      if (isTerminated) this.ignoreRejections()
    })
    try {
      // The user's line may lie below many frames of Node.js and of packages.
      Error.stackTraceLimit = 30
      for (const [owner, key, replace] of replacements)
        if (key in owner) restorers.push(swap(owner, key, replace(owner[key], this)))
      restorers.push(...silenceLoggers(this.guest.handler))
      current = this
      guard.guardedWithRejections(() => heedingRefusals(work))
    } catch (error) {
      this.guest.abort(error instanceof BlockedEffect ? reworded(error) : error)
    } finally {
      isTerminated = false
      unwind(level)
    }
  }

  /** What a refused function has started may still fail later, which must not end the process. */
  ignoreRejections(): void {
    for (const promise of this.promises) Promise.prototype.then.call(promise, undefined, () => {})
  }
}

const reworded = ({ what, stack }: BlockedEffect): Error => Object.assign(outsideError(what), { stack })
