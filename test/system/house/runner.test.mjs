/** The runner counts honestly, and the long tests resume. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { runCommand } from '../../support/run/command.mjs'
import { selectParts } from '../../support/run/commandLine.mjs'
import { openJournal } from '../../support/run/journal.mjs'
import { suites } from '../../support/run/parts.mjs'
import { isGreen, summarise } from '../../support/run/summary.mjs'

function folderFor(context) {
  const folder = scratchFolder('runner')
  context.after(() => fs.rmSync(folder, { recursive: true }))
  return folder
}

test('the last line names a retry, and a second retry fails the run', () => {
  const results = (...retried) => [{ name: 'scenes', passed: 5, failed: 0, seconds: 1, retried }]
  const lastLine = (...retried) =>
    summarise(results(...retried), 1)
      .split('\n')
      .at(-1)
  assert.equal(lastLine(), '5 passed, 0 failed')
  assert.equal(lastLine('typing'), '5 passed, 0 failed (retried: typing)')
  assert.equal(lastLine('typing', 'raft'), '4 passed, 1 failed (retried: typing; raft)')
  assert.equal(isGreen(results('typing', 'raft')), false)
})

test('a run ends with its slowest parts and its time', () => {
  const results = [2, 30].map((seconds) => ({ name: `part${seconds}`, passed: 1, failed: 0, seconds, retried: [] }))
  assert.match(summarise(results, 31), /30 s {2}part30\n +2 s {2}part2\nIn 31 s:\n2 passed, 0 failed$/)
})

for (const [what, code] of [
  ['a failing test', "test('a', () => { throw 1 })"],
  ['a failing hook', "describe('a', () => { after(() => { throw 1 }); test('b', () => {}) })"],
  ['an error while it loads', 'throw 1'],
  ['no test', ''],
]) {
  test(`a file with ${what} fails`, async (context) => {
    const file = path.join(folderFor(context), 'sample.mjs')
    fs.writeFileSync(file, `import { after, describe, test } from 'node:test'\n${code}`)
    const command = ['node', 'test/support/run/nodeTests.mjs', path.relative(repository, file)]
    const { failed, output } = await runCommand(command, { NODE_TEST_CONTEXT: undefined })
    assert.equal(failed, 1)
    assert.equal(output.includes('No test has run'), code === '')
  })
}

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

test('a stopped run resumes with the parts that have not passed, until a source changes', async (context) => {
  const root = folderFor(context)
  execFileSync('git', ['init'], { cwd: root, stdio: 'ignore' })
  fs.writeFileSync(path.join(root, '.gitignore'), 'artifacts/')
  const parts = selectParts(await suites.long(), ['gallery']).slice(0, 3)
  openJournal(root).write(parts[0], { failed: 0 })
  openJournal(root).write(parts[1], { failed: 1 })
  assert.deepEqual(parts.map(openJournal(root).hasPassed), [true, false, false])
  fs.writeFileSync(path.join(root, 'new.ts'), '')
  assert.deepEqual(parts.map(openJournal(root).hasPassed), [false, false, false])
})
