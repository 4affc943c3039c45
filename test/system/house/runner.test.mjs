/** The runner counts honestly, and the long tests resume. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { subjects } from '../../../out/test/notebooks/gallery/doubts/subjects.js'
import { originals, small } from '../../../out/test/notebooks/gallery/notebooks.js'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { runCommand } from '../../support/run/command.mjs'
import { selectParts } from '../../support/run/commandLine.mjs'
import { files, nameOf, ownProcess, suiteOf } from '../../support/run/files.mjs'
import { inputsOf } from '../../support/run/groups.mjs'
import { openJournal } from '../../support/run/journal.mjs'
import { suites } from '../../support/run/suites.mjs'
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
    const told = []
    const { failed, output } = await runCommand(command, { NODE_TEST_CONTEXT: undefined }, (text) => told.push(text))
    assert.equal(told.length, code === '' ? 0 : 1)
    assert.equal(failed, 1)
    assert.equal(output.includes('No test has run'), code === '')
  })
}

test('a stopped run resumes with the parts that have not passed, until a source changes', (context) => {
  const root = folderFor(context)
  execFileSync('git', ['init'], { cwd: root, stdio: 'ignore' })
  fs.writeFileSync(path.join(root, '.gitignore'), 'artifacts/')
  const parts = selectParts(suites.long.parts(), ['gallery']).slice(0, 3)
  openJournal(root).write(parts[0], { failed: 0 })
  openJournal(root).write(parts[1], { failed: 1 })
  assert.deepEqual(parts.map(openJournal(root).hasPassed), [true, false, false])
  fs.writeFileSync(path.join(root, 'new.ts'), '')
  assert.deepEqual(parts.map(openJournal(root).hasPassed), [false, false, false])
})

test('a run ends with its ten slowest tests, and repeats its failures', () => {
  const tests = Array.from({ length: 12 }, (_, seconds) => ({ name: `test${seconds}`, seconds }))
  const text = summarise([{ name: 'part', passed: 12, failed: 1, seconds: 1, retried: [], tests, failures: ['oh'] }], 1)
  assert.deepEqual(
    text.match(/test\d+/g),
    tests
      .slice(2)
      .map(({ name }) => name)
      .reverse(),
  )
  assert.match(text, /✗ part: oh\n\nIn 1 s:\n12 passed, 1 failed$/)
})

test('a long part depends on the product and on its own tests, and on prose only if it reads that', () => {
  const parts = suites.long.parts()
  const changes = ['server/api.ts', 'README.md', 'notebooks/gallery/paxos.protocol.md', 'extension/extension.ts']
  const inputs = (name) => changes.map(inputsOf(selectParts(parts, [name])[0]))
  assert.deepEqual(inputs('laws/trials/writes'), [true, false, false, false])
  assert.deepEqual(inputs('gallery:paxos'), [true, false, true, false])
  assert.deepEqual(inputs('package/marketplace'), [true, true, true, true])
  const [writes] = selectParts(parts, ['laws/trials/writes'])
  assert.deepEqual(files.filter(inputsOf(writes)), writes.files)
  assert.equal(selectParts(parts, ['engines', 'gallery', 'release']).length, parts.length)
})

test('each part can be selected by the name that a run prints', () => {
  const parts = suites.slow.parts()
  for (const part of parts) assert.ok(selectParts(parts, [part.name]).includes(part), part.name)
})

test('each test file is in the suite that its name says', () => {
  // Windows runs only the portable files of the shorter suites.
  for (const suite of process.platform === 'win32' ? ['long'] : ['short', 'slow', 'long']) {
    const run = suites[suite].parts().flatMap((part) => part.files)
    assert.deepEqual(
      files.filter((file) => suiteOf(file) === suite && !run.includes(file)),
      [],
    )
  }
  const names = files.map((file) => nameOf(file).replace(/\.slow$/, ''))
  assert.deepEqual(
    ownProcess.filter((name) => !names.includes(name)),
    [],
  )
})

test('the long tests run each large notebook, and doubt each subject', () => {
  const names = suites.long.parts().map(({ name }) => name)
  const wanted = [
    ...originals.filter((name) => !small.includes(name)).map((name) => `gallery:${name}`),
    ...Object.keys(subjects).map((name) => `doubts:${name}`),
  ]
  assert.deepEqual(
    wanted.filter((name) => !names.includes(name)),
    [],
    'Pin them with "npm run update -- results NAME", or "npm run update -- doubts NAME".',
  )
})
