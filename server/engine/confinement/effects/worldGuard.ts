/**
 * The second line of defence: Node's functions that write files, open connections or start processes throw while the
 * code of a machine or a property runs, and in everything that this code has scheduled.
 *
 * They are patched at a lower level than the modules' exports, because a program may have imported those earlier.
 */
import { executionAsyncResource } from 'node:async_hooks'
import { ChildProcess } from 'node:child_process'
import { Socket as DatagramSocket } from 'node:dgram'
import fs, { WriteStream } from 'node:fs'
import { Server, Socket } from 'node:net'
import { Worker } from 'node:worker_threads'
import { defer, unwind, withCleanup } from '../../../../protocols/model/cleanups.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isOutput } from '../../code/graph/channels.js'
import { takenBack } from '../outside/takenBack.js'
import { addPatches, enterPatches, type Method, type Patch, withPatches, wrapping } from '../patches.js'
import { running } from '../values/running.js'
import { interceptAddons, interceptSqlite } from './addons.js'
import { endingPatches, noteExitCode } from './ending.js'
import { interceptFfi } from './ffi.js'
import { Scheduled } from './scheduled.js'
import { deferredChanges, onlyReads } from './yarnFiles.js'

const [writing, connecting, starting] = ['Writing a file', 'Using the network', 'Starting a process']

const { nextTick } = process

const maxRetries = 100

export class WorldGuard {
  /** Whose code is running; `undefined` in a callback, where it depends on who scheduled it. */
  #running: 'machine' | 'engine' | undefined
  /** First blocked attempt in the current guarded call. */
  #refused: Error | undefined
  /** The blocked attempts after that one. */
  #retries = 0
  #hasPatches = false
  #swallowsRejections = true
  #isSetUp = false
  /** What {@link guardedSetUp} has scheduled. */
  readonly #ofSetUp = new WeakSet<object>()
  readonly #scheduled = new Scheduled(
    (type, resource) => this.#made(type, resource),
    () => this.#enterCallback(),
  )

  /**
   * @param refusal makes the error for an attempt, such as "Writing a file"
   * @param mayCall may the running code call this native addon?
   */
  constructor(
    readonly refusal: (what: string, addon?: string) => Error,
    readonly mayCall: (addon: string) => boolean,
  ) {
    // This cannot wait for the first check: packages keep an addon's functions when they load it.
    interceptAddons((what, addon) => this.block(what, addon))
    interceptFfi((what, addon) => this.block(what, addon))
  }

  /** Runs machine or property code. A blocked attempt makes the call throw, even if that code catches the error. */
  guarded<T>(work: () => T): T {
    if (!this.#hasPatches) addPatches(this.#patches())
    this.#hasPatches = true
    noteExitCode()
    interceptSqlite((what, addon) => this.block(what, addon))
    const level = defer(() => {
      this.#refused = undefined
      this.#retries = 0
    })
    try {
      const result = withPatches(() => this.#scheduled.watch(() => this.#as('machine', work)))
      if (this.#refused) throw this.#refused
      return result
    } finally {
      unwind(level)
    }
  }

  /** Like {@link guarded}, for a caller that deals with unhandled rejections itself. */
  guardedWithRejections(work: () => void): void {
    this.#swallowsRejections = false
    withCleanup(
      () => this.guarded(work),
      () => (this.#swallowsRejections = true),
    )
  }

  /** Like {@link guarded}, for the application's own code, which may use the application's actors. */
  guardedSetUp<T>(work: () => T): T {
    const before = this.#isSetUp
    this.#isSetUp = !this.isOfModel
    return withCleanup(
      () => this.guarded(work),
      () => (this.#isSetUp = before),
    )
  }

  /** Throws an error that the code of a machine cannot swallow. */
  refuse(error: Error): never {
    this.noteRefusal(error)
    throw error
  }

  /** Makes the guarded call throw the error when it ends, if the code of a machine is running. */
  noteRefusal(error: Error): void {
    if (this.#running === 'machine' && !running.isTentative) this.#refused ??= error
  }

  unguarded<T>(work: () => T): T {
    return this.#as('engine', work)
  }

  /** Runs pending callbacks. Each is guarded if the code of a machine has scheduled it. */
  bySchedulers<T>(work: () => T): T {
    return this.#as(undefined, work)
  }

  #as<T>(whose: 'machine' | 'engine' | undefined, work: () => T): T {
    const before = this.#running
    this.#running = whose
    return withCleanup(work, () => {
      this.#running = before
    })
  }

  /** Is a callback running that the code of a machine has scheduled? */
  get isInCallback(): boolean {
    return this.#running === undefined && this.#scheduled.isRunning
  }

  /** May such a callback still run? */
  get hasScheduled(): boolean {
    return this.#scheduled.mayRemain
  }

  /** Is the code of a machine or a property running, or a callback that it has scheduled? */
  get isOfModel(): boolean {
    return this.#isOfMachine && !this.#isOfSetUp
  }

  get #isOfSetUp(): boolean {
    return this.#running ? this.#isSetUp : this.#ofSetUp.has(executionAsyncResource())
  }

  get #isOfMachine(): boolean {
    return this.#running ? this.#running === 'machine' : this.#scheduled.isRunning
  }

  /** What an `async` helper of a machine writes after its `await` is taken back, too. */
  #enterCallback(): () => void {
    const leavePatches = enterPatches()
    const memory = takenBack()
    if (this.#isOfSetUp || memory.isInside) return leavePatches
    this.unguarded(() => memory.enter())
    return () => withCleanup(() => void memory.leave(), leavePatches)
  }

  #made(type: string, resource: object): void {
    if (!this.#isOfMachine || type === 'INSPECTORJSBINDING') return
    this.#scheduled.add(resource)
    if (this.#isOfSetUp) this.#ofSetUp.add(resource)
    // Swallow rejections: nothing awaits a machine's promise, and an unhandled rejection would end the process.
    if (this.#swallowsRejections && resource instanceof Promise)
      this.unguarded(() => Promise.prototype.then.call(resource, undefined, () => {}))
  }

  /** Throws if the code of a machine makes this attempt. */
  block(what: string, addon?: string): void {
    if (!this.#isOfMachine || (addon && this.mayCall(addon))) return
    const error = this.refusal(what, addon)
    if (!this.#running) this.unguarded(() => survive(error))
    else if (!running.isTentative) this.#refused ??= error
    throw error
  }

  #patches(): Patch[] {
    const guard = (owner: object, keys: readonly string[], what: string, isHarmless?: Method): Patch[] => {
      const apply = (target: Method, self: unknown, args: unknown[]): unknown => {
        if (isHarmless?.apply(self, args)) return Reflect.apply(target, self, args)
        // A loop that retries until it succeeds would never end. A promise suits the callers that wait, too.
        if (this.#running === 'machine' && this.#refused && ++this.#retries > maxRetries) return new Promise(() => {})
        this.block(what)
        return Reflect.apply(target, self, args)
      }
      return wrapping<Method>(owner, keys, (real) => new Proxy(real, { apply }))
    }
    const files = bindingOf('fs')
    const ofYarn = process.versions.pnp ? fs : {}
    const named = (pattern: RegExp) => Object.keys(files).filter((key) => pattern.test(key))
    const changes = named(/^(rename|unlink|rm|mk|copyFile|cpSync|ftruncate|(sym)?link$|[fl]?(chmod|chown|utimes))/)
    // Node.js 26 writes whole files and copies folders through these classes.
    const jobs = named(/^(?!Read).*Job$/).map((name): { prototype: object } => Reflect.get(files, name))
    const resolver = bindingOf('cares_wrap') as Record<string, { prototype: object } | undefined>
    const channel = resolver.ChannelWrap?.prototype ?? {}
    const queries = Object.getOwnPropertyNames(channel).filter((key) => /^(query|getHostByAddr)/.test(key))
    const lookups = [resolver.GetAddrInfoReqWrap, resolver.GetNameInfoReqWrap].filter((each) => each !== undefined)
    return [
      ...guard(files, changes, writing),
      ...guard(files, named(/^write/), writing, (descriptor) => descriptor === 1 || descriptor === 2),
      ...guard(files, named(/^open/), writing, onlyReads),
      ...guard(ofYarn, deferredChanges, writing),
      ...guard(ofYarn, ['write', 'writeFile'], writing, (descriptor) => descriptor === 1 || descriptor === 2),
      ...guard(ofYarn, ['open'], writing, onlyReads),
      ...jobs.flatMap((job) => guard(job.prototype, ['run'], writing)),
      ...guard(WriteStream.prototype, ['write', 'end'], writing),
      ...guard(Socket.prototype, ['connect', 'write', 'end'], connecting, isOutput),
      ...guard(Server.prototype, ['listen'], connecting),
      ...guard(DatagramSocket.prototype, ['bind', 'connect', 'send'], connecting),
      // `fetch` may queue a request on an open connection, which would be sent outside guarded code.
      ...guard(globalThis, ['fetch'], connecting),
      ...guard(channel, queries, connecting),
      ...lookups.map(({ prototype }) => lookupPatch(prototype, () => this.block(connecting))),
      ...guard(ChildProcess.prototype, ['spawn'], starting),
      ...guard(bindingOf('spawn_sync'), ['spawn'], starting),
      ...endingPatches(() => this.block('Ending a process')),
      workerPatch(() => this.block('Starting a worker')),
    ]
  }
}

/** `dns.promises` keeps the binding's functions when it loads. But each request gets a callback before it is sent. */
function lookupPatch(requests: object, check: () => void): Patch {
  const key = 'oncomplete'
  /** Another copy of the engine may have its guard here. */
  let earlier: PropertyDescriptor | undefined
  let isSetting = false
  function set(this: object, value: unknown): void {
    // That copy may have this guard as its earlier one, too.
    if (isSetting) return
    check()
    isSetting = true
    try {
      earlier?.set?.call(this, value)
    } finally {
      isSetting = false
    }
    Object.defineProperty(this, key, { value, configurable: true, writable: true })
  }
  return {
    isInPlace: () => Object.getOwnPropertyDescriptor(requests, key)?.set === set,
    install() {
      earlier = Object.getOwnPropertyDescriptor(requests, key)
      Reflect.defineProperty(requests, key, { configurable: true, set })
    },
    remove: () => (earlier ? Reflect.defineProperty(requests, key, earlier) : Reflect.deleteProperty(requests, key)),
  }
}

/** `Worker` itself cannot be replaced, so this intercepts the constructor of its base class. */
function workerPatch(check: () => void): Patch {
  const bases = new WeakMap<object, object>()
  const construct = (target: new () => object, args: unknown[], newTarget: new () => object): object => {
    check()
    return Reflect.construct(target, args, newTarget)
  }
  return {
    isInPlace: () => bases.has(Object.getPrototypeOf(Worker)),
    install() {
      const base = Object.getPrototypeOf(Worker)
      const guarded = new Proxy(base, { construct })
      bases.set(guarded, base)
      Object.setPrototypeOf(Worker, guarded)
    },
    remove: () => Object.setPrototypeOf(Worker, bases.get(Object.getPrototypeOf(Worker))!),
  }
}

/** The native binding behind a Node.js module. Empty under Node's permission model, which guards the calls itself. */
function bindingOf(name: string): object {
  return unlessThrown(() => (process as unknown as { binding(name: string): object }).binding(name)) ?? {}
}

/** Keeps the process alive if the current callback does not catch `error`. */
function survive(error: Error): void {
  if (process.hasUncaughtExceptionCaptureCallback()) return
  const stop = () => process.setUncaughtExceptionCaptureCallback(null)
  process.setUncaughtExceptionCaptureCallback((thrown) => {
    if (thrown === error || thrown?.name === error.name) return
    stop()
    nextTick(() => {
      throw thrown
    })
  })
  nextTick(stop)
}
