import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, afterEach, before } from 'node:test'
import { countText } from '../../../../extension/marks/markText.js'
import { unsavedImports } from '../../../../server/common/editor/importedFiles.js'
import { countsChanged, runCells, transitionCounts } from '../../../../server/common/editor/messages.js'
import type { CountPlace } from '../../../../server/common/report/places.js'
import { longTest, test } from '../../../effort.js'
import type { Editor } from './editor.js'
import { acquireEditor, releaseEditor } from './sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
afterEach(() => editor.closeNotebooks())
after(releaseEditor)

const machine = `import { createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
const light = createMachine({
  initial: 'red',
  states: {
    red: { after: { 10: 'green' }, on: { jump: 'green', fail: 'broken' } },
    green: { after: { 10: 'red' } },
    broken: {},
  },
})
const lights = protocol({ name: 'Lights', nodes: { light: { machine: light, count: 2 } }, properties: () => ({}) })`

test('behind each line how often the last check took it; nothing once the text is another', async () => {
  const notebook = await editor.open('counts.protocol.md', [machine, 'await check(lights)'])
  let changes = 0
  editor.connection.onNotification(countsChanged.method, () => void changes++)
  const shown = async () => {
    const counts = await editor.connection.sendRequest<CountPlace[]>(transitionCounts.method, {
      notebook: notebook.uri,
    })
    const lines = [...new Set(counts.map(({ range }) => range.start.line))].sort((a, b) => a - b)
    return lines.map((line) => `${line}: ${countText(counts.filter(({ range }) => range.start.line === line))}`)
  }
  assert.deepEqual(await shown(), [])
  await editor.connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(1)] })
  assert.ok(changes > 0)
  assert.deepEqual(await shown(), ['2: light: 4 local states', '5: 10 2× · jump ⚠ 0× · fail ⚠ 0×', '6: 2×'])
  await notebook.type(0, machine.replace('fail:', 'stop:'))
  assert.deepEqual(await shown(), [])
})

test('the lines of a handler that never ran are marked, also in an imported file', async () => {
  const file = `export async function charge(bank: { charge(): Promise<number> }) {
  if ((await bank.charge()) > 0) return 'paid'
  await bank.charge()
}`
  writeFileSync(join(editor.folder, 'unrunCharge.ts'), file)
  const cell = `import { check, fromAsync, protocol, service } from 'protocol-notebook'
import { charge } from './unrunCharge.js'
const bank = service({ n: 0 }, { charge: (state) => ++state.n })
const api = fromAsync({ bank }, ({ bank }) => charge(bank), { atStart: true })
const nodes = { bank: { machine: bank }, api: { machine: api } }
await check(protocol({ name: 'Bank', nodes, properties: ({ always }) => ({ up: always(({ api }) => api[0].up) }) }))`
  const notebook = await editor.open('unrun.protocol.md', [cell])
  await editor.connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(0)] })
  const counts = await editor.connection.sendRequest<CountPlace[]>(transitionCounts.method, { notebook: notebook.uri })
  const marks = counts.filter(({ uri }) => uri.endsWith('/unrunCharge.ts'))
  assert.deepEqual([marks.map(({ range }) => range.start.line), countText(marks)], [[2], '⚠ 0×'])
})

longTest('a transition that only an earlier check took keeps its number', async () => {
  const jumps = "await check(lights.with({ name: 'Jumps', inputs: { light: [{ event: { type: 'jump' }, max: 1 }] } }))"
  const notebook = await editor.open('earlier.protocol.md', [machine, jumps, 'await check(lights)'])
  const { uri } = notebook
  await editor.connection.sendRequest(runCells.method, { notebook: uri, cells: [notebook.cell(1), notebook.cell(2)] })
  const counts = await editor.connection.sendRequest<CountPlace[]>(transitionCounts.method, { notebook: uri })
  assert.match(countText(counts.filter(({ range }) => range.start.line === 5)), /^10 2× · jump [1-9]\d*× · fail ⚠ 0×$/)
})

test('a search that ended early does not warn of the transitions that it has not reached', async () => {
  const properties = "({ always }) => ({ red: always(({ light }) => light[0].matches('red')) })"
  const failing = `await check(lights.with({ name: 'Red', properties: ${properties} }))`
  const notebook = await editor.open('early.protocol.md', [machine, failing])
  const { uri } = notebook
  await editor.connection.sendRequest(runCells.method, { notebook: uri, cells: [notebook.cell(1)] })
  const counts = await editor.connection.sendRequest<CountPlace[]>(transitionCounts.method, { notebook: uri })
  assert.match(countText(counts), /local states?/)
  assert.doesNotMatch(countText(counts), /⚠/)
})

test('there are no counts while a file that the notebook imports has unsaved edits', async () => {
  const [imported, other] = ['size.ts', 'other.ts'].map((name) => join(editor.folder, name))
  for (const path of [imported, other]) writeFileSync(path, 'export const size = 2')
  const notebook = await editor.open('unsaved.protocol.md', [`import './size.js'\n${machine}`, 'await check(lights)'])
  const { connection } = editor
  await connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(1)] })
  const counts = () => connection.sendRequest<CountPlace[]>(transitionCounts.method, { notebook: notebook.uri })
  const unsaved = (...paths: string[]) => connection.sendRequest(unsavedImports.method, { paths })
  assert.deepEqual(await unsaved(imported, other), { [notebook.uri]: [imported] })
  assert.deepEqual(await counts(), [])
  assert.deepEqual(await unsaved(), { [notebook.uri]: [] })
  assert.notDeepEqual(await counts(), [])
})
