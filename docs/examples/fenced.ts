/** A writer starts a new epoch with each retry, and a store rejects writes from older epochs. */
import { type Message, protocol, reply, send } from 'protocol-notebook'
import { assign, setup } from 'xstate'

type Epoch = { epoch: number }

const writer = setup({
  types: { context: {} as Epoch, events: {} as Message<{ type: 'stored' } & Epoch> },
}).createMachine({
  context: { epoch: 1 },
  initial: 'writing',
  states: {
    writing: {
      entry: send('store1', ({ context }) => ({ type: 'write', epoch: context.epoch })),
      after: {
        100: { target: 'writing', reenter: true, actions: assign({ epoch: ({ context }) => context.epoch + 1 }) },
      },
      on: { stored: { guard: ({ context, event }) => event.epoch === context.epoch, target: 'done' } },
    },
    done: {},
  },
})

export const store = setup({
  types: { context: {} as Epoch, events: {} as Message<{ type: 'write' } & Epoch> },
  guards: { accepts: ({ context, event }) => event.epoch >= context.epoch },
}).createMachine({
  context: { epoch: 0 },
  on: {
    write: {
      guard: 'accepts',
      actions: [
        assign({ epoch: ({ event }) => event.epoch }),
        reply(({ event }) => ({ type: 'stored', epoch: event.epoch })),
      ],
    },
  },
})

export const fenced = protocol({
  name: 'Fenced',
  nodes: { writer: { machine: writer }, store: { machine: store } },
  network: { loss: { max: 1 } },
  properties: ({ always }) => ({
    'last write wins': always(
      ({ writer }) => writer[0].matches('done'),
      ({ writer, store }) => store[0].context.epoch === writer[0].context.epoch,
    ),
  }),
})
