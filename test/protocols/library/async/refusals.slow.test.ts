import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { check, choose, doubt, fromAsync, protocol, rowStore, service, simulate } from '../../../../server/api.js'
import { longTest, test } from '../../../effort.js'
import { counting, type Db, db, increment, sleep } from './models.js'

/** Ways in which a handler may lose an error. */
const swallowers: ((work: () => Promise<unknown>) => Promise<unknown>)[] = [
  async (work) => {
    try {
      await work()
    } catch {}
  },
  (work) => work().catch(() => {}),
  (work) => Promise.allSettled([work()]).then(() => {}),
  async (work) => {
    try {
      await work()
    } finally {
      // biome-ignore lint/correctness/noUnsafeFinally: it swallows the error on purpose.
      return 500
    }
  },
  (work) => work().catch(() => Promise.reject(new Error('another error'))),
]

test("no handler can swallow a store's refusal", async () => {
  const db = rowStore({ items: [{ id: 1 }] })
  for (const swallow of swallowers) {
    const api = fromAsync({ db }, ({ db }) => swallow(async () => db.items.delete({ id: undefined })), {
      atStart: true,
    })
    const model = protocol({ name: 'Swallowed', nodes: { db: { machine: db }, api: { machine: api } } })
    await assert.rejects(check(model), /undefined/)
  }
})

/** The result of `work`, or 0 if it throws. */
function orZero(work: () => unknown): number {
  try {
    return Number(work())
  } catch {
    return 0
  }
}

test('no guard, assigner, action, method or property can swallow a refusal', async () => {
  const random = () => orZero(Math.random)
  const machines = [
    createMachine({ on: { go: { guard: () => random() > 0 } } }),
    createMachine({ context: () => ({ n: random() }) }),
    // The first steps teach the fast paths.
    createMachine({
      context: { n: 0 },
      on: { go: { actions: assign({ n: ({ context }) => context.n + 1 + (context.n === 5 ? random() : 0) }) } },
    }),
    createMachine({ on: { go: { actions: () => assert.equal(random(), 0) } } }),
    service({}, { go: random }),
  ]
  const inputs = { node: [{ event: { type: 'go' }, max: 8 }] }
  for (const machine of machines) {
    const model = protocol({ name: 'Swallowed', nodes: { node: { machine } }, inputs })
    await assert.rejects(check(model), /Math\.random\(\) is not allowed/)
  }
  const judged = (read: (node: { readonly clock: number }) => unknown) =>
    protocol({
      name: 'Swallowed',
      nodes: { node: { machine: createMachine({}) } },
      properties: ({ always }) => ({ zero: always(({ node }) => orZero(() => read(node[0])) === 0) }),
    })
  await assert.rejects(check(judged(() => Date.now())), /current time/)
  await assert.rejects(check(judged(() => choose(1, 2))), /are for the machines of nodes/)
  await assert.rejects(check(judged((node) => node.clock)), /clock/)
})

// biome-ignore lint/suspicious/noExplicitAny: the code is written for a client with more methods.
type RealClient = any

test('a member that a service or its client lacks is refused', async () => {
  class Client {
    readonly #get: () => Promise<number>
    constructor(get: () => Promise<number>) {
      this.#get = get
    }
    users = { find: () => this.#get() }
    collection = () => ({ find: () => this.#get() })
    get() {
      return this.#get()
    }
  }
  const calling = (call: (db: RealClient) => Promise<unknown>, client?: (stubs: RealClient) => unknown) => {
    const db = service({}, { get: () => 1 }, { client })
    const api = fromAsync({ db }, ({ db }) => swallowers[0](() => call(db)), { atStart: true })
    return check(protocol({ name: 'Lacking', nodes: { db: { machine: db }, api: { machine: api } } }))
  }
  const shaped = ({ get }: RealClient) => new Client(get)
  await assert.rejects(
    calling((db) => db.decr()),
    /has no "db\.decr"/,
  )
  await assert.rejects(
    calling((db) => db.close(), shaped),
    /has no "db\.close"/,
  )
  await assert.rejects(
    calling((db) => db.users.create(), shaped),
    /has no "db\.users\.create"/,
  )
  await assert.rejects(
    calling((db) => db.collection().drop(), shaped),
    /has no "db\.collection\(\)\.drop"/,
  )
  await assert.rejects(
    calling(
      (db) => db.get(),
      (stubs) => ({ get: () => stubs.got() }),
    ),
    /has no "db\.got"/,
  )
  const { verdict, assumed } = await calling(async (db) => (await db).get().then(db.users.find), shaped)
  assert.equal(verdict, 'holds')
  assert.ok(!assumed?.some(({ kind }) => kind === 'unwatchedState'))
})

async function unconfigured(): Promise<never> {
  await sleep(1)
  throw new Error('REGION is not set')
}

const untested = () =>
  counting(unconfigured, 2).with({
    properties: ({ always }) => ({ counted: always(({ db }) => db[0].context.count <= 1) }),
  })

test('if every run throws before its first call, a check and a simulation fail with that error', async () => {
  const model = untested()
  const failure = { message: /Every run of worker throws.*: REGION is not set/, stack: /at .*unconfigured/ }
  await assert.rejects(check(model), failure)
  await assert.rejects(simulate(model, { runs: 3 }), failure)
})

longTest('one run that gets further is enough, and a role that never gets to its write takes the tick', async () => {
  await assert.rejects(doubt(untested()), /REGION is not set/)
  const sometimes = counting((db) => (choose(true, false) ? increment(db) : unconfigured()))
  assert.equal((await check(sometimes, { complete: true })).warnings, undefined)
  const beside = (machine: unknown) => counting(increment).with({ nodes: { other: { machine } } } as never)
  const thenIncrement = async ({ db }: { db: Db }) => {
    await unconfigured()
    await increment(db)
  }
  const failing = beside(fromAsync({ db }, thenIncrement, { atStart: true }))
  const { properties, warnings } = await check(failing)
  assert.ok(Object.values(properties).some(({ mayBeVacuous }) => mayBeVacuous))
  for (const said of [warnings, (await simulate(failing, { runs: 2 })).warnings])
    assert.match(String(said), /Every run of other throws.*: REGION is not set/)
  // A role that has no write cannot have hidden one, so it gets only a note.
  const harmless = await check(beside(fromAsync({ db }, unconfigured, { atStart: true })))
  const [{ untested: notes, mayBeVacuous }] = Object.values(harmless.properties)
  assert.deepEqual([notes, mayBeVacuous], [[{ kind: 'throwingHandler', role: 'other' }], undefined])
  // Without services, it stands for a system that always fails.
  assert.equal((await check(beside(fromAsync({}, unconfigured, { atStart: true })))).verdict, 'holds')
})
