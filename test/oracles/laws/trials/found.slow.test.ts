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

test('the reference lets a random delay end anywhere in its range', async () => {
  await laws.goodWeather.law.verify({
    spec: {
      data: { holds: 'counter' },
      fuel: 2,
      hasLists: true,
      orders: false,
      symmetric: false,
      network: { order: 'unordered', unhandled: 'keep' },
      timing: { kind: 'synchronous', delta: 10, tick: 5 },
      wait: { kind: 'uniform', min: 0, max: 20 },
      faults: { crash: { max: 'unbounded', maxDown: 1 }, partition: { max: 1, shape: 'isolate' } },
      capacity: { concurrency: 1, queue: 1, shed: 'newest', refuse: 'b' },
      inputs: [
        { role: 1, type: 'j', max: 'unbounded' },
        { role: 1, type: 'j', max: 2 },
      ],
      starts: 'alike',
      fairness: { rejections: 'unbounded' },
      properties: [
        {
          kind: 'causallyConsistent',
          claim: { not: true, of: 'one', first: 4, second: 2, is: 's2', asksIfFrozen: false },
          other: { not: true, of: 'one', first: 1, second: 4, is: 'up', asksIfFrozen: false },
        },
        {
          kind: 'leadsTo',
          claim: { not: false, of: 'all', is: 'up' },
          other: { not: true, of: 'messages', most: 2 },
        },
      ],
      roles: [
        { machine: { entry: [], rules: [{ on: 'a', actions: [] }], after: 'wait' }, durable: [], count: 1 },
        {
          machine: {
            entry: [
              { do: 'send', type: 'a', to: 0 },
              { do: 'restart', type: 't', delay: 'wait' },
            ],
            rules: [
              {
                in: 's1',
                on: 'b',
                guard: { if: 'data', test: 2 },
                target: 's1',
                actions: [
                  { do: 'adopt', variant: 1 },
                  { do: 'vote', variant: 0 },
                  { do: 'emit', variant: 0 },
                ],
              },
              { on: 'after', guard: { if: 'data', test: 0 }, actions: [] },
              { in: 's0', on: 'b', target: 's1', actions: [] },
              {
                on: 'after',
                actions: [
                  { do: 'boot', variant: 1 },
                  { do: 'gamble', variant: 1 },
                  { do: 'cancel', type: 'u', delay: 20 },
                ],
              },
              { on: 'j', actions: [] },
              {
                on: 'u',
                actions: [
                  { do: 'restart', type: 'u', delay: 10 },
                  { do: 'send', type: 'a', to: 1 },
                ],
              },
            ],
            after: 'backoff',
          },
          durable: ['votes', 'value', 'fuel'],
          count: 1,
        },
      ],
      records: 'operations',
    },
    choice: 694431,
  } as never)
})
