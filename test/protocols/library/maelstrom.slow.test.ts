/** The judges of the exercises, tried on machines in place of programs; and the promises of the stores. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, setup } from 'xstate'
import { maelstrom, register } from '../../../protocols/library/index.js'
import type { Body } from '../../../protocols/library/maelstrom/exercise.js'
import {
  lastWriteWinsStore,
  linearizableStore,
  sequentialStore,
} from '../../../protocols/library/maelstrom/services.js'
import { invoke, type Message, type Protocol, protocol, respond, send } from '../../../protocols/model/index.js'
import { simulate } from '../../../server/simulator/index.js'

type Answers = readonly (readonly [to: Message<Body>, answer: Body])[]

/** A node that answers requests with a function. The function also returns the new state. */
const server = <State>(initial: State, handle: (state: State, request: Message<Body>) => readonly [State, Answers]) =>
  setup({
    types: { context: {} as { state: unknown; answers: Answers }, events: {} as Message<Body> },
    actions: {
      handle: assign(({ context, event }) => {
        const [state, answers] = handle(context.state as State, event)
        return { state, answers }
      }),
      first: answer(0),
      second: answer(1),
    },
    guards: {
      hasOne: ({ context }) => context.answers.length === 1,
      hasTwo: ({ context }) => context.answers.length === 2,
    },
  }).createMachine({
    context: { state: initial, answers: [] },
    initial: 'ready',
    states: {
      ready: { on: { '*': { target: 'handling', actions: 'handle' } } },
      handling: {
        always: [
          { guard: 'hasOne', target: 'ready', actions: 'first' },
          { guard: 'hasTwo', target: 'ready', actions: ['first', 'second'] },
          { target: 'ready' },
        ],
      },
    },
  })

const answer = (index: number) =>
  send<{ state: unknown; answers: Answers }, Message<Body>, undefined, Message<Body>>(
    ({ context }) => context.answers[index][0].from,
    ({ context }) => ({ ...context.answers[index][1], in_reply_to: context.answers[index][0].msg_id }),
  )

/** Judgement on the first property of an exercise whose only node is a machine. */
async function judged(exercise: unknown, machine: AnyStateMachine, work = 1000): Promise<string> {
  const { properties } = await simulate(
    (exercise as Protocol).with({ nodes: { n: { machine, count: 1 }, c: { count: 2 } } }),
    { duration: 20_000, delays: { work, settling: 1000 }, stop: true, shrink: 0, shortest: 0 } as never,
  )
  const [{ judgement, text }] = Object.values(properties)
  return judgement === 'violated' ? text : judgement
}

type Entries = readonly (readonly [offset: number, message: unknown])[]

/**
 * A node with one log for all keys.
 *
 * @param next offset of a new entry
 * @param shown entries of an answer to a poll
 * @param committed answer to questions about committed offsets
 */
const log = (
  next: (entries: Entries) => number,
  shown: (entries: Entries) => Entries = (entries) => entries,
  committed = {},
) =>
  server<Entries>([], (entries, request) => {
    const { type, msg, offsets } = request
    const answered = (state: Entries, answer: Body) => [state, [[request, { ...answer, type: `${type}_ok` }]]] as const
    if (type === 'send') {
      const offset = next(entries)
      const sorted = [...entries, [offset, msg] as const].sort(([one], [other]) => one - other)
      return answered(sorted, { type, offset })
    }
    if (type !== 'poll') return answered(entries, { type, offsets: committed })
    const from = (key: string) => shown(entries.filter(([offset]) => offset >= offsets[key]))
    return answered(entries, { type, msgs: { k1: from('k1'), k2: from('k2'), k3: from('k3') } })
  })

test('a log has to show every entry, in order, and before anybody reads on', async () => {
  const count = ({ length }: Entries) => length
  const all = (entries: Entries) => entries
  assert.equal(await judged(maelstrom.log, log(count)), 'not violated')
  assert.match(await judged(maelstrom.log, log(count, all, { k1: -7 })), /^n1 says that offset -7 of k1 was committed/)
  const reversed = log(count, (entries) => entries.toReversed())
  assert.match(await judged(maelstrom.log, reversed), /^n1 shows c\d offset \d+ of k\d out of order/)
  const skipping = log(count, (entries) => entries.filter((_, index) => index !== 1))
  assert.match(await judged(maelstrom.log, skipping), /^n1 does not show c\d offset \d+ of k\d, which has \d+/)
  const late = log(({ length }) => (length % 2 === 0 ? length + 1 : length - 1))
  assert.match(await judged(maelstrom.log, late), /^n1 puts \d+ at offset \d+ of k\d, but c\d had already read on/)
})

type Operation = readonly [type: string, key: number, value: number | null]
type Values = { readonly [key: number]: number | null }

const written = (values: Values, txn: readonly Operation[]): Values => ({
  ...values,
  ...Object.fromEntries(txn.flatMap(([type, key, value]) => (type === 'w' ? [[key, value]] : []))),
})

const readIn = (values: Values, txn: readonly Operation[]) =>
  txn.map(([type, key, value]) => [type, key, type === 'r' ? (values[key] ?? null) : value])

test('transactions must not read what is half done, invented, or written in a circle', async () => {
  const after = (change: (values: Values, txn: readonly Operation[]) => Values) =>
    server<Values>({}, (values, request) => [
      change(values, request.txn),
      [[request, { type: 'txn_ok', txn: readIn(values, request.txn) }]],
    ])
  assert.equal(await judged(maelstrom.transactions, after(written)), 'not violated')
  const halfDone = after((values, txn) => written(values, txn.toReversed()))
  assert.match(
    await judged(maelstrom.transactions, halfDone),
    /The transaction that wrote it wrote \d+ in key \d after that/,
  )
  const invented = after(() => ({ 0: -1, 1: -1, 2: -1, 3: -1, 4: -1 }))
  assert.match(await judged(maelstrom.transactions, invented), /^n1 reads -1 in key \d, which nobody has written/)

  // Always two transactions at once: both see what both write.
  const together = server<{ readonly values: Values; readonly waiting?: Message<Body> }>(
    { values: {} },
    ({ values, waiting }, request) => {
      if (!waiting) return [{ values, waiting: request }, []]
      const both = written(written(values, waiting.txn), request.txn)
      const answered = (to: Message<Body>) => [to, { type: 'txn_ok', txn: readIn(both, to.txn) }] as const
      return [{ values: both }, [answered(waiting), answered(request)]]
    },
  )
  assert.match(await judged(maelstrom.transactions, together, 15_000), /^Transactions read from each other in a circle/)
})

/** Writes and reads one key of a store in turns. */
const user = setup({
  types: { context: {} as { id: string; number: number }, input: {} as { id: string }, events: {} as Message<Body> },
  actions: { count: assign({ number: ({ context }) => context.number + 1 }) },
}).createMachine({
  context: ({ input }) => ({ id: input.id, number: 0 }),
  initial: 'writing',
  states: {
    writing: {
      entry: [
        'count',
        invoke(({ context }) => ({ type: 'write', value: `${context.id} ${context.number}` })),
        send('store1', ({ context }) => ({ type: 'write', key: 'a', value: `${context.id} ${context.number}` })),
      ],
      on: { write_ok: { target: 'reading', actions: respond() } },
    },
    reading: {
      entry: [invoke({ type: 'read' }), send('store1', { type: 'read', key: 'a' })],
      on: {
        read_ok: { target: 'resting', actions: respond(({ event }) => event.value) },
        error: { target: 'resting', actions: respond(null as never) },
      },
    },
    resting: { after: { 5: [{ guard: ({ context }) => context.number < 5, target: 'writing' }] } },
  },
})

for (const [name, machine, linear, sequential] of [
  ['lin-kv', linearizableStore, 'not violated', 'not violated'],
  ['seq-kv', sequentialStore, 'violated', 'not violated'],
  ['lww-kv', lastWriteWinsStore, 'violated', 'violated'],
] as const) {
  test(`${name}: linearizable ${linear}, sequentially consistent ${sequential}`, async () => {
    const store = protocol({
      name,
      nodes: { user: { machine: user, count: 3 }, store: { machine } },
      properties: ({ linearizable, sequentiallyConsistent }) => ({
        linear: linearizable(register<unknown>(null)),
        sequential: sequentiallyConsistent(register<unknown>(null)),
      }),
    })
    const { properties } = await simulate(store, { runs: 20, duration: 1000, shrink: 0, shortest: 0 })
    assert.deepEqual([properties.linear.judgement, properties.sequential.judgement], [linear, sequential])
  })
}
