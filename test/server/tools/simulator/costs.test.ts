/** What messages cost in time: service times, and the bandwidth of links and nodes. And runs that end at a goal. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine, enqueueActions } from 'xstate'
import { broadcast, type Protocol, protocol, send, within } from '../../../../protocols/model/index.js'
import { simulatedText } from '../../../../server/common/wording/simulatedText.js'
import type { Options } from '../../../../server/tools/simulator/setting.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

const sink = createMachine({ initial: 'open', states: { open: { on: { part: {}, last: 'full' } }, full: {} } })

/** Each source sends its parts to each sink, with the sizes 1, 2, 3, ... */
function transfer({ sources = 1, sinks = 1, parts = 1 }): Protocol {
  const source = createMachine({
    entry: enqueueActions(({ enqueue }) => {
      for (let size = 1; size <= parts; size++)
        enqueue(broadcast({ type: size < parts ? 'part' : 'last', size }, { to: 'sink' }))
    }),
  })
  return protocol({
    name: 'A transfer',
    nodes: { source: { machine: source, count: sources }, sink: { machine: sink, count: sinks } },
    properties: ({ reachable }) => ({
      first: reachable(({ sink }) => sink.some((node) => node.matches('full'))),
      all: reachable(({ messages }) => messages.length === 0),
    }),
  }) as unknown as Protocol
}

const timesOf = async (built: Protocol, options: Options): Promise<object> =>
  (await simulate(built, { duration: 1000, ...options })).run.reached

const kilobytes = { latency: 5, bytes: () => 1000 }

test('a service time depends on the message', async () => {
  const nodes: Options['nodes'] = { sink: { service: ({ size, from }) => (from === 'source1' ? 10 * size : 0) } }
  assert.deepEqual(await timesOf(transfer({ parts: 3 }), { network: kilobytes, nodes }), { first: 65, all: 65 })
})

test('a service time that is no time is refused', async () => {
  for (const [time, message] of [
    [Number.NaN, /The result of `service` for "last" is NaN; it must be 0 or more/],
    [undefined, /The result of `service` for "last" is missing; it must be a number or a distribution/],
  ] as const)
    await assert.rejects(timesOf(transfer({}), { nodes: { sink: { service: () => time as number } } }), message)
})

test("a node's links share its bandwidth, and each pair has the network's", async () => {
  const bandwidth = 1e6
  const [spread, gathered] = [transfer({ sinks: 4 }), transfer({ sources: 4 })]
  const inTurn = { first: 6, all: 9 }
  assert.deepEqual(await timesOf(spread, { network: kilobytes, nodes: { source: { bandwidth } } }), inTurn)
  assert.deepEqual(await timesOf(gathered, { network: kilobytes, nodes: { sink: { bandwidth } } }), inTurn)
  const { run, world } = await simulate(spread, { duration: 100, network: { ...kilobytes, bandwidth } })
  assert.deepEqual(run.reached, { first: 6, all: 6 })
  assert.ok(world.includes('1,000,000 bytes/s for each pair of nodes'), world.join('; '))
})

test("a message from afar does not hold up a near one at the receiver's card", async () => {
  const network = { ...kilobytes, links: [{ from: 'source1', latency: 100 }] }
  const nodes = { sink: { bandwidth: 1e6 } }
  assert.deepEqual(await timesOf(transfer({ sources: 2 }), { network, nodes }), { first: 6, all: 101 })
})

test('transmissions below a microsecond add up', async () => {
  const network = { latency: 0, bandwidth: 1.25e9, bytes: () => 500 }
  assert.deepEqual(await timesOf(transfer({ parts: 100 }), { network }), { first: 0.04, all: 0.04 })
})

const ticking = protocol({
  name: 'Ticks',
  nodes: {
    source: {
      machine: createMachine({
        initial: 'ticking',
        states: {
          ticking: { after: { 100: { target: 'ticking', reenter: true, actions: send('sink1', { type: 'last' }) } } },
        },
      }),
    },
    sink: { machine: sink },
  },
  properties: ({ reachable, always }) => ({
    full: reachable(({ sink }) => sink[0].matches('full')),
    safe: always(({ messages }) => messages.length < 2),
  }),
})

test('a run ends at its goal, and counts as whole', async () => {
  const options = { duration: 6000, network: { latency: 5 }, goal: 'full', only: ['safe'] } as const
  const report = await simulate(ticking, options)
  const { ended, time, metrics } = report.run
  assert.deepEqual([ended, time, metrics['time to full'], metrics['messages sent']], ['goal', 105, 105, 1])
  assert.deepEqual([report.properties.safe.judgement, report.endedEarly], ['not violated', undefined])
  assert.match(simulatedText(report), /^in 0\.105 of 6 s/)
  assert.match(simulatedText(await simulate(ticking, { ...options, runs: 2 })), /^in up to 6 s/)
})

test('a deadline that is open at the goal is decided', async () => {
  const deadlines = { never: within(500, () => false) }
  const { run } = await simulate(ticking, { network: { latency: 5 }, goal: 'full', deadlines, stop: false })
  assert.deepEqual([run.time, run.violations.map(({ at }) => at)], [105, [500]])
})
