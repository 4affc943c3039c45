/** The protocol of `fixtures/0.2.0-cbde541b/ids.json`, which that release wrote with its own library. */
import { assign, createMachine } from 'xstate'
import type * as library from '../../../protocols/model/index.js'

export const keyMakers = {
  whole: () => crypto.randomUUID(),
  encoded: () => btoa(crypto.randomUUID()),
}

/** The client makes a new key for each attempt, so the bank charges each. */
export function payments({ protocol, send }: typeof library, makeKey: () => string): library.Protocol {
  const client = createMachine({ on: { pay: { actions: send('bank1', () => ({ type: 'charge', key: makeKey() })) } } })
  const bank = createMachine({
    context: { keys: [] as string[] },
    on: { charge: { actions: assign({ keys: ({ context, event }) => [...context.keys, event.key] }) } },
  })
  return protocol({
    name: 'Payments',
    nodes: { client: { machine: client }, bank: { machine: bank } },
    inputs: { client: [{ event: { type: 'pay' }, max: 3 }] },
    properties: ({ always }) => ({
      'two charges': always(({ bank }) => bank[0].context.keys.length <= 2),
      'two keys': always(({ bank }) => new Set(bank[0].context.keys).size <= 2),
    }),
  }) as unknown as library.Protocol
}
