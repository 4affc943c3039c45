/**
 * `node out/test/bench/cluster.js [RESOURCE MANAGERS]` checks two-phase commit in a notebook: with two threads, and with
 * two workers of one thread each. The workers, Redis and the store's folder are on this machine. Both run twice in
 * turns and the faster run counts, because the load of the machine changes. Kernel and workers are the bundles that users
 * get, because each check starts threads that load them.
 */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { commit } from '../server/cluster/commit.js'
import { RedisServer } from '../server/cluster/redis.js'
import { Workers } from '../server/cluster/workers.js'
import { Recording } from '../server/runtime/execution/recording.js'

/** Share of the speed of two threads that two workers are to reach. */
const goal = 0.6
const [, , size = '9'] = process.argv
const ends: (() => unknown)[] = []
const context = { after: (end: unknown) => void ends.unshift(end as () => unknown) }
try {
  const { address } = await RedisServer.started(context)
  const notebook = new Recording(context, { memoryLimitBytes: 4 * 2 ** 30 })
  process.env.PROTOCOL_NOTEBOOK_REDIS = address
  process.env.PROTOCOL_NOTEBOOK_STORE = join(notebook.folder, 'store')
  const workers = new Workers(context, address)
  await Promise.all([workers.start(), workers.start()])
  const measured = async (options: string) => {
    notebook.edit([commit, `await check(twoPhaseCommit(${size}), { ${options} })`])
    await notebook.run()
    assert.deepEqual([notebook.errors, notebook.printed], [[], ''])
    const { distinct, generated, seconds, memoryBytes } = notebook.reports[0].statistics
    return { options, distinct, generated, seconds, 'bytes/state': Math.round(memoryBytes / distinct) }
  }
  const rows: Awaited<ReturnType<typeof measured>>[] = []
  for (let turn = 0; turn < 2; turn++)
    rows.push(await measured("threads: 2, reductions: 'none'"), await measured('cluster: { partitions: 2 }'))
  console.table(rows)
  for (const { distinct, generated } of rows)
    assert.deepEqual([distinct, generated], [rows[0].distinct, rows[0].generated])
  const share = Math.min(rows[0].seconds, rows[2].seconds) / Math.min(rows[1].seconds, rows[3].seconds)
  console.log(`Two workers have ${share.toFixed(2)} of the speed of two threads; at least ${goal} is to be reached.`)
} finally {
  for (const end of ends) await end()
}
