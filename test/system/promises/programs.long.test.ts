/**
 * Right programs, each with a wrong twin that a check cannot tell from it. Neither is refused, and neither gets a
 * check mark.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { check, fromAsync, oneOf, protocol, rowStore, service, simulate } from '../../../server/api.js'

// biome-ignore lint/suspicious/noExplicitAny: the wrong programs get past the compiler in this way.
type Any = any

const isFew = ({ db }: Any) => db[0].context.n < 2

const serving = (db: Any, run: (db: Any) => Promise<unknown> = (db) => db.go(), holds = isFew) =>
  protocol({
    name: 'Serving',
    nodes: { db: { machine: db }, api: { machine: fromAsync({ db }, ({ db }) => run(db), { atStart: true }) } },
    properties: ({ always }) => ({ safe: always(holds) }),
  })

const alone = (config: object, role: object, holds: (context: Any) => boolean) =>
  protocol({
    name: 'Alone',
    nodes: { node: { machine: createMachine(config as Any), ...role } },
    inputs: { node: [{ event: { type: 'go' }, max: 2 }] },
    properties: ({ always }) => ({ safe: always(({ node }) => holds(node[0].context)) }),
  })

/** @param kind why the verdict has no tick; `undefined` if it has one */
async function assertHolds(model: Any, kind: string | undefined): Promise<void> {
  const { properties, asExpected, warnings = [] } = await check(model)
  const { verdict, untested = [], mayBeVacuous = false } = properties.safe
  assert.deepEqual([verdict, asExpected], ['holds', kind === undefined])
  assert.equal(mayBeVacuous, kind !== undefined)
  if (kind) assert.ok(untested.some((each) => each.kind === kind) && warnings.length > 0, kind)
}

/** @param kind what the check has not tried */
async function assertUnknown(model: Any, kind: string): Promise<void> {
  const { verdict, untested = [] } = (await check(model)).properties.safe
  assert.equal(verdict, 'unknown')
  assert.ok(
    untested.some((each) => each.kind === kind),
    kind,
  )
}

test('a column that is only read', async () => {
  const jobs = rowStore({ jobs: [{ id: 1, rate: 1 }] })
  const isUp = ({ api }: Any) => api[0].up
  for (const where of [{ owner: 'me' }, { date: { lt: 5 } }])
    await assertUnknown(
      serving(jobs, (db) => db.jobs.select(where), isUp),
      'unknownColumn',
    )
})

const cartOf = (items: number[]) => ({
  items,
  get total() {
    return this.items.length
  },
})

test('a getter in data that changes in place', async () => {
  const add = ({ cart }: Any) => cart.items.push(1)
  const right = (state: Any) => (state.n = add(state))
  const wrong = (state: Any) => add(state) + add(state) + (state.n = state.cart.total)
  for (const go of [right, wrong])
    await assertUnknown(serving(service({ n: 0, cart: cartOf([]) }, { go })), 'fixedGetters')
  const storing = (state: Any) => void (state.cart = cartOf([]))
  await assertUnknown(serving(service({ n: 0, cart: {} }, { go: storing })), 'fixedGetters')

  const adding = (actions: unknown, most: number) =>
    alone({ context: () => ({ cart: cartOf([]) }), on: { go: { actions } } }, {}, ({ cart }) => cart.total <= most)
  for (const most of [2, 1])
    await assertUnknown(
      adding(({ context }: Any) => add(context), most),
      'fixedGetters',
    )
  const copying = assign(({ context }) => ({ cart: cartOf([...context.cart.items, 1]) }))
  await assertHolds(adding(copying, 2), undefined)
  assert.equal((await check(adding(copying, 1))).verdict, 'violated')
})

test('a collection with a class or a property in a call', async () => {
  class Rows extends Array<number> {}
  const returning = (make: () => unknown) => service({ n: 0 }, { read: make, go: (state, by) => (state.n += by) })
  const right = serving(
    returning(() => Rows.of(1)),
    async (db) => db.go((await db.read()).length),
  )
  const wrong = serving(
    returning(() => Object.assign([], { count: 2 })),
    async (db) => db.go((await db.read()).count ?? 1),
  )
  const passing = serving(
    returning(() => {}),
    (db) => db.go(1, Rows.of(1)),
  )
  for (const model of [right, wrong, passing]) await assertUnknown(model, 'plainCollections')
})

test('a promise in a method of a service', async () => {
  async function later(work: () => unknown) {
    await null
    work()
  }
  const counting = (more: (state: Any) => unknown) =>
    serving(service({ n: 0 }, { go: (state) => void [state.n++, more(state)] }))
  for (const more of [
    () => later(() => {}),
    (state: Any) => later(() => state.n++),
    (state: Any) => Promise.resolve().then(() => state.n++),
    (state: Any) => process.nextTick(() => state.n++),
  ])
    await assertUnknown(counting(more), 'lateChanges')
  const { world } = await simulate(
    counting((state) => later(() => state.n++)),
    { runs: 1, duration: 100 },
  )
  assert.match(String(world), /changes after an `await`/)
  // An `async` helper that never waits is over when the method returns.
  await assertHolds(
    counting(async () => {}),
    undefined,
  )
  assert.equal((await check(counting(async (state) => state.n++))).verdict, 'violated')
})

test('`oneOf` with one list', async () => {
  const starting = (input: () => unknown, holds: (given: Any) => boolean) =>
    alone({ context: ({ input }: Any) => ({ given: input }), on: { go: {} } }, { input }, ({ given }) => holds(given))
  const votes = [{ isYes: true }, { isYes: false }]
  const refused = starting(
    () => oneOf(votes),
    ({ isYes }) => isYes !== false,
  )
  await assert.rejects(check(refused), /`oneOf` has got one list/)
  await assertHolds(
    starting(
      () => votes,
      ({ length }) => length === 2,
    ),
    undefined,
  )
})
