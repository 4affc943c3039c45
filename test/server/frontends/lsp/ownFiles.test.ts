/** A file that a notebook imports gets the help of a cell. */
import assert from 'node:assert/strict'
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { after, afterEach, before } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import {
  type CodeAction,
  type CodeLens,
  type CompletionList,
  type Diagnostic,
  DiagnosticSeverity,
  type Hover,
  type LocationLink,
  type MarkupContent,
} from 'vscode-languageserver-protocol'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { fileAddress } from '../../../../server/common/editor/fileAddress.js'
import { notebooksOnDisk, typeErrorsInFile } from '../../../../server/common/editor/importedFiles.js'
import { statechartAt } from '../../../../server/common/editor/messages.js'
import type { StatechartAt } from '../../../../server/common/report/chart/chart.js'
import { longTest, test } from '../../../effort.js'
import { Editor } from './editor.js'
import { acquireEditor, releaseEditor } from './sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
const opened: File[] = []
afterEach(async () => {
  for (const file of opened.splice(0)) await file.close()
  await editor.closeNotebooks()
})
after(releaseEditor)

const right = `import { send } from 'protocol-notebook'
import { setup } from 'xstate'

export const sender = setup({ guards: { ready: () => true } }).createMachine({
  initial: 'asking',
  states: {
    asking: {
      entry: send('receiver1', { type: 'ping' }),
      on: { pong: 'finished' },
    },
    finished: {},
  },
})
`
const wrong = right.replace("'finished'", "'finishd'")

const cell = (specifier = './sender.js') => `import { setup } from 'xstate'
import { protocol, reply } from 'protocol-notebook'
import { sender } from '${specifier}'
const receiver = setup({}).createMachine({ on: { ping: { actions: reply({ type: 'pong' }) } } })
const ping = protocol({ name: 'Ping', nodes: { sender: { machine: sender }, receiver: { machine: receiver } } })`

const notebookOf = (code: string) => `# Ping\n\n\`\`\`ts protocol\n${code}\n\`\`\`\n`

/** A file on disk, which the editor can open. */
class File {
  readonly uri: string
  readonly #editor: Editor
  #document: TextDocument

  static async write(name: string, text: string, within = editor): Promise<File> {
    const path = join(within.folder, 'own', name)
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, text)
    return new File(within, fileAddress(path), text)
  }

  private constructor(within: Editor, uri: string, text: string) {
    this.uri = uri
    this.#editor = within
    this.#document = TextDocument.create(uri, 'typescript', 1, text)
  }

  open(): Promise<void> {
    opened.push(this)
    const textDocument = { uri: this.uri, languageId: 'typescript', version: 1, text: this.#document.getText() }
    return this.#editor.connection.sendNotification('textDocument/didOpen', { textDocument })
  }

  type(text: string): Promise<void> {
    const version = this.#document.version + 1
    this.#document = TextDocument.create(this.uri, 'typescript', version, text)
    const change = { textDocument: { uri: this.uri, version }, contentChanges: [{ text }] }
    return this.#editor.connection.sendNotification('textDocument/didChange', change)
  }

  close(): Promise<void> {
    return this.#editor.connection.sendNotification('textDocument/didClose', { textDocument: { uri: this.uri } })
  }

  /** Sends a request about the place just within the first occurrence of a text. */
  ask<T>(method: string, at: string, more: object = {}): Promise<T> {
    const position = this.#document.positionAt(this.#document.getText().indexOf(at) + 1)
    const params = { textDocument: { uri: this.uri }, position, ...more }
    return this.#editor.connection.sendRequest(`textDocument/${method}`, params)
  }

  /** The text after a quick fix of a diagnostic. */
  async fixed(diagnostic: Diagnostic, title: RegExp): Promise<string> {
    const about = { range: diagnostic.range, context: { diagnostics: [diagnostic] } }
    const action = (await this.ask<CodeAction[]>('codeAction', '', about)).find((each) => title.test(each.title))
    return TextDocument.applyEdits(this.#document, action?.edit?.changes?.[this.uri] ?? assert.fail(`No ${title}`))
  }
}

/** Waits until a cell or a file has diagnostics with exactly these codes. */
async function shown(uri: string, codes: readonly string[], within = editor): Promise<readonly Diagnostic[]> {
  for (;;) {
    const found = within.latest(uri).filter(({ source }) => source === 'protocol')
    if (found.map(({ code }) => code).join() === codes.join()) return found
    await setTimeout(20)
  }
}

test('a slip in a closed file is underlined there and at its import, once for two notebooks', async () => {
  const file = await File.write('closed/sender.ts', wrong)
  await File.write('closed/all.ts', "export * from './sender.js'")
  const direct = await editor.open('own/closed/direct.protocol.md', [cell()])
  const indirect = await editor.open('own/closed/indirect.protocol.md', [cell('./all.js')])
  for (const notebook of [direct, indirect]) {
    const [{ range, message, relatedInformation }] = await shown(notebook.cell(0), ['imported'])
    assert.deepEqual([range.start, message], [{ line: 2, character: 23 }, 'sender.ts has 1 error.'])
    assert.equal(relatedInformation?.[0].location.uri, file.uri)
  }
  const [{ range }] = await shown(file.uri, ['PN103'])
  assert.deepEqual(range, { start: { line: 8, character: 19 }, end: { line: 8, character: 26 } })
  await editor.closeNotebooks()
  await shown(file.uri, [])
})

test('a file whose notebook is closed is linted while one types, with quick fixes', async () => {
  const file = await File.write('typed/sender.ts', wrong)
  await File.write('typed/ping.protocol.md', notebookOf(cell()))
  await file.open()
  const [slip] = await shown(file.uri, ['PN103'])
  assert.equal(await file.fixed(slip, /"finished"/), right)
  assert.match(await file.fixed(slip, /^Add state/), /finishd: \{\}/)
  await file.type(await file.fixed(slip, /^Ignore/))
  await shown(file.uri, [])
  // Only the notebook knows the nodes.
  await file.type(right.replace('receiver1', 'receiver'))
  await shown(file.uri, ['PN107'])
  await file.close()
  await shown(file.uri, [])
})

test('the names in a file have completion, hovers, definitions and a statechart, and nothing of TypeScript', async () => {
  const file = await File.write('names/src/sender.ts', wrong)
  const { uri } = await File.write('names/models/ping.protocol.md', notebookOf(cell('../src/sender.js')))
  await editor.connection.sendNotification(notebooksOnDisk.method, { uris: [uri] })
  await file.open()
  await shown(file.uri, ['PN103'])
  const { items } = await file.ask<CompletionList>('completion', 'finishd')
  assert.ok(items.some(({ label }) => label === 'finished'))
  await file.type(right)
  const hover = await file.ask<Hover>('hover', "finished'")
  assert.match((hover.contents as MarkupContent).value, /Entered: from `asking`/)
  const [link] = await file.ask<LocationLink[]>('definition', "finished'")
  assert.deepEqual([link.targetUri, link.targetSelectionRange.start.line], [file.uri, 10])
  for (const method of ['completion', 'hover', 'definition']) assert.equal(await file.ask(method, 'setup }'), null)

  await file.type(right.replaceAll('finished', 'done'))
  const [lens, ...others] = await file.ask<CodeLens[]>('codeLens', '')
  assert.deepEqual([lens.range.start.line, others], [3, []])
  const chart = await editor.connection.sendRequest<StatechartAt>(statechartAt.method, lens.command?.arguments?.[0])
  assert.deepEqual(chart.roles, [{ protocol: 'Ping', role: 'sender' }])
  assert.match(JSON.stringify(chart.outline), /"done"/)
})

test('packages, and files that no notebook imports, get nothing', async () => {
  const stray = await File.write('stray/stray.ts', wrong)
  const installed = await File.write('stray/node_modules/some/index.ts', wrong)
  const file = await File.write('stray/sender.ts', wrong)
  await File.write('stray/ping.protocol.md', notebookOf(`${cell()}\nimport './node_modules/some/index.js'`))
  for (const each of [stray, installed, file]) await each.open()
  await shown(file.uri, ['PN103'])
  for (const other of [stray, installed]) {
    assert.deepEqual(editor.published(other.uri), [])
    for (const method of ['completion', 'codeLens']) assert.equal(await other.ask(method, 'finishd'), null)
  }
})

test('an open notebook takes the place of the one on disk', async () => {
  const file = await File.write('both/sender.ts', right)
  await File.write('both/sender.protocol.md', notebookOf(cell().replace('receiver: {', 'server: {')))
  await file.open()
  await shown(file.uri, ['PN107'])
  const notebook = await editor.open('own/both/other.protocol.md', [cell()])
  await shown(file.uri, [])
  await notebook.close()
  await shown(file.uri, ['PN107'])
})

test("what the editor's own TypeScript underlines is only a hint", async () => {
  const file = await File.write('twice/sender.ts', right.replace("'finished'", "{ guard: 'raedy', target: 'finishd' }"))
  await File.write('twice/ping.protocol.md', notebookOf(cell()))
  await file.open()
  const [guard] = await shown(file.uri, ['PN121', 'PN103'])
  const errors = [{ range: guard.range, code: 2322, message: `Type '"raedy"' is not assignable.` }]
  await editor.connection.sendNotification(typeErrorsInFile.method, { uri: file.uri, errors })
  while (editor.latest(file.uri)[0].severity !== DiagnosticSeverity.Hint) await setTimeout(20)
  assert.equal(editor.latest(file.uri)[1].severity, DiagnosticSeverity.Error)
})

longTest('the error of a check while typing is at the slip in the file, unless the lint shows that slip', async () => {
  const own = await Editor.start()
  try {
    const file = await File.write('sender.ts', wrong.replace('      on:', '      // protocol-ignore\n      on:'), own)
    const notebook = await own.open('own/ping.protocol.md', [cell()])
    await notebook.type(0, `${cell()}\n`)
    const [{ range }] = await shown(file.uri, ['failed'], own)
    assert.equal(range.start.line, 9)

    const other = await File.write('other.ts', wrong, own)
    await notebook.type(0, cell('./other.js'))
    await shown(other.uri, ['PN103'], own)
    const lenses = () =>
      own.connection.sendRequest<CodeLens[]>('textDocument/codeLens', { textDocument: { uri: notebook.cell(0) } })
    await notebook.type(
      0,
      cell('./other.js').replace("'Ping',", "'Ping', properties: ({ always }) => ({ up: always(() => true) }),"),
    )
    while (!(await lenses()).some(({ command }) => /finishd/.test(command?.tooltip ?? ''))) await setTimeout(20)
    assert.deepEqual(
      own.latest(other.uri).map(({ code }) => code),
      ['PN103'],
    )
  } finally {
    await own.close()
  }
})
