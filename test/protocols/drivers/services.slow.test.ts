/** `fetch`, and clients that an application imports, reach services of the user's own. */
import assert from 'node:assert/strict'
import { clientOf, webService, withDrivers } from '../../../protocols/drivers/index.js'
import { check, fromAsync, type HandlerOptions, protocol, service } from '../../../server/api.js'
import { eventText } from '../../../server/common/wording/values.js'
import { test } from '../../effort.js'

const pay = webService(
  'https://pay.example/v1/',
  { charged: 0 },
  {
    'GET /orders/:id': ({ charged }, { params, query }) => ({ body: { isPaid: charged > 0, ...params, ...query } }),
    'POST /charges': (state, { body }) => {
      state.charged += Number(body.amount)
      return { status: 201 }
    },
  },
)

const paying = (run: () => Promise<unknown>, count = 1, options: HandlerOptions = {}) =>
  check(
    protocol({
      name: 'Paying',
      nodes: { pay: { machine: pay }, api: { machine: fromAsync({ pay }, run, { atStart: true, ...options }), count } },
      properties: ({ always, reachable }) => ({
        once: always(({ pay }) => pay[0].context.charged <= 5),
        created: reachable(({ api }) => api[0].context.result === 201),
      }),
    }),
  ).then(({ properties }) => [properties.once.verdict, properties.created.verdict])

const charge = async (init: RequestInit = {}, send = fetch): Promise<number> =>
  (
    await send('https://pay.example/v1/charges', {
      method: 'POST',
      body: new URLSearchParams({ amount: '5' }),
      ...init,
    })
  ).status

test('fetch reaches the route of a web service', async () => {
  const payOnce = async () => {
    const order = await (await fetch('https://pay.example/v1/orders/a%20b?full=1')).json()
    assert.deepEqual({ ...Object(order), isPaid: false }, { isPaid: false, id: 'a b', full: '1' })
    return Object(order).isPaid || charge()
  }
  assert.deepEqual(await paying(payOnce), ['holds', 'holds'])
  assert.deepEqual(await paying(payOnce, 2), ['violated', 'holds'])
})

test('a request that has failed or was aborted may have taken effect', async () => {
  const retrying = (init: () => RequestInit) => () => charge(init()).catch(() => charge())
  assert.deepEqual(await paying(retrying(() => ({}))), ['unknown', 'holds'])
  assert.deepEqual(
    await paying(
      retrying(() => ({})),
      1,
      { failures: { max: 0 } },
    ),
    ['holds', 'holds'],
  )
  assert.deepEqual(
    await paying(
      retrying(() => ({})),
      1,
      { failures: { max: 1 } },
    ),
    ['violated', 'holds'],
  )
  assert.deepEqual(await paying(retrying(() => ({ signal: AbortSignal.timeout(50) }))), ['violated', 'holds'])
})

test('a fetch that was kept while the application loaded reaches the service, too', async () => {
  const real = fetch
  const kept = await withDrivers({ pay }, async () => fetch)
  assert.equal(fetch, real)
  assert.deepEqual(await paying(() => charge({}, kept)), ['holds', 'holds'])
})

test('a request without a route ends the check, even if the code catches errors', async () => {
  for (const url of [
    'https://pay.example/v1/charges',
    'https://pay.example/v1orders/1',
    'https://other.example/v1/orders/1',
  ])
    await assert.rejects(
      paying(() => fetch(url).catch(() => {})),
      /fetches GET https:\S+, for which none of its services/,
    )
  assert.throws(() => webService('pay.example', {}, {}), /takes a URL first/)
  assert.throws(() => webService('https://pay.example', {}, { 'get /a': () => {} }), /"get \/a" is no route/)
})

test('an imported client is bound to a service', async () => {
  const db = service(
    { stock: 1 },
    { read: (state) => state.stock, sell: (state) => void state.stock-- },
    { client: ({ read, sell }) => ({ items: { read, sell } }) },
  )
  const client = clientOf(db)
  const { sell } = client.items
  const selling = (run: () => Promise<unknown>, services: Record<string, typeof db> = { db }) =>
    check(
      protocol({
        name: 'Selling',
        nodes: { db: { machine: db }, api: { machine: fromAsync(services, run, { atStart: true }), count: 2 } },
        properties: ({ always }) => ({ inStock: always(({ db }) => db[0].context.stock >= 0) }),
      }),
    )
  const buy = async () => (await client.items.read()) > 0 && sell()
  assert.equal((await selling(buy)).properties.inStock.verdict, 'violated')
  await assert.rejects(
    selling(async () => Object(client).close()),
    /the service has no "db.close"/,
  )
  const closing = await selling(async () => Object(client).close?.() ?? buy())
  assert.ok(closing.assumed?.some((each) => each.kind === 'missingGlobals' && each.names.includes('db.close')))
  await assert.rejects(selling(buy, {}), /the client of a service that it lacks/)
  assert.throws(() => sell(), /works only in a handler/)
})

test('a trace shortens statements and scripts', () => {
  const shown = (text: string) => eventText({ type: 'query', args: [text, [1]], $call: 1 })
  const columns = ['id', 'a', 'b', 'c'].map((name) => `"public"."Item"."${name}"`).join(', ')
  assert.equal(
    shown(`SELECT ${columns} FROM "public"."Item"\n  WHERE "public"."Item"."id" = $1`),
    'query(SELECT … FROM Item WHERE id = $1, [1])',
  )
  assert.equal(
    shown('select "a"."x" from "a" join "b" on "b"."x" = $1'),
    'query(select a.x from a join b on b.x = $1, [1])',
  )
  assert.match(
    shown(`local n = 0\n${'n = n + 1\n'.repeat(50)}return n`),
    /^query\(local n = 0 .{48}….{32}return n, \[1]\)$/,
  )
  assert.equal(shown('update available, or not'), 'query("update available, or not", [1])')
})
