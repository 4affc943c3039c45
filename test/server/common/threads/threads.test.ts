/** A pool of real threads: answers, progress, cancellation, and each way in which a thread can fail. */
import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { createPool } from '../../../../server/common/threads/pool.js'

const source = `
import { once } from 'node:events'
import { workerData } from 'node:worker_threads'
import { servePool } from ${JSON.stringify(new URL('../../../../server/common/threads/pool.js', import.meta.url))}
servePool(async () => {
  if (workerData === 'broken') throw new Error('No protocol.')
  while (workerData === 'endless');
  return async (task, { signal, progress }) => {
    progress({ task })
    if (task === 'throw') throw new Error('A bad task.')
    if (task === 'exit') process.exit(1)
    if (task === 'wait') await once(signal, 'abort')
    return task.toUpperCase()
  }
})`

function startThread(context: TestContext, data: 'sound' | 'broken' | 'endless', limits: { maxLoadMs?: number } = {}) {
  const failures: string[] = []
  const pool = createPool<string, string>({
    file: new URL(`data:text/javascript,${encodeURIComponent(source)}`),
    data: () => data,
    maxThreads: 1,
    onFailure: ({ message }) => failures.push(message),
    ...limits,
  })
  context.after(() => pool.end())
  return { pool, failures, ready: pool.start(1)[0] }
}

test('each request gets its own progress, and its own answer or error', async (context) => {
  const thread = await startThread(context, 'sound').ready
  const stop = new AbortController()
  const seen: object[] = []
  const waiting = thread.ask('wait', { signal: stop.signal, progress: (now) => seen.push(now) })
  await assert.rejects(thread.ask('throw'), { message: 'A bad task.' })
  assert.equal(await thread.ask('later'), 'LATER')
  assert.ok(!thread.isIdle)
  stop.abort()
  assert.equal(await waiting, 'WAIT')
  assert.deepEqual(seen, [{ task: 'wait' }])
  assert.equal(await thread.ask('wait', { signal: stop.signal }), 'WAIT')
  assert.ok(thread.isIdle)
})

test('open and later requests fail when a thread exits', async (context) => {
  const thread = await startThread(context, 'sound').ready
  await Promise.all(['wait', 'exit'].map((task) => assert.rejects(thread.ask(task), /The thread ended/)))
  await assert.rejects(thread.ask('later'), /The thread ended/)
})

test('a thread that does not load is reported, unless the pool has ended it', async (context) => {
  const all = [
    startThread(context, 'broken'),
    startThread(context, 'endless', { maxLoadMs: 1 }),
    startThread(context, 'endless'),
  ]
  all[2].pool.end()
  await Promise.all(all.map(({ ready }) => assert.rejects(ready)))
  assert.deepEqual(
    all.map(({ failures }) => failures),
    [['No protocol.'], ['The thread ended.'], []],
  )
})
