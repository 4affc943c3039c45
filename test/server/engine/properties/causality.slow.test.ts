/** Pairs of observations of which one happened before the other, in checks and simulations. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, createMachine, emit, setup } from 'xstate'
import {
  type Message,
  type NodeId,
  ProtocolError,
  protocol,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { Counts, seedOr } from '../../../seeded.js'

/** Nodes that tell each other the time of a Lamport clock. @param heed does a node learn from the clocks of others? */
const clock = (heed: boolean) =>
  setup({
    types: {
      context: {} as { time: number; peers: readonly NodeId[] },
      events: {} as { type: 'work' } | Message<{ type: 'tell'; time: number }>,
      input: {} as { peers: readonly NodeId[] },
      emitted: {} as { type: 'stamped'; time: number },
    },
  }).createMachine({
    context: ({ input }) => ({ time: 0, peers: input.peers }),
    on: {
      work: {
        actions: [
          assign({ time: ({ context }) => context.time + 1 }),
          // The message leaves after the observation, although it is written first.
          send(
            ({ context }) => context.peers[0]!,
            ({ context }) => ({ type: 'tell', time: context.time }),
          ),
          emit(({ context }) => ({ type: 'stamped', time: context.time })),
        ],
      },
      tell: {
        actions: [
          assign({ time: ({ context, event }) => (heed ? Math.max(context.time, event.time) : context.time) + 1 }),
          emit(({ context }) => ({ type: 'stamped', time: context.time })),
        ],
      },
    },
  })

const clocks = (heed: boolean) =>
  protocol({
    name: 'clocks',
    nodes: { node: { machine: clock(heed), count: 2 } },
    inputs: { node: [{ event: { type: 'work' }, max: 3 }] },
    properties: ({ causally }) => ({
      'later is larger': causally((earlier, later) => earlier.time < later.time),
    }),
  })

test('a Lamport clock grows along every chain of messages, and a clock that heeds no other does not', async () => {
  assert.equal((await check(clocks(true))).verdict, 'holds')
  const { verdict, text, trace } = (await check(clocks(false))).properties['later is larger']
  assert.equal(verdict, 'violated')
  assert.match(
    text,
    /^node(.) emitted stamped.*1.* before node(?!\1). emitted stamped.*1.*, and “later is larger” is false for these two\./,
  )
  assert.equal(trace!.steps.length, 2)
})

test('a simulation compares the same observations', async () => {
  const judged = async (heed: boolean) => {
    const { properties } = await simulate(clocks(heed), {
      duration: 1000,
      timeline: ({ at }) => [10, 20, 30].map((time) => at(time).input('node1', { type: 'work' })),
    })
    return properties['later is larger'].judgement
  }
  assert.equal(await judged(true), 'not violated')
  assert.equal(await judged(false), 'violated')
})

interface Doing {
  readonly emits: readonly number[]
  readonly sends: readonly { readonly type: 'ping' | 'pong'; readonly to: number }[]
}

const causes = ['go', 'ping', 'pong'] as const
const doing: fc.Arbitrary<Doing> = fc.record({
  emits: fc.array(fc.nat(2), { maxLength: 2 }),
  sends: fc.array(fc.record({ type: fc.constantFrom('ping', 'pong'), to: fc.nat(1) }), { maxLength: 1 }),
})
const world = fc.record({
  does: fc.record({ go: doing, ping: doing, pong: doing }),
  isFifo: fc.boolean(),
  faults: fc.constantFrom('none', 'loss', 'duplication', 'crash'),
  relation: fc.array(fc.boolean(), { minLength: 9, maxLength: 9 }),
})
type World = typeof world extends fc.Arbitrary<infer W> ? W : never

interface Seen {
  readonly value: number
  readonly from: NodeId
}

interface Memory {
  readonly id: NodeId
  readonly peers: readonly NodeId[]
  readonly past: readonly Seen[]
  readonly isWrong: boolean
}

/**
 * Random nodes. In the second protocol each message says what happened before it, so that equal messages with different
 * pasts are different, and each node compares by itself.
 */
function twoWays({ does, isFifo, faults, relation }: World) {
  const isRelated = (earlier: Seen, later: Seen) =>
    earlier.from === later.from || relation[3 * earlier.value + later.value]!
  const after = (id: NodeId, past: readonly Seen[], told: readonly Seen[], { emits }: Doing) => {
    const keyOf = ({ value, from }: Seen) => `${from} ${value}`
    const known = new Map([...past, ...told].map((seen) => [keyOf(seen), seen]))
    let isWrong = false
    for (const value of emits) {
      const later = { value, from: id }
      isWrong ||= [...known.values()].some((earlier) => !isRelated(earlier, later))
      known.set(keyOf(later), later)
    }
    return { past: [...known].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, seen]) => seen), isWrong }
  }
  const machine = (isOpen: boolean) =>
    setup({
      types: {
        context: {} as Memory,
        events: {} as { type: string; past?: readonly Seen[] },
        input: {} as { id: NodeId; peers: readonly NodeId[] },
        emitted: {} as { type: 'saw'; value: number },
      },
    }).createMachine({
      context: ({ input: { id, peers } }) => ({ id, peers, past: [], isWrong: false }),
      on: Object.fromEntries(
        causes.map((cause) => [
          cause,
          {
            actions: [
              ...(isOpen
                ? [
                    assign((given: unknown) => {
                      const { context, event } = given as { context: Memory; event: { past?: readonly Seen[] } }
                      const next = after(context.id, context.past, event.past ?? [], does[cause])
                      return { past: next.past, isWrong: context.isWrong || next.isWrong }
                    }),
                  ]
                : does[cause].emits.map((value) => emit({ type: 'saw', value }))),
              ...does[cause].sends.map(({ type, to }) =>
                send(
                  ({ context }: { context: Memory }) => context.peers[to]!,
                  ({ context }: { context: Memory }) => ({
                    type,
                    ...(isOpen && { past: context.past }),
                  }),
                ),
              ),
            ],
          },
        ]),
      ) as never,
    })
  const parts = (isOpen: boolean) => ({
    nodes: { node: { machine: machine(isOpen), count: 3, durable: ['past', 'isWrong'] as const } },
    network: {
      order: isFifo ? ('fifo' as const) : ('unordered' as const),
      ...(faults === 'loss' && !isFifo && { loss: { max: 1 } }),
      ...(faults === 'duplication' && !isFifo && { duplication: { max: 1 } }),
    },
    ...(faults === 'crash' && { faults: { crash: { max: 1 } } }),
    inputs: { node: [{ event: { type: 'go' }, max: 2 }] },
    within: ({ messages }: { messages: { length: number } }) => messages.length <= 2,
  })
  return {
    told: protocol({
      ...parts(false),
      name: 'told',
      properties: ({ causally }) => ({
        related: causally((earlier, later) => isRelated(earlier as Seen, later as Seen)),
      }),
    }),
    open: protocol({
      ...parts(true),
      name: 'open',
      properties: ({ always }) => ({ related: always(({ node }) => node.every(({ context }) => !context.isWrong)) }),
    }),
  }
}

scaledTest('random nodes are judged as if each message said what happened before it', async () => {
  const counts = new Counts({ holds: effort(8, 83), violated: effort(2, 37) })
  await counts.draw(
    fc.property(world, async (drawn) => {
      const { told, open } = twoWays(drawn)
      const limits = { states: 4000 }
      const [one, other] = [await check(told, limits), await check(open, limits)]
      const [a, b] = [one.properties.related, other.properties.related]
      if (a.verdict === 'unknown' || b.verdict === 'unknown') return counts.add('tooLarge')
      assert.equal(a.verdict, b.verdict)
      assert.equal(a.trace?.steps.length, b.trace?.steps.length)
      counts.add(a.verdict)
    }),
    { seed: seedOr(20261223) },
  )
})

test('a check refuses protocols in which it cannot know what happened before', async () => {
  const right = clocks(true)
  const refused = [
    right.with({ timing: synchronous({ delta: 1 }) }),
    right.with({ network: { order: 'fifo', loss: { max: 1 } } }),
    right.with({ faults: { byzantine: { nodes: ['node1'], messages: [{ type: 'work' }] } } }),
  ]
  for (const subject of refused) {
    await assert.rejects(check(subject), (error) => {
      assert.ok(error instanceof ProtocolError)
      assert.match(error.message, /a check cannot judge "later is larger", because/)
      return true
    })
  }
  await assert.rejects(check(right, { reductions: { symmetry: true } }), /compares what single nodes observed/)
  await assert.rejects(check(right, { reductions: { partialOrder: true } }), /follows every message/)
})

test('an absent node learns nothing from a message that is lost there', async () => {
  const early = createMachine({ entry: [emit({ type: 'x' }), send('late1', { type: 'm' })] })
  const late = createMachine({
    context: { got: false },
    on: {
      m: { actions: assign({ got: true }) },
      go: { actions: emit(({ context }) => ({ type: 'y', got: context.got })) },
    },
  })
  for (const order of ['unordered', 'fifo'] as const) {
    const { properties } = await check(
      protocol({
        name: 'A late member',
        nodes: { early: { machine: early }, late: { machine: late } },
        network: { order },
        inputs: { late: [{ event: { type: 'go' }, max: 1 }] },
        membership: { absent: ['late1'], join: { max: 1 } },
        properties: ({ causally }) => ({
          told: causally((earlier, later) => earlier.type !== 'x' || later.got),
          never: causally((earlier) => earlier.type !== 'x'),
        }),
      }),
    )
    assert.deepEqual([properties.told.verdict, properties.never.verdict], ['holds', 'violated'], order)
  }
})
