/**
 * Random machines for the laws, as plain data and as XState machines. They are flat and mostly have few states, so that
 * checks are complete and liveness can hold. `test/oracles/reference/random` has the deep statecharts.
 *
 * Each check analyses all code that a machine can reach. So a spec selects its functions when the machine is built, and
 * no guard or action leads to the code of the others.
 */

import {
  type AnyActorRef,
  type AnyStateMachine,
  assign,
  cancel,
  emit,
  enqueueActions,
  raise,
  sendParent,
  sendTo,
  setup,
  stopChild,
} from 'xstate'
import type { ActorOptions, Role } from '../../../../protocols/model/index.js'
import {
  adjustClock,
  boot,
  broadcast,
  choose,
  invoke,
  measure,
  type NodeInput,
  randomDelay,
  reply,
  respond,
  retire,
  send,
  sync,
  toss,
  uniform,
} from '../../../../protocols/model/index.js'
import { createCount } from '../../../../server/engine/confinement/index.js'
import { type DataSpec, dataOf } from './data.js'
import type { HandlerSpec } from './handlers.js'
import { logics, plainActions } from './logics.js'

export const places = ['s0', 's1', 's2'] as const
export type Place = (typeof places)[number]
export const messageTypes = ['a', 'b'] as const
export const inputTypes = ['i', 'j'] as const
export const timerTypes = ['t', 'u'] as const

export const sending = ['send', 'reply', 'broadcast'] as const
export const others = [
  'advance',
  'adopt',
  'vote',
  'emit',
  'sync',
  'invoke',
  'respond',
  'boot',
  'retire',
  'adjustClock',
  'gamble',
  'track',
] as const

/** Only machines with actors do these. */
export const withActors = ['poke', 'spawn', 'stop', 'sendParent', 'notify', 'throw', 'stamp'] as const

export type Delay = 0 | 10 | 20 | 30 | 'wait' | 'backoff'

export type ActionSpec =
  | { readonly do: (typeof sending)[number]; readonly type: string; readonly to: number }
  | { readonly do: (typeof others | typeof withActors)[number]; readonly variant: number }
  /** `restart` cancels the timer of this type and sets it again; `set` adds a timer without an id. */
  | { readonly do: 'restart' | 'set' | 'cancel'; readonly type: string; readonly delay: Delay }

export type GuardSpec =
  { readonly if: 'data'; readonly test: number } | { readonly if: 'voted' | 'voted first' | 'toss' }

export interface Rule {
  /** `undefined`: in every state. */
  readonly in: Place | undefined
  /** Type of an event, or `after`. */
  readonly on: string
  readonly guard: GuardSpec | undefined
  readonly target: Place | undefined
  readonly actions: readonly ActionSpec[]
}

export type Reaction = Pick<Rule, 'guard' | 'target' | 'actions'>

export interface ActorSpec {
  /** `call` is a promise that calls another node. */
  readonly src: 'promise' | 'call' | 'callback' | 'observable' | 'kid'
  /** The state that invokes it, unless an action spawns it. */
  readonly in: Place | 'every state' | 'spawned'
  readonly done: Reaction
  /** `undefined`: its error ends the node. */
  readonly failed: Reaction | undefined
  /** The actor gets those that fit its kind. */
  readonly options: Pick<ActorOptions, 'hangs' | 'takes' | 'listens' | 'max'> & { readonly fails: boolean }
}

export interface Environment {
  /** Does `sendParent` reach the first node, or the outside? */
  readonly hasParent?: boolean | undefined
  /** What `Math.random()` gives. */
  readonly random?: Role['random']
  /** Of the action `notify`. `undefined`: it is skipped. */
  readonly meaning?: 'nothing' | 'a vote' | undefined
}

export interface MachineSpec extends Environment {
  readonly entry: readonly ActionSpec[]
  readonly rules: readonly Rule[]
  readonly after: Delay
  /** The first message of each sender is noted by an `always` transition, and raised again, as Raft adopts a term. */
  readonly catchesUp?: boolean | undefined
  /** Each has another `src`. */
  readonly actors?: readonly ActorSpec[] | undefined
}

/** What all machines of a protocol have in common. */
export interface Traits {
  /** Set if p is a handler, and q its service. */
  readonly handler?: HandlerSpec | undefined
  readonly data: DataSpec
  /** How often a node may do what would let the state space grow forever; `undefined`: without end. */
  readonly fuel: number | undefined
  readonly records: 'operations' | 'transactions' | undefined
  /** Are operations those of `listMap`, and not of a register? */
  readonly hasLists?: boolean
  /** The operations that are answered as failed. A failed write keeps its effect, so it may be read. */
  readonly failing?: 'read' | 'write' | undefined
  /** Do `boot` and `retire` have an effect? */
  readonly orders: boolean
  /** Ids of all nodes. Machines send by position in this list. */
  readonly ids: readonly string[]
  /** Sends go to all peers, so that the nodes of a role are interchangeable. */
  readonly symmetric: boolean
  /** Guards read a copy of the counter in `localStorage`, which outlasts a crash. */
  readonly usesStorage?: boolean
  /** Fuel comes from an actor in `system`, which also gets the observations. A counter of ids counts its use. */
  readonly usesApplication?: boolean
  /** Puts new data into the context's `box`, from where the machine then takes it. */
  readonly write?: ((box: { data: unknown }, data: unknown) => void) | undefined
  /** New voters go to the front of their Set. */
  readonly fillsBackwards?: boolean
  /** Timers, or messages, get one of two names in turn. Nothing reads these names. */
  readonly alternates?: 'timers' | 'messages'
}

export interface Context {
  readonly id: string
  /** Not called `peers`, so that `broadcast` has to find them itself. */
  readonly others: readonly string[]
  readonly data: unknown
  /** Changed in place, if the machine {@link Traits.write writes}. */
  readonly box?: { data: unknown }
  /** Has the same box under the node's id, behind a hole. */
  readonly shelves?: ReadonlyMap<string, readonly { data: unknown }[]>
  readonly votes: ReadonlySet<string>
  /** Types of the last timers that fired; `d` and `e` for an actor that is done or has an error. */
  readonly fired: string
  readonly fuel: number
  /** Value of the replicated register. */
  readonly value: number
  readonly asked: 'read' | 'write' | undefined
  readonly hasWritten: boolean
  readonly turn: Readonly<Record<string, boolean>>
  /** The actor that was spawned last, and the last error of an actor. */
  readonly ref?: AnyActorRef | undefined
  readonly error?: unknown
  /** An id, a date and a random number, which nothing reads. */
  readonly stamp?: unknown
}

/** What the actions of one machine depend on. */
type Own = Traits & Pick<MachineSpec, 'actors'>

interface Args {
  readonly system: { get(id: string): AnyActorRef | undefined }
  readonly context: Context
  readonly event: {
    readonly type: string
    readonly from?: string
    readonly node?: string
    readonly data?: unknown
    readonly value?: number
  }
}

/** The rules of a state for an event, in the order in which XState tries them. */
export const rulesOf = ({ rules }: MachineSpec, state: Place | undefined, on: string): readonly Rule[] =>
  rules.filter((each) => each.on === on && (each.in ?? (on === 'after' ? 's0' : undefined)) === state)

export function machineOf(spec: MachineSpec, common: Traits): AnyStateMachine {
  const { actors = [] } = spec
  const traits = { ...common, actors }
  const transition = (state: Place | undefined, on: string, { guard, target, actions }: Reaction) => ({
    ...(guard && { guard: guardOf(guard, traits) }),
    ...(target && (state ? { target, reenter: true } : { target: `.${target}` })),
    actions: [...(on in notes ? [notes[on]] : []), ...actionsOf(actions, on, traits)],
  })
  const transitions = (state: Place | undefined, on: string) =>
    rulesOf(spec, state, on).map((rule) => transition(state, on, rule))
  const invoked = (state?: Place) =>
    actors
      .filter((actor) => actor.in === (state ?? 'every state'))
      .map(({ src, done, failed }) => ({
        ...{ src, id: src, systemId: src, input: inputOfActor(traits) },
        [src === 'observable' ? 'onSnapshot' : 'onDone']: transition(state, 'done', done),
        ...(failed && { onError: transition(state, 'error', failed) }),
      }))
  const spawned = actors.find((actor) => actor.in === 'spawned')
  const ofSpawned = spawned && {
    'xstate.done.actor.*': transition(undefined, 'done', spawned.done),
    ...(spawned.failed && { 'xstate.error.actor.*': transition(undefined, 'error', spawned.failed) }),
  }
  const handlers = (state?: Place) =>
    Object.fromEntries(
      [...messageTypes, ...inputTypes, ...timerTypes, 'disconnected'].flatMap((on) => {
        // Properties can always see that this timer has fired.
        const all = [...transitions(state, on), ...(on === 't' && !state ? [{ actions: [noteTimer] }] : [])]
        return all.length > 0 ? [[on, all]] : []
      }),
    )
  const stateOf = (state: Place) => {
    const after = transitions(state, 'after')
    return { invoke: invoked(state), on: handlers(state), ...(after.length > 0 && { after: { [spec.after]: after } }) }
  }
  const { initial } = dataOf(traits.data)
  const backoff = randomDelay(traits.symmetric ? () => uniform(10, 20) : uniform(10, 20))
  return setup({ delays: { wait: 20, backoff }, actors: logics, actions: plainActions } as never).createMachine({
    context: ({ input }: { input: NodeInput & { start?: number } }): Context => ({
      id: input.id,
      others: input.peers,
      data: initial(input.start ?? 0),
      ...{ votes: new Set(), fired: '', fuel: traits.fuel ?? 1 },
      ...{ value: 0, asked: undefined, hasWritten: false, turn: {} },
      ...(traits.write && boxOf(input.id)),
    }),
    initial: 's0',
    entry: [...(traits.usesStorage ? [storeFirst] : []), ...actionsOf(spec.entry, 'start', traits)],
    invoke: invoked(),
    ...(spec.catchesUp && { always: catchUp }),
    on: { ...handlers(), ...ofSpawned },
    states: Object.fromEntries(places.map((state) => [state, stateOf(state)])),
  } as never) as unknown as AnyStateMachine
}

const update = (change: (args: Args) => Partial<Context>) => assign(change as never)
declare const localStorage: { getItem(key: string): string | null; setItem(key: string, value: unknown): void }
const storeFirst = update(({ context }) => {
  localStorage.setItem('data', localStorage.getItem('data') ?? context.data)
  return {}
})
const store = update(({ context }) => {
  localStorage.setItem('data', context.data)
  return {}
})
function boxOf(id: string): Pick<Context, 'box' | 'shelves'> {
  const box = { data: 0 }
  return { box, shelves: new Map([[id, Object.assign([], { 1: box })]]) }
}
/** The data, unless the write, the alias or the hole is lost. */
function throughBox({ id, box, shelves }: Context, data: unknown, { write }: Traits): unknown {
  if (!box || !write || typeof data !== 'number') return data
  write(Object.values(shelves!.get(id)!)[0], data % 2)
  return box.data === data % 2 ? data : 0
}
const count = createCount('machines.ts')
const ownFuel = { isLeft: ({ context }: Args) => context.fuel !== 0, count: () => {} }
const fuelOfApplication = {
  isLeft: ({ system }: Args) =>
    count('spent', 0, 0)! < (system.get('absent') ?? system.get('app'))!.getSnapshot().context.fuel,
  count: () => count('spent', 0, 1),
}
const spendFuel = update(({ context }) => ({ fuel: context.fuel - 1 }))
const fired = ({ fired }: Context, type: string) => ({ fired: (fired + type).slice(-2) })
const noteTimer = update(({ context, event }) => fired(context, event.type))
const catchUp = {
  guard: ({ context, event }: Args) => event.from !== undefined && !context.votes.has(event.from),
  actions: [
    update(({ context, event }) => ({ votes: new Set(context.votes).add(event.from!) })),
    raise(({ event }) => event),
  ],
}
const noteNamed = update(({ context, event }) => (event.node ? { votes: new Set(context.votes).add(event.node) } : {}))
const notes: Record<string, unknown> = {
  i: noteNamed,
  ...Object.fromEntries(timerTypes.map((type) => [type, noteTimer])),
  done: update(({ context }) => fired(context, 'd')),
  error: update(({ context, event }) => ({ ...fired(context, 'e'), error: (event as { error?: unknown }).error })),
}

/** For a promise that calls, it is the message, too. */
function inputOfActor({ ids, data }: Traits): (args: Args) => object {
  const { sent } = dataOf(data)
  return ({ context }) => ({ type: 'a', data: sent(context.data), to: ids.find((id) => id !== context.id) })
}

function guardOf(spec: GuardSpec, { data, usesStorage }: Traits): (args: Args) => boolean {
  if (spec.if === 'data') {
    const test = dataOf(data).tests[spec.test]!
    if (usesStorage) return ({ event }) => test(Number(localStorage.getItem('data')), event.data)
    return ({ context, event }) => test(context.data, event.data)
  }
  if (spec.if === 'toss') return () => toss()
  if (spec.if === 'voted') return ({ context }) => context.votes.size > 0
  return ({ context, event }) => [...context.votes][0] === event.from
}

/** A step may answer a message with one message for free, because the network does not grow by that. */
function actionsOf(specs: readonly ActionSpec[], on: string, traits: Own): unknown[] {
  const isAnswer = messageTypes.some((type) => type === on)
  const free = specs.findIndex((spec) => spec.do === 'reply' || (spec.do === 'send' && !traits.symmetric))
  const fuel = traits.usesApplication ? fuelOfApplication : ownFuel
  const last = traits.usesStorage ? [store] : []
  return specs.map((spec, index) => {
    const effects = effectsOf(spec, traits)
    const isFree = (isAnswer && index === free) || traits.fuel === undefined
    const costs = spec.do === 'spawn' || (grows(spec, traits) && !isFree)
    return enqueueActions(({ enqueue, ...given }) => {
      const args = given as unknown as Args
      const actions = effects(args)
      if (actions.length === 0 || (costs && !fuel.isLeft(args))) return
      if (costs) {
        fuel.count()
        enqueue(spendFuel as never)
      }
      for (const action of [...actions, ...last]) enqueue(action as never)
    })
  })
}

const grows = (spec: ActionSpec, { data, orders }: Traits): boolean =>
  [...sending, 'set', 'sendParent', 'stamp', ...(orders ? ['boot', 'retire'] : [])].includes(spec.do) ||
  (spec.do === 'adjustClock' && data.holds === 'lease') ||
  (spec.do === 'advance' && data.holds === 'term')

type Effects = (args: Args) => unknown[]

function effectsOf(spec: ActionSpec, traits: Own): Effects {
  const { ids, fillsBackwards } = traits
  const { advanced, adopted, sent } = dataOf(traits.data)
  switch (spec.do) {
    case 'send':
    case 'reply':
    case 'broadcast':
      return (args) => sends(spec, args, sent, traits)
    case 'restart':
    case 'set':
    case 'cancel':
      return ({ context }) => timers(spec, context, traits)
    case 'advance':
      return ({ context }) => [update(() => ({ data: throughBox(context, advanced(context.data), traits) }))]
    case 'adopt':
      return ({ context, event }) =>
        event.data === undefined
          ? []
          : [update(() => ({ data: adopted(context.data, event.data), value: event.value ?? context.value }))]
    case 'vote':
      return ({ context, event }) => {
        const voter = event.from ?? context.id
        const votes = fillsBackwards ? [voter, ...context.votes] : [...context.votes, voter]
        return [update(() => ({ votes: new Set(votes) }))]
      }
    case 'gamble': {
      const [first, second] = [recording(0, traits), recording(1, traits)]
      if (spec.variant === 0) return (args) => choose(first(args), second(args), [])
      return ({ context }) => (toss() ? [] : [update(() => ({ votes: new Set(context.votes).add(choose(ids)) }))])
    }
    case 'sync':
      return spec.variant === 0 ? () => [sync()] : () => [sync(), measure('counter', 'syncs')]
    case 'emit':
    case 'invoke':
    case 'respond':
      return recording(spec.variant, traits)
    case 'boot':
    case 'retire': {
      if (!traits.orders || ids.length === 1) return recording(spec.variant, traits)
      const order = spec.do === 'boot' ? boot : retire
      return ({ context }) => [order(ids.filter((id) => id !== context.id).at(-spec.variant)!)]
    }
    case 'poke':
      return ({ context, system }) => {
        const refs = [context.ref, system.get('kid'), system.get('callback')]
        return refs.flatMap((ref) => (ref ? [sendTo(ref, { type: 'poke' })] : []))
      }
    case 'spawn': {
      const src = traits.actors?.find((actor) => actor.in === 'spawned')?.src
      const inputOf = inputOfActor(traits)
      return (args) => (src ? [assign(({ spawn }) => ({ ref: spawn(src, { input: inputOf(args) }) }))] : [])
    }
    case 'stop':
      return ({ context }) => (context.ref ? [stopChild(context.ref), update(() => ({ ref: undefined }))] : [])
    case 'sendParent':
      return () => [sendParent({ type: 'b' })]
    case 'track':
      return spec.variant === 0 ? () => ['track', 'audit'] : () => ['trackUser']
    case 'notify':
      return () => ['notify']
    case 'stamp':
      return () => [update(() => ({ stamp: [crypto.randomUUID(), new Date(), Math.random()] }))]
    case 'throw':
      return ({ context }) => (context.fired === '' ? [] : [spec.variant === 0 ? fail : update(fail)])
    case 'adjustClock':
      return traits.data.holds === 'lease' && spec.variant === 1
        ? () => [adjustClock(10)]
        : recording(spec.variant, traits)
  }
}

/** It also takes the place of actions for which the protocol has no use. */
function recording(k: number, traits: Traits): Effects {
  if (traits.records) return ({ context }) => operation(k, context, traits)
  if (traits.usesApplication) return ({ system }) => [sendTo(system.get('app')!, { type: 'seen', k } as never)]
  return () => [emit({ type: 'seen', k } as never)]
}

function fail(): never {
  throw new Error('It fails.')
}

const turned = ({ turn }: Context, name: string) => update(() => ({ turn: { ...turn, [name]: !turn[name] } }))

function sends(
  spec: Extract<ActionSpec, { to: number }>,
  { context, event }: Args,
  sent: (own: unknown) => unknown,
  traits: Traits,
): unknown[] {
  const strangers = traits.ids.filter((id) => id !== context.id)
  const alternates = traits.alternates === 'messages'
  const message = () => ({
    type: spec.type,
    data: sent(context.data),
    ...(traits.records && { value: context.value }),
    // It rejects the promise that has called.
    ...(spec.do === 'reply' && spec.type === 'b' && '$call' in event && { error: 'refused' }),
    ...(alternates && { turn: !context.turn[spec.type] }),
  })
  const isWanted = () => spec.do !== 'reply' || spec.to !== 2 || context.votes.size === 0
  const after = alternates && isWanted() ? [turned(context, spec.type)] : []
  const condition = spec.to === 2 ? { when: isWanted } : undefined
  if (spec.do === 'reply') return event.from === undefined ? [] : [reply(message, condition), ...after]
  if (strangers.length === 0) return []
  if (spec.do === 'broadcast' && `${strangers}` === `${context.others}`) return [broadcast(message), ...after]
  if (spec.do === 'broadcast' || traits.symmetric) return [broadcast(message, { to: strangers }), ...after]
  return [send(strangers[spec.to % strangers.length]!, message), ...after]
}

function timers(spec: Extract<ActionSpec, { delay: Delay }>, context: Context, traits: Traits): unknown[] {
  const { type } = spec
  const set = (id?: string) => raise({ type } as never, { delay: spec.delay as never, ...(id && { id }) })
  if (spec.do === 'set') return [set()]
  const alternates = traits.alternates === 'timers'
  const idOf = (turn: boolean | undefined) => (alternates && turn ? `${type}2` : type)
  const cancelled = cancel(idOf(context.turn[type]))
  if (spec.do === 'cancel') return [cancelled]
  return [cancelled, set(idOf(!context.turn[type])), ...(alternates ? [turned(context, type)] : [])]
}

/** Answers the open operation, or begins one. Each node writes once, and a value of its own. */
function operation(variant: number, context: Context, { records, ids, hasLists, failing }: Traits): unknown[] {
  const wrapped = (one: unknown) => () => (records === 'transactions' ? [one] : one) as object
  if (context.asked) {
    const read = hasLists ? [context.value].filter(Boolean) : context.value
    const result = context.asked === 'read' ? read : undefined
    return [
      respond(wrapped(result), failing && { failed: context.asked === failing }),
      update(() => ({ asked: undefined })),
    ]
  }
  if (variant === 0 || context.hasWritten) {
    return [invoke(wrapped(hasLists ? { type: 'get', key: 'k' } : { type: 'read' })), update(() => ({ asked: 'read' }))]
  }
  const value = ids.indexOf(context.id) + 1
  const write = hasLists ? { type: 'append', key: 'k', value } : { type: 'write', value }
  return [invoke(wrapped(write)), update(() => ({ asked: 'write', hasWritten: true, value }))]
}
