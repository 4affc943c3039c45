/** Cases on which the fuzzer has failed. */
import assert from 'node:assert/strict'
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

test('the reference tells Sets apart when it judges if values converge', async () => {
  await laws.goodWeather.law.verify({
    spec: {
      data: { holds: 'term' },
      fuel: 2,
      hasLists: true,
      failing: 'read',
      orders: false,
      symmetric: true,
      network: { order: 'unordered', unhandled: 'consume' },
      timing: { kind: 'asynchronous' },
      faults: {},
      inputs: [{ role: 1, type: 'i', max: 'unbounded', names: 'first' }],
      fairness: {},
      growing: { keys: ['data'], apart: 2 },
      properties: [
        {
          kind: 'converges',
          claim: { not: true, of: 'one', first: 2, is: 'fired ut', asksIfFrozen: false },
          other: { not: true, of: 'some', is: 'voted' },
        },
      ],
      roles: [
        {
          machine: {
            entry: [
              { do: 'cancel', type: 'u', delay: 20 },
              { do: 'reply', type: 'b', to: 2 },
            ],
            rules: [
              { in: 's0', target: 's0', on: 'after', actions: [{ do: 'restart', type: 't', delay: 20 }] },
              {
                on: 't',
                actions: [
                  { do: 'restart', type: 't', delay: 20 },
                  { do: 'broadcast', type: 'a', to: 2 },
                ],
              },
              { on: 'j', target: 's2', actions: [{ do: 'send', type: 'b', to: 0 }] },
              {
                in: 's2',
                on: 'after',
                guard: { if: 'data', test: 2 },
                actions: [
                  { do: 'vote', variant: 1 },
                  { do: 'sync', variant: 0 },
                  { do: 'advance', variant: 1 },
                ],
              },
              { on: 'a', target: 's2', actions: [{ do: 'cancel', type: 'u', delay: 'backoff' }] },
              {
                in: 's0',
                on: 'a',
                actions: [
                  { do: 'restart', type: 'u', delay: 20 },
                  { do: 'advance', variant: 0 },
                  { do: 'gamble', variant: 0 },
                ],
              },
              { in: 's0', target: 's0', on: 'after', actions: [] },
            ],
            after: 30,
          },
          durable: ['data'],
          count: 1,
        },
        {
          machine: {
            entry: [],
            rules: [
              {
                in: 's1',
                on: 't',
                target: 's1',
                actions: [
                  { do: 'broadcast', type: 'b', to: 0 },
                  { do: 'vote', variant: 1 },
                  { do: 'send', type: 'b', to: 1 },
                ],
              },
              { on: 'after', actions: [] },
              { on: 'i', target: 's1', actions: [] },
              { in: 's0', target: 's0', on: 'after', actions: [{ do: 'broadcast', type: 'a', to: 0 }] },
            ],
            after: 20,
          },
          durable: ['fuel', 'data'],
          count: 1,
        },
      ],
    },
    choice: 547869,
  } as never)
})

test('drawn starts may deny a state to which no transition leads', async () => {
  const claim = { not: false, of: 'all', is: 's0' }
  const outcome = await laws.drawnStarts.law.verify({
    spec: {
      data: { holds: 'ids', kept: 'whole' },
      fuel: 1,
      hasLists: false,
      orders: false,
      symmetric: false,
      network: { order: 'fifo', unhandled: 'consume' },
      timing: { kind: 'asynchronous' },
      faults: {},
      inputs: [],
      fairness: {},
      properties: [{ kind: 'noUnreachableState', claim, other: claim, isForEach: false }],
      roles: [
        { durable: [], count: 1, machine: { entry: [], rules: [{ on: 'a', target: 's0', actions: [] }], after: 10 } },
      ],
    },
    choice: 158421,
  } as never)
  assert.equal(outcome, 'no proof')
})

test('a fix is sampled although its counters are bounded by apart', async () => {
  await laws.fixes.law.verify({
    spec: {
      data: { holds: 'term' },
      fuel: 1,
      hasLists: false,
      failing: 'read',
      orders: false,
      symmetric: false,
      network: { order: 'unordered', loss: { max: 2 }, unhandled: 'consume' },
      timing: { kind: 'asynchronous' },
      wait: { kind: 'uniform', min: 10, max: 30 },
      faults: {},
      inputs: [
        { role: 0, type: 'j', max: 2, when: { not: true, of: 'two', is: 'marked' } },
        { role: 1, type: 'i', max: 1 },
      ],
      fairness: { deliveries: { a: 'weak' }, inputs: 'weak', restarts: 'none', heals: 'strong', chance: 'none' },
      growing: { keys: ['data'], apart: 1, period: 2 },
      properties: [
        {
          kind: 'eventually',
          claim: { not: false, of: 'two', is: 's2' },
          other: { not: false, of: 'some', is: 'voted' },
        },
      ],
      roles: [
        {
          machine: {
            entry: [{ do: 'spawn', variant: 0 }],
            rules: [
              { on: 'b', actions: [{ do: 'stop', variant: 0 }] },
              {
                on: 'u',
                actions: [
                  { do: 'restart', type: 'u', delay: 10 },
                  { do: 'poke', variant: 1 },
                ],
              },
            ],
            after: 10,
            actors: [
              {
                src: 'kid',
                in: 'spawned',
                done: { guard: { if: 'data', test: 0 }, target: 's1', actions: [] },
                failed: {
                  target: 's1',
                  actions: [
                    { do: 'cancel', type: 't', delay: 'wait' },
                    { do: 'track', variant: 1 },
                  ],
                },
                options: { fails: false, takes: { kind: 'uniform', min: 10, max: 30 }, max: 2 },
              },
            ],
            hasParent: false,
            random: 'distinct',
          },
          durable: ['data', 'votes', 'fuel'],
          count: 2,
        },
        {
          machine: {
            entry: [
              { do: 'restart', type: 'u', delay: 20 },
              { do: 'send', type: 'b', to: 2 },
            ],
            rules: [
              {
                on: 'b',
                target: 's1',
                actions: [
                  { do: 'advance', variant: 1 },
                  { do: 'reply', type: 'b', to: 1 },
                  { do: 'retire', variant: 0 },
                ],
              },
              {
                in: 's0',
                on: 'i',
                actions: [
                  { do: 'reply', type: 'b', to: 2 },
                  { do: 'cancel', type: 'u', delay: 30 },
                ],
              },
              { on: 'j', guard: { if: 'data', test: 2 }, actions: [{ do: 'retire', variant: 1 }] },
              {
                in: 's0',
                on: 'a',
                target: 's0',
                actions: [
                  { do: 'gamble', variant: 1 },
                  { do: 'send', type: 'b', to: 1 },
                ],
              },
            ],
            after: 'wait',
          },
          durable: ['data', 'votes', 'value', 'fuel'],
          count: 1,
        },
      ],
    },
    choice: 504059,
  } as never)
})

test('a history without operations is vacuous, also if message sets decide it', async () => {
  await laws.scheduler.law.verify({
    spec: {
      data: { holds: 'counter' },
      fuel: 1,
      hasLists: false,
      orders: false,
      symmetric: false,
      network: { order: 'unordered', duplication: { max: 1 }, unhandled: 'consume' },
      timing: { kind: 'asynchronous' },
      faults: {
        crash: { max: 1, restart: true, nodes: ['p'], losesMessages: true },
        byzantine: { nodes: ['p2'], messages: [{ type: 'a' }] },
      },
      inputs: [],
      fairness: { deliveries: 'strong', timers: 'strong', inputs: 'weak', heals: 'weak' },
      properties: [
        {
          kind: 'sequentiallyConsistent',
          claim: { not: false, of: 'some', is: 'fired ut' },
          other: { not: false, of: 'one', first: 3, second: 0, is: 'marked', asksIfFrozen: false },
        },
      ],
      roles: [
        {
          machine: { entry: [], rules: [{ on: 'a', target: 's0', actions: [] }], after: 10 },
          durable: [],
          count: 2,
        },
      ],
      records: 'operations',
    },
    choice: 703211,
  } as never)
})
