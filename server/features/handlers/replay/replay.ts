/** Runs an async function from its start, gives it the results in its history, and records what it does next. */

import type {
  Access,
  Advanced,
  Execution,
  Handler,
  HistoryEntry,
  Place,
  Recording,
  Settlement,
  SharedClient,
} from '../../../../protocols/model/roles/asyncRuntime.js'
import { type AnyFunction, isNative, mayContain } from '../../../engine/code/functions.js'
import { type AnyNode, assignedBy } from '../../../engine/code/syntax.js'
import { ImpureError } from '../../../engine/confinement/values/purity.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'
import { Bookkeeping, ormCalling } from './bookkeeping.js'
import { type ClientState, statefulClient } from './clientState.js'
import { copy, copyEqualsStored, holdsFunction, isMistake, withoutConstants } from './data.js'
import { viewOf, withKnownMembers } from './knownMembers.js'
import type { Lines } from './lines.js'
import { isResponse, readResponse, summarize } from './results.js'
import { Sleep } from './sleep.js'

/** The process in which a run is replayed. */
export interface ReplayHost {
  readonly node: string
  readonly clientState?: ClientState | undefined
  readonly lines?: Lines | undefined
  readonly isInLastStep: boolean
  readonly isAborted: boolean
  /** The run whose code is running. */
  readonly execution: Replay
  /** Set once a run has accessed them in the last step. */
  sharedClients: readonly SharedClient[] | undefined
  readonly begun: Place[]
  readonly ended: Replay[]
  abort(error: unknown): void
}

export class Replay implements Execution {
  readonly clients: Record<string, unknown> = {}
  readonly checkedClients: Record<string, unknown> = {}
  /** May an ORM be at work? */
  readonly hasDrivers: boolean
  /** What the function has thrown, with its stack. */
  thrown: unknown
  readonly history: HistoryEntry[]
  #hasStarted = false
  /** Index of the next entry. */
  #at = 0
  readonly #open = new Map<number, Sleep | ((end: Settlement) => void)>()
  #end: { readonly settlement: Settlement; readonly isNew: boolean } | undefined
  /** One source may use another, as `Math.random()` uses `choose()`. */
  #isDrawing = false
  readonly #clientChecks: (() => void)[] = []
  /** The service whose client is being made, if that is watched. */
  #making: string | undefined
  readonly #bookkeeping = new Bookkeeping()
  /** Has the last entry of the given history fired an interval, which has changed nothing? */
  #wasIdle = false
  #accesses = 0

  constructor(
    readonly handler: Handler,
    readonly recording: Recording,
    readonly process: ReplayHost,
  ) {
    this.history = [...recording.history]
    this.hasDrivers = Object.values(handler.services).some(({ modules }) => modules)
  }

  get isLive(): boolean {
    return this.process.isInLastStep && this.#at >= this.recording.history.length
  }

  get runId(): number {
    return this.recording.id ?? 1
  }

  get lines(): Lines | undefined {
    return this.process.lines
  }

  /** Starts the function, or gives it its next result. */
  step(): void {
    if (this.#hasStarted) this.#settleNext()
    else this.#start()
    this.#hasStarted = true
  }

  /** How far it has come after the last step. */
  finish(): Advanced {
    const open = this.#openIndices()
    if (!this.isLive && !this.process.isAborted) this.abort(this.#diverged(this.#end ? 'ends' : 'waits'))
    for (const check of this.#clientChecks) check()
    // Its only new entry must be its next tick.
    if (this.#wasIdle && this.history.length === this.recording.history.length + 1) return this.#withoutTick(open)
    const end = this.#end?.isNew ? this.#end.settlement : undefined
    const {
      history,
      process: { sharedClients: clients },
    } = this
    const isBlocked = !this.#end && open.length === 0
    return { history, open, end, ...(clients && { clients }), ...(isBlocked && { isBlocked }) }
  }

  /** The run is as it was before the tick. If nothing else is left of it, all further ticks are idle, too. */
  #withoutTick(open: readonly number[]): Advanced {
    const { history } = this.recording
    const isOver = this.#end && open.length === 1
    const others = open.filter((at) => at < history.length)
    const fired = (history.at(-1) as { settles: number }).settles
    return { history: history.slice(0, -1), open: isOver ? [] : [...others, fired].sort((a, b) => a - b) }
  }

  abort(error: unknown): void {
    this.process.abort(error)
  }

  draw<T>(source: string, fresh: () => T, asked?: AnyFunction): T {
    if (this.#isDrawing) return fresh()
    if (this.hasDrivers && asked && ormCalling(asked)) return this.#bookkeeping.draw(source) as T
    // Throwing again would keep a loop that retries from ever reaching its next call.
    if (this.process.isAborted) return 0 as T
    this.#isDrawing = true
    try {
      const drawn = this.isLive ? fresh() : copy(Object(this.history[this.#at]).drawn)
      this.#record({ source, drawn })
      return drawn
    } catch (error) {
      this.abort(error)
      throw error
    } finally {
      this.#isDrawing = false
    }
  }

  access<Answer>(access: Access<Answer>): Answer | undefined {
    const number = ++this.#accesses
    const recorded = Object(this.history[this.#at])
    let answer: Answer | undefined = recorded.access === number ? recorded.answer : undefined
    // A replay that only looks for lines has no clients.
    const clients = this.isLive && (this.process.sharedClients ?? this.recording.clients)
    if (clients) ({ clients: this.process.sharedClients, answer } = access(clients))
    if (answer !== undefined) this.#record({ access: number, answer })
    return answer
  }

  wait(waitsFor: string, ticket: number, callback: () => void): () => void {
    const at = this.#record({ waitsFor, ticket })
    this.#open.set(at, callback)
    return () => void this.#open.delete(at)
  }

  sleep(sleep: Sleep): void {
    for (const [at, open] of this.#open) if (open === sleep) this.#open.delete(at)
    this.#open.set(this.#record({ sleepMs: sleep.ms }), sleep)
  }

  /** Like a call, a transaction of an ORM times out only if the handler has `timeoutMs`. */
  leavesOut({ ms }: Sleep, hook: AnyFunction): boolean {
    const orm = this.hasDrivers && !this.handler.timesOut && ms > 1 && ormCalling(hook, 6)
    if (orm) sourcesOfNode()?.substitutions.note({ kind: 'ormTimeouts', names: [orm] })
    return Boolean(orm)
  }

  async #start(): Promise<void> {
    const { handler, recording } = this
    const { node, clientState, ended } = this.process
    let end: Settlement
    try {
      const value = await handler.run(this.#makeClients() as never, copy(recording.event) as never, node)
      end = { value: isResponse(value) ? await readResponse(value) : value }
    } catch (error) {
      if (isMistake(error)) this.abort(error)
      this.thrown = error
      end = { error: isResponse(error) ? await readResponse(error) : error }
    }
    const isLasting = (part: object): boolean => clientState?.outside.reached.has(part) ?? false
    this.#end = { settlement: copy(summarize(end, isLasting) as Settlement), isNew: this.isLive }
    if (this.isLive) ended.push(this)
  }

  #makeClients(): object {
    for (const [service, { methods, client }] of Object.entries(this.handler.services)) {
      const stubs: Record<string, unknown> = {}
      for (const method of methods) stubs[method] = this.#makeStub(service, method)
      const watcher = this.handler.ignore.includes(service) ? undefined : this.process.clientState
      this.#making = watcher && service
      const known = viewOf(stubs, service)
      const made = client ? client(known as never, this.runId) : known
      this.#making = undefined
      if (watcher) this.#clientChecks.push(watcher.watch(service, made, stubs))
      this.clients[service] = made
      this.checkedClients[service] = withKnownMembers(made, service)
    }
    return { ...this.checkedClients }
  }

  #makeStub(service: string, method: string): (...args: unknown[]) => Promise<unknown> {
    return (...given) => {
      try {
        const args = copy(given)
        if (holdsFunction(args)) {
          throw new ImpureError(
            `${service}.${method}() gets a function, which cannot be sent. Take it in the service's option \`client\`.`,
          )
        }
        // Memory may keep a client for later runs.
        const run = this.#end ? this.process.execution : this
        const at = run.#record({ service, method, args })
        return new Promise((resolve, reject) => {
          run.#open.set(at, (end) =>
            'error' in end ? reject(copy(end.error)) : resolve(withoutConstants(copy(end.value))),
          )
        })
      } catch (error) {
        this.abort(error)
        return new Promise(() => {})
      }
    }
  }

  /** Adds an entry, or compares it with the recorded one. @returns its index */
  #record(entry: HistoryEntry): number {
    if (this.#making) this.abort(statefulClient(this.#making, `${describe(entry)} when it is made`, this.#making))
    if (this.isLive) this.history.push(entry)
    else if (!copyEqualsStored(entry, this.history[this.#at])) this.abort(this.#diverged(describe(entry)))
    const place = { run: this.runId, at: this.#at }
    if (this.isLive) this.process.begun.push(place)
    if (!('drawn' in entry || 'access' in entry)) this.lines?.noteAwait(place)
    return this.#at++
  }

  #openIndices(): number[] {
    return [...this.#open.keys()].filter((at) => this.#isOpen(at))
  }

  #isOpen(at: number): boolean {
    const open = this.#open.get(at)
    return open instanceof Sleep ? !open.isCleared : open !== undefined
  }

  #settleNext(): void {
    const entry = this.history[this.#at]
    if (!('settles' in entry && this.#isOpen(entry.settles))) {
      this.abort(this.#diverged(this.#end ? 'ends' : 'waits'))
      return
    }
    const open = this.#open.get(entry.settles)
    this.#open.delete(entry.settles)
    this.#at++
    try {
      if (open instanceof Sleep) this.#fire(open)
      else open?.(entry)
    } catch (error) {
      this.abort(error)
    }
  }

  #fire(sleep: Sleep): void {
    const { repeated } = sleep
    const others = this.#openIndices().length
    const mayBeIdle = this.isLive && repeated !== undefined && changesNothing(repeated, this.handler.ignore)
    sleep.fire()
    this.#wasIdle = mayBeIdle && !sleep.isCleared && this.#openIndices().length === others + 1
  }

  #diverged(now: string): Error {
    const before = this.#at < this.history.length ? describe(this.history[this.#at]) : 'waits'
    const other = now === before ? 'does so with other arguments' : now
    return new ImpureError(
      `the handler is not deterministic: after the same results, it once ${before}, and once ${other}. It must depend ` +
        'only on its event, the results of its calls, and variables that are not in `ignore`.',
    )
  }
}

export class Stalled extends ImpureError {
  constructor() {
    super(
      'the handler waits for a promise that none of its calls or timers can settle. Model what it waits for with ' +
        'service(), and import modules before it runs. If it imports a client, bind that to the service above the ' +
        "import: replaceModule('./client.js', { default: clientOf(db) }).",
    )
  }
}

export function describe(entry: HistoryEntry): string {
  if ('method' in entry) return `calls ${entry.service}.${entry.method}()`
  if ('sleepMs' in entry) return `sleeps for ${entry.sleepMs} ms`
  return 'source' in entry ? `uses ${entry.source}` : 'waits'
}

// A tick of `setInterval` that leaves its run as it was need not enter the history.

/** Syntax that runs other code, such as an iterator. */
const runningOthers =
  /^(Await|Yield|New|TaggedTemplate|Import)Expression$|^(ForOfStatement|SpreadElement|ArrayPattern)$/

/** A replay notices what these do. */
const noticed = ['console', 'clearInterval', 'clearTimeout']

const rootOf = (node: AnyNode): string =>
  node.type === 'MemberExpression' ? rootOf(node.object) : node.type === 'Identifier' ? node.name : ''

/**
 * Can a callback only read, print and clear timers?
 * @param ignore the variables whose changes the user has declared harmless
 */
const changesNothing = (callback: AnyFunction, ignore: readonly string[]): boolean =>
  !isNative(callback) &&
  !mayContain(callback, (node) => {
    if (node.type === 'CallExpression') return ![...noticed, ...ignore].includes(rootOf(node.callee))
    return runningOthers.test(node.type) || assignedBy(node).length > 0
  })
