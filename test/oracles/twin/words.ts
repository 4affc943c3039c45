/**
 * Functions that random machines are written with: XState's own creators, and some actions, guards and values. A
 * machine records in its context the actions that ran, with their events, and the order of its collections.
 */
import { type AnyStateMachine, assign, type EventObject, enqueueActions, sendTo, setup } from 'xstate'
import { broadcast, invoke, send as post, reply, respond } from '../../../protocols/model/index.js'
import { textOf } from './term.js'
import { copiers, type Form, newForm, writers } from './writers.js'

export { and, cancel, emit, not, or, raise, stateIn } from 'xstate'
export { broadcast, invoke, post, reply, respond }

interface Context {
  readonly log: readonly unknown[]
  readonly count: number
  readonly queue: ReadonlySet<unknown>
  readonly table: ReadonlyMap<unknown, unknown>
  readonly bag: Readonly<Record<string, unknown>>
  /** Changed in place. */
  readonly form?: Form
  /** Replaced by copies, which a library may freeze. */
  readonly saved?: Form
}

interface Args {
  readonly context: Context
  readonly event: EventObject
}

const logged = ({ context: { log } }: Args, entry: unknown) => [...log, entry]

const changing = (change: (args: Args) => Partial<Context>) => assign(change as never)

/** Records its name and the event. */
export const note = (name: string) => changing((args) => ({ log: logged(args, [name, args.event]) }))

/** Records the collections of the context, in the order in which a program sees them. */
export const look = changing((args) => {
  const { count, queue, table, bag } = args.context
  return { log: logged(args, textOf([count, queue, table, bag])) }
})

export const add = (amount: number) => changing(({ context: { count } }) => ({ count: count + amount }))

/** Changes the sign, which zero has too. */
export const negate = changing(({ context: { count } }) => ({ count: -count }))

/** Values are compared by content, because equal values need not be the same object. */
const isOther = (value: unknown) => {
  const text = textOf(value)
  return (other: unknown) => textOf(other) !== text
}

/** Moves an item to the end of the queue, or adds it there. */
export const join = (item: unknown) =>
  changing(({ context: { queue } }) => ({ queue: new Set([...queue].filter(isOther(item)).concat([item])) }))

/** Removes the first item, and records it. */
export const serve = changing((args) => {
  const [first, ...queue] = args.context.queue
  return { queue: new Set(queue), log: logged(args, `serves ${textOf(first)}`) }
})

/** Sets the value of a key. A new key comes last, an old one keeps its position. */
export const enter = (key: unknown, value: unknown) =>
  changing(({ context: { table } }) => {
    const isNew = isOther(key)
    const known = [...table.keys()].find((other) => !isNew(other))
    return { table: new Map([...table, [known ?? key, value]]) }
  })

export const strike = (key: unknown) =>
  changing(({ context: { table } }) => {
    const stays = isOther(key)
    return { table: new Map([...table].filter(([other]) => stays(other))) }
  })

/** Changes the form in place, in a way that throws no error if it is frozen. */
export const write = (name: string) =>
  changing(({ context: { form = newForm() } }) => {
    writers[name](form)
    return { form }
  })

export const copy = (name: string) =>
  changing(({ context: { saved = newForm() } }) => ({ saved: copiers[name](saved) }))

export const fail = () => {
  throw new Error('an action fails')
}

/** Sends an event to the peer. */
export const tell = (event: EventObject, options?: object) =>
  sendTo(
    ({ system }: { system: { get(id: string): unknown } }) => system.get('p1') as never,
    event as never,
    options as never,
  )

/** Sets the value of a key, and moves the key to the end. */
export const put = (key: string, value: unknown) =>
  changing(({ context: { bag } }) => {
    const { [key]: _, ...others } = bag
    return { bag: { ...others, [key]: value } }
  })

/** Sends an event to the machine itself. */
export const send = (event: EventObject, options?: object) =>
  sendTo(({ self }: { self: unknown }) => self as never, event as never, options as never)

/** Runs actions in order if a guard holds. */
export const perhaps = (guard: unknown, ...actions: unknown[]) =>
  enqueueActions(({ check, enqueue }) => {
    if (check(guard as never)) for (const action of actions) enqueue(action as never)
  })

const library = { broadcast, invoke, post, reply, respond }

/** Makes an action of the library while a step runs. */
export const inside = (word: keyof typeof library, ...args: unknown[]) =>
  enqueueActions(({ enqueue }) => enqueue((library[word] as (...args: unknown[]) => never)(...args)))

/** Calls a method of `enqueue`. */
export const enqueued = (method: 'raise' | 'cancel' | 'emit' | 'assign', ...args: unknown[]) =>
  enqueueActions(({ enqueue }) => (enqueue[method] as (...args: unknown[]) => void)(...args))

interface Changeable {
  readonly context: { count: number; log: unknown[] }
}

/** These change the context in place. */
export const bumpPlainly = ({ context }: Changeable) => {
  context.log.push(context.count++)
}
export const bump = enqueueActions((({ context }: Changeable) => {
  context.log.push(++context.count)
}) as never)

export const nextCount = ({ context: { count } }: Args) => count + 1
export const somePeer = ({ context: { count } }: Args) => (count % 2 ? 'p1' : 'p2')
export const hasSender = ({ event }: Args) => 'from' in event
export const addressed = ({ context: { count }, to }: Args & { to: string }) => ({ type: 'all', count, to })

/** An event with the machine's count. */
export const counted = (type: string) => (args: Args) => ({ type, count: args.context.count })

/** A delay, and the parameters of a guard or action, that depend on the context. */
export const growing = ({ context: { count } }: Args) => 100 * (1 + (Math.abs(count) % 3))
export const byCount = ({ context: { count } }: Args) => ({ least: count })

/** Output of a final state or of the machine. */
export const result = ({ context: { count, log }, event }: Args) => ({ count, length: log.length, event })

export const startWith = ({ input }: { input: unknown }) => ({
  ...{ log: [], count: 0, queue: new Set(), table: new Map(), bag: {}, peers: ['p2', 'p1'] },
  input,
})

/** Limit on the microsteps of a macrostep. More count as an endless loop. */
const maxIterations = 40

const kit = setup({
  actions: {
    told: changing(({ context, event }) => ({ log: logged({ context, event }, 'told') })) as never,
    least: assign(((args: Args, { least }: { least: number }) => ({ log: logged(args, `least ${least}`) })) as never),
    posted: post('p1', (_, params) => ({ type: 'posted', params })) as never,
    pushed: (({ context }: Changeable, { least }: { least: number }) => {
      context.log.push(least)
    }) as never,
    queued: enqueueActions(({ enqueue }, params) => enqueue({ type: 'least', params } as never)) as never,
  },
  guards: {
    atLeast: ({ context }, { least }: { least: number }) => (context as Context).count >= least,
    odd: ({ context }) => (context as Context).count % 2 !== 0,
  },
  delays: { short: 100, growing: growing as never },
})

export const machineOf = (config: object): AnyStateMachine =>
  kit.createMachine({ id: 'm', context: startWith, options: { maxIterations }, ...config } as never) as never
