/** The commands on files in each encoding, and on files that cannot be decoded. */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { test } from '../../../effort.js'
import { savedAs, undecodable } from '../../../notebooks/format/encodings.js'
import { run, runWith } from './program.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
after(() => rmSync(folder, { recursive: true }))

function written(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

const machine = "import { createMachine } from 'xstate'\nexport const machine = createMachine({})\n"
const notebook = (options = '') => `\`\`\`ts protocol
import { check, protocol } from 'protocol-notebook'
import { machine } from './machine'
const nodes = { a: { machine } }
const lamp = protocol({ name: 'Lamp', nodes, properties: ({ always }) => ({ safe: always(() => false) }) })
await check(lamp${options})
\`\`\`
`
const update = (file: string) => runWith({}, 'run', '--update', '--types', 'ignore', file)

test('--update reads a notebook and its imports in each encoding, and keeps the encoding', async () => {
  for (const [encoding, bytes] of Object.entries(savedAs(notebook()))) {
    written('machine.ts', savedAs(machine)[encoding])
    const file = written('a.protocol.md', bytes)
    const { code, errors } = await update(file)
    assert.deepEqual([code, errors], [0, ''], encoding)
    assert.deepEqual(readFileSync(file), savedAs(notebook(", { expect: { safe: 'violated' } }"))[encoding])
  }
})

test('a notebook that cannot be decoded is refused once, and stays as it is', async () => {
  for (const { bytes, line } of Object.values(undecodable(notebook()))) {
    const file = written('a.protocol.md', bytes)
    const { code, errors } = await update(file)
    assert.equal(code, 2)
    assert.deepEqual(errors.match(/not UTF-8.*/g), [`not UTF-8 (line ${line}); save it as UTF-8.`])
    assert.deepEqual(readFileSync(file), bytes)
  }
})

test('a source file that cannot be decoded is refused by an import and by init', async () => {
  const source = written('machine.ts', undecodable(machine)['Windows-1252'].bytes)
  for (const { code, out, errors } of [await update(written('a.protocol.md', notebook())), await run('init', source)]) {
    assert.equal(code, 2)
    assert.match(out + errors, /machine\.ts is not UTF-8 \(line 3\)/)
  }
})

test('a report does not replace a file that cannot be decoded, although it begins like an earlier one', async () => {
  const { bytes } = undecodable('{ "version": 1, "notebooks": []\n')['Windows-1252']
  const report = written('report.json', bytes)
  const { code, errors } = await run('run', '--reporter', `json=${report}`, written('a.protocol.md', notebook()))
  assert.equal(code, 2)
  assert.match(errors, /report\.json would be lost/)
  assert.deepEqual(readFileSync(report), bytes)
})

test('a history has the same verdict in each encoding, and is refused if it cannot be decoded', async () => {
  const history = ['write', 'read']
    .flatMap((call) => ['invoke', 'ok'].map((type) => `{:process 0 :type :${type} :f :${call} :value 1}\n`))
    .join('')
  const judged = async (content: string | Uint8Array) => {
    const { code, out, errors } = await runWith({}, 'history', written('history.edn', content), '--model', 'register')
    return { code, text: (out + errors).replace(/[\d.]+ m?s\b/g, '') }
  }
  const clean = await judged(history)
  assert.equal(clean.code, 0, clean.text)
  for (const bytes of Object.values(savedAs(history))) assert.deepEqual(await judged(bytes), clean)
  for (const { bytes } of Object.values(undecodable(history))) {
    const { code, text } = await judged(bytes)
    assert.equal(code, 2)
    assert.match(text, /history\.edn is not UTF-8 \(line \d/)
  }
})
