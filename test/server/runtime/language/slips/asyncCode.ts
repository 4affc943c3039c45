/** A handler with its services, and slips in it, for `slips.long.test.ts`. */
export const asyncCode = `import { fromAsync, protocol, rowStore, service } from 'protocol-notebook'
const db = rowStore({ coupons: [{ id: 'ten', left: 1 }] })
const mail = service({ sent: 0 }, {
  deliver(state, count: number) { state.sent += count },
})
const api = fromAsync({ db, mail }, async ({ db, mail }, event: { type: 'use'; id: string }) => {
  const { id } = event
  const coupon = await db.coupons.get(id)
  if (!coupon?.left) return
  await db.transaction(async (tx) => {
    await tx.coupons.update({ id }, { left: { increment: -1 } })
  })
  await mail.deliver(1)
}, { timeoutMs: 500 })
const coupons = protocol({
  name: 'Coupons',
  nodes: { db: { machine: db }, mail: { machine: mail }, api: { machine: api } },
  inputs: { api: [{ event: { type: 'use', id: 'ten' }, max: 2 }] },
  properties: ({ always }) => ({ calm: always(({ api }) => Object(api[0].context.error).code !== '40P01') }),
})`

export const asyncSlips: readonly (readonly [right: string, wrong: string, marked: string, advice: string])[] = [
  ['async ({ db', '({ db', '{ db, mail }', 'Write `async`'],
  ['async (tx)', '(tx)', 'tx', 'Write `async`'],
  ['await db.coupons', 'db.coupons', 'db.coupons.get', 'Add `await`'],
  ['+= count', '+= await count', 'await', 'one atomic step'],
  ['fromAsync({ db, mail }', 'fromAsync({ db }', 'mail', '`fromAsync({ db, mail }, ...)`'],
  ['async ({ db, mail }', 'async ({ db }', 'mail', '`({ db, mail }) => ...`'],
  ['{ db, mail }, async ({ db, mail }', '{ db }, async ({ db }', 'mail', 'a handler that lists it'],
  [", event: { type: 'use'; id: string })", ', event)', 'id', '`event: { type: string; id: ... }`'],
  ['state.sent', 'this.sent', 'sent', 'Write `state.sent`.'],
  [
    'state, count: number) { state',
    'count: number) { this',
    'sent',
    '`(state, count: number)`, and write `state.sent`.',
  ],
  ['increment: -1', 'decrement: 1', 'decrement', 'Write `increment: -1`.'],
  ['update({ id }', 'update({ where: { id } }', 'where', 'pass `{ id }` itself'],
  ['coupons.get', 'coupons.findUnique', 'findUnique', "'get'"],
  ['mail.deliver', 'mail.post', 'post', "'deliver'"],
  ["type: 'use'; id", 'id', 'event: { id: string }', 'an object with a `type`'],
  ['timeoutMs: 500', 'failures: 1', 'failures', '`{ max: 1 }`'],
  ['await tx.coupons', 'tx.coupons', 'tx.coupons.update', 'Add `await`'],
  ['!coupon?.left', '!db.coupons.get(id)', 'db.coupons.get', 'Add `await`'],
  ['!coupon?.left', "db.nextval('n') > 1", 'db.nextval', 'Add `await`'],
  ['deliver(state, count', 'deliver(count', 'deliver', '`(state, count: number)`'],
  ['deliver(1)', 'deliver()', 'deliver', '`mail.deliver(count)`'],
  ['get(id)', 'get({ id: id })', 'get', 'Write only `id`'],
  ["id: 'ten', left", 'left', 'left', 'needs an `id`'],
  ["[{ id: 'ten', left: 1 }]", '[]', 'coupons', '`coupons: [] as'],
  ['fromAsync({ db, mail }', 'fromAsync([db, mail]', 'fromAsync', 'an object with the services'],
  ['deliver(1)', 'deliver(amount)', 'amount', 'Declare or import it'],
  ['await mail.deliver(1)', 'try {} catch (error) { error.code }', 'error', '`Object(error).code`'],
  ['  inputs:', '  // inputs:', 'fromAsync', '`{ atStart: true }`'],
  ['timeoutMs', 'timeout', 'timeout', "'timeoutMs'?"],
  ["'use', id: 'ten'", "'use', id: 'ten', from: 'ann'", 'from', 'reserved for the sender'],
  ['Object(api[0].context.error).', 'api[0].context.error?.', 'code', '`Object(api[0].context.error).code`'],
]
