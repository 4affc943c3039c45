/** Machines that share a simulation give the result of one machine, whatever happens to them. */

import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { SimulationReport } from '../../../server/common/report/simulation/simulation.js'
import { cli } from '../../bundles.js'
import { longTest, scaledTest, test } from '../../effort.js'
import { Recording } from '../runtime/execution/recording.js'
import { RedisServer, until } from './redis.js'
import { service, sharedSimulation, simulation, using, Workers } from './workers.js'

/** What a report says of the protocol, without what it says of the machines. */
const resultOf = ({ statistics: { events }, ...report }: SimulationReport) => ({ ...report, events })

function reportOf(notebook: Recording): SimulationReport {
  assert.deepEqual(notebook.errors, [])
  const [report] = notebook.outputs.flatMap(([, output]) => (output.type === 'simulation' ? [output.report] : []))
  return report
}

test('a simulation with a worker has the result of one machine', async (context) => {
  const redis = await RedisServer.started(context)
  using(context, { PROTOCOL_NOTEBOOK_REDIS: redis.address })
  await new Workers(context, redis.address).start()
  const notebook = new Recording(context)
  notebook.write('timeout.ts', 'export const timeout = 60')
  const reports: SimulationReport[] = []
  for (const cell of [simulation('runs: 100, threads: 1'), sharedSimulation(100, join(notebook.folder, 'joined'))]) {
    notebook.edit([service, cell])
    await notebook.run()
    reports.push(reportOf(notebook))
  }
  const [alone, together] = reports
  assert.ok(together.statistics.threads > 1)
  assert.deepEqual(resultOf(together), resultOf(alone))
})

longTest('the result is that of one machine, although workers are killed and the queue restarts', async (context) => {
  const redis = await RedisServer.started(context)
  using(context, { PROTOCOL_NOTEBOOK_REDIS: redis.address, PROTOCOL_NOTEBOOK_KEY: 'secret' })
  const runs = 3000
  const workers = new Workers(context, redis.address)
  const first = await workers.start()
  const notebook = new Recording(context)
  notebook.write('timeout.ts', 'export const timeout = 60')

  notebook.edit([service, simulation(`runs: ${runs}, threads: 1`)])
  await notebook.run()
  const alone = reportOf(notebook)
  assert.equal(alone.statistics.threads, 1)
  assert.equal(alone.properties['somebody is idle'].judgement, 'violated')

  notebook.edit([service, sharedSimulation(runs, join(notebook.folder, 'joined'))])
  const done = notebook.run()
  const reached = (run: number) =>
    notebook.until(
      () =>
        notebook.ended.length === 2 || notebook.progress.some((each) => (each as never as { run: number }).run > run),
    )
  notebook.progress = []
  await reached(0.1 * runs)
  const second = await workers.start()
  first.kill('SIGKILL')
  await reached(0.27 * runs)
  await redis.kill()
  await redis.start()
  await reached(0.43 * runs)
  await workers.start()
  second.kill('SIGKILL')
  await done
  const together = reportOf(notebook)
  assert.ok(together.statistics.threads > 1)
  assert.deepEqual(resultOf(together), resultOf(alone))
})

longTest('an endless task ends with its campaign, and the worker goes on to the next one', async (context) => {
  const { address } = await RedisServer.started(context)
  using(context, { PROTOCOL_NOTEBOOK_REDIS: address })
  const workers = new Workers(context, address)
  const worker = await workers.start()
  const notebook = new Recording(context)
  notebook.write('timeout.ts', 'export const timeout = 60')
  for (const name of ['first', 'second']) {
    const mark = join(notebook.folder, name)
    notebook.edit([service, sharedSimulation(100_000, mark, 'block()')])
    const done = notebook.run()
    await until(() => existsSync(mark))
    notebook.session.interrupt()
    await done
  }
  worker.kill('SIGTERM')
  assert.deepEqual(await once(worker, 'close'), [0, null])
  assert.match(workers.errors, /warning: PROTOCOL_NOTEBOOK_KEY is not set/)
})

scaledTest('without an address, a simulation runs on this machine and says so', async (context) => {
  const notebook = new Recording(context)
  notebook.write('timeout.ts', 'export const timeout = 60')
  notebook.edit([service, simulation('runs: 2, cluster: true')])
  await notebook.run()
  assert.equal(reportOf(notebook).count, 2)
  assert.match(notebook.printed, /PROTOCOL_NOTEBOOK_REDIS has no address/)
})

test('a worker needs an address, and a number of threads', () => {
  const run = (...args: string[]) => spawnSync(process.execPath, [cli, 'worker', ...args], { encoding: 'utf8' })
  const { status, stderr } = run()
  assert.equal(status, 2)
  assert.match(stderr, /PROTOCOL_NOTEBOOK_REDIS/)
  assert.match(run('--threads', 'two').stderr, /--threads takes a whole number, at least 1, not "two"/)
})
