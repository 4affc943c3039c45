/** Partitions that the faults of a protocol allow, by their shapes. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setup } from 'xstate'
import { type PartitionShape, type Protocol, protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { partitionsOf } from '../../../../server/engine/semantics/environment/topology.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

const nodes = (count: number, shape: PartitionShape) =>
  protocol({
    name: 'Nodes',
    nodes: { node: { machine: setup({}).createMachine({}), count } },
    faults: { partition: { max: 1, shape } },
    properties: ({ always }) => ({ up: always(({ node }) => node.every(({ up }) => up)) }),
  })

const partitions = (count: number, shape: PartitionShape) => partitionsOf(nodes(count, shape) as unknown as Protocol)

test('shapes: as many partitions as there are ways', () => {
  assert.equal(partitions(5, 'halves').length, 2 ** 4 - 1)
  assert.equal(partitions(5, 'isolate').length, 5)
  assert.equal(partitions(5, 'one-way').length, 5 * 4)
  assert.equal(partitions(5, 'bridge').length, 5 * (2 ** 3 - 1))
  assert.equal(partitions(2, 'bridge').length, 0)
})

test('a bridge reaches everybody, and the others reach only their group', () => {
  const links = partitions(3, 'bridge').map(({ links }) => links.map(([from, to]) => `${from}${to}`).join())
  assert.deepEqual(links, ['12,21', '02,20', '01,10'])
})

test('an isolated node is cut off from the nodes that the fault does not name, too', () => {
  const isolating = nodes(3, 'isolate').with({ faults: { partition: { nodes: ['node1', 'node2'] } } })
  const links = partitionsOf(isolating as unknown as Protocol).map(({ links }) => links.map((link) => link.join('')))
  assert.deepEqual(links.map(String), ['01,10,02,20', '10,01,12,21'])
})

test('too many splits are refused at once, and `isolate` is checked instead', async () => {
  for (const shape of ['halves', 'bridge'] as const)
    await assert.rejects(check(nodes(40, shape), { threads: 1 }), /split 40 nodes in too many ways.*`shape: 'isolate'`/)
  const { verdict, statistics } = await check(nodes(40, 'isolate'), { threads: 1 })
  assert.deepEqual([verdict, statistics.distinct], ['holds', 42])
})

test('a simulation does not list the partitions of a check', async () => {
  const chaos = { partition: { every: 100, lasts: 10 } }
  const { run } = await simulate(nodes(40, 'halves'), { duration: 1000, chaos, threads: 1 })
  assert.ok(run.timeline.some(({ fault }) => fault === 'cut'))
})

test('a random partition isolates a node from all others', async () => {
  const chaos = { partition: { every: 100, lasts: 10, shape: 'isolate', nodes: ['node1', 'node2'] } } as const
  const { run } = await simulate(nodes(4, 'isolate'), { duration: 1000, chaos, threads: 1 })
  const cuts = run.timeline.flatMap((each) => (each.fault === 'cut' ? each.links.length : []))
  assert.deepEqual(new Set(cuts), new Set([6]))
})
