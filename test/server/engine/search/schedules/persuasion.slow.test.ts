/** A random search finds the few lies, among many, that complete one quorum after the other. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { replay } from '../../../../oracles/reference/replay.js'

const phases = ['prepare', 'accept', 'commit', 'seal']
const digests = Array.from({ length: 20 }, (_, digest) => digest)
type Given = { readonly context: { heard: string[] } }

/** Is there a digest for which two nodes have voted in each of the first phases? */
const hasQuorums =
  (count: number) =>
  ({ context: { heard } }: Given) =>
    digests.some((digest) =>
      phases.slice(0, count).every((type) => heard.filter((vote) => vote.startsWith(`${type} ${digest} `)).length >= 2),
    )

const replica = createMachine({
  context: { heard: [] as string[] },
  initial: 'idle',
  on: {
    '*': {
      guard: ({ event }) => 'digest' in event,
      actions: assign({
        heard: ({ context, event }) => [...new Set([...context.heard, `${event.type} ${event.digest} ${event.from}`])],
      }),
    },
  },
  states: {
    idle: { on: { poll: { guard: hasQuorums(1), target: 'prepared' } } },
    prepared: { always: { guard: hasQuorums(2), target: 'accepted' } },
    accepted: { always: { guard: hasQuorums(3), target: 'committed' } },
    committed: { always: { guard: hasQuorums(4), target: 'sealed' } },
    sealed: {},
  },
})

const sealing = (order: 'fifo' | 'unordered', max: number) =>
  protocol({
    name: 'Sealing',
    nodes: { replica: { machine: replica, count: 3 } },
    network: { order },
    inputs: { replica: [{ event: { type: 'poll' }, max: 'unbounded' }] },
    faults: {
      byzantine: {
        nodes: ['replica2', 'replica3'],
        messages: phases.flatMap((type) => digests.map((digest) => ({ type, digest }))),
        max,
      },
    },
    properties: ({ always }) => ({ open: always(({ replica }) => !replica[0].matches('sealed')) }),
  }) as unknown as Protocol

const hunting = { threads: 1, order: 'hunt', states: 4000 } as const

for (const order of ['unordered', 'fifo'] as const) {
  test(`a random search finds the eight lies that fit together, in a network that is ${order}`, async () => {
    const { properties, statistics } = await check(sealing(order, 8), hunting)
    assert.equal(statistics.hunt!.foundBy?.member, 'lies with an effect')
    replay(sealing(order, 8), properties.open.trace!)
  })
}

test('it tells no more lies than the budget allows', async () => {
  const { verdict, statistics } = await check(sealing('unordered', 7), hunting)
  assert.equal(verdict, 'unknown')
  assert.ok(statistics.hunt!.members.at(-1)!.runs > 0)
})
