/**
 * Clients ask for a lock until they get it, and write once. Each lease has a new token, so tokens rise forever, but
 * only in runs in which a grant is late.
 */
import { assign, setup } from 'xstate'
import { type Message, protocol, reply, send } from '../../protocols/model/index.js'

const lock = setup({
  types: { context: {} as { token: number }, events: {} as Message<{ type: 'acquire' }> },
}).createMachine({
  context: { token: 0 },
  initial: 'free',
  states: {
    free: {
      on: {
        acquire: {
          target: 'lent',
          actions: [
            assign({ token: ({ context }) => context.token + 1 }),
            reply(({ context }) => ({ type: 'grant', token: context.token })),
          ],
        },
      },
    },
    lent: { after: { 1000: 'free' } },
  },
})

const client = setup({ types: { events: {} as Message<{ type: 'grant'; token: number }> } }).createMachine({
  initial: 'asking',
  states: {
    asking: {
      entry: send('lock1', { type: 'acquire' }),
      after: { 200: { target: 'asking', reenter: true } },
      on: { grant: { target: 'done', actions: send('file1', ({ event }) => ({ type: 'write', token: event.token })) } },
    },
    done: {},
  },
})

const file = (checksToken: boolean) =>
  setup({
    types: { context: {} as { tokens: number[] }, events: {} as Message<{ type: 'write'; token: number }> },
  }).createMachine({
    context: { tokens: [] },
    on: {
      write: {
        guard: ({ context, event }) => !checksToken || context.tokens.every((token) => token < event.token),
        actions: assign({ tokens: ({ context, event }) => [...context.tokens, event.token] }),
      },
    },
  })

export const fencedLock = (checksToken: boolean) =>
  protocol({
    name: 'A fenced lock',
    nodes: { lock: { machine: lock }, client: { machine: client, count: 2 }, file: { machine: file(checksToken) } },
    properties: ({ always, eventually }) => ({
      safe: always(({ file: [{ context }] }) =>
        context.tokens.every((token, at, all) => at === 0 || all[at - 1] < token),
      ),
      live: eventually(({ client }) => client.every((each) => each.matches('done'))),
    }),
  })
