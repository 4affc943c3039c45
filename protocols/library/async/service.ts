/** `service`: a state with atomic methods, as a machine. */
import { cancel, createMachine, type EventObject, enqueueActions, raise } from 'xstate'
import { isDisconnected } from '../../model/actions/messages.js'
import { type NodeId, ProtocolError, send, sync } from '../../model/index.js'
import { refusal } from '../../model/refusal.js'
import { type AsyncTraits, asyncTraits, type StoreTraits } from '../../model/roles/asyncRoles.js'
import { asyncRuntime, type Settlement, type UserCode } from '../../model/roles/asyncRuntime.js'
import type { ServiceRecord } from '../../model/roles/serialRuns.js'
import { byName, call, listOf, object, text } from '../../model/validation/shape.js'
import { answerTo, type CallEvent, type PlainMachine } from './machine.js'

/** `this` in a method of a {@link service}. */
export interface ServiceCall {
  /** The node that calls; `'outside'` for an input. In a timer, it is the node whose call has set that. */
  readonly caller: NodeId
  /**
   * Unless the condition is true, undoes what the method has done, and runs it again after each later call. Of the
   * waiting calls that can go on, the oldest goes first. With `keepChanges`, nothing is undone.
   */
  waitUntil(condition: unknown, options?: { readonly keepChanges?: boolean }): void
  /** Calls a method of this service later. It replaces the timer with the same id. A crash clears all timers. */
  setTimer(id: string, delayMs: number, method: string, ...args: unknown[]): void
  /** Cancels the timer with this id, if there is one. */
  clearTimer(id: string): void
}

/** Only a ready-made store sees the number of a call. */
export type StoreCall = ServiceCall & Pick<CallEvent, '$call'>

/** The methods of a {@link service}. Each gets the state, which it may change, and then the arguments of the call. */
export type ServiceMethods<State> = {
  // biome-ignore lint/suspicious/noExplicitAny: each method declares its own arguments.
  readonly [name: string]: (this: ServiceCall, state: State, ...args: any[]) => unknown
}

type ArgumentsOf<Method> = Method extends (state: never, ...args: infer Args) => unknown ? Args : never

/** The methods of a {@link service} as its callers see them. */
export type Stubs<Methods> = {
  readonly [Name in keyof Methods]: (
    ...args: ArgumentsOf<Methods[Name]>
  ) => Promise<Methods[Name] extends (...args: never) => infer Result ? Result : never>
}

type ServiceEvent<Methods> = {
  [Name in keyof Methods & string]: { readonly type: Name } & ([] extends ArgumentsOf<Methods[Name]>
    ? { readonly args?: Readonly<ArgumentsOf<Methods[Name]>> }
    : { readonly args: Readonly<ArgumentsOf<Methods[Name]>> })
}[keyof Methods & string]

/** Options of a {@link service}. */
export interface ServiceOptions<Methods, Client> {
  /**
   * Gives the stubs the shape of a real client. It runs in the caller, once for each run, so it may take callbacks and
   * make several calls, but must keep no state. No other run of the node has the number `run` at the same time.
   * Default: callers get the stubs.
   */
  readonly client?: (stubs: Stubs<Methods>, run: number) => Client
  /** Outside variables that the methods change without an effect on their results, such as a logger. Default: none. */
  readonly ignore?: readonly string[]
}

/** The machine of a {@link service}. Its context is the state, and the calls that wait. */
export type Service<State, Methods, Client = Stubs<Methods>> = PlainMachine<
  State & { readonly waitingCalls?: readonly CallEvent[] },
  ServiceEvent<Methods>,
  Record<never, never>,
  EventObject
> & {
  /** Makes the client that a handler gets. */
  readonly client: (stubs: Stubs<Methods>, run?: number) => Client
}

/**
 * Makes a machine of a state and its methods, for handlers to call: see {@link fromAsync}. Each call is one atomic step.
 * If a method throws, the call rejects. The state survives a crash, unless the role has its own `durable`.
 * A method `disconnected` runs when the connection to `this.caller` has broken, to release what it held.
 * A method `restarted` runs after a crash of the service.
 *
 * @example service({ stock: 1 }, { read: (state) => state.stock, write: (state, n: number) => void (state.stock = n) })
 */
export function service<State extends object, Methods extends ServiceMethods<State>, Client = Stubs<Methods>>(
  initial: State,
  methods: Methods,
  options: ServiceOptions<Methods, Client> = {},
): Service<State, Methods, Client> {
  validate(initial, methods, options)
  const { client = (stubs) => stubs, ignore = [] } = options as ServiceOptions<Methods, unknown>
  const code: UserCode = { functions: Object.values(methods), ignore }
  const serve = enqueueActions(({ context, event, enqueue }) => {
    let { waitingCalls = [], $lapses, ...state } = context as { waitingCalls?: readonly CallEvent[] } & ServiceRecord
    const start = state
    const run = (request: CallEvent): Progress => {
      const done = runMethod(traits.store ? noUserCode : code, methods, state as State, request, traits.store as never)
      if (!done) return 'none'
      const before = state
      if (!traits.store) {
        const [name, result] = [request.type, Object(done.end).value]
        asyncRuntime().inspectState({ name, method: methods[name], before, after: done.state, result })
      }
      // A method may have stored a module's object, which the model would take for a constant.
      state = traits.store ? done.state : asyncRuntime().copyState(done.state)
      for (const action of done.timerActions) enqueue(action as never)
      // A ready-made store wakes its calls with timers of its own.
      if (!done.end) return traits.store || asyncRuntime().equalsStored(state, before) ? 'none' : 'changed'
      if (request.from && request.$call !== undefined) enqueue(send(request.from, answerTo(request, done.end)))
      return 'ended'
    }
    const gone = isDisconnected(event, asyncRuntime().connected()) && event.from
    const waiting = runCalls([...waitingCalls.filter(({ from }) => from !== gone), event], run)
    enqueue.assign(() => ({ ...state, waitingCalls: waiting }))
    if ($lapses) enqueue.assign({ $lapses: lapsesAfter($lapses, event, start, state, traits.store as never) })
  })
  const names = Object.keys(methods)
  const traits: AsyncTraits = {
    durable: Object.keys(initial),
    service: { methods: names, client: options.client },
    methods: code.functions,
  }
  const machine = createMachine({
    context: { ...initial, waitingCalls: [] },
    ...(('disconnected' in methods || 'restarted' in methods) && { entry: recover }),
    on: Object.fromEntries(names.map((name) => [name, { actions: [serve, sync()] }])),
    [asyncTraits]: traits,
  } as never)
  return Object.assign(machine, { client }) as never
}

type Lapses = NonNullable<ServiceRecord['$lapses']>

/** The other timers of a ready-made store only end a wait. */
const lapsesOfStores = ['expiry', 'visibility']

function lapsesAfter(
  lapses: Lapses,
  event: CallEvent,
  before: object,
  after: object,
  store?: StoreTraits<object>,
): Lapses {
  if (store ? lapsesOfStores.includes(event.type) : event.$call === undefined)
    return { ...lapses, before: lapses.before ?? (store ? before : true) }
  return { wereMet: lapses.wereMet || lapses.before !== undefined || Boolean(store?.isFault?.(before, after)) }
}

/** What one try of a call has done. A call that still waits may have changed the state, with `keepChanges`. */
type Progress = 'ended' | 'changed' | 'none'

const maxChangesPerStep = 1000

/** Runs the newest call, and after any progress the others, oldest first. @returns the calls that still wait */
function runCalls(calls: readonly CallEvent[], run: (call: CallEvent) => Progress): CallEvent[] {
  let waiting = [...calls.keys()]
  let due = waiting.slice(-1)
  let changes = 0
  for (let at = due.shift(); at !== undefined; at = due.shift()) {
    const progress = run(calls[at])
    if (progress === 'none') continue
    due = waiting.filter((other) => other !== at)
    if (progress === 'ended') waiting = [...due]
    else if (++changes > maxChangesPerStep) {
      const advice = 'With `keepChanges`, make a change only if an earlier try of the call has not made it.'
      throw refusal(new Error(`the method "${calls[at].type}" changes the state each time that it waits. ${advice}`))
    }
  }
  return waiting.map((at) => calls[at])
}

const noUserCode: UserCode = { functions: [], ignore: [] }

/** A crash has broken all connections of the service, but its state still has what they held. */
const recover = enqueueActions(({ self, enqueue }) => {
  const hasRestarted = (self as { durable?: object }).durable !== undefined
  if (!hasRestarted) return
  enqueue.raise({ type: 'restarted' })
  for (const from of asyncRuntime().connected()) enqueue.raise({ type: 'disconnected', from } as EventObject)
})

function refuseMember(key: string): never {
  const advice = `Use its first parameter: state.${key}. \`this\` has only caller, waitUntil, setTimer and clearTimer.`
  throw refusal(new Error(`a method uses this.${key}, but \`this\` is not the state. ${advice}`))
}

const onlyMembers: ProxyHandler<StoreCall> = {
  get: function trap(self, key): unknown {
    if (typeof key !== 'string' || key in self) return Reflect.get(self, key)
    return asyncRuntime().missingMember('this', key, trap, () => refuseMember(key))
  },
  set: (_, key) => refuseMember(String(key)),
}

type Method = (...args: never) => unknown

const mentions = (method: Method, member: keyof ServiceCall): boolean => String(method).includes(member)

/** A machine puts its data into the fields of a message, but a method gets only the list `args`. */
const hasFieldsForArgs = (request: CallEvent): boolean =>
  !request.args && Object.keys(request).some((key) => !/^(type|from|args|\$.*)$/.test(key))

/** Runs a method on a copy of the state. @returns no `end` if it has to wait, and nothing if it is undone */
function runMethod<State extends object>(
  code: UserCode,
  methods: ServiceMethods<State>,
  before: State,
  request: CallEvent,
  store: StoreTraits<State> | undefined,
): { readonly state: State; readonly timerActions: readonly unknown[]; readonly end?: Settlement } | undefined {
  const { type, args = [], from = 'outside', $call } = request
  const { assume, attempt, blame, clockReads, copy, copyState } = asyncRuntime()
  if (methods[type].length > 1 && hasFieldsForArgs(request)) assume({ kind: 'missingGlobals', names: [`${type}.args`] })
  const state = (store ? (store.copy ?? copy) : copyState)(before)
  let waits = false
  let isUndone = false
  const waitUntil: ServiceCall['waitUntil'] = (condition, options) => {
    if (typeof condition === 'function') throw refusal(new Error('waitUntil() takes a condition, not a function.'))
    waits ||= !condition
    isUndone ||= waits && !options?.keepChanges
    if (waits) throw 'waits'
  }
  const timerActions: unknown[] = []
  const clearTimer = (id: string): void => void timerActions.push(cancel(id))
  const setTimer: ServiceCall['setTimer'] = (id, delay, method, ...args) => {
    if (!Object.hasOwn(methods, method) || !(delay >= 0))
      throw refusal(new Error('setTimer() takes an id, a delay in milliseconds, and the name of a method.'))
    clearTimer(id)
    // Unless the method asks for it, the timers of different callers stay equal.
    const caller = !store && request.from && mentions(methods[method], 'caller') && { from }
    timerActions.push(raise({ type: method, ...(args.length > 0 && { args: copy(args) }), ...caller }, { id, delay }))
  }
  const self: StoreCall = { caller: from, ...(store && { $call }), waitUntil, setTimer, clearTimer }
  const reads = clockReads()
  const end = attempt(code, () => methods[type].call(store ? self : new Proxy(self, onlyMembers), state, ...copy(args)))
  if (waits && clockReads() !== reads && !Object.values(methods).some((each) => mentions(each, 'setTimer')))
    assume({ kind: 'timedWaits', names: [type] })
  if (isUndone) return undefined
  if ('value' in end && end.value instanceof Promise) {
    const advice = 'A method is one atomic step: remove `async`, or move the code into the option `client`.'
    throw refusal(blame(new Error(`the method "${type}" returns a promise. ${advice}`), methods[type]))
  }
  const key = Object.keys({ ...before, ...state }).find((key) => key in before !== key in state)
  if (key !== undefined) {
    const advice = 'Its keys are fixed: give each an initial value, and keep a table under a key, as in { rows: {} }.'
    throw refusal(
      blame(new Error(`the method "${type}" adds or deletes the key "${key}" of the state. ${advice}`), methods[type]),
    )
  }
  return { state, timerActions, end: waits ? undefined : end }
}

function validate(initial: unknown, methods: ServiceMethods<never>, options: object): void {
  const fail = (message: string): never => {
    throw new ProtocolError(`service(): ${message}`)
  }
  if (!initial || Object.getPrototypeOf(initial)?.constructor.name !== 'Object')
    fail('the state must be a plain object, as in { rows: new Map() }.')
  byName({ known: undefined, lack: '' }, call)(methods, 'methods', fail)
  object<ServiceOptions<never, unknown>>({ client: call, ignore: listOf(text) })(options, 'options', fail)
}
