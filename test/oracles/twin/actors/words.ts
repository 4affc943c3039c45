/** Functions that random machines with actors are written with. */
import { type AnyActorRef, assign, type EventObject, enqueueActions, fromTransition, sendTo } from 'xstate'

export { cancel, emit, forwardTo, not, raise, sendParent, sendTo, spawnChild, stopChild } from 'xstate'
export { fail, perhaps, tell } from '../words.js'

interface Context {
  readonly log: readonly unknown[]
  readonly pushed: number[]
  readonly count: number
  readonly ref: AnyActorRef | undefined
  /** The actor that was given as input. */
  readonly boss: AnyActorRef | undefined
  readonly error: unknown
}

interface Snapshot {
  readonly status: string
  readonly value?: unknown
  readonly context?: Partial<Context>
  readonly output?: unknown
  readonly error?: unknown
  matches?(state: string): boolean
  readonly children?: Readonly<Record<string, AnyActorRef | undefined>>
}

interface Args {
  readonly context: Context
  readonly event: EventObject & { readonly ref?: AnyActorRef; readonly error?: unknown; readonly snapshot?: Snapshot }
  readonly self: AnyActorRef
  readonly system: { get(id: string): AnyActorRef | undefined }
  readonly spawn: (src: unknown, options?: object) => AnyActorRef
}

type Target = (args: Args) => AnyActorRef | undefined

const changing = (change: (args: Args) => Partial<Context>) => assign(change as never)

/** Logs are short or stay empty, so that different runs often end in one state. */
const logged = ({ log }: Pick<Context, 'log'>, length: number, entry: unknown) =>
  length > 0 ? [...log, entry].slice(-length) : log

/** While an actor is being made, XState's development build throws, and its production build has no snapshot. */
function snapshotOf(ref: AnyActorRef | undefined): Snapshot {
  try {
    return ref?.getSnapshot() ?? { status: 'none' }
  } catch {
    return { status: 'none' }
  }
}

const glance = ({ status, value, context, output, error, children = {} }: Snapshot) => {
  return { status, value, count: context?.count, output, error, children: Object.keys(children) }
}

/** The event, with plain data in the place of its snapshot. */
const plain = (event: Args['event']): EventObject =>
  event.snapshot ? ({ type: event.type, saw: glance(event.snapshot) } as EventObject) : event

/** Records its name and the event. */
export const note = (name: string, length: number) =>
  changing(({ context, event }) => ({ log: logged(context, length, [name, plain(event)]) }))

/** Records what another actor looks like. */
export const peek = (target: Target, length: number) =>
  changing((args) => {
    const ref = target(args)
    return { log: logged(args.context, length, ref && [ref.id, glance(snapshotOf(ref))]) }
  })

export const count = changing(({ context }) => ({ count: (context.count + 1) % 3 }))
/** Changes a list that the machine's first context has made. */
export const push = ({ context: { pushed, count } }: Args) => {
  if (pushed.push(count) > 2) pushed.shift()
}
export const keepError = changing(({ event }) => ({ error: event.error ?? new RangeError('made here') }))
export const keep = (target: Target) => changing((args) => ({ ref: target(args) }))
export const failToAssign = changing(() => {
  throw new TypeError('an assigner fails')
})

export const spawn = (src: unknown, options?: { readonly input?: unknown }) =>
  changing((args) => ({ ref: spawned(args, src, options) }))

/** Spawns an actor that only `children` refers to. */
export const spawnAndForget = (src: unknown, options?: object) =>
  changing((args) => {
    spawned(args, src, options)
    return {}
  })

/** XState calls an input function only if the logic has a name. */
const spawned = (args: Args, src: unknown, options: { readonly input?: unknown } = {}) =>
  args.spawn(src, { ...options, input: typeof options.input === 'function' ? options.input(args) : options.input })

/** These send at once, in the middle of the macrostep. They are made once, because the product reads each plain action. */
export const pokeHeld = ({ context }: Args) => context.ref?.send({ type: 'a' })
export const pokeBoss = ({ context, self }: Args) => context.boss?.send({ type: 'b', ref: self })
export const pokeSender = ({ event }: Args) => event.ref?.send({ type: 'c' })
export const pokeRegistered = ({ system }: Args) => system.get('s')?.send({ type: 'b' })
export const pokeItself = ({ self }: Args) => self.send({ type: 'c' })

/** Tells the peer that the action ran. The messages of a step show the order in which its actors worked. */
export const report = (name: string) =>
  sendTo(
    (({ system }: Args) => system.get('p1')) as never,
    (({ context, event }: Args) => ({ type: name, count: context.count, on: event.type })) as never,
  )

export const ifThere = (target: Target, action: unknown) =>
  enqueueActions((args) => {
    if (target(args as never)) args.enqueue(action as never)
  })

export const held: Target = ({ context }) => context.ref
export const boss: Target = ({ context }) => context.boss
export const sender: Target = ({ event }) => event.ref
export const itself: Target = ({ self }) => self
export const eldest: Target = ({ self }) => Object.values(snapshotOf(self).children ?? {})[0]
export const registered =
  (id: string): Target =>
  ({ self }) =>
    self.system.get(id)

/** An event that names an actor. */
export const naming = (type: string, target: Target) => (args: Args) => ({ type, ref: target(args) })

export const odd = ({ context }: Args) => context.count % 2 === 1
export const areOne = (one: Target, other: Target) => (args: Args) => one(args) === other(args)
export const isActive = (target: Target) => (args: Args) => snapshotOf(target(args)).status === 'active'
export const isIn = (target: Target, state: string) => (args: Args) =>
  snapshotOf(target(args)).matches?.(state) === true
export const failToGuard = ({ context }: Args) => {
  if (context.count > 0) throw new Error('a guard fails')
  return false
}

/** Inputs of actors, and the output of machines. */
export const withCount = ({ context }: Partial<Args>) => ({ count: context?.count ?? 0 })
export const withSelf = ({ self }: Args) => ({ boss: self })
export const withHeld = ({ context }: Partial<Args>) => ({ boss: context?.ref })
export const result = ({ context }: Args) => ({ count: context.count, ref: context.ref })

export const start = ({ input }: { input?: Partial<Context> }): Context => {
  return { log: [], pushed: [0], count: input?.count ?? 0, ref: undefined, boss: input?.boss, error: undefined }
}

export const startSpawning = (src: unknown, options?: object) => (args: Args & { input?: Partial<Context> }) => ({
  ...start(args),
  ref: spawned(args, src, options),
})

/** Counts its events, answers those that name an actor, and fails on the second `c`. */
export const reducer = fromTransition(
  ({ count }, { type, ref }: Args['event']) => {
    if (type === 'c' && count === 1) throw new Error('a reducer fails')
    if (type === 'a') ref?.send({ type: 'b' })
    return { count: (count + 1) % 3 }
  },
  ({ input }: { input?: { count?: number } }) => ({ count: input?.count ?? 0 }),
)

/** Outcomes of actors. */
export const errors = [new TypeError('too late')]
export const valuesByInput = ({ input }: { input?: { count?: number } }) => [input?.count ?? 5, 7]
export const eventsByInput = ({ input }: { input?: { count?: number } }) => [{ type: 'a', v: input?.count ?? 5 }]
