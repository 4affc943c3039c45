import assert from 'node:assert/strict'
import { getEventListeners } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { run, runUntil } from './program.js'

const before = process.cwd()
const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
process.chdir(folder)
after(() => {
  process.chdir(before)
  rmSync(folder, { recursive: true })
})

const machine = `import { setup } from 'xstate'
export const lamp = setup({}).createMachine({
  initial: 'off',
  states: { off: { on: { press: 'onn' } }, on: {} },
})
const fan = setup({}).createMachine({ initial: 'still', states: { still: {}, fast: {} } })`
writeFileSync(join(folder, 'lamp.protocol.md'), `# Lamp\n\n\`\`\`ts protocol\n${machine}\n\`\`\`\n`)
const fine = "import { setup } from 'xstate'\nconst idle = setup({}).createMachine({})"
writeFileSync(join(folder, 'fine.protocol.md'), `\`\`\`ts protocol\n${fine}\n\`\`\`\n`)

test('lint prints what the editor shows, with the severities that the project has set', async () => {
  const { code, out } = await run('lint', '.')
  assert.equal(code, 1)
  assert.match(out, /^lamp\.protocol\.md:7:34: error PN\d+: .*"onn".*$/m)
  assert.match(out, /^lamp\.protocol\.md:9:\d+: warning PN101: The state "fast" is never entered/m)
  assert.match(out, /^1 error, 1 warning in 2 notebooks$/m)
  mkdirSync(join(folder, '.vscode'))
  const [, rule = ''] = /error (PN\d+)/.exec(out) ?? []
  const settings = `{\n  // comments are allowed\n  "protocolNotebook.lint": { "${rule}": "off" },\n}`
  writeFileSync(join(folder, '.vscode/settings.json'), settings)
  const milder = await run('lint', '--json', '.')
  assert.equal(milder.code, 0)
  const { notebooks, exitCode } = JSON.parse(milder.out)
  assert.deepEqual([exitCode, notebooks.map(({ ok }: { ok: boolean }) => ok)], [0, [true, true]])
  assert.deepEqual(
    notebooks[1].problems.map(({ code: found }: { code: string }) => found),
    ['PN101'],
  )
  assert.equal((await run('lint', '--max-warnings', '0', 'lamp.protocol.md')).code, 1)
})

test('types prints type errors, and fails for a missing file', async () => {
  writeFileSync(join(folder, 'name.md'), '```ts protocol\nconst name: string = 1\n```\n')
  const { signal } = new AbortController()
  const { code, out, errors } = await runUntil(signal, 'types', 'name.md', 'none.md')
  assert.equal(code, 2)
  assert.match(out, /^name\.md:2:7: error TS2322: /m)
  assert.equal(errors, 'none.md: InputError: There is no such file.\n')
  assert.deepEqual(getEventListeners(signal, 'abort'), [], 'Node warns if each notebook leaves a listener')
})

test('an interrupted command says how many notebooks it has examined', async () => {
  const { code, out } = await runUntil(AbortSignal.abort(), 'lint', 'lamp.protocol.md', 'fine.protocol.md')
  assert.equal(code, 130)
  assert.equal(
    out,
    'No problems in 0 of 2 notebooks\n2 notebooks did not run: lamp.protocol.md and fine.protocol.md\nThe run was interrupted.\n',
  )
})
