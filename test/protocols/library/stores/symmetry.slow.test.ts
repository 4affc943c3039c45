/** A row whose key is the id of a node is renamed with that node. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { check, fromAsync, protocol, rowStore } from '../../../../server/api.js'

test('symmetry renames rows that one transaction locks, deletes and inserts again', async () => {
  const db = rowStore<{ gate: { id: number }; leases: { id: string } }>({ gate: [{ id: 1 }], leases: [] })
  const machine = fromAsync(
    { db },
    ({ db }, _, id) =>
      db.transaction(async ({ gate, leases }) => {
        await gate.get(1, { forUpdate: true })
        await leases.delete({})
        await leases.insert({ id })
        await leases.delete({ id })
        await leases.insert({ id })
      }),
    { atStart: true },
  )
  const model = protocol({
    name: 'A lease',
    nodes: { db: { machine: db }, api: { machine, count: 2 } },
    properties: ({ quiescent }) => ({ one: quiescent(({ db }) => db[0].context.tables.leases.length === 1) }),
  })
  const plain = await check(model, { threads: 1, reductions: { symmetry: false } })
  const reduced = await check(model, { threads: 1, reductions: { symmetry: ['api'] } })
  assert.deepEqual([plain.verdict, reduced.verdict], ['holds', 'holds'])
  assert.ok(reduced.statistics.distinct < plain.statistics.distinct)
})
