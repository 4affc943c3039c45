/** Endings whose outcome is exactly known. test/system/endings tries all of them at random moments. */
import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import type { RunDocument } from '../../../../server/frontends/terminal/result.js'
import { longTest, test } from '../../../effort.js'
import { pingPong } from '../../runtime/execution/protocols.js'
import * as program from './program.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
const before = process.cwd()
process.chdir(folder)
after(() => {
  process.chdir(before)
  rmSync(folder, { recursive: true })
})

const write = (file: string, ...cells: string[]) =>
  writeFileSync(file, cells.map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join(''))
const documentIn = (file: string): RunDocument => JSON.parse(readFileSync(file, 'utf8'))
/** Runs a command, and drops the lines by which a slow machine says that a cell still runs. */
const runWith: typeof program.runWith = async (...args) => {
  const ended = await program.runWith(...args)
  return { ...ended, errors: ended.errors.replace(/^.*: running for .*\n/gm, '') }
}
const run = (...args: string[]) => runWith({}, ...args)
const quickly = ['run', '--types', 'ignore']
write('plain.md', '1')

/** Options that abort a signal when a cell prints "now". */
function atNow(stop: AbortController) {
  const errors = { write: (text: string) => text.includes('now') && stop.abort() }
  return { errors, signal: stop.signal }
}

test('a run that hurries reports the verdicts of its cut cell, and names what did not run', async () => {
  write('cut.md', `${pingPong}\nawait check(pingPong)\nconsole.error('now')\nawait new Promise(() => {})`, '2', '3')
  const stop = new AbortController()
  const ending = { hurry: stop.signal, failures: [], flushed: async () => {}, outliveOutput() {} }
  const { code, out } = await runWith(
    { ...atNow(stop), ending },
    ...quickly,
    'cut.md',
    'plain.md',
    '--reporter',
    'json=cut.json',
  )
  assert.equal(code, 130)
  const second = pingPong.split('\n').length + 7
  assert.deepEqual(out.trimEnd().split('\n').slice(-3), [
    `cut.md: The cell at line 2 was stopped. The cells at lines ${second} and ${second + 3} did not run.`,
    '1 notebook did not run: plain.md',
    'The run was interrupted.',
  ])
  const { notebooks, errors } = documentIn('cut.json')
  assert.deepEqual(errors, [{ name: 'Interrupted', message: 'The run was interrupted.' }])
  assert.deepEqual(
    notebooks.map(({ ok, notRun, checks, unfinishedCells }) => [
      ok,
      notRun,
      checks[0]?.verdict,
      unfinishedCells?.map(({ began }) => began),
    ]),
    [
      [false, undefined, 'violated', [true, false, false]],
      [false, true, undefined, undefined],
    ],
  )
})

test('the terminal says once that the run was interrupted, and once what is left', async () => {
  write('once.md', "console.error('now')\nawait new Promise(() => {})")
  const stop = new AbortController()
  let printed = ''
  const errors = {
    write(text: string) {
      printed += text
      if (text.includes('now')) stop.abort()
    },
  }
  const { code, out } = await runWith({ errors, signal: stop.signal }, ...quickly, 'once.md')
  assert.equal(code, 130)
  assert.equal(`${printed}${out}`.match(/interrupted/gi)?.length, 1)
  assert.equal(`${printed}${out}`.match(/was stopped/g)?.length, 1)
  assert.doesNotMatch(`${printed}${out}`, /error/)
})

test("a cell's own error is no interruption, whatever its name", async () => {
  write('named.md', "throw Object.assign(new Error('mine'), { name: 'Interrupted' })")
  const { code, errors } = await run(...quickly, 'named.md')
  assert.deepEqual([code, errors.split('\n')[0]], [2, 'named.md:2:21: mine'])
})

longTest('a log that was never read has no verdict, although another check has one', async () => {
  const checked = "await check(pingPong, { expect: { 'never done': 'violated' } })"
  write('follow.md', `${pingPong}\n${checked}\nconsole.error('now')`)
  const { code } = await runWith(atNow(new AbortController()), 'validate', 'follow.md', 'none.jsonl', '--follow')
  assert.equal(code, 130)
})

longTest('a report that cannot be written is named by the others, which have the exit code of the run', async () => {
  const late = await run(...quickly, 'plain.md', '--reporter', 'json=late.json', '--reporter', 'junit=/dev/full')
  assert.equal(late.code, 2)
  assert.match(late.errors, /^protocol-notebook: The report \/dev\/full cannot be written: .*\n$/)
  const { exitCode, errors, notebooks } = documentIn('late.json')
  assert.deepEqual([exitCode, errors?.[0].name, notebooks[0].ok], [2, 'WriteError', true])

  const early = await run(...quickly, 'plain.md', '--reporter', 'junit=/proc/no/such', '--reporter', 'json=late.json')
  assert.deepEqual([early.code, early.out], [2, ''])
  assert.match(early.errors, /^protocol-notebook: The report \/proc\/no\/such cannot be written: .*\n$/)
  assert.equal(documentIn('late.json').notebooks[0].notRun, true)
})

longTest('a cache that cannot be written is one warning', async () => {
  write('other.md', '2')
  const { code, errors } = await runWith({ cacheFolder: '/proc/no/such' }, ...quickly, 'plain.md', 'other.md')
  assert.equal(code, 0)
  assert.match(errors, /^protocol-notebook: warning: the cache of results cannot be used: .*\n$/)
})

longTest('types that a dead thread has not checked are not right', async () => {
  writeFileSync('dies.cjs', 'process.exit(1)')
  const { code, out } = await runWith(
    { types: { worker: join(folder, 'dies.cjs'), typesRoot: folder } },
    'types',
    'plain.md',
  )
  assert.equal(code, 2)
  assert.match(out, /The types could not be checked/)
})

longTest('code that is nested too deeply is refused in the same words, and costs no other result', async () => {
  write('deep.md', `const x = ${'['.repeat(20_000)}${']'.repeat(20_000)}`, `${pingPong}\nawait check(pingPong)`)
  const refusal =
    'deep.md:2:1: SyntaxError: The code is nested more than 150 levels deep. Move inner parts into variables.\n'
  const linted = await run('lint', 'deep.md', 'plain.md')
  assert.deepEqual([linted.code, linted.errors, linted.out], [2, refusal, '1 error in 2 notebooks\n'])
  const ran = await run(...quickly, 'deep.md', '--reporter', 'markdown', '--grep', 'ping')
  assert.deepEqual([ran.code, ran.errors.slice(0, refusal.length)], [2, refusal])
  assert.match(ran.errors.slice(refusal.length), /^ {4}const x = \[+…\n {4}\^\n$/)
  assert.match(ran.out, /### “never done” is violated/)
  const updated = await run(...quickly, 'deep.md', '--json', '--update')
  assert.deepEqual(
    JSON.parse(updated.out).notebooks[0].errors.map(({ name }) => name),
    ['SyntaxError'],
  )
  assert.deepEqual(
    readdirSync('.').filter((file) => file.endsWith('.part')),
    [],
  )
})
