/** A store does what the real one does, or ends the check. Each handler here swallows all errors. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { inspect } from 'node:util'
import { check, keyValueStore, messageQueue, protocol, rowStore, type Store, simulate } from '../../../../server/api.js'
import { faultless, using } from './models.js'

// biome-ignore lint/suspicious/noExplicitAny: real code often has the types of another client.
type Use = (client: any) => unknown
type AnyStore = Store<unknown, unknown>

const shop = rowStore({ items: [{ id: 1, stock: 1, name: '7', due: new Date(0) }], orders: [] }) as AnyStore
const cache = keyValueStore({ a: '1', b: `${2n ** 63n - 1n}` }) as AnyStore
const queue = messageQueue({ messages: ['job'], ...faultless }) as AnyStore

const catching = (store: AnyStore, use: Use) =>
  using(store, async (client) => {
    try {
      return await use(client)
    } catch (error) {
      return `caught ${Object(error).message}`
    }
  })

async function refuses(store: AnyStore, cases: [Use, RegExp][]): Promise<void> {
  for (const [use, message] of cases) await assert.rejects(check(catching(store, use)), message, String(use))
}

/** The only result of the handler, and the kinds of the report's assumptions. */
async function outcomeOf(store: AnyStore, use: Use): Promise<{ result: unknown; kinds: string[] }> {
  const results = new Set<unknown>()
  const { assumed = [] } = await check(
    catching(store, use).with({
      properties: ({ quiescent }) => ({
        ends: quiescent(({ api }) => {
          results.add(api[0].context.result)
          return true
        }),
      }),
    }),
  )
  assert.equal(results.size, 1)
  return { result: [...results][0], kinds: assumed.map(({ kind }) => kind) }
}

async function gives(store: AnyStore, cases: [Use, unknown][]): Promise<void> {
  for (const [use, expected] of cases) assert.equal((await outcomeOf(store, use)).result, expected, String(use))
}

test('a row store refuses what it does not model', async () => {
  await refuses(shop, [
    [(db) => db.items.update({ id: { equals: 1 } }, { stock: 0 }), /"equals" is no comparison/],
    [(db) => db.item.get(1), /the rowStore has no "item". It has only items, orders/],
    [(db) => db.items.findMany(), /the table has no "findMany"/],
    [(db) => db.transaction((tx: { nextval: Use }) => tx.nextval('a')), /the transaction has no "nextval"/],
    [(db) => db.transaction([]), /work is an empty list/],
    [(db) => db.nextval(), /sequence is missing/],
    [(db) => db.items.get({ id: 1 }), /id is an object/],
    [(db) => db.items.get(Number('one')), /gets NaN/],
    [(db) => db.items.select({ id: { in: 1 } }), /id.in is 1/],
    [(db) => db.items.select({ id: { not: { in: [1] } } }), /not the comparison "in"/],
    [(db) => db.items.select({ OR: [] }), /has no OR/],
    [(db) => db.items.delete({ stock: undefined }), /with undefined/],
    [(db) => db.items.delete({}, { limit: 1 }), /argument 2 is an object/],
    [(db) => db.items.update({}, { id: 3 }), /id of a row cannot change/],
    [(db) => db.items.update({}, { stock: { increment: undefined } }), /a number as the amount/],
    [(db) => db.items.insert([{ stock: 1 }]), /row is a list/],
    [(db) => db.items.insert({ id: null }), /row.id is null/],
  ])
  assert.throws(() => rowStore({ rows: [{ id: 1 }, { id: 1 }] }), /the same id/)
  const users = [{ id: 1, email: 'a' }]
  assert.throws(() => rowStore({ users }, { columns: { users: { email: 'number' } } }), /gets "a"/)
})

test('a column that no row ever has takes the tick from a verdict', async () => {
  const users = rowStore({ users: [{ id: 1, email: 'a' }] }, { unique: { users: ['emial' as never] } }) as AnyStore
  const cases: [AnyStore, Use, string, RegExp][] = [
    [shop, (db) => db.items.select({ colour: 'red' }), 'items.colour', /No row of items ever has the column "colour"/],
    [shop, (db) => db.items.select({}, { orderBy: 'price' }), 'items.price', /the column "price"/],
    [shop, (db) => db.items.update({ left: { gt: 0 } }, { left: 0 }), 'items.left', /the column "left"/],
    [shop, (db) => db.items.update({ stok: null }, { name: 'a' }), 'items.stok', /did you mean "stock"/],
    [users, (db) => db.users.insert({ email: 'a' }), 'users.emial', /did you mean "email"/],
  ]
  for (const [store, use, name, warning] of cases) {
    const { properties, warnings } = await check(
      catching(store, use).with({ properties: ({ always }) => ({ up: always(({ api }) => api[0].up) }) }),
    )
    assert.equal(properties.up.verdict, 'unknown', name)
    assert.deepEqual(
      properties.up.untested?.filter(({ kind }) => kind === 'unknownColumn'),
      [{ kind: 'unknownColumn', name }],
    )
    assert.match(String(warnings), warning)
  }
})

test('a likely slip in a column is a warning, and takes the tick if a statement may miss a row', async () => {
  const order = async (db: Parameters<Use>[0]) => (await db.orders.insert({ status: 'new' })) && db.orders
  const withoutTick: [Use, RegExp][] = [
    [(db) => db.items.get('one'), /items.id holds a number, but a statement uses it with a string/],
    [(db) => db.items.select({ due: { lt: '2020-01-01' } }), /items.due holds a date, but .* a date as text/],
    [(db) => db.items.select({ id: [1] }), /an object or a list/],
    [(db) => db.items.update({}, { stock: { decrement: 1 } }), /items.stock to .* the syntax of Prisma/],
    [(db) => db.items.update({}, { data: { stock: 0 } }), /items.data to .* the syntax of Prisma/],
    [(db) => db.items.update({}, { due: { increment: 1 } }), /items.due holds a date/],
    [(db) => db.items.update({ stock: 1 }, { stock: '0' }), /a number as text/],
    [(db) => db.items.insert({ id: '1' }), /a number as text/],
    [(db) => db.items.insert({ Stock: 0 }), /did you mean "stock"/],
    [async (db) => (await order(db)).select({ Status: 'new' }), /did you mean "status"/],
    [async (db) => (await order(db)).select({ status: true }), /orders.status holds a string/],
  ]
  const withNote: [Use, RegExp][] = [
    [(db) => db.items.update({}, { stock: '0' }), /items.stock holds a number, but .* sets it to a number as text/],
    [(db) => db.items.update({ stok: null }, { stok: 0 }), /did you mean "stock"/],
    [(db) => db.items.update({}, { stok: 0 }), /did you mean "stock"/],
    [async (db) => (await order(db)).update({}, { statsu: 'paid' }), /did you mean "status"/],
  ]
  for (const [use, warning] of [...withoutTick, ...withNote]) {
    const { properties, warnings } = await check(
      catching(shop, use).with({ properties: ({ always }) => ({ up: always(({ api }) => api[0].up) }) }),
    )
    const hasTick = withNote.some(([each]) => each === use)
    assert.equal(properties.up.verdict, hasTick ? 'holds' : 'unknown', String(use))
    assert.equal(properties.up.untested?.some(({ kind }) => kind === 'unknownColumn') ?? false, !hasTick)
    assert.match(String(warnings), warning)
  }
})

test('a row store converts operands, and takes optional columns', async () => {
  await gives(shop, [
    [async (db) => (await db.items.get('1')).stock, 1],
    [async (db) => (await db.items.select({ due: { lt: '1970-01-01T00:00:00.001Z' } })).length, 1],
    [async (db) => (await db.items.select({ id: { in: ['1'] }, name: 7 })).length, 1],
    [async (db) => (await db.orders.select({ status: 'new' }, { orderBy: 'total' })).length, 0],
    [async (db) => (await db.orders.insert({})).id + (await db.nextval('orders_id_seq')), 3],
    [(db) => db.nextval('constructor'), 1],
    [(db) => db.items.insert({ id: 1 }), 'caught duplicate key value violates unique constraint'],
  ])
  const claim: Use = async ({ items }) =>
    (await items.update({ owner: null }, { owner: 'me' })).length + (await items.select({ owner: 'me' })).length
  const guessed = await outcomeOf(shop, claim)
  assert.ok(guessed.result === 2 && guessed.kinds.includes('optionalColumns'))

  type Tables = { items: { id: number; owner?: string; note?: unknown; price?: number; due?: Date } }
  const columns = { items: { owner: 'string', note: 'json', price: 'number', due: 'date' } } as const
  const declared = rowStore<Tables>({ items: [{ id: 1, note: 1 }] }, { columns }) as AnyStore
  const known = await outcomeOf(declared, claim)
  assert.ok(known.result === 2 && !known.kinds.includes('optionalColumns'))
  await gives(declared, [[async (db) => (await db.items.update({ owner: { not: 'a' } }, { note: 'x' })).length, 0]])
  await gives(declared, [
    [async ({ items }) => (await items.get(1)).owner, null],
    [async ({ items }) => (await items.insert({})).owner, null],
    [async ({ items }) => (await items.insert({ owner: 1 })).owner, '1'],
    [async ({ items }) => (await items.update({}, { price: '7.50' }))[0].price, 7.5],
    [async ({ items }) => (await items.update({}, { due: '1970-01-01T01:00:00+01:00' }))[0].due.getTime(), 0],
    [async ({ items }) => (await items.update({}, { note: { push: true } }))[0].note.push, true],
    [async ({ items }) => (await items.update({}, { note: [new Date(0)] }))[0].note[0], '1970-01-01T00:00:00.000Z'],
  ])
  await refuses(declared, [
    [(db) => db.items.insert({ colour: 'red' }), /items has no column "colour"/],
    [(db) => db.items.insert({ owner: true }), /items.owner has the type string/],
  ])
})

test('a row store takes the optional columns and mixed types that some run gives its rows', async () => {
  const after =
    (changes: object, use: Use): Use =>
    async ({ items }) => {
      const before = await use(items)
      await items.update({}, changes)
      return `${before} ${await use(items)}`
    }
  const count = (where: object) => async (items: Parameters<Use>[0]) => (await items.select(where)).length
  await gives(shop, [
    [after({ owner: 'me' }, count({ owner: 'me' })), '0 1'],
    [after({ until: 5 }, count({ until: { lt: 9 } })), '0 1'],
    [after({ stack: 'a' }, count({ stack: 'a' })), '0 1'],
    [async ({ items }) => (await items.update({}, { stack: 'a' }))[0].stack, 'a'],
    [async ({ items }) => (await items.update({}, { stock: 2, Stock: 3 })).length, 1],
    [after({ stock: 'none' }, count({ stock: 'none' })), '0 1'],
    [after({ name: { first: 'a' } }, count({ name: '7' })), '1 0'],
    [({ items }) => count({ deletedAt: null })(items), 1],
    [async ({ items }) => (await items.update({ id: 2 }, { owner: 'me' })) && count({ owner: 'me' })(items), 0],
  ])
  assert.ok((await outcomeOf(shop, (db) => db.items.update({}, { stock: 'none' }))).kinds.includes('mixedColumns'))
  const mixed = rowStore<{ items: { id: number; value: unknown } }>({
    items: [1, '2', 'three'].map((value, id) => ({ id, value })),
  })
  await gives(mixed as AnyStore, [[({ items }) => count({ value: { in: [1, '2'] } })(items), 2]])
})

test('the refusal of a column points to its statement, and an undeclared one gets a warning', async () => {
  async function sellOut(db: Parameters<Use>[0]) {
    await db.items.update({}, { stok: 0 })
  }
  const declared = rowStore({ items: [{ id: 1, stock: 1 }] }, { columns: { items: { stock: 'number' } } }) as AnyStore
  await assert.rejects(check(catching(declared, sellOut)), { stack: /at sellOut/ })
  await assert.rejects(simulate(catching(declared, sellOut), { runs: 2 }), { stack: /at sellOut/ })
  assert.match(String((await check(catching(shop, sellOut))).warnings), /did you mean "stock"/)
  assert.match(String((await simulate(catching(shop, sellOut), { runs: 2 })).warnings), /did you mean "stock"/)
  const ending = catching(shop, sellOut).with({
    properties: ({ always }) => ({
      same: always(({ store }) => !('stok' in Object(store[0].context).tables.items[0])),
    }),
  })
  assert.match(String((await check(ending)).warnings), /did you mean "stock"/)
  const sampled = await simulate(
    catching(shop, (db) => db.items.select({ colour: 'red' })),
    { runs: 2 },
  )
  assert.match(String(sampled.warnings), /the column "colour"/)
})

test('the commands of Redis take its arguments, and throw its errors', async () => {
  await refuses(cache, [
    [(redis) => redis.expiry('a'), /has no "expiry"/],
    [(redis) => redis.pExpire('a', 10, 'GT'), /argument 3 is "GT"/],
    [(redis) => redis.incr('a', 2), /argument 2 is 2/],
    [(redis) => redis.set('a', 1, 'NX'), /options is "NX"/],
    [(redis) => redis.set('a', 1, { nx: true }), /did you mean NX/],
    [(redis) => redis.del('a', 1), /keys\[1\] is 1/],
    [(redis) => redis.compareAndSet('c', undefined, '1'), /expected is missing/],
  ])
  await gives(cache, [
    [(redis) => redis.del('a', 'b', 'a', 'c'), 2],
    [(redis) => redis.del(['a', 'b']), 2],
    [(redis) => redis.compareAndSet('a', 1, '2'), true],
    [(redis) => redis.incr('b'), 'caught ERR increment or decrement would overflow'],
    [(redis) => redis.set('a', 1, { PX: 0 }), "caught ERR invalid expire time in 'set' command"],
  ])
  const inputs = { cache: [{ event: { type: 'incr', args: ['a', 2] }, max: 1 }] } as never
  await assert.rejects(check(protocol({ name: 'Input', nodes: { cache: { machine: cache } }, inputs })), /argument 2/)
})

test('a queue refuses what it does not model', async () => {
  await refuses(queue, [
    [(jobs) => jobs.send('job', { delayMs: 10 }), /argument 2/],
    [(jobs) => jobs.receive({ max: 10 }), /argument 1/],
    [async (jobs) => (await jobs.receive()).nack(), /the message has no "nack"/],
    [async (jobs) => (await jobs.receive()).changeVisibility('10'), /ms is "10"/],
  ])
  await gives(queue, [
    [async (jobs) => (await jobs.receive()).changeVisibility(1e8), 'caught a message is hidden for at most 12 hours'],
  ])
})

test('a client may be awaited, printed, spread and mapped over', async () => {
  await gives(shop, [
    [async (db) => JSON.stringify(await db), '{"items":{},"orders":{}}'],
    [(db) => `${db}${inspect(db).includes('items')}${'quit' in db}`, '[object Object]truefalse'],
    [async (db) => (await { ...db }.items.get(1, undefined, undefined)).id, 1],
  ])
  await gives(cache, [
    [async (redis) => (await Promise.all(['a', 'c'].map(redis.get))).join(), '1,'],
    [async (redis) => (await Promise.all(['a', 'c'].map(redis.del))).join(), '1,0'],
  ])
})
