import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('webhook-outbox')

for (const variation of [
  "shop('More crashes', webhook, relay, { crashes: 2 })",
  "shop('Two orders and a crash', webhook, relay, { servers: 2 })",
  "shop('A duplicate', webhook, relay, { servers: 3, crashes: 0 })",
  'outbox.with({ nodes: { relay: { count: 2 } }, faults: { crash: { max: 0 } } })',
  "outbox.with({ faults: { crash: { max: 1, nodes: ['db', 'warehouse'] } } })",
])
  test(`the outbox survives ${variation}`, () => lesson.run<void>(`check(${variation})`))

test('without the key, an order ships twice', async () => {
  await lesson
    .edit('ship(order, id)', 'ship(order)')
    .run("check(outbox, { expect: { 'nothing ships twice': 'violated' } })")
})

test('a handler may neither ship without recording, nor inside the transaction', () =>
  lesson.run(`
    const ship = (warehouse) => warehouse.ship('book', 'book')
    for (const handler of [
      ({ warehouse }) => ship(warehouse),
      ({ db, warehouse }) => db.transaction((tx) =>
        tx.paid.insert({ id: 'book' }, { onConflict: 'ignore' }).then(() => ship(warehouse))),
    ])
      await check(shop('Too early', fromAsync({ db, warehouse }, handler, { atStart: true })), {
        expect: { 'only paid orders ship': 'violated' },
      })`))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, ['const paid = { id: orderAt(server) }'])
  await lesson.assertExercise(2, [
    'await warehouse.ship(order, id)',
    'await db.outbox.delete({ id }); await warehouse.ship(order, id)',
    'await warehouse.ship(order); await db.outbox.delete({ id })',
    'await warehouse.ship(order, id); await db.outbox.delete({ id: { lte: id } })',
  ])
  await lesson.assertExercise(3, [
    '',
    'await db.outbox.delete({})',
    'await db.outbox.delete({ id: { gte: Math.min(...ids), lte: Math.max(...ids) } })',
    'await db.outbox.delete({ id: { gte: Math.min(...ids) } })',
  ])
})
