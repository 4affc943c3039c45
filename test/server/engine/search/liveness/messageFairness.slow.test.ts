/** Each message and each timer is fair by itself: the delivery of one is not a delivery of another. */
import assert from 'node:assert/strict'
import { assign, createMachine, raise, setup } from 'xstate'
import {
  type Fairness,
  type Message,
  type Network,
  protocol,
  reply,
  send,
} from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { longTest, test } from '../../../../effort.js'
import { agree } from '../../../../oracles/reference/agreement.js'

type Letter = { type: 'letter'; to: 'nobody' | 'anna' }

/** Letters to nobody are returned and sent again, forever. */
const post = setup({ types: { events: {} as Message<{ type: 'returned' }> } }).createMachine({
  entry: [send('office1', { type: 'letter', to: 'nobody' }), send('office1', { type: 'letter', to: 'anna' })],
  on: { returned: { actions: reply({ type: 'letter', to: 'nobody' }) } },
})
const office = setup({ types: { events: {} as Message<Letter> } }).createMachine({
  initial: 'waiting',
  states: {
    waiting: {
      on: {
        letter: [
          { guard: ({ event }) => event.to === 'nobody', actions: reply({ type: 'returned' }) },
          { target: 'delivered' },
        ],
      },
    },
    delivered: { on: { letter: { actions: reply({ type: 'returned' }) } } },
  },
})

const letters = (network: Network, fairness: Fairness = {}) =>
  protocol({
    name: 'letters',
    nodes: { post: { machine: post }, office: { machine: office } },
    ...{ network, fairness },
    properties: ({ eventually }) => ({ 'anna has it': eventually(({ office: [node] }) => node.matches('delivered')) }),
  })

const verdictOf = async (subject: Parameters<typeof agree>[0]) =>
  Object.values((await agree(subject, 50, 1000))!.answer.properties)[0]!.verdict

test('a message that is sent again forever does not stand for another', async () => {
  for (const network of [{}, { order: 'fifo' }, { duplication: 'unbounded' }, { loss: { max: 0 } }] as const) {
    assert.equal(await verdictOf(letters(network) as never), 'holds', JSON.stringify(network))
  }
  assert.equal(await verdictOf(letters({}, { deliveries: 'none' }) as never), 'violated')
  assert.equal(
    await verdictOf(letters({}, { deliveries: { returned: 'strong', letter: 'none' } }) as never),
    'violated',
  )
})

/** Sends two items in turns forever, over a link that may lose any of them. */
const sender = setup({}).createMachine({
  initial: 'left',
  states: {
    left: { after: { 10: { target: 'right', actions: send('receiver1', { type: 'item', side: 'left' }) } } },
    right: { after: { 10: { target: 'left', actions: send('receiver1', { type: 'item', side: 'right' }) } } },
  },
})
const receiver = setup({
  types: {
    context: {} as { left?: true; right?: true },
    events: {} as Message<{ type: 'item'; side: 'left' | 'right' }>,
  },
}).createMachine({
  context: {},
  on: { item: { actions: assign(({ event }) => ({ [event.side]: true })) } },
})

const link = (deliveries: 'weak' | 'strong') =>
  protocol({
    name: 'link',
    nodes: { sender: { machine: sender }, receiver: { machine: receiver } },
    network: { loss: 'unbounded', duplication: 'unbounded' },
    fairness: { deliveries },
    properties: ({ eventually }) => ({
      'both arrive': eventually(({ receiver: [{ context }] }) => !!context.left && !!context.right),
    }),
  })

longTest('over a lossy link whatever is sent forever arrives, if deliveries are strongly fair', async () => {
  assert.equal(await verdictOf(link('strong') as never), 'holds')
  assert.equal(await verdictOf(link('weak') as never), 'violated')
})

test('a timer without an id that is set again forever does not stand for another', async () => {
  const oven = setup({ types: { events: {} as { type: 'done'; dish: string } } }).createMachine({
    initial: 'baking',
    entry: [raise({ type: 'done', dish: 'bread' }, { delay: 5 }), raise({ type: 'done', dish: 'cake' }, { delay: 5 })],
    states: {
      baking: {
        on: {
          done: [
            {
              guard: ({ event }) => event.dish === 'bread',
              actions: raise({ type: 'done', dish: 'bread' }, { delay: 5 }),
            },
            { target: 'served' },
          ],
        },
      },
      served: {},
    },
  })
  const kitchen = protocol({
    name: 'kitchen',
    nodes: { oven: { machine: oven } },
    properties: ({ eventually }) => ({ 'there is cake': eventually(({ oven: [node] }) => node.matches('served')) }),
  })
  assert.equal(await verdictOf(kitchen as never), 'holds')
})

const countedLink = (copies: boolean) => link('strong').with({ network: { duplication: { max: copies ? 1 : 0 } } })

test('where only a bound on messages leaves it open, what is sent forever arrives all the same', async () => {
  for (const copies of [false, true]) {
    const bounded = {
      ...countedLink(copies),
      within: ({ messages }: { messages: readonly unknown[] }) => messages.length <= 2,
    }
    const report = await check(bounded as never as ReturnType<typeof link>)
    assert.ok(report.statistics.outside > 0)
    assert.equal(report.properties['both arrive'].verdict, 'holds')
    assert.match(report.properties['both arrive'].text, /with any number of retries and messages in flight/)
  }
  const weak = { ...link('weak').with({ network: { duplication: { max: 0 } } }), within: () => true }
  assert.notEqual((await check(weak as never as ReturnType<typeof link>, { states: 50 })).verdict, 'holds')
})

test('what counts the messages in flight is not judged in a network where equal ones are one', async () => {
  const counting = {
    ...countedLink(false),
    within: ({ messages }: { messages: readonly unknown[] }) => messages.length <= 2,
    properties: {
      'never three at once': {
        kind: 'infinitelyOften',
        predicate: ({ messages }: { messages: readonly unknown[] }) => messages.length < 3,
      },
    },
  }
  const report = await check(counting as never as ReturnType<typeof link>)
  assert.equal(report.verdict, 'unknown')
})

test('nor is a protocol in which the condition of an input counts them', async () => {
  const client = createMachine({
    initial: 'asking',
    states: {
      asking: {
        entry: send('server1', { type: 'ping' }),
        after: { 100: { target: 'asking', reenter: true } },
        on: { pong: 'done', overload: 'dead' },
      },
      done: {},
      dead: {},
    },
  })
  const server = createMachine({ on: { ping: { actions: reply({ type: 'pong' }) as never } } })
  const verdictWithin = async (most: number) => {
    const retries = protocol({
      name: 'retries',
      nodes: { client: { machine: client }, server: { machine: server } },
      network: { loss: 'unbounded' },
      fairness: { deliveries: 'strong' },
      inputs: { client: [{ event: { type: 'overload' }, max: 1, when: ({ messages }) => messages.length >= 4 }] },
      within: ({ messages }) => messages.length <= most,
      properties: ({ eventually }) => ({ done: eventually(({ client: [node] }) => node.matches('done')) }),
    })
    return (await check(retries)).verdict
  }
  assert.deepEqual([await verdictWithin(3), await verdictWithin(5)], ['unknown', 'violated'])
})
