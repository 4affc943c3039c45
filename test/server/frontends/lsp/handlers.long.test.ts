import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import type { Diagnostic } from 'vscode-languageserver-protocol'
import { Client } from '../../../extension/debug/adapter/client.js'
import { type EditedNotebook, Editor } from './editor.js'

const counter = `export async function increment(db: { read(): Promise<number>; write(count: number): Promise<void> }) {
  const count = await db.read()
  await db.write(count + 1)
}`
const cell = `import { check, fromAsync, protocol, service } from 'protocol-notebook'
import { increment } from './counter.js'

export const seen = new Set<number>()
export const done = new WeakSet<object>()
const db = service({ count: 0 }, {
  read: (state) => state.count,
  write: (state, count: number) => void (state.count = count),
})
const api = fromAsync({ db }, async ({ db }) => {
  // first
  await increment(db)
  const { read: fetch } = db
  await new Promise((resolve) => setTimeout(resolve, 5)).then(() => fetch())
})
const counting = protocol({
  name: 'Counting',
  nodes: {
    db: { machine: db },
    api: { machine: api },
  },
  inputs: { api: [{ event: { type: 'add' }, max: 2 }] },
  properties: ({ always }) => ({ 'below two': always(({ db }) => db[0].context.count < 2) }),
})
await check(counting)`

let editor: Editor
let counterUri: string
before(async () => {
  editor = await Editor.start({ trusted: true })
  const path = join(editor.folder, 'counter.ts')
  writeFileSync(path, counter)
  counterUri = pathToFileURL(path).href
})
after(() => editor.close())

test('the debugger stops at an await in an imported file, and at a method', async () => {
  const notebook = await editor.open('debugged.protocol.md', [cell])
  const session = await Client.debug(editor, notebook, 0, 'below two')
  const breakAt = async (path: string, ...lines: number[]): Promise<boolean[]> => {
    const set = await session.ask('setBreakpoints', { source: { path }, breakpoints: lines.map((line) => ({ line })) })
    return set.breakpoints.map(({ verified }: { verified: boolean }) => verified)
  }
  assert.deepEqual(await breakAt(counterUri, 3, 4), [true, false])
  await session.go('configurationDone')
  assert.equal((await session.go('next')).line, 'const count = await db.read()')
  const { reason, node, line } = await session.go('continue')
  assert.deepEqual([reason, node, line], ['breakpoint', 'api1', 'await db.write(count + 1)'])
  assert.equal(await session.value('db1.context.count'), '0')
  await breakAt(counterUri)
  assert.deepEqual(await breakAt(notebook.cell(0), 8), [true])
  const served = await session.go('continue')
  assert.equal(served.reason, 'breakpoint')
  assert.match(served.stack[0], /db1 receives write\(1\) from api1, for run #1 \(counter\.ts:3\)$/)
  await notebook.close()
})

async function typeUntil(notebook: EditedNotebook, text: string, wanted: RegExp): Promise<Diagnostic> {
  await notebook.type(0, text)
  for (const end = Date.now() + 600_000; Date.now() < end; await setTimeout(50)) {
    const found = editor.latest(notebook.cell(0)).find(({ message }) => wanted.test(String(message)))
    if (found) return found
  }
  assert.fail(`${wanted} is not among ${JSON.stringify(editor.latest(notebook.cell(0)))}`)
}

test('while typing, a violation links to its awaits, and what is refused is underlined at its line', async () => {
  const notebook = await editor.open('typed.protocol.md', [cell])
  assert.deepEqual(await notebook.diagnostics(0), [])
  const violation = await typeUntil(notebook, `${cell}\n`, /"below two" is violated/)
  assert.equal(violation.relatedInformation?.[0].location.uri, counterUri)
  assert.deepEqual(editor.latest(notebook.cell(0)), [violation])
  const slips = [
    ['const { read: fetch } = db', '', /cannot use `fetch`/, 'fetch()'],
    ['// first', 'if (!done.has(seen)) await db.read()\n  done.add(seen)', /changes "done"/, 'done.add'],
    ['=> state.count,', '=> state.count + seen.add(2).size,', /changes "seen" \(used in read/, 'seen.add'],
    ['write: (', 'write: async (', /returns a promise/, 'write: async'],
    ['fromAsync({ db }', 'fromAsync({ db, cache: db }', /neither a role nor a node/, 'api: { machine'],
  ] as const
  for (const [right, wrong, message, culprit] of slips) {
    const text = cell.replace(right, wrong).replace('increment(db)', 'increment(db as never)')
    const { range } = await typeUntil(notebook, text, message)
    const line = text.split('\n')[range.start.line]
    assert.ok(line.includes(culprit), `${message} is at ${line}`)
  }
  await notebook.close()
})
