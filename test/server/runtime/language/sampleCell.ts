/** A cell that uses the libraries' large generic types, in the order in which most notebooks do. */
export const sampleCell = `
import { assign, fromPromise, setup } from 'xstate'
import { check, fromAsync, type Message, protocol, reply, send, service, simulate } from 'protocol-notebook'

const client = setup({
  types: { context: {} as { tries: number }, events: {} as Message<{ type: 'ping' }> },
  actors: { load: fromPromise(async () => 1) },
  guards: { isEarly: ({ context }) => context.tries < 3 },
  delays: { timeout: 100 },
}).createMachine({
  context: () => ({ tries: 0 }),
  initial: 'waiting',
  states: {
    waiting: {
      entry: [send('client2', { type: 'ping' }), assign({ tries: ({ context }) => context.tries + 1 })],
      after: { timeout: { guard: 'isEarly', target: 'loading' } },
      on: { ping: { actions: reply({ type: 'ping' }) } },
    },
    loading: { invoke: { src: 'load', onDone: 'waiting' } },
  },
})

const db = service({ count: 0 }, { add: (state) => ++state.count })
const api = fromAsync({ db }, async ({ db }) => db.add())

const model = protocol({
  name: 'Sample',
  nodes: { client: { machine: client, count: 2 }, api: { machine: api }, db: { machine: db } },
  properties: ({ always }) => ({ waits: always(({ client }) => client[0].matches('waiting')) }),
})

await check(model)
await simulate(model)
`
