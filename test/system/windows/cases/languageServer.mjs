/** Edits and runs a notebook with CRLF in the language server. */
import './awkwardFolder.mjs'
import assert from 'node:assert/strict'
import path from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { fileAddress } from '../../../../out/server/common/editor/fileAddress.js'
import { cellEnded, cellOutput, interruptKernel, runCells } from '../../../../out/server/common/editor/messages.js'
import { Editor } from '../../../../out/test/server/frontends/lsp/editor.js'
import { digitsCell, shopCell, shopFiles, withCrlf, writeFiles } from './shop.mjs'

const editor = await Editor.start({ trusted: true }, undefined, {
  protocolNotebook: { checkAsYouType: { budget: 60_000 } },
})
after(async () => assert.equal(await editor.close(), 0))
const { connection, folder } = editor
const outputs = []
const endedCells = []
connection.onNotification(cellOutput.method, ({ output }) => outputs.push(output))
connection.onNotification(cellEnded.method, ({ cell }) => endedCells.push(cell))

writeFiles(folder, shopFiles)
const cart = path.join(folder, 'src', 'cart.ts')
const checking = 'await check(shop, { threads: 1 })'
const notebook = await editor.open(
  '명세\\shop.protocol.md',
  [shopCell, `${checking}\nconst n: number = ''`].map(withCrlf),
)

/** The place of the last letter of `text` in the first cell. */
function placeOf(text) {
  const lines = shopCell.split('\n')
  const line = lines.findIndex((each) => each.includes(text))
  const character = lines[line].indexOf(text) + text.length - 1
  return { textDocument: { uri: notebook.cell(0) }, position: { line, character } }
}

async function until(isDone) {
  while (!isDone()) await sleep(50)
  return isDone()
}
const diagnostic = (index, words) =>
  until(() => editor.latest(notebook.cell(index)).find(({ message }) => words.test(message)))
const run = (index) =>
  connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(index)] })

test('the workspace is on Windows, in a path with spaces and Korean letters', () => {
  assert.match(folder, /^[A-Z]:\\.*내 프로젝트 \(new\)/)
})

test('a type error is marked in its line', async () => {
  assert.deepEqual((await diagnostic(1, /number/)).range.start, { line: 1, character: 6 })
})

test('a definition is in the imported file, spelled as VS Code does', async () => {
  const found = JSON.stringify(await connection.sendRequest('textDocument/definition', placeOf('machine: cart')))
  assert.ok(found.includes(JSON.stringify(fileAddress(cart))), found)
})

test('hover, completion and rename answer', async () => {
  const ask = (method, params) => connection.sendRequest(`textDocument/${method}`, params)
  assert.match(JSON.stringify(await ask('hover', placeOf('= protocol'))), /protocol/)
  assert.ok((await ask('completion', placeOf('context.i'))).items.some(({ label }) => label === 'items'))
  const { changes } = await ask('rename', { ...placeOf('const shop'), newName: 'store' })
  assert.deepEqual(Object.keys(changes).sort(), [notebook.cell(0), notebook.cell(1)])
})

test('a cell runs', async () => {
  await run(1)
  assert.equal(outputs.findLast(({ report }) => report).report.properties['at most two'].verdict, 'violated')
})

test('an edit starts a check in the background, which marks the property', async () => {
  await notebook.type(1, checking)
  assert.equal((await diagnostic(0, /is violated/)).range.start.line, placeOf('at most two').position.line)
})

test('an unsaved edit of an imported file reaches the types, with its URI as other editors spell it', async () => {
  const text = withCrlf(shopFiles['src/cart.ts'].replaceAll('items', 'count'))
  const textDocument = { uri: pathToFileURL(cart).href, languageId: 'typescript', version: 1, text }
  await connection.sendNotification('textDocument/didOpen', { textDocument })
  assert.equal((await diagnostic(0, /'items' does not exist/)).range.start.line, placeOf('.items').position.line)
})

for (const [what, code] of [
  ['a search', digitsCell(9, { seconds: 600 })],
  ['an endless loop', 'for (;;) {}'],
]) {
  test(`an interrupt ends ${what}`, async () => {
    await notebook.replace(0, notebook.cells.length, [`console.log('begun')\nawait 0\n${code}`])
    outputs.length = 0
    const running = run(0)
    await until(() => outputs.some(({ text }) => text?.includes('begun')))
    await sleep(500)
    await connection.sendRequest(interruptKernel.method, { notebook: notebook.uri })
    await running
    assert.ok(endedCells.includes(notebook.cell(0)))
  })
}
