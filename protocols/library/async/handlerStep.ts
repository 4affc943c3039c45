/** One step of a handler's machine: it advances one run, and turns its new calls and sleeps into messages and timers. */
import { type AnyEventObject, assign, cancel, type EventObject, emit, raise } from 'xstate'
import { chooser } from '../../model/actions/choice.js'
import { connectionError, isDisconnected } from '../../model/actions/messages.js'
import { choose, type NodeId, send } from '../../model/index.js'
import {
  type Advanced,
  asyncRuntime,
  type Handler,
  type HistoryEntry,
  type NodeMemory,
  type Settlement,
  type SharedClient,
} from '../../model/roles/asyncRuntime.js'
import type { HandlerRecord, RunStart } from '../../model/roles/serialRuns.js'
import { answerTo, type CallEvent } from './machine.js'

/** Options of {@link fromAsync}. */
export interface HandlerOptions {
  /** Whether a run begins when the node starts or restarts, with the event `start`. Default: only with `repeatMs`. */
  readonly atStart?: boolean
  /** Runs the function again, with the same event, this many milliseconds after it has ended. Default: never. */
  readonly repeatMs?: number
  /** An unanswered call rejects after this many milliseconds. It may still take effect. Default: no timeout. */
  readonly timeoutMs?: number
  /**
   * How many calls of each node may fail. A failed call rejects, and takes effect earlier, later or never. In a
   * simulation, a call fails with the `probability`, by default 0.1. Default: none, but a property that one failure
   * would break is `unknown`. With `max: 0`, it may hold.
   */
  readonly failures?: { readonly max: number | 'unbounded'; readonly probability?: number }
  /** Limit on the calls and sleeps of one run. Beyond it, the check ends and names the loop. Default: 100. */
  readonly maxAwaits?: number
  /** Outside variables that the function changes without an effect on what it does, such as a logger. Default: none. */
  readonly ignore?: readonly string[]
}

/** A call, a sleep or a wait that has not ended. */
interface OpenAwait {
  /** Its index in the history. */
  readonly at: number
  /** The number that its answer will carry. */
  readonly $call?: number
}

/** A run of a handler's function. It lasts until the function, its calls and its sleeps have all ended. */
export interface HandlerRun<Event = EventObject> {
  /** The lowest number that no other run of the node had when it began. */
  readonly id: number
  readonly event: Event
  /** Its calls and sleeps, and their results, in order. */
  readonly history: readonly HistoryEntry[]
  readonly open: readonly OpenAwait[]
  /** Set if its function has ended, and `repeatMs` has begun to count, while calls or sleeps are open. */
  readonly hasRepeated?: true
}

/** Context of a machine of {@link fromAsync}. */
export interface HandlerContext<Event = EventObject, Result = unknown> {
  /** What the function returned when it last ended; `undefined` if it threw. */
  readonly result: Result | undefined
  /** What the function threw when it last ended; `undefined` if it returned. */
  readonly error: unknown
  /** How many calls have failed, if the option `failures` limits that. */
  readonly failures?: number
  /** The runs that are under way. */
  readonly runs: readonly HandlerRun<Event>[]
  /** Numbers of answered calls. They are used again, so that a handler that repeats has finitely many states. */
  readonly spareNumbers: readonly number[]
  /** Numbers up to this one are not used again, because a failed call may still carry one as a queue's receipt. */
  readonly maxRetiredNumber?: number
  /** The pools and clients of stand-ins that are in use, or that a run has connected or ended. */
  readonly clients?: readonly SharedClient[]
}

/** The key `memory` is there once a run has changed something outside of it. */
type Context = HandlerContext & HandlerRecord & { readonly memory?: NodeMemory | undefined }

/** The arguments of `enqueueActions`. */
interface Scope {
  readonly context: HandlerContext
  readonly self: { readonly id: NodeId; readonly systemId?: NodeId }
  readonly system: { get(id: NodeId): unknown }
  enqueue(action: unknown): void
}

const defaultFailureMs = 1000

const timerId = (run: number, at: number): string => `await ${run}.${at}`

/** The code of a call whose answer has not come. A retry often takes only such errors as a real network gives. */
export const unansweredCode = 'ETIMEDOUT'

const unansweredError = (message: string): Error => Object.assign(new Error(message), { code: unansweredCode })

const assumeOrder = (service: string): void => asyncRuntime().assume({ kind: 'orderedCalls', names: [service] })

export class HandlerStep {
  #context: Context

  constructor(
    readonly handler: Handler,
    readonly options: HandlerOptions,
    readonly scope: Scope,
  ) {
    this.#context = scope.context
  }

  take(event: AnyEventObject): void {
    if ('$answers' in event) this.#takeAnswer(event)
    else if ('$run' in event) this.#takeTimer(event)
    else if (isDisconnected(event, asyncRuntime().connected())) this.#failCalls(event.from)
    else this.#begin(event.$repeats ?? event)
    this.#noteOverlaps()
    this.scope.enqueue(assign(() => this.#context))
  }

  /** Calls that are under way together might use different connections of a pool. */
  #noteOverlaps(): void {
    const open = this.#context.runs.flatMap(({ open, history }) => open.map(({ at }) => history[at]))
    const services = open.flatMap((entry) => ('method' in entry ? entry.service : []))
    for (const [at, service] of services.entries()) if (services.indexOf(service) < at) assumeOrder(service)
  }

  #update(changes: Partial<Context>): void {
    this.#context = { ...this.#context, ...changes }
  }

  #begin(event: EventObject): void {
    let id = 1
    const { runs, memory, $ends = [] } = this.#context
    while ([...runs, ...(memory?.ended ?? [])].some((run) => run.id === id)) id++
    this.#advance({ id, event, history: [], open: [], ...($ends.length > 0 && { $after: $ends.length }) })
  }

  #takeAnswer(answer: AnyEventObject): void {
    const { runs, spareNumbers, maxRetiredNumber = 0 } = this.#context
    // The search with any number of messages repeats answers, too.
    if (
      asyncRuntime().keepsAnsweredNumbers() &&
      answer.$answers > maxRetiredNumber &&
      !spareNumbers.includes(answer.$answers)
    )
      this.#update({ spareNumbers: [...spareNumbers, answer.$answers].sort((a, b) => a - b) })
    // No run waits for an answer that comes after a timeout or a crash.
    for (const run of runs) {
      const call = run.open.find(({ $call }) => $call === answer.$answers)
      if (call) this.#settle(run, call.at, 'error' in answer ? { error: answer.error } : { value: answer.value })
    }
  }

  /** Rejects the open calls to a node. A call that is made in response uses the next connection. */
  #failCalls(peer: NodeId): void {
    for (const { id, history, open } of this.#context.runs) {
      for (const { at } of open) {
        const entry = history[at]
        if (!('method' in entry) || this.#nodeOf(entry.service) !== peer) continue
        const run = this.#context.runs.find((each) => each.id === id) as HandlerRun
        this.#settle(run, at, { error: connectionError(peer) })
      }
    }
  }

  #nodeOf(service: string): NodeId {
    return this.scope.system.get(service) ? service : `${service}1`
  }

  #takeTimer({ type, $run, at }: AnyEventObject): void {
    const run = this.#context.runs.find(({ id }) => id === $run) as HandlerRun
    const entry = run.history[at]
    const reason = type === 'callTimeout' ? 'timed out' : 'failed'
    const error = 'method' in entry && unansweredError(`${entry.service}.${entry.method} ${reason}`)
    if (error) this.#abandon(entry.service, entry.args)
    this.#settle(run, at, error ? { error } : { value: undefined })
  }

  /** The request of a failed call may still be on its way when later ones are sent. */
  #abandon(service: string, args: readonly unknown[]): void {
    assumeOrder(service)
    const { spareNumbers, maxRetiredNumber = 0 } = this.#context
    const carried: number = Object(args[0]).$internal?.$call ?? 0
    if (carried <= maxRetiredNumber || !asyncRuntime().keepsAnsweredNumbers()) return
    this.#update({ maxRetiredNumber: carried, spareNumbers: spareNumbers.filter((number) => number > carried) })
  }

  #settle(run: HandlerRun, settles: number, end: Settlement): void {
    this.#advance({ ...run, history: [...run.history, { settles, ...end }] }, settles)
  }

  /** @param settled the await that has ended. It is open again if it is an interval whose tick did nothing. */
  #advance(run: HandlerRun, settled?: number): void {
    const { self } = this.scope
    const before = this.#context
    const recording = { ...run, clients: before.clients }
    const advanced = asyncRuntime().advance(this.handler, recording, self.systemId ?? self.id, before)
    const { memory, together, clients = before.clients } = advanced
    if (memory || before.memory) this.#update({ memory })
    if (together) this.#followAll(together, before, run, settled)
    else this.#follow(run, advanced, (at, entry) => this.#open(run.id, at, entry), settled)
    this.#share(clients, [run, ...before.runs])
  }

  #followAll(together: NonNullable<Advanced['together']>, before: Context, run: HandlerRun, settled?: number): void {
    // The calls of several runs leave in the order in which they were made.
    const opened = new Map<string, OpenAwait>()
    const openOnce = (id: number, at: number, entry: HistoryEntry): OpenAwait => {
      if (!opened.has(timerId(id, at))) opened.set(timerId(id, at), this.#open(id, at, entry))
      return opened.get(timerId(id, at))!
    }
    for (const { run: id, at } of together.begun) {
      const { open, history } = together.runs.find((each) => each.id === id)!
      if (open.includes(at)) openOnce(id, at, history[at])
    }
    for (const each of together.runs) {
      const { id } = each
      const open = (at: number, entry: HistoryEntry) => openOnce(id, at, entry)
      const known = id === run.id ? run : before.runs.find((other) => other.id === id)
      if (known) this.#follow(known, each, open, known === run ? settled : undefined)
      // What a run has left in memory may go on after its end, and make calls.
      else if (each.open.length > 0) {
        const ended = before.memory!.ended.find((other) => other.id === id) as HandlerRun
        this.#follow({ ...ended, open: [], hasRepeated: true }, each, open)
      }
    }
  }

  /** Brings a run up to date. @param begin opens a new call or sleep */
  #follow(
    run: HandlerRun,
    { history, open: indices, end, isBlocked }: Advanced,
    begin: (at: number, entry: HistoryEntry) => OpenAwait,
    settled?: number,
  ): void {
    const { enqueue } = this.scope
    for (const { at } of run.open) if (!indices.includes(at)) enqueue(cancel(timerId(run.id, at)))
    const kept = run.open.filter(({ at }) => at !== settled)
    const open = indices.map((at) => kept.find((old) => old.at === at) ?? begin(at, history[at]))
    const goesOn = open.length > 0 || isBlocked
    const runs = this.#context.runs.filter(({ id }) => id !== run.id)
    const { repeatMs: delay } = this.options
    // A poller does not wait for what its function has left open. Only one such run may linger, or they would pile up.
    const isLeftOpen = delay !== undefined && end !== undefined && open.length > 0
    const repeatsEarly = isLeftOpen && !runs.some(({ hasRepeated }) => hasRepeated)
    if (isLeftOpen && !repeatsEarly) asyncRuntime().assume({ kind: 'overlappingRounds' })
    if (goesOn) runs.push({ ...run, history, open, ...(repeatsEarly && { hasRepeated: true }) })
    this.#update({ runs: runs.sort((a, b) => a.id - b.id) })
    if (end) this.#report(run, end)
    if (delay === undefined || run.hasRepeated || (goesOn && !repeatsEarly)) return
    // A call has only one answer.
    const { $call: _, ...$repeats } = run.event as CallEvent
    enqueue(raise({ type: 'repeat', $repeats } as EventObject, { delay }))
  }

  /** Keeps the clients as a run has left them, and wakes the runs whose turn has come. @param was the runs before the step */
  #share(clients: readonly SharedClient[] | undefined, was: readonly HandlerRun[]): void {
    if (!clients) return
    const { runs, clients: before = [] } = this.#context
    for (const { id, open, history } of runs) {
      const known = was.find((each) => each.id === id)?.history.length ?? 0
      for (const { at } of open) {
        const { ticket } = Object(history[at])
        const hasTicket = ({ queue }: SharedClient) => queue.some((each) => each.run === id && each.ticket === ticket)
        const hasWaited = ticket && (at >= known || before.some(hasTicket))
        if (hasWaited && !clients.some(hasTicket)) this.#setTimer('turn', id, at, 0)
      }
    }
    // While a run is under way, it may yet release what another has left to it.
    if (runs.length === 0 && clients.some(({ holders }) => holders.length > 0))
      asyncRuntime().assume({ kind: 'leakedConnection' })
    const ofLiving = (holder: number): number => (runs.some(({ id }) => id === holder) ? holder : 0)
    this.#update({
      clients: clients.map((each) => ({ ...each, holders: each.holders.map(ofLiving).sort((a, b) => a - b) })),
    })
  }

  #setTimer(type: string, $run: number, at: number, delay: number): void {
    this.scope.enqueue(raise({ type, $run, at } as EventObject, { delay, id: timerId($run, at) }))
  }

  #report(run: HandlerRun & RunStart, end: Settlement): void {
    const { event, $after }: { event: CallEvent } & RunStart = run
    const { enqueue } = this.scope
    this.#update('error' in end ? { result: undefined, error: end.error } : { result: end.value, error: undefined })
    const { $ends } = this.#context
    if ($ends) this.#update({ $ends: [...$ends, { event, ...($after && { $after }), ...end }] })
    enqueue(emit({ type: 'error' in end ? 'threw' : 'returned', event, ...end }))
    if (event.from && event.$call !== undefined) enqueue(send(event.from, answerTo(event, end)))
  }

  /** Sends a call, or sets the timer of a sleep. */
  #open($run: number, at: number, entry: HistoryEntry): OpenAwait {
    const { enqueue } = this.scope
    const { timeoutMs } = this.options
    const setTimer = (type: string, delay: number) => this.#setTimer(type, $run, at, delay)
    if ('sleepMs' in entry) setTimer('sleep', entry.sleepMs)
    if (!('method' in entry)) return { at }
    const { service, method, args } = entry
    const to = this.#nodeOf(service)
    const request = { type: method, ...(args.length > 0 && { args }) }
    if (method !== this.handler.services[service].endsSession && this.#drawFailure()) {
      if (choose('request lost', 'reply lost') === 'reply lost') enqueue(send(to, request))
      setTimer('callFailure', timeoutMs ?? defaultFailureMs)
      return { at }
    }
    const [$call = asyncRuntime().takeCallNumber(), ...spareNumbers] = this.#context.spareNumbers
    this.#update({ spareNumbers })
    enqueue(send(to, { ...request, $call }))
    if (timeoutMs !== undefined) setTimer('callTimeout', timeoutMs)
    return { at, $call }
  }

  #drawFailure(): boolean {
    const { max = 0, probability = 0.1 } = this.options.failures ?? {}
    const { failures = 0 } = this.#context
    // Success is the first outcome, so that a counterexample has no failure that it does not need.
    if (failures === max || chooser()(['success', 'failure'], 1 - probability) === 'success') return false
    if (max !== 'unbounded') this.#update({ failures: failures + 1 })
    return true
  }
}
