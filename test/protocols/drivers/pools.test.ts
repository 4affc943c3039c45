/** The runs of a node share its pools and the states of its clients. */
import assert from 'node:assert/strict'
import { markAsDriver } from '../../../protocols/drivers/driver.js'
import { clientOf } from '../../../protocols/drivers/index.js'
import { Connections, type Lease } from '../../../protocols/drivers/pools.js'
import { markAsBorrowing } from '../../../protocols/drivers/project.js'
import { check, fromAsync, type HandlerOptions, protocol, service } from '../../../server/api.js'
import { test } from '../../effort.js'

const db = markAsDriver(service({}, { query: () => {} }), {})
const client = clientOf(db)

/** The least stand-in for a pool. */
function poolOf(max: number, timeoutMs?: number) {
  const connections = new Connections(`a pool of ${max}`, max)
  const request = {
    failure: (cause: string) => new Error(cause),
    timeout: () => (timeoutMs ? { ms: timeoutMs, error: new Error('timeout') } : undefined),
  }
  const connect = (): Promise<Lease> => connections.take(request, async (lease) => lease)
  const pool = {
    connect,
    query: () => connect().then(({ release }) => client.query().finally(release)),
    end() {
      connections.ensure({ open: 'ended' })
      return connections.drained()
    },
  }
  markAsBorrowing('pg', pool)
  return pool
}

const requests = (run: () => Promise<unknown>, max = 2, options: HandlerOptions = {}) =>
  protocol({
    name: 'Requests',
    nodes: { db: { machine: db }, api: { machine: fromAsync({ db }, run, options) } },
    inputs: { api: [{ event: { type: 'request' }, max }] },
    properties: ({ always, quiescent }) => ({
      ends: quiescent(({ api }) => api.every((node) => !node.up || node.matches('idle'))),
      succeeds: always(({ api }) => api.every(({ context }) => !context.error)),
    }),
  })

async function verdictsOf(model: ReturnType<typeof requests>): Promise<string> {
  const { ends, succeeds } = (await check(model)).properties
  return `${ends.verdict} ${succeeds.verdict}`
}

function nesting(pool: ReturnType<typeof poolOf>): () => Promise<void> {
  return async () => {
    const { release } = await pool.connect()
    await client.query().then(pool.query).finally(release)
  }
}

test('runs exhaust the pool of their node, and the reason says who holds it', async () => {
  const { trace } = (await check(requests(nesting(poolOf(2))))).properties.ends
  assert.match(trace!.reason!, /runs #1 and #2 wait for a connection of a pool of 2, held by runs #1 and #2\.$/)
  assert.equal(trace!.steps.at(-1)!.awaits![0].call, 'a connection of a pool of 2')
  assert.equal(await verdictsOf(requests(nesting(poolOf(3)))), 'holds holds')
  assert.equal(await verdictsOf(requests(nesting(poolOf(2)), 1).with({ nodes: { api: { count: 2 } } })), 'holds holds')
  assert.equal(await verdictsOf(requests(nesting(poolOf(2, 100)))), 'holds violated')
})

test('a release wakes the run that waits, and only waiting changes the number of states', async () => {
  const statesOf = async (run: () => Promise<unknown>): Promise<number> => {
    const { verdict, statistics } = await check(requests(() => run().then(run), 3))
    assert.equal(verdict, 'holds')
    return statistics.distinct
  }
  const without = await statesOf(() => client.query())
  assert.equal(await statesOf(poolOf(3).query), without)
  assert.notEqual(await statesOf(poolOf(1).query), without)
})

test('a connection that a run does not release is lost until a crash', async () => {
  const pool = poolOf(1)
  const leak = () => pool.connect().then(() => client.query())
  const { trace } = (await check(requests(leak))).properties.ends
  assert.match(trace!.reason!, /run #\d waits for a connection of a pool of 1, held by a run that has ended/)
  const restarting = requests(leak, 1, { atStart: true }).with({
    inputs: { api: [] },
    faults: { crash: { nodes: ['api'], max: 1, restart: true } },
  })
  assert.equal(await verdictsOf(restarting), 'unknown unknown', 'the run after the crash does not hang, but leaks')
})

test('a leak takes the tick, even if the pool is large enough for all runs', async () => {
  const pool = poolOf(2)
  const notesOf = async (run: () => Promise<unknown>) => {
    const { verdict, untested = [], mayBeVacuous } = (await check(requests(run))).properties.ends
    return [verdict, untested.some(({ kind }) => kind === 'leakedConnection'), Boolean(mayBeVacuous)]
  }
  assert.deepEqual(await notesOf(() => pool.connect().then(() => client.query())), ['unknown', true, false])
  assert.deepEqual(await notesOf(pool.query), ['holds', false, false])
})

test('a pool that one run ends has ended for the others, unless each has made its own', async () => {
  const ending = (pool: ReturnType<typeof poolOf>) => pool.query().then(pool.end)
  const shared = poolOf(2)
  assert.equal(await verdictsOf(requests(() => ending(shared))), 'holds violated')
  assert.equal(await verdictsOf(requests(() => ending(poolOf(2)))), 'holds holds')
})

test('a pool that the first run makes is shared through memory', async () => {
  const lazily = (max: number, options?: HandlerOptions) => {
    let pool: ReturnType<typeof poolOf> | undefined
    return requests(() => nesting((pool ??= poolOf(max)))(), 2, options)
  }
  assert.equal(await verdictsOf(lazily(2)), 'violated holds')
  assert.equal(await verdictsOf(lazily(3)), 'holds holds')
  const { assumed, verdict } = await check(lazily(2, { ignore: ['pool'] }))
  assert.equal(verdict, 'unknown')
  assert.ok(assumed?.some(({ kind }) => kind === 'separatePools'))
})

test('a handler whose runs all hang before their first call is refused', async () => {
  const pool = poolOf(1)
  await assert.rejects(
    check(requests(() => pool.connect().then(pool.query))),
    /Every run of api hangs before its first call.*a connection of a pool of 1/,
  )
})
