/** The commands follow a notebook's imports into the user's files. */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { after } from 'node:test'
import { longTest, test } from '../../../effort.js'
import { run, runWith } from './program.js'

const before = process.cwd()
const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
process.chdir(folder)
after(() => {
  process.chdir(before)
  rmSync(folder, { recursive: true })
})

const writeNotebook = (name: string, code: string) => writeFileSync(name, `\`\`\`ts protocol\n${code}\n\`\`\`\n`)

writeFileSync(
  'lamp.ts',
  `import { createMachine } from 'xstate'
export const lamp = createMachine({
  initial: 'off',
  states: { off: { on: { press: 'onn' } }, on: {} },
})`,
)
writeFileSync('all.ts', "export * from './lamp.js'")
writeNotebook('direct.protocol.md', "import { lamp } from './lamp.js'\nlamp.id")
writeNotebook('indirect.protocol.md', "import { lamp } from './all.js'\nlamp.id")
const both = ['indirect.protocol.md', 'direct.protocol.md']

test('lint reports a slip at the line of its file, once for two notebooks', async () => {
  const { code, out } = await run('lint', ...both, '--reporter', 'sarif=lint.sarif', '--reporter', 'text')
  assert.equal(code, 1)
  assert.match(out, /^lamp\.ts:4:34: error PN103: .*"onn".*\n1 error in 2 notebooks\n$/)
  const [result, ...others] = JSON.parse(readFileSync('lint.sarif', 'utf8')).runs[0].results
  const { artifactLocation, region } = result.locations[0].physicalLocation
  assert.deepEqual([artifactLocation.uri, region.startLine, others], ['lamp.ts', 4, []])
  const [first, second] = JSON.parse((await run('lint', '--json', ...both)).out).notebooks
  assert.deepEqual([first.problems[0].file, first.problems[0].line, second.problems], ['lamp.ts', 4, []])
})

test('a file may have options and machines that the notebook does not use', async () => {
  const machines = `import { setup } from 'xstate'
import type { Message } from 'protocol-notebook'
export const door = setup({
  types: { events: {} as { type: 'kick' } | Message<{ type: 'knock' }> },
  guards: { isWeak: () => false },
}).createMachine({ on: { kick: { guard: 'isWeak' }, knock: {} } })
export const clock = setup({}).createMachine({ on: { look: { guard: () => Date.now() > 0 } } })`
  const used = `import { protocol } from 'protocol-notebook'
protocol({ name: 'A house', nodes: { door: { machine: door } } })`
  const rulesOf = async (code: string) => {
    writeNotebook('house.protocol.md', code)
    return (await run('lint', 'house.protocol.md')).out.match(/PN\d+/g)
  }
  writeFileSync('house.ts', machines)
  assert.deepEqual(await rulesOf(`${machines}\n${used}`), ['PN106', 'PN102', 'PN106', 'PN110'])
  assert.deepEqual(await rulesOf(`import { door } from './house.js'\n${used}`), ['PN106'])
})

test("XState's error for a slip in a file points at the slip", async () => {
  const { errors } = await runWith({}, 'run', 'direct.protocol.md')
  assert.match(errors, /^lamp\.ts:4:33: Error: Invalid transition/)
})

longTest('the files of the gallery and of the labs have no problems', async () => {
  const { out } = await run('lint', '--json', resolve(import.meta.dirname, '../../../../../notebooks'))
  const problems: { file: string }[] = JSON.parse(out).notebooks.flatMap((each: { problems: [] }) => each.problems)
  assert.deepEqual(
    problems.filter(({ file }) => !file.endsWith('.md')),
    [],
  )
})
