/** Machines that share a simulation give the result of one machine, whatever happens to them. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { type TestContext, test } from 'node:test'
import type { SimulationReport } from '../../../server/wire/simulation/simulation.js'
import { Recording } from '../execution/recording.js'
import { RedisServer } from './redis.js'
import { program, service, simulation, Workers } from './workers.js'

/** What a report says of the protocol, without what it says of the machines. */
const resultOf = ({ statistics: { events }, ...report }: SimulationReport) => ({ ...report, events })

function reportOf(notebook: Recording): SimulationReport {
  assert.deepEqual(notebook.errors, [])
  const [report] = notebook.outputs.flatMap(([, output]) => (output.type === 'simulation' ? [output.report] : []))
  return report
}

function using(context: TestContext, address: string): void {
  process.env.PROTOCOL_NOTEBOOK_REDIS = address
  context.after(() => {
    delete process.env.PROTOCOL_NOTEBOOK_REDIS
  })
}

test('the result is that of one machine, although workers are killed and the queue restarts', async (context) => {
  const redis = await RedisServer.started(context)
  using(context, redis.address)
  const workers = new Workers(context, redis.address)
  const first = await workers.start()
  const notebook = new Recording(context)
  notebook.write('patience.ts', 'export const patience = 60')

  notebook.edit([service, simulation('runs: 3000, threads: 1')])
  await notebook.run()
  const alone = reportOf(notebook)
  assert.equal(alone.statistics.threads, 1)
  assert.equal(alone.properties['somebody is idle'].judgement, 'violated')

  notebook.edit([service, simulation('runs: 3000, threads: 1, cluster: true')])
  const done = notebook.run()
  const reached = (run: number) =>
    notebook.until(
      () =>
        notebook.ended.length === 2 || notebook.progress.some((each) => (each as never as { run: number }).run > run),
    )
  notebook.progress = []
  await reached(300)
  const second = await workers.start()
  first.kill('SIGKILL')
  await reached(800)
  await redis.kill()
  await redis.start()
  await reached(1300)
  await workers.start()
  second.kill('SIGKILL')
  await done
  const together = reportOf(notebook)
  assert.ok(together.statistics.threads > 1)
  assert.deepEqual(resultOf(together), resultOf(alone))
})

test('without an address, a simulation runs on this machine and says so', async (context) => {
  const notebook = new Recording(context)
  notebook.write('patience.ts', 'export const patience = 60')
  notebook.edit([service, simulation('runs: 2, cluster: true')])
  await notebook.run()
  assert.equal(reportOf(notebook).count, 2)
  assert.match(notebook.printed, /PROTOCOL_NOTEBOOK_REDIS has no address/)
})

test('a worker needs an address, and a number of threads', () => {
  const run = (...args: string[]) => spawnSync(process.execPath, [program, 'worker', ...args], { encoding: 'utf8' })
  const { status, stderr } = run()
  assert.equal(status, 2)
  assert.match(stderr, /PROTOCOL_NOTEBOOK_REDIS/)
  assert.match(run('--threads', 'two').stderr, /--threads takes a whole number, at least 1, not "two"/)
})
