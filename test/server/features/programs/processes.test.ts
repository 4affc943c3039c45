/** No program is left behind: not after an interrupt, and not if the process that started it is killed. */
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { scenario } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { longTest, test } from '../../../effort.js'
import { node, silent, store } from './programs.js'

/** A program that runs, and its folder. */
interface Running {
  readonly pid: number
  readonly folder: string
}

/** File in which the program {@link silent} names itself as soon as it has got a message. */
function fileFor(context: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  return join(folder, 'running')
}

async function runningIn(file: string): Promise<Running> {
  while (!existsSync(file)) await sleep(20)
  return JSON.parse(readFileSync(file, 'utf8'))
}

/**
 * Does the program run, or its folder exist? A process that has ended may stay in the list of processes as a zombie.
 */
function isLeft({ pid, folder }: Running): boolean {
  if (existsSync(folder)) return true
  try {
    process.kill(pid, 0)
    return process.platform !== 'linux' || !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ')
  } catch {
    return false
  }
}

for (const [how, end] of [
  ['succeeds', 'answer({ type: "write_ok" }); answer({ type: "read_ok", value: 1 })'],
  ['fails', 'console.log("nonsense")'],
] as const) {
  test(`a run that ${how} ends its programs, and what they have started`, async (context) => {
    const file = fileFor(context)
    const server = node(
      `if (!started) {
        started = require('node:child_process').spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'])
        const running = { pid: started.pid, folder: process.env.DATA_FOLDER }
        require('node:fs').writeFileSync(${JSON.stringify(file)}, JSON.stringify(running))
      }
      ${end}`,
      'let started',
    )
    await drive(store, { program: { server }, duration: 600_000 })
    const running = await runningIn(file)
    while (isLeft(running)) await sleep(20)
  })
}

longTest('a daemon that keeps the pipes of its program open does not hold up the run', async (context) => {
  const file = fileFor(context)
  const server = node(`
    const options = { detached: true, stdio: 'inherit' }
    const { pid } = require('node:child_process').spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], options)
    require('node:fs').writeFileSync(${JSON.stringify(file)}, JSON.stringify({ pid }))
    process.exit(7)`)
  const report = await drive(store, { program: { server }, duration: 600_000 })
  process.kill((await runningIn(file)).pid)
  assert.match(JSON.stringify(report), /server1 ended by itself \(exit code 7\)/)
})

longTest('a program that cannot be killed costs a warning, also if it is still starting', async (context) => {
  const files = [fileFor(context), fileFor(context)]
  const starting = `require('node:fs').writeFileSync(${JSON.stringify(files[1])}, ''); setInterval(() => {}, 1000)`
  // So the system treats a program that has become another user's, as with sudo.
  context.mock.method(process, 'kill', () => {
    throw Object.assign(new Error('kill EPERM'), { code: 'EPERM' })
  })
  const interrupted = async (server: string[], file: string) => {
    const interrupt = new AbortController()
    const driven = drive(store, { program: { server }, duration: 600_000, signal: interrupt.signal })
    while (!existsSync(file)) await sleep(20)
    interrupt.abort()
    assert.match(String((await driven).warnings), /server1 could not be killed, and may still run\. End process \d+/)
  }
  await Promise.all([interrupted(silent(files[0]), files[0]), interrupted(['node', '-e', starting], files[1])])
})

test('a command that the system refuses at once is an error of its node', async () => {
  const server = [join(process.execPath, 'below-a-file')]
  await assert.rejects(drive(store, { program: { server } }), /server1 cannot start: .*below-a-file/)
})

test('an interrupt ends the run and its programs', async (context) => {
  const file = fileFor(context)
  const interrupt = new AbortController()
  const { signal } = interrupt
  const driven = drive(store, { program: { server: silent(file) }, duration: 600_000, signal })
  const running = await runningIn(file)
  interrupt.abort()
  const { run } = await driven
  assert.equal(run.ended, 'cancelled')
  assert.equal(isLeft(running), false)
})

longTest('an interrupt ends a program that follows a trace', async (context) => {
  const file = fileFor(context)
  const interrupt = new AbortController()
  const { signal } = interrupt
  const writing = store.with({
    properties: ({ always }) => ({ 'nothing is written': always(({ server }) => server[0].context.value === 0) }),
  })
  const { trace } = (await check(writing)).properties['nothing is written']
  const driven = drive(writing, { program: { server: silent(file) }, follow: trace, duration: 600_000, signal })
  const running = await runningIn(file)
  interrupt.abort()
  const { run } = await driven
  assert.equal(run.ended, 'cancelled')
  assert.equal(isLeft(running), false)
})

longTest('a slow program is stopped again and again, and ends with its run', async (context) => {
  const file = fileFor(context)
  const interrupt = new AbortController()
  const { signal } = interrupt
  const slow = scenario(store, { name: 'slow', timeline: ({ at }) => [at(0).slow('server1', 5)] })
  const driven = drive(store, { program: { server: silent(file) }, scenario: slow, duration: 600_000, signal })
  const running = await runningIn(file)
  const state = () => execFileSync('ps', ['-o', 'stat=', '-p', String(running.pid)], { encoding: 'utf8' })
  while (!state().startsWith('T')) await sleep(5)
  while (state().startsWith('T')) await sleep(5)
  interrupt.abort()
  await driven
  assert.equal(isLeft(running), false)
})

longTest('programs end with the process that started them', async (context) => {
  const file = fileFor(context)
  const urlOf = (module: string) => JSON.stringify(new URL(module, import.meta.url))
  const code = `
    import { drive } from ${urlOf('../../../../server/features/programs/drive.js')}
    import { silent, store } from ${urlOf('./programs.js')}
    await drive(store, { program: { server: silent(${JSON.stringify(file)}) }, duration: 600_000 })`
  const parent = spawn(process.execPath, ['--input-type=module', '-e', code], { stdio: 'ignore' })
  const running = await runningIn(file)
  assert.equal(isLeft(running), true)
  parent.kill('SIGKILL')
  while (isLeft(running)) await sleep(20)
})
