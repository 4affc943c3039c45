/** The default check of protocols that retry without a bound. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import { type Machines, protocol, reply, send, toss } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { precisions } from '../../../../server/strategies/messageSets/task.js'
import { type Actions, type Claim, type Config, isIn, node, type State, type Trap } from '../../../trap.js'
import { searchedLinks } from './searchedLinks.js'

type World = Omit<Trap, 'holds' | 'options'>

const fifo = { order: 'fifo' } as const
const tell = (type: string) => send('b1', { type })
const repeating = (name: string, entry: Actions, on = {}) => ({
  entry,
  after: { 100: { target: name, reenter: true } },
  on,
})
const asker = node({
  initial: 'asking',
  states: { asking: repeating('asking', tell('ask'), { ack: 'done' }), done: {} },
})
const acker = node({ on: { ask: { actions: reply({ type: 'ack' }) } } })
const asking = { nodes: { a: asker, b: acker }, network: { ...fifo, loss: { max: 1 } } }

const crashing = {
  faults: { crash: { max: 'unbounded', maxDown: 1, nodes: ['b'], losesMessages: false } },
  fairness: { restarts: 'weak', deliveries: 'strong' },
} as const
const midStep = { ...crashing, faults: { crash: { ...crashing.faults.crash, midStep: true } } } as const
/** It takes an `ask` only while it is open. */
const nowAndThen = (closed: Config) =>
  node({
    initial: 'closed',
    states: { closed, open: { after: { 30: 'closed' }, on: { ask: { actions: reply({ type: 'ack' }) } } } },
  })
const deferring = {
  nodes: { a: asker, b: nowAndThen({ after: { 30: 'open' } }) },
  network: { ...fifo, unhandled: 'keep' },
  fairness: { deliveries: 'strong' },
} as const
/** Only a message opens it, which no timer forces it to take. */
const waking = {
  nodes: {
    a: asker,
    b: nowAndThen({
      after: { 100: { target: 'closed', reenter: true, actions: send('c1', { type: 'poke' }) } },
      on: { wake: 'open' },
    }),
    c: node({ on: { poke: { actions: reply({ type: 'wake' }) } } }),
  },
  network: { unhandled: 'keep' },
  fairness: { deliveries: { ask: 'strong' } },
} as const

const finishes: Claim = ({ eventually }) => eventually(isIn('done'))
const staysGood: Claim = ({ always }) => always(({ b: [b] }) => !b.matches('bad'))
const modelOf = (world: World, claim: Claim) =>
  protocol<Machines, string>({ name: 'retries', ...world, properties: (kinds) => ({ claim: claim(kinds as never) }) })
const judged = async (world: World, claim: Claim) =>
  (await check(modelOf(world, claim), { threads: 1, states: 100_000 })).properties.claim

async function assertProved(world: World, claim: Claim): Promise<void> {
  const { verdict, mayBeVacuous, text } = await judged(world, claim)
  assert.deepEqual([verdict, mayBeVacuous], ['holds', undefined], text)
  assert.match(text, /with any number of retries and messages in flight/)
}

const worlds: Record<string, Partial<World>> = {
  'a loss under fifo': {},
  'any loss and strong fairness': { network: { loss: 'unbounded' }, fairness: { deliveries: 'strong' } },
  'any duplicates under fifo': { network: { ...fifo, duplication: 'unbounded' } },
  'a crash in the middle of a step': {
    faults: { crash: { max: 1, nodes: ['b'], midStep: true } },
    fairness: { restarts: 'weak' },
  },
  'a crash of either node': { faults: { crash: { max: 1 } }, fairness: { restarts: 'weak' } },
  'any number of crashes and strong fairness': crashing,
  'any number of crashes in an unordered network': { ...crashing, network: {} },
  'any number of crashes of both nodes': {
    ...crashing,
    faults: { crash: { max: 'unbounded', maxDown: 1, losesMessages: false } },
  },
  'any number of crashes in the middle of steps': midStep,
  'a receiver that accepts only now and then': deferring,
  'a receiver that accepts only after another message': waking,
  'a partition that heals': { faults: { partition: { max: 1 } }, fairness: { heals: 'weak' } },
  'connections that break': { network: { ...fifo, connections: { breaks: { max: 2 } } } },
  'connections that overlap': { network: { ...fifo, connections: { breaks: { max: 2 }, overlap: true } } },
}

for (const [name, world] of Object.entries(worlds))
  test(`a retry gets its answer with ${name}`, () => assertProved({ ...asking, ...world }, finishes))

const askingOnce = node({
  initial: 'asking',
  states: { asking: { entry: tell('ask'), on: { ack: 'done' } }, done: {} },
})
/** Its first state makes a star of `ask`, which then covers the empty link. */
const askingAtWill = node({
  initial: 'early',
  states: {
    early: { after: { 10: 'asking' }, on: { go: { actions: [tell('ask'), tell('ask')], target: 'done' } } },
    asking: { on: { go: { actions: tell('ask') }, ack: 'done' } },
    done: {},
  },
})
const askA = send('a1', { type: 'ask' })
const reconnecting = {
  a: node({
    initial: 'closed',
    states: { closed: { after: { 30: 'open' } }, open: { after: { 30: 'closed' }, on: { ask: 'done' } }, done: {} },
  }),
  b: node({ entry: askA, on: { disconnected: { actions: askA } } }),
}
const starving: Record<string, World> = {
  'deliveries are only weakly fair': {
    ...crashing,
    nodes: { a: askingOnce, b: acker },
    fairness: { restarts: 'weak' },
  },
  'the receiver may stay down': { ...crashing, nodes: { a: askingOnce, b: acker }, fairness: { deliveries: 'strong' } },
  'it is lost while the receiver is down': {
    ...asking,
    ...crashing,
    faults: { crash: { max: 'unbounded', nodes: ['b'] } },
  },
  'it is lost with its connection': {
    ...deferring,
    nodes: reconnecting,
    network: { ...deferring.network, connections: { breaks: 'unbounded' } },
  },
  'it is only weakly fair before a crash loses it': {
    ...midStep,
    nodes: asking.nodes,
    fairness: { restarts: 'weak', deliveries: { ask: 'strong' } },
  },
  'it would wait behind another': {
    ...midStep,
    nodes: { a: asker, b: node({ ...acker.machine.config, entry: send('a1', { type: 'noise' }) } as Config) },
    network: deferring.network,
  },
  'only its request does': {
    nodes: { a: asker, b: acker },
    faults: { crash: { max: 'unbounded', nodes: ['a'], midStep: true } },
    fairness: { restarts: 'weak', deliveries: { ask: 'strong', ack: 'none' } },
    network: { loss: 'unbounded' },
  },
  'it need not be sent': {
    ...waking,
    nodes: { ...waking.nodes, a: askingAtWill },
    inputs: { a: [{ event: { type: 'go' }, max: 'unbounded' }] },
  },
}

for (const [name, world] of Object.entries(starving))
  test(`a message that is possible now and then need not arrive if ${name}`, async () => {
    for (const precision of precisions)
      assert.deepEqual(searchedLinks(modelOf(world, finishes), 1000, precision).ruledOut, [])
    assert.equal((await judged(world, finishes)).verdict, 'violated')
  })

test('the report counts the states that cover all others', async () => {
  const report = await check(modelOf(asking, finishes), { threads: 1 })
  assert.equal(report.properties.claim.anyMessages, true)
  assert.equal(report.statistics.complete, true)
  assert.ok(report.statistics.distinct < 100)
})

test('`quiescent` and `converges` hold with their check marks', async () => {
  await assertProved(asking, ({ quiescent }) => quiescent(isIn('done')))
  await assertProved(asking, ({ converges }) => converges(({ a: [a] }) => [a.value, 'done']))
})

test('a coin that may ignore every retry holds only with probability 1', async () => {
  const moody = node({ on: { ask: { guard: () => toss(0.5), actions: reply({ type: 'ack' }) } } })
  const world = { ...asking, nodes: { a: asker, b: moody } }
  assert.equal((await judged(world, finishes)).verdict, 'violated')
  await assertProved({ ...world, fairness: { chance: 'fair' } }, finishes)
})

test('a message that another run sends twice still arrives', async () => {
  const ack = send('a1', { type: 'ack' })
  const states = {
    s0: { after: { 10: { actions: [ack, ack], target: 'end' }, 20: 's1' } },
    s1: { after: { 10: { actions: ack, target: 'end' } } },
    end: {},
  }
  const twice = node({ initial: 's0', states })
  const world = { nodes: { a: asker, b: twice }, network: fifo }
  const proofs = precisions.map((precision) => searchedLinks(modelOf(world, finishes), 1000, precision).ruledOut)
  assert.deepEqual(proofs, [[], ['claim']])
  assert.equal((await judged(world, finishes)).verdict, 'holds')
})

test('a witness is a real run, even if it is far beyond the search of all states', () => {
  const rounds = 40
  const next = {
    guard: ({ context, event }) => event.seq === context.seq && context.seq < rounds,
    target: 'asking',
    reenter: true,
    actions: assign({ seq: ({ context }) => context.seq + 1 }),
  } as Config['always']
  const ask = send('b1', ({ context }) => ({ type: 'ask', seq: context.seq }))
  const a = node({
    context: { seq: 0 },
    initial: 'asking',
    states: { asking: repeating('asking', ask, { ack: next }) },
  })
  const b = node({ on: { ask: { actions: reply(({ event }) => ({ type: 'ack', seq: event.seq })) } } })
  const isAtEnd = ({ a: [a] }: State) => a.context.seq === rounds
  const { search, found } = searchedLinks(
    modelOf({ nodes: { a, b }, network: fifo }, ({ reachable }) => reachable(isAtEnd)),
    100_000,
  )
  assert.deepEqual(found, ['claim'])
  assert.ok(search.runTo(search.findings[0]).run.states.size > 2 * rounds)
})

test('a star has any number of copies, but a counterexample needs real ones', () => {
  const counting = node({
    initial: 's0',
    states: { s0: { on: { x: 's1' } }, s1: { on: { x: 's2' } }, s2: { on: { x: 'bad' } }, bad: {} },
  })
  const outcomes = [2, 3].map((copies) => {
    const nodes = { a: node({ entry: Array(copies).fill(tell('x')) }), b: counting }
    const { found, ruledOut } = searchedLinks(modelOf({ nodes, network: fifo }, staysGood), 1000)
    return [found, ruledOut]
  })
  assert.deepEqual(outcomes, [
    [[], []],
    [['claim'], []],
  ])
})

test('where unhandled messages are kept, strong fairness lets one starve behind others', async () => {
  const a = node({
    initial: 'asking',
    states: { asking: repeating('asking', [tell('noise'), tell('ask')], { ack: 'done' }), done: {} },
  })
  const b = node({
    context: { isOdd: false },
    on: {
      noise: { actions: assign({ isOdd: ({ context }) => !context.isOdd }) },
      ask: { actions: reply({ type: 'ack' }) },
    },
  })
  const modelWith = (unhandled: 'keep' | 'consume') =>
    modelOf(
      { nodes: { a, b }, network: { ...fifo, loss: 'unbounded', unhandled }, fairness: { deliveries: 'strong' } },
      finishes,
    )
  assert.equal((await check(modelWith('keep'), { inFlight: 4 })).verdict, 'violated')
  assert.deepEqual(searchedLinks(modelWith('keep'), 1000).ruledOut, [])
  assert.deepEqual(searchedLinks(modelWith('consume'), 1000).ruledOut, ['claim'])
})

test('links keep the order of their stars', () => {
  const sending = (first: string, second: string) => ({
    actions: [first, first, second, second].map(tell),
    target: 'sent',
  })
  const inTurn = node({
    initial: 's0',
    states: { s0: { on: { x: 'end', y: 's1' } }, s1: { on: { x: 'bad' } }, end: {}, bad: {} },
  })
  for (const [one, other] of [
    ['x', 'y'],
    ['y', 'x'],
  ]) {
    const a = node({
      initial: 'choosing',
      // The first input makes stars of both messages.
      states: {
        choosing: {
          on: {
            first: { ...sending('x', 'y'), target: 'aside' },
            one: sending(one, other),
            other: sending(other, one),
          },
        },
        sent: {},
        aside: {},
      },
    })
    const inputs = { a: ['first', 'one', 'other'].map((type) => ({ event: { type }, max: 'unbounded' as const })) }
    const model = modelOf({ nodes: { a, b: inTurn }, network: fifo, inputs }, staysGood)
    assert.deepEqual(searchedLinks(model, 1000).ruledOut, [])
  }
})

test('a bound that truncates a pending goal leaves it unknown, and the check ends', async () => {
  const tries = node({
    context: { tries: 0 },
    initial: 'asking',
    states: {
      asking: {
        entry: tell('ask'),
        after: { 100: { target: 'asking', reenter: true } },
        on: { ack: 'done', give: { actions: assign({ tries: ({ context }) => context.tries + 1 }) } },
      },
      done: {},
    },
  })
  const inputs = { a: [{ event: { type: 'give' }, max: 'unbounded' as const }] }
  const within = ({ a: [a] }: State) => a.context.tries <= 2
  const { properties, limits } = await check(
    modelOf({ ...asking, nodes: { a: tries, b: acker }, inputs, within }, finishes),
  )
  assert.deepEqual([properties.claim.verdict, limits], ['unknown', []])
})

test('a property that reads the messages in flight is not proved', async () => {
  const isBusy = ({ messages }: State) => messages.length > 0
  const model = modelOf(asking, ({ leadsTo }) => leadsTo(isBusy, ({ a: [a] }) => a.matches('asking')))
  assert.deepEqual(searchedLinks(model, 1000).ruledOut, [])
})

test('a goal that is pending after `from` stays pending, and the messages of those steps stay in flight', async () => {
  const options = { threads: 1, states: 100_000, from: [{ timer: '100', at: 'a1' }] } as const
  assert.equal((await check(modelOf(asking, finishes), options)).verdict, 'holds')
  const deaf = { ...asking, fairness: { deliveries: { ack: 'none' } } } as const
  assert.notEqual((await check(modelOf(deaf, finishes), { ...options, states: 5000 })).verdict, 'holds')
})
