/** Random protocols seldom overtake a notice, so these machines do little else than connect again. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { createMachine } from 'xstate'
import { protocol, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { Counts } from '../../../seeded.js'
import { agree } from '../../reference/agreement.js'

const types = ['x', 'y'] as const
const states = ['on', 'off'] as const
const rule = fc.record({ target: fc.constantFrom(...states), sends: fc.constantFrom(undefined, ...types) })
const table = fc.array(fc.record({ x: rule, y: rule, disconnected: rule }), { minLength: 2, maxLength: 2 })
type Table = typeof table extends fc.Arbitrary<infer Drawn> ? Drawn : never

const machineOf = (rows: Table, peer: string, entry: readonly string[]) =>
  createMachine({
    initial: 'on',
    entry: entry.map((type) => send(peer, { type })),
    states: Object.fromEntries(
      rows.map((row, index) => {
        const on = Object.entries(row).map(([type, { target, sends }]) => [
          type,
          { target, actions: sends ? send(peer, { type: sends }) : [] },
        ])
        return [states[index], { on: Object.fromEntries(on) }]
      }),
    ),
  })

const drawn = fc.record({
  tables: fc.tuple(table, table),
  breaks: fc.constantFrom({ max: 1 }, { max: 2 }, 'unbounded' as const),
  overlap: fc.constantFrom<true | readonly string[]>(true, ['b']),
  deliveries: fc.constantFrom('weak' as const, 'strong' as const, { disconnected: 'none' } as const),
})

test('overlap agrees with the reference, and hides no violation', async () => {
  const counts = new Counts({ compared: 40, overtaken: 15 })
  const property = fc.property(drawn, async ({ tables, breaks, overlap, deliveries }) => {
    const apart = protocol({
      name: 'reconnecting',
      nodes: { a: { machine: machineOf(tables[0], 'b1', ['x']) }, b: { machine: machineOf(tables[1], 'a1', []) } },
      network: { order: 'fifo', connections: { breaks } },
      fairness: { deliveries },
      within: ({ messages }) => messages.filter(({ message }) => message.type !== 'disconnected').length <= 2,
      properties: ({ infinitelyOften, stabilizes, quiescent, alwaysPossible }) => ({
        again: infinitelyOften(({ b }) => b[0]!.matches('on')),
        stays: stabilizes(({ a }) => a[0]!.matches('on')),
        rests: quiescent(({ b }) => b[0]!.matches('on')),
        returns: alwaysPossible(({ b }) => b[0]!.matches('on')),
      }),
    })
    const overlapping = apart.with({ network: { connections: { overlap } } })
    const before = await check(apart, { complete: true, threads: 1 })
    const after = await check(overlapping, { complete: true, threads: 1 })
    for (const name of ['again', 'stays', 'rests', 'returns'] as const)
      if (before.properties[name].verdict === 'violated') assert.equal(after.properties[name].verdict, 'violated', name)
    if (after.statistics.distinct > before.statistics.distinct) counts.add('overtaken')
    counts.add((await agree(overlapping as never, 10, 2000)) ? 'compared' : 'refused')
  })
  await counts.draw(property, { seed: 1, endOnFailure: true })
})
