/** A machine as an application has it. docs/your-machines.md checks it. */
import { fromPromise, setup } from 'xstate'

const post = (path: string) => fetch(`https://shop.example/${path}`, { method: 'POST' })

export const orderMachine = setup({
  types: { events: {} as { type: 'submit' } | { type: 'cancel' } },
  actors: {
    pay: fromPromise(async () => ({ approved: (await post('pay')).ok })),
    ship: fromPromise(async () => void (await post('ship'))),
    refund: fromPromise(async () => void (await post('refund'))),
  },
  actions: { track: () => void post('analytics') },
}).createMachine({
  initial: 'cart',
  states: {
    cart: { on: { submit: { target: 'paying', actions: 'track' }, cancel: 'cancelled' } },
    paying: {
      invoke: {
        src: 'pay',
        onDone: [{ guard: ({ event }) => event.output.approved, target: 'shipping' }, { target: 'cart' }],
        onError: 'cart',
      },
    },
    shipping: { invoke: { src: 'ship', onDone: 'shipped', onError: 'refunding' } },
    refunding: { invoke: { src: 'refund', onDone: 'cancelled' } },
    shipped: { type: 'final' },
    cancelled: { type: 'final' },
  },
})
