import assert from 'node:assert/strict'
import { utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import {
  cellCode,
  cellEnded,
  cellOutput,
  cellStarted,
  inspect,
  interruptKernel,
  type NotebookCode,
  type NotificationOf,
  type RequestOf,
  restartKernel,
  runCells,
  staleCells,
  trustChanged,
} from '../../../../server/common/editor/messages.js'
import type { CellOutput } from '../../../../server/common/report/output.js'
import { Editor } from './editor.js'

let editor: Editor
const events: string[] = []
const waiting = new Set<() => void>()

before(async () => {
  editor = await Editor.start({ trusted: false })
  const note = <Params extends { cell: string }>(
    { method }: NotificationOf<Params>,
    words: (params: Params) => string,
  ) =>
    editor.connection.onNotification(method, (params: Params) => {
      events.push(`${params.cell.replace(/^.*#/, '')} ${words(params)}`)
    })
  note(cellStarted, () => 'started')
  note(cellEnded, ({ success }) => (success ? 'succeeded' : 'failed'))
  note(cellOutput, ({ output }) => textOf(output))
  editor.connection.onNotification(staleCells.method, ({ cells }: { cells: string[] }) => {
    events.push(`stale: ${cells.map((cell) => cell.replace(/^.*#/, '')).join(', ')}`)
    for (const look of waiting) look()
  })
})
after(async () => {
  assert.equal(await editor.close(), 0, 'the server ends as asked, with its kernels')
})

function textOf(output: CellOutput): string {
  return output.type === 'error' ? output.error.message : output.text.trim()
}

const ask = <Params, Result>({ method }: RequestOf<Params, Result>, params: Params): Promise<Result> =>
  editor.connection.sendRequest(method, params)

test('nothing is evaluated before the workspace is trusted', async () => {
  const notebook = await editor.open('untrusted.protocol.md', ['1 + 1'])
  await ask(runCells, { notebook: notebook.uri, cells: [notebook.cell(0)] })
  assert.deepEqual(events.splice(0), [
    'c0 started',
    'c0 Nothing runs in a workspace that is not trusted. Trust the workspace to run cells.',
    'c0 failed',
  ])
  const inquiry = { type: 'close' as const, inspections: [] }
  await assert.rejects(
    ask(inspect, { notebook: notebook.uri, cell: notebook.cell(0), inquiry }),
    /the workspace is not trusted/,
  )
  await editor.connection.sendNotification(trustChanged.method, { trusted: true })
  await ask(runCells, { notebook: notebook.uri, cells: [notebook.cell(0)] })
  assert.deepEqual(events.splice(0), ['c0 started', 'c0 2', 'c0 succeeded'])
  await notebook.close()
})

test('runs a cell with its dependencies, and reports the cells that an edit makes stale', async () => {
  const notebook = await editor.open('run.protocol.md', ['const n = 20', 'n * 2 + 2'])
  await ask(runCells, { notebook: notebook.uri, cells: [notebook.cell(1)] })
  assert.deepEqual(events.splice(0), ['c0 started', 'c0 succeeded', 'c1 started', 'c1 42', 'c1 succeeded'])
  const stale = new Promise<void>((resolve) => waiting.add(resolve))
  await notebook.type(0, 'const n = 1')
  await stale
  assert.deepEqual(events.splice(0), ['stale: c0, c1'])
  await notebook.close()
})

test('a result is stale as soon as an imported notebook is saved with a change', async () => {
  const other = join(editor.folder, 'other.protocol.md')
  await writeFile(other, '```ts protocol\nconst n = 1\n```\n')
  const notebook = await editor.open('importer.protocol.md', ["import { n } from './other.protocol.md'\nn"])
  await ask(runCells, { notebook: notebook.uri, cells: [notebook.cell(0)] })
  assert.deepEqual(events.splice(0), ['c0 started', 'c0 1', 'c0 succeeded'])
  const stale = new Promise<void>((resolve) => waiting.add(resolve))
  await writeFile(other, '```ts protocol\nconst n = 2\n```\n')
  await utimes(other, new Date(), new Date(Date.now() + 5000))
  await editor.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [] })
  await stale
  assert.deepEqual(events.splice(0), ['stale: c0'])
  await notebook.close()
})

test('the key of a cell changes with the code that it needs, and with nothing else', async () => {
  const keysAfter = async (change: () => Promise<unknown>) => {
    const told = new Promise<NotebookCode>((resolve) =>
      editor.connection.onNotification(cellCode.method, ({ code }: { code: NotebookCode }) => resolve(code)),
    )
    await change()
    return Object.values((await told).keys)
  }
  const notebook = await editor.open('keys.protocol.md', ['const n = 1', 'n + 1', '2'])
  await ask(interruptKernel, { notebook: notebook.uri })
  const [, user, other] = await keysAfter(() => notebook.type(0, 'const n = 2'))
  assert.deepEqual((await keysAfter(() => notebook.insert(0, 'const m = 0'))).slice(2), [user, other])
  const shadowed = await keysAfter(() => notebook.insert(2, 'const n = 3'))
  assert.deepEqual([shadowed[3] === user, shadowed[4] === other], [false, true])
  await notebook.close()
})

test('an endless cell is interrupted, and the kernel starts anew', async () => {
  const notebook = await editor.open('endless.protocol.md', ['await new Promise(() => {})', "'alive'"])
  const running = ask(runCells, { notebook: notebook.uri, cells: [notebook.cell(0)] })
  await ask(interruptKernel, { notebook: notebook.uri })
  await running
  assert.ok(events.splice(0).includes('c0 failed'))
  await ask(restartKernel, { notebook: notebook.uri })
  events.length = 0
  await ask(runCells, { notebook: notebook.uri, cells: [notebook.cell(1)] })
  assert.ok(events.includes('c1 succeeded'))
  await notebook.close()
})

test('a notebook that is not open is refused in words', async () => {
  await assert.rejects(ask(runCells, { notebook: 'file:///nowhere.protocol.md', cells: [] }), /is not open/)
})
