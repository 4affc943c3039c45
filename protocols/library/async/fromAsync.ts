/** `fromAsync`: an async function, as a machine. */
import { type AnyStateMachine, createMachine, type EventObject, enqueueActions } from 'xstate'
import { type NodeId, ProtocolError } from '../../model/index.js'
import { type AsyncTraits, asyncTraits, asyncTraitsOf } from '../../model/roles/asyncRoles.js'
import { asyncRuntime, type Handler } from '../../model/roles/asyncRuntime.js'
import { flag, listOf, needed, number, object, text, that, whole } from '../../model/validation/shape.js'
import { type HandlerContext, type HandlerOptions, HandlerStep } from './handlerStep.js'
import type { PlainMachine } from './machine.js'

type Services = { readonly [name: string]: AnyStateMachine & { readonly client: (stubs: never) => unknown } }

/** The machine of {@link fromAsync}. It emits `returned` or `threw` when a run of its function ends. */
export type HandlerMachine<Event extends EventObject, Result> = PlainMachine<
  HandlerContext<Event, Result>,
  Event,
  'idle' | 'running',
  | { readonly type: 'returned'; readonly event: Event; readonly value: Result }
  | { readonly type: 'threw'; readonly event: Event; readonly error: unknown }
>

/** A state keeps a `Response` as its status, its headers and its body, which is parsed if it is JSON. */
type Kept<Result> = Result extends { readonly status: number; readonly bodyUsed: boolean }
  ? { readonly status: number; readonly headers: Readonly<Record<string, string>>; readonly body: unknown }
  : Result

/**
 * Makes a machine of an async function. Each event starts a run of it, also while others are under way. A call of a
 * {@link service} is a request and a reply, and the code between two `await`s is one step.
 *
 * @param services the services that it calls, each under the name of its role or node
 * @param run gets their clients, the event, and the id of its node. It may reach the world only through the clients.
 * @example fromAsync({ db }, async ({ db }) => db.write((await db.read()) - 1))
 */
export function fromAsync<Used extends Services, Result, Event extends EventObject = EventObject>(
  services: Used,
  run: (
    clients: { readonly [Name in keyof Used]: ReturnType<Used[Name]['client']> },
    event: Event,
    node: NodeId,
  ) => PromiseLike<Result>,
  options: HandlerOptions = {},
): HandlerMachine<NoInfer<Event>, NoInfer<Kept<Result>>> {
  const handler = handlerOf(services, run, options)
  const { failures } = options
  asyncRuntime().enable()
  const take = (given?: EventObject) =>
    enqueueActions((args) => new HandlerStep(handler, options, args as never).take(given ?? args.event))
  const isCounted = typeof failures?.max === 'number'
  const traits: AsyncTraits = {
    durable: isCounted ? ['failures'] : [],
    internalKeys: ['runs', 'failures', 'spareNumbers', 'maxRetiredNumber', 'clients', 'memory', '$ends'],
    handler,
    withFaults(countOf) {
      const max = Math.max(countOf('failure'), countOf('callFailure'))
      if (handler.maxFailures === 'unbounded' || max <= handler.maxFailures) return undefined
      return fromAsync(services, run, { ...options, failures: { ...failures, max } })
    },
    ...(!failures && !handler.timesOut && { leavesFailuresOpen: true }),
  }
  const context: HandlerContext = {
    result: undefined,
    error: undefined,
    ...(isCounted && { failures: 0 }),
    runs: [],
    spareNumbers: [],
    ...(Object.values(handler.services).some(({ modules }) => modules) && { clients: [] }),
  }
  return createMachine({
    context,
    entry: handler.atStart ? take({ type: 'start' }) : [],
    on: { '*': { actions: take() } },
    initial: 'idle',
    states: {
      idle: { always: { guard: hasRuns, target: 'running' } },
      running: { always: { guard: hasNoRuns, target: 'idle' } },
    },
    [asyncTraits]: traits,
  } as never) as never
}

type GuardArgs = { readonly context: HandlerContext }

const hasRuns = ({ context }: GuardArgs): boolean => context.runs.length > 0
const hasNoRuns = (args: GuardArgs): boolean => !hasRuns(args)

function handlerOf(machines: Services, run: Handler['run'], options: HandlerOptions): Handler {
  if (typeof run !== 'function' || Object(machines) !== machines)
    fail('it takes services and a function, as in fromAsync({ db }, async ({ db }, event) => { ... }).')
  validateOptions(options, 'options', fail)
  const services = Object.entries(machines).map(
    ([name, machine]) =>
      [name, asyncTraitsOf(machine)?.service ?? fail(`"${name}" is no service. Make it with service(...).`)] as const,
  )
  const { ignore = [], maxAwaits = 100, failures, timeoutMs } = options
  const maxFailures = failures?.max ?? 0
  const mayFail = Boolean(maxFailures || timeoutMs)
  const ownServices = services.filter(([name]) => !asyncTraitsOf(machines[name])?.internalKeys)
  const functions = [run, ...ownServices.map(([, { client }]) => client)]
  const timesOut = timeoutMs !== undefined
  const repeats = options.repeatMs !== undefined
  const { atStart = repeats } = options
  return {
    run,
    services: Object.fromEntries(services),
    functions,
    ignore,
    maxAwaits,
    maxFailures,
    mayFail,
    timesOut,
    atStart,
    repeats,
  }
}

function fail(message: string): never {
  throw new ProtocolError(`fromAsync(): ${message}`)
}

const validateOptions = object<HandlerOptions>({
  atStart: flag,
  repeatMs: whole(0),
  timeoutMs: whole(1),
  failures: object<NonNullable<HandlerOptions['failures']>>({
    max: needed(
      that("a whole number or 'unbounded'", (max) => max === 'unbounded' || (Number.isInteger(max) && max >= 0)),
    ),
    probability: number('above 0 and below 1', (value) => value > 0 && value < 1),
  }),
  maxAwaits: whole(1),
  ignore: listOf(text),
})
