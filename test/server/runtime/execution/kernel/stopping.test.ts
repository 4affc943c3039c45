/** However a kernel is stopped, its checks write their checkpoints and send their reports, and leave nothing else. */
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { longTest, test } from '../../../../effort.js'
import { endless } from '../protocols.js'
import { Recording } from '../recording.js'

/** Two checks that only an interrupt ends. Each has found a violation when the cell prints the id of its kernel. */
const twoChecks = `${endless}
const wrong = counting.with({
  properties: ({ always }) => ({ zero: always(({ counter }) => counter[0].context.n === 0), fine: always(() => true) }),
})
const busy = new Set()
const checking = (name) => check(wrong, {
  checkpoint: name,
  threads: 1,
  progress: ({ distinct }) => distinct > 9 && !busy.has(name) && busy.add(name).size === 2 && console.log(process.pid),
})
process.on('SIGUSR2', () => { throw new Error('late') })
await Promise.all([checking('one'), checking('two')])`

async function running(context: TestContext, cell: string) {
  const notebook = new Recording(context)
  notebook.edit([cell, '"next"'])
  const done = notebook.run()
  await notebook.until(() => notebook.printed !== '')
  return { notebook, done, kernel: Number(notebook.printed) }
}

const stops: Record<string, [stop: (notebook: Recording, kernel: number) => unknown, error: RegExp]> = {
  'an interrupt': [({ session }) => session.interrupt(), /was interrupted before its end/],
  'a restart': [({ session }) => session.restart(), /the kernel was restarted/],
  'a signal to the kernel': [(_, kernel) => process.kill(kernel, 'SIGTERM'), /ended from outside \(SIGTERM\)/],
  'an uncaught error': [(_, kernel) => process.kill(kernel, 'SIGUSR2'), /did not catch an error.*late/],
}

for (const [name, [stop, error]] of Object.entries(stops)) {
  const declare = name === 'an interrupt' ? test : longTest
  declare(`after ${name}, all checks of a cell have their reports and checkpoints`, async (context) => {
    const { notebook, done, kernel } = await running(context, twoChecks)
    await stop(notebook, kernel)
    await done
    assert.deepEqual(readdirSync(notebook.folder), ['one', 'two'])
    assert.deepEqual(
      notebook.reports.map(({ properties: { zero, fine } }) => `${zero.verdict} ${fine.verdict}`),
      ['violated unknown', 'violated unknown'],
    )
    assert.match(notebook.errors.map(({ message }) => message).join(), error)
    assert.deepEqual(notebook.ended, [['test:a', false]])
  })
}

longTest('a notebook that is closed keeps its checkpoints', async (context) => {
  const { notebook, kernel } = await running(context, twoChecks)
  await notebook.session.dispose()
  assert.deepEqual(readdirSync(notebook.folder), ['one', 'two'])
  assert.throws(() => process.kill(kernel, 0), { code: 'ESRCH' })
})

longTest('a kernel whose parent is killed writes its checkpoints', async (context) => {
  const { folder } = new Recording(context)
  const parent = fork(fileURLToPath(new URL('orphaning.js', import.meta.url)), [twoChecks, folder])
  await new Promise((resolve) => parent.once('message', resolve))
  parent.kill('SIGKILL')
  while (!['one', 'two'].every((name) => existsSync(join(folder, name)))) await sleep(20, undefined, context)
  assert.deepEqual(readdirSync(folder), ['one', 'two'])
})

longTest('a check saves what it has when the kernel has used up its memory', async (context) => {
  const notebook = new Recording(context, { memoryLimitBytes: 256 * 2 ** 20 })
  notebook.edit([
    `${endless}
const kept = []
const progress = () => kept.push(Buffer.alloc(Math.max(0, 400 * 2 ** 20 - process.memoryUsage.rss()), 1))
await check(counting, { checkpoint: 'one', threads: 1, progress })`,
  ])
  await notebook.run()
  assert.deepEqual([notebook.reports[0]?.verdict, readdirSync(notebook.folder)], ['unknown', ['one']])
  assert.match(notebook.errors[0]?.message ?? '', /more than the kernel's 256 MB of memory/)
})

longTest('the files of a search on disk are removed when its kernel is killed', async (context) => {
  const notebook = new Recording(context)
  const temporary = join(notebook.folder, 'temporary')
  mkdirSync(temporary)
  notebook.edit([
    `${endless}
import { readdirSync } from 'node:fs'
process.env.TMPDIR = process.env.TEMP = 'temporary'
const progress = () => readdirSync('temporary').length > 0 && process.kill(process.pid, 'SIGKILL')
await check(counting, { storage: 'fingerprints', threads: 1, progress })`,
  ])
  await notebook.run()
  assert.match(notebook.errors[0]?.message ?? '', /ended from outside \(SIGKILL\)/)
  assert.deepEqual(readdirSync(temporary), [])
})
