/** Could the machine of a node have sent what a program has sent? Every case has the same machine and other events. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, type EventObject, setup } from 'xstate'
import { choose, type Message, type Protocol, protocol, reply, send } from '../../../../protocols/model/index.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { compared, type NodeEvent } from '../../../../server/features/programs/modelNode.js'

/** Adds up what it gets. Its timer reports the sum to the second client. */
const adder = setup({
  types: { context: {} as { sum: number }, events: {} as Message<{ type: 'add'; value: number }> },
}).createMachine({
  context: { sum: 0 },
  initial: 'adding',
  states: {
    adding: {
      on: {
        add: {
          actions: [
            assign({ sum: ({ context, event }) => context.sum + event.value }),
            reply(({ context }) => ({ type: 'sum', value: context.sum })),
          ],
        },
      },
      after: {
        1000: {
          target: 'adding',
          reenter: true,
          actions: send('client2', ({ context }) => ({ type: 'report', value: context.sum })),
        },
      },
    },
  },
})
const adding = protocol({
  name: 'Adding',
  nodes: { client: { machine: setup({}).createMachine({}), count: 2 }, adder: { machine: adder, durable: ['sum'] } },
})

const [client1, client2, node] = [0, 1, 2]
const message = (type: string, value: number, more: object = {}): EventObject => ({ type, ...{ value }, ...more })
const add = (from: number, value: number): NodeEvent => ({ type: 'received', from, message: message('add', value) })
const sum = (to: number, value: number): NodeEvent => ({ type: 'sent', to, message: message('sum', value) })
const report = (value: number): NodeEvent => ({ type: 'sent', to: client2, message: message('report', value) })
const numbered: NodeEvent = { type: 'sent', to: client1, message: message('sum', 1, { msg_id: 4 }) }
const crash: readonly NodeEvent[] = [{ type: 'crashed' }, { type: 'restarted' }]
const outcomeOf = (events: readonly NodeEvent[]) =>
  pure(() => compared(new Model(adding as unknown as Protocol), node, events))

for (const [what, events] of [
  ['answers at once', [add(client1, 1), sum(client1, 1), add(client2, 2), sum(client2, 3)]],
  ['answers late', [add(client1, 1), add(client2, 2), sum(client1, 1), sum(client2, 3)]],
  ['handles messages in another order', [add(client1, 1), add(client2, 2), sum(client2, 2), sum(client1, 3)]],
  ['sends its answers in another order', [add(client1, 1), add(client2, 2), sum(client2, 3), sum(client1, 1)]],
  ['does not answer everything', [add(client1, 1), add(client2, 2), sum(client2, 3)]],
  ['reports before it adds', [add(client1, 1), report(0), sum(client1, 1), report(1), report(1)]],
  ['adds before a crash', [add(client1, 1), ...crash, report(1)]],
  ['crashes before it adds', [add(client1, 1), ...crash, report(0)]],
  ['answers the last of many', [...Array.from({ length: 500 }, () => add(client1, 1)), sum(client1, 500)]],
  ['numbers its messages', [add(client1, 1), numbered]],
] as const) {
  test(`possible: a program that ${what}`, () => assert.deepEqual(outcomeOf(events), { outcome: 'possible' }))
}

for (const [what, events, instead] of [
  ['adds wrongly', [add(client1, 1), sum(client1, 2)], ['sum(value 1) to client1', 'report(value 0) to client2']],
  ['answers twice', [add(client1, 1), sum(client1, 1), sum(client1, 1)], ['report(value 1) to client2']],
  ['forgets at a crash', [add(client1, 1), sum(client1, 1), ...crash, report(0)], ['report(value 1) to client2']],
] as const) {
  test(`impossible: a program that ${what}`, () => {
    assert.deepEqual(outcomeOf(events), { outcome: 'impossible', at: events.length - 1, instead })
  })
}

test('a program may send what any outcome of a choice sends, and nothing else', () => {
  const answer = reply(() => ({ type: 'sum', value: choose(1, 2) }))
  const machine = setup({}).createMachine({ on: { add: { actions: answer as never } } })
  const guessing = protocol({ name: 'Guessing', nodes: { client: adding.nodes.client, adder: { machine } } })
  const model = pure(() => new Model(guessing as unknown as Protocol))
  const outcomes = [1, 2, 3].map((value) => pure(() => compared(model, node, [add(client1, 0), sum(client1, value)])))
  assert.deepEqual(
    outcomes.map(({ outcome }) => outcome),
    ['possible', 'possible', 'impossible'],
  )
})
