/** The third question of the tick: did the code that could break a property ever run? */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { check, fromAsync, protocol, rowStore, send, service } from '../../../../server/api.js'
import { test } from '../../../effort.js'

// biome-ignore lint/suspicious/noExplicitAny: most slips get past the compiler in this way.
type Any = any

const bank = service(
  { charges: 0, notes: 0, isOverdrawn: false },
  {
    charge(state, _amount?: number) {
      if (++state.charges > 5) state.isOverdrawn = true
    },
    note: (state) => void state.notes++,
  },
)

const charging = (run: (bank: Any) => Promise<unknown>, options = {}) =>
  protocol({
    name: 'Charging',
    nodes: {
      bank: { machine: bank },
      api: { machine: fromAsync({ bank }, ({ bank }) => run(bank), { atStart: true, ...options }) },
    },
    properties: ({ always }) => ({
      once: always(({ bank }) => bank[0].context.charges <= 1),
      solvent: always(({ bank }) => !bank[0].context.isOverdrawn),
    }),
  })

const kindsOf = ({ untested = [] }: Any): string[] => untested.map(({ kind }: Any) => kind)

test('a retry that no run makes takes the tick, and unused error handling does not', async () => {
  const handling = (handle: (bank: Any, error: Any) => unknown) =>
    check(charging((bank) => bank.charge().catch((error: Any) => handle(bank, error)), { failures: { max: 1 } }))
  const retried = await handling(async (bank, error) => {
    if (error.status >= 500) await bank.charge()
  })
  assert.deepEqual(kindsOf(retried.properties.once), ['unrunCode'])
  assert.ok(retried.properties.once.mayBeVacuous)
  assert.deepEqual(kindsOf(retried.properties.solvent), [], 'that it is never overdrawn is the success')

  const noted = await handling((bank, error) => error.status >= 500 && bank.note())
  assert.deepEqual(kindsOf(noted.properties.once), [])
  assert.deepEqual(
    noted.functions?.map(({ role, neverRan }) => [role, neverRan.length]),
    [
      ['bank', 1],
      ['api', 1],
    ],
  )
})

test('a `catch` that swallows a TypeError in every run takes the tick', async () => {
  const { properties, functions, warnings } = await check(
    charging(async (bank) => {
      await bank.charge()
      try {
        const order = await bank.note()
        if (order.isOpen) await bank.charge()
      } catch {
        return 500
      }
    }),
  )
  assert.deepEqual(kindsOf(properties.once), ['unrunCode'])
  assert.deepEqual(functions?.at(-1)?.returned, ['500'])
  assert.match(String(warnings), /^Every run returned `500`\. .*ran\.slow\.test\.js:\d+ writes what “once” reads/)
})

test('a step that is computed, and that no run takes, has not run', async () => {
  const api = fromAsync({ bank }, async ({ bank }, { type }) => (type === 'pay' ? bank.charge() : bank.charge(2)))
  const inputs = {
    api: [
      { event: { type: 'pay' }, max: 1 },
      { event: { type: 'repay' }, max: 1, when: () => false },
    ],
  }
  const model = charging(async () => {}).with({ nodes: { api: { machine: api } }, inputs } as never)
  assert.ok(kindsOf((await check(model)).properties.once).includes('unrunCode'))
})

test('a handler that returns early has no tick for the table that it would write', async () => {
  const db = rowStore({ coupons: [{ id: 'SPRING' }], uses: [] as { id: number }[], audits: [] as { id: number }[] })
  const redeeming = (code: string) => {
    const api = fromAsync(
      { db },
      async ({ db }) => {
        if (!(await db.coupons.get(code))) return 'refused'
        await db.uses.insert({ id: 1 })
        if (code === 'STAFF') await db.audits.insert({ id: 1 })
        return 'redeemed'
      },
      { atStart: true },
    )
    return check(
      protocol({
        name: 'Redeeming',
        nodes: { db: { machine: db }, api: { machine: api } },
        properties: ({ quiescent }) => ({ once: quiescent(({ db }) => db[0].context.tables.uses.length <= 1) }),
      }),
    )
  }
  const { properties, functions } = await redeeming('1')
  assert.deepEqual(kindsOf(properties.once), ['unchangedKey', 'unrunCode'])
  assert.deepEqual(functions?.[0].returned, ["'refused'"])
  assert.match(functions![0].neverRan[0].place, /ran\.slow\.test\.js:\d+–\d+$/)
  assert.deepEqual(kindsOf((await redeeming('SPRING')).properties.once), [])
})

test('a write that only a repeated message causes earns no tick, whichever search decides', async () => {
  const counter = createMachine({
    context: { isSeen: false, paid: 0 },
    on: {
      pay: [
        { guard: ({ context }) => context.isSeen, actions: assign({ paid: 1 }) },
        { actions: assign({ isSeen: true }) },
      ],
      chat: {},
    },
  })
  const chatting = createMachine({
    initial: 'on',
    states: {
      on: { after: { 1: { target: 'on', reenter: true, actions: send('shop1', { type: 'chat' }) as never } } },
    },
  })
  const finite = protocol({
    name: 'Paying',
    nodes: {
      shop: { machine: counter },
      buyer: { machine: createMachine({ entry: send('shop1', { type: 'pay' }) as never }) },
    },
    properties: ({ always }) => ({ once: always(({ shop }) => shop[0].context.paid <= 1) }),
  })
  assert.deepEqual(kindsOf((await check(finite)).properties.once), ['unchangedKey'])
  const { once } = (await check(finite.with({ nodes: { guest: { machine: chatting } } } as never), { states: 5000 }))
    .properties
  assert.deepEqual([once.verdict, once.anyMessages, once.mayBeVacuous], ['holds', true, true])
})

test('a loop that gets errors and never tries again takes the tick, also in a helper', async () => {
  const retrying = async (isTransient: (error: Any) => boolean, max = 1, finish = () => {}) => {
    async function retry(work: () => Promise<unknown>) {
      for (let attempt = 0; ; attempt++)
        try {
          return await work()
        } catch (error) {
          if (!isTransient(error) || attempt > 0) throw error
        }
    }
    return check(charging(async (bank) => await retry(() => bank.charge().then(finish)), { failures: { max } }))
  }
  const { properties } = await retrying(({ status }) => status === 503)
  assert.deepEqual([properties.once.verdict, kindsOf(properties.once)], ['unknown', ['idleRetry']])
  assert.match(JSON.stringify(properties.once.hints), /No failed call leads to the retry at .*ran\.slow\.test\.js:\d+/)
  assert.equal((await retrying(({ code }) => code === 'ETIMEDOUT')).properties.once.verdict, 'violated')
  const decline = () => {
    throw new Error('declined')
  }
  const declined = await retrying(() => false, 0, decline)
  assert.deepEqual(kindsOf(declined.properties.once), ['throwingHandler'], 'no failure is declared')
})

test('an unused `catch` keeps the tick unless a failed call would let it break the property', async () => {
  const handling = async (run: (bank: Any) => Promise<unknown>, options = {}) => {
    const isCovered = ({ bank: [{ context }] }: Any) => context.charges + context.notes <= 1
    const model = charging(run, options).with({
      properties: ({ always }: Any) => ({ once: always(isCovered) }),
    } as never)
    const { properties, warnings = [] } = await check(model)
    assert.doesNotMatch(String(warnings), /Every run returned/)
    return kindsOf(properties.once)
  }
  const noting = (bank: Any) => bank.charge().catch(() => bank.note())
  assert.deepEqual(await handling(noting), ['reliableCalls'])
  assert.deepEqual(await handling(noting, { failures: { max: 0 } }), [])
  const halfNoted = async (bank: Any) => bank.charge().catch((error: Any) => error.status === 402 && bank.note())
  assert.deepEqual(await handling(halfNoted), [])
})

test('a line has run in part if only one arm of its conditional has not', async () => {
  const { functions } = await check(charging(async (bank) => ((await bank.charge()) ? bank.note() : undefined)))
  const { neverRan } = functions!.find(({ role }) => role === 'api')!
  assert.deepEqual(
    neverRan.map(({ isPartial }) => isPartial),
    [true],
  )
})

test('a wrapper needs only one spelling of its command to run, unless a result chooses it', async () => {
  const kindsWith = async (run: (bank: Any) => Promise<unknown>) =>
    kindsOf((await check(charging(run))).properties.once)
  async function byOption(bank: Any, amount: number, options?: { isUrgent: boolean }) {
    if (options?.isUrgent) return bank.charge(amount, 'urgent')
    return bank.charge(amount)
  }
  async function byResult(bank: Any, amount: number) {
    const note = await bank.note()
    if (note) return bank.charge(amount, 'urgent')
    return bank.charge(amount)
  }
  assert.deepEqual(await kindsWith((bank) => byOption(bank, 1)), [])
  assert.deepEqual(await kindsWith((bank) => byResult(bank, 1)), ['unrunCode'])
})

test('a handler that starts and makes no call is told what it has returned', async () => {
  const { warnings } = await check(charging(async () => 401))
  assert.match(String(warnings), /never waited for a call\. Every run returned `401` before that\./)
  assert.doesNotMatch(String(warnings), /atStart/)
})

test('`new.target` is no missing variable', async () => {
  class Receipt {
    readonly name: string
    constructor() {
      this.name = new.target.name
    }
  }
  const { properties } = await check(charging((bank) => bank.charge().then(() => new Receipt().name)))
  assert.deepEqual(kindsOf(properties.once), [])
})
