/** A check whose states are endless begins with long runs, and whatever they meet counts. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import { type Machines, protocol, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { type Claim, type Config, events, isIn, node, type Trap } from '../../../trap.js'

const checked = (model: Trap, claim: Claim, states?: number) =>
  check(
    protocol<Machines, string>({ name: 'long', ...model, properties: (kinds) => ({ goal: claim(kinds as never) }) }),
    {
      threads: 1,
      states,
    },
  )

/** Three senders make the search too wide to get as deep as the sixtieth heartbeat. */
const heartbeats: Trap = {
  nodes: {
    a: node({
      context: { count: 0 },
      initial: 'on',
      states: {
        on: {
          on: { beat: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
          always: { guard: ({ context }) => context.count >= 60, target: 'done' },
        },
        done: {},
      },
    } as Config),
    b: {
      count: 3,
      ...node({
        context: { beats: 0 },
        initial: 'on',
        states: {
          on: {
            after: {
              100: {
                target: 'on',
                reenter: true,
                actions: [assign({ beats: ({ context }) => context.beats + 1 }), send('a1', { type: 'beat' })],
              },
            },
          },
        },
      } as Config),
    },
  },
}

test('the run in the fault-free schedule finds a bug that only needs time', async () => {
  const { properties, statistics } = await checked(heartbeats, ({ always }) => always((state) => !isIn('done')(state)))
  assert.equal(properties.goal.verdict, 'violated')
  assert.ok(statistics.depth < 60)
})

test('a long run witnesses a goal that the search of all states does not get to', async () => {
  const { properties, statistics } = await checked(heartbeats, ({ reachable }) => reachable(isIn('done')))
  assert.equal(properties.goal.verdict, 'holds')
  assert.ok(properties.goal.trace!.steps.length > statistics.depth)
})

test('a model without messages, timers or faults is not searched for deviations', async () => {
  const counting = (key: string) => ({ actions: assign(({ context }) => ({ [key]: context[key] + 1 })) })
  const a = node({ context: { x: 0, y: 0 }, on: { left: counting('x'), right: counting('y') } } as Config)
  const model = { nodes: { a }, inputs: { a: events('unbounded', 'left', 'right') } }
  const { verdict, established } = await checked(model, ({ always }) => always(() => true), 12_000)
  assert.deepEqual([verdict, established?.mishaps], ['unknown', undefined])
})
