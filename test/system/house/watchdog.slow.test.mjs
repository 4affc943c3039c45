/** The watchdog ends a stuck test, and no starved one. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { repository } from '../../../scripts/locations.mjs'
import { runCommand } from '../../support/run/command.mjs'
import { ownTimeOf } from '../../support/run/starvation.mjs'

test('a test that never ends fails alone, by name', async (context) => {
  const endless = {
    'waits with an empty event loop': 'new Promise(() => {})',
    'waits with a live event loop': 'new Promise(() => setInterval(() => {}, 100))',
    spins: '{ await null; for (;;); }',
  }
  const folder = fs.mkdtempSync(path.join(repository, 'out', 'runner-'))
  context.after(() => fs.rmSync(folder, { recursive: true }))
  const files = [{ first: '{}', ...endless, last: '{}' }, { spins: '{}' }].map((bodies, index) => {
    const file = path.join(folder, `${index}.mjs`)
    const tests = Object.entries(bodies).map(([name, body]) => `test('${name}', async () => ${body})`)
    fs.writeFileSync(file, ["import { test } from 'node:test'", ...tests].join('\n'))
    return path.relative(repository, file)
  })
  const env = { NODE_TEST_CONTEXT: undefined, PROTOCOL_NOTEBOOK_TEST_SECONDS: '5' }
  const { passed, failed, output } = await runCommand(['node', 'test/support/run/nodeTests.mjs', ...files], env)
  assert.deepEqual({ passed, failed }, { passed: 3, failed: 3 }, output)
  for (const name of Object.keys(endless)) assert.ok(output.includes(`✖ ${name}`), output)
})

// Other systems do not tell how much time a process was given.
if (process.platform === 'linux')
  test('a process that waits for a core is charged only for the time that it gets', async (context) => {
    const [, core] = /Cpus_allowed_list:\s*(\d+)/.exec(fs.readFileSync('/proc/self/status', 'utf8'))
    const spinners = Array.from({ length: 8 }, () => spawn('taskset', ['-c', core, 'sh', '-c', 'while :; do :; done']))
    context.after(() => spinners.map((each) => each.kill()))
    await sleep(1000)
    const clocks = spinners.map(({ pid }) => ownTimeOf(pid))
    const begin = performance.now()
    for (const clock of clocks) clock()
    await sleep(1000)
    const charged = clocks.reduce((sum, clock) => sum + clock(), 0)
    // Together they have had one core at most, however busy the machine is. The wall clock would charge eight.
    assert.ok(charged < (2 * (performance.now() - begin)) / 1000, `${charged}`)
  })
