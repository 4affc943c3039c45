/** Cases on which the fuzzer has failed. */
import { test } from 'node:test'
import { laws } from '../laws.js'

test('the reference repeats a loop whose trigger asks if a node is frozen', async () => {
  await laws.scheduler.law.verify({
    spec: {
      roles: [
        {
          count: 1,
          durable: ['data'],
          machine: {
            entry: [],
            rules: [
              {
                in: 's0',
                on: 'after',
                target: 's0',
                actions: [
                  { do: 'advance', variant: 0 },
                  { do: 'broadcast', type: 'a', to: 0 },
                ],
              },
            ],
            after: 20,
          },
        },
        {
          count: 1,
          durable: ['data'],
          machine: {
            entry: [],
            rules: [
              {
                on: 'a',
                actions: [
                  { do: 'adopt', variant: 0 },
                  { do: 'reply', type: 'b', to: 0 },
                ],
              },
            ],
            after: 20,
          },
        },
      ],
      timing: { kind: 'synchronous', delta: 10, tick: 10 },
      network: {},
      fairness: {},
      faults: {},
      data: { holds: 'term' },
      isElection: true,
      properties: [
        {
          kind: 'leadsTo',
          claim: { not: true, of: 'one', first: 5, is: 's2', asksIfFrozen: true },
          other: { not: true, of: 'all', is: 'up' },
        },
      ],
      inputs: [],
      orders: false,
      symmetric: true,
    },
    choice: 255939,
  } as never)
})
