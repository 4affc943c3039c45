/** A model without end is called so if that is proved. One that only looks like it is not. */
import assert from 'node:assert/strict'
import { assign, setup } from 'xstate'
import { type Message, type Protocol, protocol, reply, send } from '../../../../../protocols/model/index.js'
import { growthText } from '../../../../../server/common/wording/estimate.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { longTest, test } from '../../../../effort.js'

type Counting = (given: { context: { count: number } }) => number

const beating = (count: Counting, guard: (given: { context: { count: number } }) => boolean = () => true) =>
  setup({ types: { context: {} as { count: number } }, delays: { beat: 10 } }).createMachine({
    context: { count: 0 },
    initial: 'on',
    states: { on: { after: { beat: { guard, target: 'on', reenter: true, actions: assign({ count }) } } } },
  })

const of = (nodes: object, changes: object = {}) =>
  protocol({
    name: 'Growing',
    nodes: nodes as { node: { machine: ReturnType<typeof beating> } },
    properties: ({ always }) => ({ fine: always(() => true) }),
    ...changes,
  }) as unknown as Protocol

const endlessIn = async (model: Protocol) => {
  const { growing } = await check(model, { states: 2000, reductions: 'none' })
  return growing && { of: growing.of, ...growing.endless }
}

test('a counter that nothing stops has no end', async () => {
  const model = of({ node: { machine: beating(({ context }) => context.count + 2), count: 2 } })
  const { growing } = await check(model, { states: 2000 })
  assert.deepEqual(growing?.endless, { by: 2, with: 'beat' })
  assert.match(
    growthText(growing!),
    /^the state space is infinite: `count` of `node` grows by 2 with each `beat` \(.+endless\.slow\.test.+\)$/,
  )
  assert.deepEqual((await check(model, { depth: 5 })).growing?.endless, { by: 2, with: 'beat' }, 'also if cut early')
})

test('a model without end needs a bound, whatever has stopped its check', async () => {
  const model = of({ node: { machine: beating(({ context }) => context.count + 1) } })
  const stop = new AbortController()
  const interrupted = await check(model, { signal: stop.signal, progress: () => stop.abort() })
  assert.equal(interrupted.limits[0].limit, 'cancelled')
  for (const { limits } of [interrupted, await check(model, { states: 2000 })]) {
    assert.match(limits[0].advice, /^Add a bound: without one, the search cannot finish\./)
  }
})

test('a timer without a name is called by its delay', () => {
  const growing = { of: 'count of node', unit: 'value', largest: 9, endless: { by: 1, with: '1500' } } as const
  assert.equal(growthText(growing), 'the state space is infinite: `count` of `node` grows by 1 every 1,500 ms')
})

longTest('counters that stop far away only seem to have no end', async () => {
  const far = 1e9
  const finite = [
    beating(
      ({ context }) => context.count + 1,
      ({ context }) => context.count < far,
    ),
    beating(({ context }) => Math.min(context.count + 1, far)),
    beating(({ context }) => (context.count + 1) % far),
    beating(({ context }) => (context.count === far ? 0 : context.count + 1)),
    beating(({ context: { count } }) => (count > far ? count : count + 1)),
  ]
  for (const [index, machine] of finite.entries()) {
    const { growing } = await check(of({ node: { machine } }), { states: 2000 })
    assert.deepEqual([growing?.of, growing?.endless], ['count of node', undefined], `machine ${index}`)
    assert.match(
      growthText(growing!),
      /^the state space seems infinite: `count` of `node` is still growing \([\d,]+ so far\)/,
    )
  }
})

longTest('a bound of the model, or a budget, is an end', async () => {
  const machine = beating(({ context }) => context.count + 1)
  const within = ({ node }: { node: { context: { count: number } }[] }) =>
    node.every(({ context }) => context.count < 1e9)
  assert.deepEqual(await endlessIn(of({ node: { machine } }, { within })), { of: 'count of node' })
  const asked = setup({ types: { context: {} as { count: number }, events: {} as { type: 'ask' } } }).createMachine({
    context: { count: 0 },
    on: { ask: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
  })
  const inputs = (max: number | 'unbounded') => ({ inputs: { node: [{ event: { type: 'ask' }, max }] } })
  assert.deepEqual(await endlessIn(of({ node: { machine: asked } }, inputs(1e6))), { of: 'count of node' })
  assert.deepEqual(await endlessIn(of({ node: { machine: asked } }, inputs('unbounded'))), {
    of: 'count of node',
    by: 1,
    with: 'ask',
  })
})

/** A client that asks again after each answer, and a server that may read the number in the question. */
function retrying(
  question: (count: number) => { type: 'ask'; number: number },
  mostAnswered = Number.POSITIVE_INFINITY,
) {
  const client = setup({
    types: { context: {} as { count: number }, events: {} as Message<{ type: 'retry' }> },
  }).createMachine({
    context: { count: 0 },
    entry: send('server1', question(0)),
    on: {
      retry: {
        actions: [
          assign({ count: ({ context }) => context.count + 1 }),
          send('server1', ({ context }) => question(context.count)),
        ],
      },
    },
  })
  const server = setup({ types: { events: {} as Message<{ type: 'ask'; number: number }> } }).createMachine({
    on: { ask: { guard: ({ event }) => event.number < mostAnswered, actions: reply({ type: 'retry' }) } },
  })
  return of({ client: { machine: client }, server: { machine: server } })
}

longTest('a question and its answer that repeat, unless the question tells the number', async () => {
  assert.equal((await endlessIn(retrying((number) => ({ type: 'ask', number }), 1e9)))?.with, undefined)
  const client = setup({
    types: { context: {} as { tries: string[] }, events: {} as Message<{ type: 'retry' }> },
  }).createMachine({
    context: { tries: [] },
    entry: send('server1', { type: 'ask' }),
    on: {
      retry: {
        actions: [assign({ tries: ({ context }) => [...context.tries, 'again'] }), send('server1', { type: 'ask' })],
      },
    },
  })
  const server = setup({ types: { events: {} as Message<{ type: 'ask' }> } }).createMachine({
    on: { ask: { actions: reply({ type: 'retry' }) } },
  })
  assert.deepEqual(await endlessIn(of({ client: { machine: client }, server: { machine: server } })), {
    of: 'tries of client',
    by: 1,
    with: 'retry',
  })
})

test('messages that nobody takes', async () => {
  const sender = setup({ delays: { beat: 10 } }).createMachine({
    initial: 'on',
    states: { on: { entry: send('store1', { type: 'put' }), after: { beat: { target: 'on', reenter: true } } } },
  })
  const crashed = setup({}).createMachine({})
  const model = of({ sender: { machine: sender }, store: { machine: crashed } })
  const found = await endlessIn(model)
  assert.deepEqual(found, { of: 'store', by: 1, with: 'put' })
})

test('lies are no proof of endless growth, because none is sent again while it is in flight', async () => {
  const machine = setup({}).createMachine({ on: { value: {} } })
  const messages = Array.from({ length: 12 }, (_, value) => ({ type: 'value', value }))
  const model = of({ liar: { machine }, server: { machine } }, { faults: { byzantine: { nodes: ['liar'], messages } } })
  assert.equal((await check(model, { states: 2000 })).growing?.endless, undefined)
})

test('a value counts as read if a helper catches errors, or if a plain action reads it', async () => {
  type Given = { context: { count: number } }
  const isSmall = ({ context }: Given) => {
    try {
      return context.count < 200
    } catch {
      return true
    }
  }
  const assertSmall = ({ context }: Given) => {
    if (context.count >= 200) throw new Error('Too large.')
  }
  const throwing = setup({ types: {} as Given }).createMachine({
    context: { count: 0 },
    initial: 'on',
    states: {
      on: {
        entry: assertSmall,
        after: { 10: { target: 'on', reenter: true, actions: assign({ count: ({ context }) => context.count + 1 }) } },
      },
    },
  })
  for (const machine of [beating(({ context }) => context.count + 1, isSmall), throwing]) {
    const { growing } = await check(of({ node: { machine } }), { states: 80 })
    assert.deepEqual([growing?.of, growing?.endless], ['count of node', undefined])
  }
})
