/** An installation whose TypeScript 7 is missing, or cannot be executed. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { cellOutput, runCells } from '../../../out/server/common/editor/messages.js'
import { Editor } from '../../../out/test/server/frontends/lsp/editor.js'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'

const scratch = scratchFolder('protocol-notebook-untyped')
after(() => fs.rmSync(scratch, { recursive: true, maxRetries: 3 }))
const file = (name) => path.join(scratch, name)
const filter = (each) => !/(\btsc(\.exe)?|\.map)$/.test(each)
for (const part of ['package.json', 'dist'])
  fs.cpSync(path.join(repository, part), file(part), { recursive: true, filter })

const lamp = `import { createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
const machine = createMachine({ initial: 'on', states: { on: { after: { 5: 'off' } }, off: {}, broken: {} } })
await check(protocol({ name: 'Lamp', nodes: { lamp: { machine } }, properties: ({ always }) => ({ whole: always(({ lamp }) => !lamp[0].matches('broken')) }) }))`
for (const name of ['a', 'b']) fs.writeFileSync(file(`${name}.protocol.md`), `\`\`\`ts protocol\n${lamp}\n\`\`\`\n`)

function assertSaysOnce(code, ...args) {
  const options = { cwd: scratch, encoding: 'utf8' }
  const { status, stdout, stderr } = spawnSync(process.execPath, ['dist/cli.js', ...args], options)
  // The summary repeats each error, but without the full stop.
  assert.equal((stdout + stderr).match(/Types are off.*\.$/gm)?.length, 1, stdout + stderr)
  assert.equal(status, code, stdout + stderr)
  return stdout
}

test('notebooks run, with one warning for all', () => {
  assert.match(assertSaysOnce(0, 'run', '--no-cache', 'a.protocol.md', 'b.protocol.md'), /2 states.*2 states/s)
})

test('commands that demand types fail', () => {
  assertSaysOnce(2, 'run', '--no-cache', '--types', 'fail', 'a.protocol.md')
  assertSaysOnce(2, 'types', 'a.protocol.md')
})

test('a program that cannot be executed counts as missing', () => {
  for (const mode of [0o644, 0o755]) {
    fs.writeFileSync(file('dist/compiler/tsc'), '\x7fELF\0\0\0\0', { mode })
    assertSaysOnce(2, 'types', 'a.protocol.md')
    fs.rmSync(file('dist/compiler/tsc'))
  }
})

test('the editor says so once, shows syntax errors and the lint, and runs cells', async (context) => {
  const editor = await Editor.start({ trusted: true }, file('dist/server.cjs'))
  context.after(() => editor.close())
  const { connection } = editor
  const [messages, outputs] = [[], []]
  connection.onRequest('window/showMessageRequest', ({ message }) => void messages.push(message))
  connection.onNotification(cellOutput.method, ({ output }) => outputs.push(output))
  const notebook = await editor.open('a.protocol.md', [lamp])
  const unfinished = await editor.open('b.protocol.md', ['const n = ('])
  const shows = (opened, words) => editor.latest(opened.cell(0)).some(({ message }) => words.test(message))
  while (!shows(notebook, /broken/) || !shows(unfinished, /./)) await sleep(50, undefined, { signal: context.signal })
  const place = { textDocument: { uri: notebook.cell(0) }, position: { line: 3, character: 8 } }
  for (const request of ['hover', 'completion']) await connection.sendRequest(`textDocument/${request}`, place)
  await connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(0)] })
  assert.equal(outputs.findLast(({ report }) => report).report.statistics.distinct, 2)
  assert.equal(messages.length, 1)
  assert.match(messages[0], /^Types are off/)
})
