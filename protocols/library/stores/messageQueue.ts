/** `messageQueue`: a standard queue of SQS, which delivers at least once, in any order. */

import { chooser } from '../../model/actions/choice.js'
import { choose } from '../../model/index.js'
import { type AsyncTraits, asyncTraitsOf } from '../../model/roles/asyncRoles.js'
import { asyncRuntime } from '../../model/roles/asyncRuntime.js'
import { anything, listOf, needed, object, whole } from '../../model/validation/shape.js'
import { type ServiceCall, type ServiceMethods, type StoreCall, type Stubs, service } from '../async/service.js'
import { chooseAmong, failIn, firstFree, has, type Internal, isEqual, markAsStore, type Store } from './store.js'
import { strict } from './strict.js'

/** Options of a {@link messageQueue}. */
export interface MessageQueueOptions<Body> {
  /** The bodies of the messages that it starts with. Default: none. */
  readonly messages?: readonly Body[]
  /** For how many milliseconds a received message is hidden. Default: 30,000. */
  readonly visibilityMs?: number
  /** How often a message may be delivered again although it is hidden or deleted. Default: once. */
  readonly duplicates?: { readonly max: number }
  /** How many polls in a row may find nothing although a message is visible. Default: one. */
  readonly emptyPolls?: { readonly max: number }
}

/** A message that was received from a {@link messageQueue}. */
export interface QueueMessage<Body> {
  /** What was sent. */
  readonly body: Body
  /** Deletes the message. If it has been received again in the meantime, this may have no effect. */
  ack(): Promise<void>
  /** Hides the message for this many milliseconds from now; 0 releases it. A late call rejects or has no effect. */
  changeVisibility(ms: number): Promise<void>
}

/** The client of a {@link messageQueue}. */
export interface MessageQueueClient<Body> {
  /** Adds a message. Equal bodies are separate messages. */
  send(body: Body): Promise<void>
  /** Waits for a visible message, and hides it. */
  receive(): Promise<QueueMessage<Body>>
  /** Like `receive`, but returns `undefined` rather than wait. It may miss a visible message. */
  poll(): Promise<QueueMessage<Body> | undefined>
}

/** Names a delivery without a counter, which would make a worker's loop infinite. */
interface Receipt {
  readonly node: string
  /** The run, and which of its messages this is. A later run uses the same slots. */
  readonly slot: string
  /** The number of the receiving call. It is not used again while a delayed call may carry it. */
  readonly $call: number | undefined
}

interface Stored {
  readonly id: number
  readonly body: unknown
  /** 0 while it is visible. */
  hiddenMs: number
  /** The latest first, and one for each slot of a node. */
  receipts: Receipt[]
}

type Delivery = Internal<Receipt> & Pick<Stored, 'id' | 'body'>

interface State {
  messages: Stored[]
  /** Copies of deleted messages, on servers that have missed the deletion. */
  leftovers: Stored[]
  duplicates: number
  /** Since the latest delivery. */
  emptyPolls: number
}

type Fault = 'duplicates' | 'emptyPolls'

/** Of each fault, in a simulation. */
const faultProbability = 0.1
const maxVisibilityMs = 12 * 3_600_000

function hide(call: ServiceCall, message: Stored, ms: number): void {
  message.hiddenMs = ms
  if (ms > 0) call.setTimer(`visibility of message ${message.id}`, ms, 'visibility', message.id)
  else call.clearTimer(`visibility of message ${message.id}`)
}

const storedIn = ({ messages, leftovers }: State): Stored[] => [...messages, ...leftovers]

const withId = (state: State, id: number): Stored => storedIn(state).find((each) => each.id === id) as Stored

const messageOf = (state: State, { id, body, $internal: receipt }: Delivery): Stored | undefined =>
  storedIn(state).find((each) => each.id === id && isEqual(each.body, body) && has(each.receipts, receipt))

const byId = (a: Stored, b: Stored): number => a.id - b.id

const queueError = (code: string, message: string): Error => Object.assign(new Error(message), { name: code, code })

function methodsWith(visibilityMs: number, budgets: Record<Fault, number>) {
  /** The usual outcome is the first, so that a counterexample has no fault that it does not need. */
  function happens(state: State, fault: Fault, usual: string, faulty: string): boolean {
    if (state[fault] === budgets[fault]) {
      asyncRuntime().assume({ kind: fault === 'duplicates' ? 'queueDuplicates' : fault, max: budgets[fault] })
      return false
    }
    if (chooser()([usual, faulty], 1 - faultProbability) === usual) return false
    state[fault]++
    return true
  }
  const visibleIn = (state: State): number[] => storedIn(state).flatMap(({ id, hiddenMs }) => (hiddenMs ? [] : id))
  function deliver(call: ServiceCall, state: State, { $internal: slot }: Internal<string>): Delivery {
    const message = withId(state, chooseAmong(visibleIn(state)))
    const receipt: Receipt = { node: call.caller, slot, $call: (call as StoreCall).$call }
    const old = message.receipts.find((each) => each.node === receipt.node && each.slot === slot)
    if (old && !isEqual(old, receipt)) asyncRuntime().assume({ kind: 'expiredReceipts' })
    message.receipts = [receipt, ...message.receipts.filter((each) => each !== old)]
    state.emptyPolls = 0
    if (!happens(state, 'duplicates', 'hidden', 'a duplicate stays visible')) hide(call, message, visibilityMs)
    return { id: message.id, body: message.body, $internal: receipt }
  }
  return {
    send(state, body: unknown) {
      const id = firstFree(storedIn(state).map((each) => each.id))
      state.messages = [...state.messages, { id, body, hiddenMs: 0, receipts: [] }].sort(byId)
    },
    poll(state, slot: Internal<string>) {
      const isEmpty = visibleIn(state).length === 0 || happens(state, 'emptyPolls', 'finds a message', 'finds nothing')
      return isEmpty ? undefined : deliver(this, state, slot)
    },
    receive(state, slot: Internal<string>) {
      this.waitUntil(visibleIn(state).length > 0)
      return deliver(this, state, slot)
    },
    ack(state, delivery: Delivery) {
      const message = messageOf(state, delivery)
      const isLatest = isEqual(message?.receipts[0], delivery.$internal)
      if (!message || (!isLatest && choose('deleted', 'kept') === 'kept')) return
      state.messages = state.messages.filter((each) => each !== message)
      state.leftovers = state.leftovers.filter((each) => each !== message)
      if (happens(state, 'duplicates', 'gone', 'a duplicate remains'))
        state.leftovers = [...state.leftovers, { ...message, receipts: [] }].sort(byId)
      else hide(this, message, 0)
    },
    changeVisibility(state, delivery: Delivery, ms: number) {
      if (ms > maxVisibilityMs) throw queueError('InvalidParameterValue', 'a message is hidden for at most 12 hours')
      const message = messageOf(state, delivery)
      if (message?.hiddenMs && isEqual(message.receipts[0], delivery.$internal)) hide(this, message, ms)
      else if (choose('no effect', 'error') === 'error')
        throw queueError('MessageNotInflight', 'the visibility timeout of this delivery is over')
    },
    visibility(state, id: number) {
      hide(this, withId(state, id), 0)
    },
    // Ends a `receive` that waits. A received message stays hidden.
    disconnected() {},
    restarted(state) {
      const hidden = storedIn(state).filter(({ hiddenMs }) => hiddenMs)
      if (hidden.length > 0) asyncRuntime().assume({ kind: 'restartedTimeouts' })
      for (const message of hidden) hide(this, message, choose(0, message.hiddenMs))
    },
  } satisfies ServiceMethods<State>
}

const shownMessage = ({ id, body, hiddenMs }: Stored) => ({ id, body, hiddenMs })

const show = ({ messages, leftovers }: State) => ({
  messages: messages.map(shownMessage),
  ...(leftovers.length > 0 && { leftovers: leftovers.map(shownMessage) }),
})

/** Neither the order nor the ids of messages mean anything. Each is an object of its own, so equal ones stay apart. */
const holds = ({ messages }: State) => ({ messages: new Set(messages.map(({ body }) => ({ body }))) })

const isFault = (before: State, after: State): boolean =>
  after.duplicates > before.duplicates || after.emptyPolls > before.emptyPolls

const messageSignatures = { ack: {}, changeVisibility: { ms: whole(0) } }
const clientSignatures = { send: { body: anything }, receive: {}, poll: {} }

function client(stubs: Stubs<ReturnType<typeof methodsWith>>, run: number) {
  let slots = 0
  async function take(method: 'receive' | 'poll'): Promise<QueueMessage<unknown> | undefined> {
    const found = await stubs[method]({ $internal: `${run}.${++slots}` })
    if (!found) return undefined
    const message: QueueMessage<unknown> = {
      // The handler may change its copy.
      body: asyncRuntime().copy(found.body),
      ack: () => stubs.ack(found),
      changeVisibility: (ms) => stubs.changeVisibility(found, ms),
    }
    return strict('message', message, messageSignatures)
  }
  const queue = { send: stubs.send, receive: () => take('receive'), poll: () => take('poll') }
  return strict('messageQueue', queue, clientSignatures)
}

/**
 * A queue that behaves as a standard queue of SQS does, for the handlers of {@link fromAsync}. It delivers in any order,
 * again after each visibility timeout until the message is acknowledged, and rarely even then. Properties read
 * `context.messages`.
 *
 * @example messageQueue({ messages: [{ order: 1 }], visibilityMs: 5000 })
 */
export function messageQueue<Body>(
  options: MessageQueueOptions<Body> = {},
): Store<
  { readonly messages: readonly { readonly body: Body; readonly hiddenMs: number }[] },
  MessageQueueClient<Body>
> {
  const budget = object<{ max: number }>({ max: needed(whole(0)) })
  const shape = object<MessageQueueOptions<unknown>>({
    messages: listOf(anything),
    visibilityMs: whole(1),
    duplicates: budget,
    emptyPolls: budget,
  })
  shape(options, 'options', failIn('messageQueue'))
  const { messages = [], visibilityMs = 30_000, duplicates, emptyPolls } = options
  const initial: State = {
    messages: messages.map((body, at) => ({ id: at + 1, body, hiddenMs: 0, receipts: [] })),
    leftovers: [],
    duplicates: 0,
    emptyPolls: 0,
  }
  const budgets = { duplicates: duplicates?.max ?? 1, emptyPolls: emptyPolls?.max ?? 1 }
  const machine = service(initial, methodsWith(visibilityMs, budgets), { client })
  const withFaults: AsyncTraits['withFaults'] = (countOf) => {
    const duplicates = Math.max(budgets.duplicates, countOf('a duplicate stays visible', 'a duplicate remains'))
    const emptyPolls = Math.max(budgets.emptyPolls, countOf('finds nothing'))
    if (duplicates === budgets.duplicates && emptyPolls === budgets.emptyPolls) return undefined
    return messageQueue({ ...options, duplicates: { max: duplicates }, emptyPolls: { max: emptyPolls } })
  }
  Object.assign(asyncTraitsOf(machine)!, { withFaults })
  return markAsStore(machine, ['leftovers', 'duplicates', 'emptyPolls'], { show, isFault, holds }) as never
}
