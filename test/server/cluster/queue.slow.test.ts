/** The queue between machines, on real Redis servers: hosted set-ups, signatures and leases. Its tasks are bytes. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { describe, type TestContext } from 'node:test'
import {
  type CoordinatorOptions,
  clusterPackage,
  type Task,
  type WorkOptions,
} from '../../../server/features/cluster/workers/clusterPackage.js'
import { longTest, test } from '../../effort.js'
import { RedisServer, redisCluster, until } from './redis.js'

const { coordinate, work } = await clusterPackage(import.meta.dirname)
const common = { key: 'secret', build: 'one' }
/** The rules of the manual, and no CLIENT command at all. */
const rules = '~protocol-notebook:* ~bull:protocol-notebook-* +@all -@dangerous -client'.split(' ')

/** A worker with one thread. It answers with the payload and the task; the task "hang" lasts until it is aborted. */
async function startWorker(context: TestContext, address: string, options: Partial<WorkOptions> = {}) {
  const stop = new AbortController()
  const seen = { queue: '', tasks: [] as string[], warnings: [] as string[] }
  const ended = work({
    ...{ ...common, address, threads: 1, signal: stop.signal },
    warn: (problem) => seen.warnings.push(problem),
    ready: (queue) => Object.assign(seen, { queue }),
    join: async (payload, signal) => async (message, progress) => {
      seen.tasks.push(String(message))
      progress({ done: 1 })
      if (String(message) === 'hang') await once(signal, 'abort')
      signal.throwIfAborted()
      return Buffer.concat([payload, message])
    },
    ...options,
  })
  let hasFailed = false
  ended.catch(() => {
    hasFailed = true
  })
  context.after(() => stop.abort())
  await until(() => seen.queue || hasFailed)
  if (hasFailed) await ended
  return { ...seen, stop, ended }
}

function startCoordinator(context: TestContext, address: string, options: Partial<CoordinatorOptions> = {}) {
  const warnings: string[] = []
  const warn = (problem: string) => warnings.push(problem)
  const queue = coordinate({ ...common, address, payload: Buffer.from('did '), leaseSeconds: 600, warn, ...options })
  context.after(() => queue.close())
  /** @returns the result, or the reason of the failure */
  const ask = async (text: string, more: Partial<Task> = {}): Promise<string> => {
    await until(() => queue.workers()[0])
    return queue.ask({ title: text, message: Buffer.from(text), ...more }).then(String, String)
  }
  return { ...queue, ask, warnings }
}

/** Starts a server, and a worker whose thread is taken by an endless task of the coordinator `hog`. */
async function startBusy(context: TestContext, options: Partial<CoordinatorOptions> = {}) {
  const redis = await RedisServer.started(context)
  const worker = await startWorker(context, redis.address)
  redis.call('acl', 'setuser', 'hog', 'on', '>password', ...rules)
  const hog = startCoordinator(context, `${redis.address}?username=hog&password=password`, options)
  const hanging = hog.ask('hang')
  await until(() => worker.tasks.length)
  return { redis, worker, hog, hanging }
}

// These tests mostly wait for polls and leases.
describe('the queue', { concurrency: true }, () => {
  test('works on a Redis Cluster, as a restricted user with any password', async (context) => {
    const { nodes, port } = await redisCluster(context)
    const password = 'p/%41#?@:"\\é'
    for (const node of nodes) node.call('acl', 'setuser', 'me', 'on', `>${password}`, ...rules)
    const address = `redis://me:${encodeURIComponent(password)}@127.0.0.1:${port}`
    const worker = await startWorker(context, address)
    const { ask, workers, warnings } = startCoordinator(context, address)
    // The results land in random slots.
    for (const text of 'abcdefghij') assert.equal(await ask(text), `did ${text}`)
    const reports: unknown[] = []
    void ask('hang', { worker: workers()[0].name, progress: (now) => reports.push(now) })
    assert.deepEqual(await until(() => reports[0]), { done: 1 })
    assert.deepEqual([...warnings, ...worker.warnings], [])
  })

  longTest('gives up when Redis refuses it, and says what to do', async (context) => {
    const redis = await RedisServer.started(context)
    redis.call('acl', 'setuser', 'noKeys', 'on', '>right', '+@all')
    redis.call('acl', 'setuser', 'noScripts', 'on', '>right', ...rules, '-@scripting')
    redis.call('config', 'set', 'requirepass', 'right')
    for (const [query, message] of [
      ['', /NOAUTH.*password in PROTOCOL_NOTEBOOK_REDIS/],
      ['?password=wrong', /WRONGPASS.*password in PROTOCOL_NOTEBOOK_REDIS/],
      ['?password=right&db=99', /Remove the database number/],
      ['?username=noKeys&password=right', /NOPERM.*needs the ACL rules/],
    ] as const) {
      await assert.rejects(startWorker(context, redis.address + query), message)
      const { isAlone, warnings } = startCoordinator(context, redis.address + query)
      await until(isAlone)
      assert.equal(warnings.length, 1)
      assert.match(warnings[0], message)
    }
    await assert.rejects(startWorker(context, `${redis.address}?username=noScripts&password=right`), /ACL rules/)
  })

  for (const [name, ofWorker, ofCoordinator, message] of [
    ['another build', { build: 'two' }, {}, /Workers of another build/],
    ['another key', { key: 'other' }, {}, /Workers with another key/],
    ['no key', { key: undefined }, {}, /Workers without a key/],
    ['a key that the coordinator lacks', {}, { key: undefined }, /Set the same PROTOCOL_NOTEBOOK_KEY/],
  ] as const) {
    longTest(`reports a worker with ${name}, and gives it no task`, async (context) => {
      const { address } = await RedisServer.started(context)
      const other = await startWorker(context, address, ofWorker)
      const { ask, workers, warnings } = startCoordinator(context, address, ofCoordinator)
      assert.match(await until(() => warnings[0]), message)
      await startWorker(context, address, ofCoordinator)
      for (const text of 'abc') assert.equal(await ask(text), `did ${text}`)
      assert.deepEqual([workers().length, other.tasks], [1, []])
    })
  }

  test('rejects tasks and results that were altered, or copied from another place', async (context) => {
    const { redis, worker, hog } = await startBusy(context)
    const { ask } = startCoordinator(context, redis.address)
    const prefix = `bull:${worker.queue}`
    const answers: Promise<string>[] = []
    const queued = async (text: string) => {
      answers.push(ask(text))
      return until(() => redis.call('lindex', `${prefix}:wait`, -answers.length))
    }
    const dataOf = (id: string) => JSON.parse(redis.call('hget', `${prefix}:${id}`, 'data'))
    const intact = await queued('intact')
    for (const change of [
      ({ session, message }) => ({ session, message: btoa(`${atob(message)}!`) }),
      ({ session }) => ({ session, message: btoa('unsigned') }),
      ({ message }) => ({ session: 'other', message }),
      () => dataOf(intact),
      () => null,
    ] satisfies ((data: { session: string; message: string }) => unknown)[]) {
      const id = await queued('altered')
      redis.call('hset', `${prefix}:${id}`, 'data', JSON.stringify(change(dataOf(id))))
    }
    for (const result of ['unsigned', atob(dataOf(intact).message)])
      redis.call('set', `protocol-notebook:result:${await queued('answered')}`, result)
    await hog.close()
    assert.deepEqual(
      (await Promise.all(answers)).map((answer) => /A (\w+) has an invalid signature/.exec(answer)?.[1] ?? answer),
      ['did intact', 'task', 'task', 'task', 'task', 'task', 'result', 'result'],
    )
    assert.deepEqual(worker.tasks, ['hang', 'intact'])
  })

  test('rejects code that was altered, and stores it again when Redis has lost everything', async (context) => {
    const redis = await RedisServer.started(context)
    const worker = await startWorker(context, redis.address)
    const { ask } = startCoordinator(context, redis.address)
    const session = () => redis.call('keys', 'protocol-notebook:session:*')
    redis.call('append', await until(session), '!')
    assert.match(await ask('a'), /The code of a task has an invalid signature/)
    assert.deepEqual(worker.tasks, [])
    redis.call('flushall')
    await until(session)
    assert.equal(await ask('b'), 'did b')
  })

  longTest('withdraws a task that nobody takes, and aborts one whose lease expires', async (context) => {
    const { redis, worker } = await startBusy(context, { leaseSeconds: 5 })
    const { ask } = startCoordinator(context, redis.address)
    assert.match(await ask('a', { claimTimeoutMs: 1 }), /No worker is free/)
    // Cuts the hog off, so that it can neither renew its lease nor give it up.
    redis.call('acl', 'deluser', 'hog')
    assert.equal(await ask('b'), 'did b')
    assert.deepEqual(worker.tasks, ['hang', 'b'])
  })

  longTest('lets a worker stop in an endless task, which fails', async (context) => {
    const { redis, worker, hanging } = await startBusy(context)
    worker.stop.abort()
    await worker.ended
    assert.match(await hanging, /The worker was stopped/)
    await until(() => redis.call('scard', 'protocol-notebook:workers') === '0')
  })

  longTest('lets both sides end while Redis hangs', async (context) => {
    const { redis, worker, hog, hanging } = await startBusy(context)
    redis.freeze()
    worker.stop.abort()
    await Promise.all([hog.close(), worker.ended])
    assert.match(await hanging, /The work has ended/)
  })
})
