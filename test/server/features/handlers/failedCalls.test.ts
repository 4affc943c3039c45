/** A handler without `failures` gets no check mark that one failed call would take away, even if it has no `catch`. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { check, fromAsync, protocol, service } from '../../../../server/api.js'

type Failures = { readonly failures?: { readonly max: number } }

/** The verdicts without `failures`, with one, and with none. */
async function verdictsOf(checked: (options: Failures) => Promise<{ readonly verdict: string }>): Promise<string[]> {
  const verdicts: string[] = []
  for (const options of [{}, { failures: { max: 1 } }, { failures: { max: 0 } }])
    verdicts.push((await checked(options)).verdict)
  return verdicts
}

test('a periodic job charges again if its last call fails', async () => {
  const billing = (isIdempotent: boolean) => (options: Failures) => {
    const db = service(
      { charges: 0, done: false },
      {
        isDone: (state) => state.done,
        charge: (state, isOnce: boolean) => void (state.charges = isOnce ? 1 : state.charges + 1),
        markDone: (state) => void (state.done = true),
      },
    )
    const job = fromAsync(
      { db },
      async ({ db }) => {
        if (await db.isDone()) return
        await db.charge(isIdempotent)
        await db.markDone()
      },
      { repeatMs: 1000, ...options },
    )
    return check(
      protocol({
        name: 'Billing',
        nodes: { db: { machine: db }, job: { machine: job } },
        properties: ({ always }) => ({ once: always(({ db }) => db[0].context.charges <= 1) }),
      }),
      { threads: 1 },
    )
  }
  assert.deepEqual(await verdictsOf(billing(false)), ['unknown', 'violated', 'holds'])
  assert.equal((await billing(true)({})).verdict, 'holds')
})

test('a transfer in two calls loses money if the second fails', async () => {
  const bank = service(
    { a: 1, b: 0 },
    { add: (state, a: number, b: number) => void Object.assign(state, { a: state.a + a, b: state.b + b }) },
  )
  const transfer =
    (isAtomic: boolean, isRight: (accounts: { a: number; b: number }) => boolean) => (options: Failures) => {
      const api = fromAsync(
        { bank },
        async ({ bank }) => {
          await bank.add(-1, isAtomic ? 1 : 0)
          await bank.add(0, isAtomic ? 0 : 1)
        },
        { atStart: true, ...options },
      )
      return check(
        protocol({
          name: 'A transfer',
          nodes: { bank: { machine: bank }, api: { machine: api } },
          properties: ({ quiescent }) => ({ right: quiescent(({ bank }) => isRight(bank[0].context)) }),
        }),
        { threads: 1 },
      )
    }
  const keepsSum = ({ a, b }: { a: number; b: number }) => a + b === 1
  assert.deepEqual(await verdictsOf(transfer(false, keepsSum)), ['unknown', 'violated', 'holds'])
  assert.equal((await transfer(true, keepsSum)({})).verdict, 'holds')
  assert.equal((await transfer(true, ({ b }) => b === 1)({})).verdict, 'holds', 'any failure leaves work undone')
})
