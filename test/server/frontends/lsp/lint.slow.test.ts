import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, afterEach, before } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { CodeAction, Diagnostic } from 'vscode-languageserver-protocol'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { longTest, test } from '../../../effort.js'
import { cellsOf } from '../../runtime/language/machines/gallery.js'
import type { Editor } from './editor.js'
import { acquireEditor, releaseEditor } from './sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
afterEach(() => editor.closeNotebooks())
after(releaseEditor)

const lost = `import { setup } from 'xstate'
const machine = setup({}).createMachine({
  initial: 'idle',
  states: {
    idle: {},
    lost: {},
  },
})`

/** Findings of the lint in a cell, as soon as they are as wanted. */
async function findings(
  uri: string,
  wanted: (found: readonly Diagnostic[]) => boolean,
): Promise<readonly Diagnostic[]> {
  for (;;) {
    const found = editor.latest(uri).filter(({ code }) => /^PN/.test(String(code)))
    if (wanted(found)) return found
    await setTimeout(20)
  }
}

test('a finding has its code, its page and an action that ignores it, which it then does', async () => {
  const notebook = await editor.open('lint.protocol.md', [lost])
  const [diagnostic] = await findings(notebook.cell(0), (all) => all.length > 0)
  assert.equal(diagnostic.code, 'PN101')
  assert.match(readFileSync(fileURLToPath(diagnostic.codeDescription!.href), 'utf8'), /^# PN101: unreachable-state/)
  const actions = await editor.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
    textDocument: { uri: notebook.cell(0) },
    range: diagnostic.range,
    context: { diagnostics: [diagnostic] },
  })
  const ignore = actions.find(({ title }) => title === 'Ignore PN101 here')
  const [edit] = ignore!.edit!.changes![notebook.cell(0)]
  assert.equal(edit.newText, '    // protocol-ignore PN101\n')
  await notebook.type(0, lost.replace('    lost', `${edit.newText}    lost`))
  await findings(notebook.cell(0), (all) => all.length === 0)
})

longTest('a fault that TypeScript also finds is reported once, by the lint; the next shows after its fix', async () => {
  const setUp = `setup({ types: { events: {} as { type: 'go' } }, guards: { ready: () => true } })`
  const text = `import { setup } from 'xstate'
const machine = ${setUp}.createMachine({
  initial: 'idle',
  entry: 'note',
  states: {
    idle: { on: { go: { target: 'busy', guard: 'raedy' } } },
    busy: { on: { gone: 'idle' }, description: 1 },
  },
})`
  const notebook = await editor.open('once.protocol.md', [text])
  const hasFinding = (all: readonly Diagnostic[]) => all.some(({ code }) => code === 'PN121')
  await notebook.diagnostics(0, 1, 2)
  await findings(notebook.cell(0), hasFinding)
  const errors = editor.latest(notebook.cell(0)).filter(({ severity }) => severity === 1)
  const lines = text.split('\n')
  assert.deepEqual(
    errors
      .map(({ code, range: { start, end } }) => `${code} ${lines[start.line]?.slice(start.character, end.character)}`)
      .sort(),
    ['PN121 raedy', 'PN122 note', 'PN126 gone'],
  )
  await notebook.type(0, text.replace('raedy', 'ready').replace("entry: 'note',", '').replace('gone', 'go'))
  const typeError = () =>
    editor.latest(notebook.cell(0)).find(({ code, range }) => code === 2322 && range.start.line === 6)
  while (!typeError()) await setTimeout(20)
  assert.match(String(typeError()?.message), /description|number/)
})

longTest('a vote that is not on disk is found, with its fix, and nothing else', async () => {
  const cells = cellsOf('raft').map(({ text }) => text)
  const forgetful = cells.findIndex((text) => text.includes(", durable: ['currentTerm', 'votedFor']"))
  const texts = cells.slice(0, forgetful + 1).map((text) => text.replace(", durable: ['currentTerm', 'votedFor']", ''))
  const notebook = await editor.open('raft.protocol.md', texts)
  const [found, ...more] = await findings(notebook.cell(forgetful), (all) => all.length > 0)
  assert.deepEqual(
    [found, ...more].map(({ code }) => code),
    ['PN112'],
  )
  const actions = await editor.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
    textDocument: { uri: notebook.cell(forgetful) },
    range: found.range,
    context: { diagnostics: [found] },
  })
  const [edit] = actions.find(({ title }) => title === 'Make "currentTerm" and "votedFor" durable')!.edit!.changes![
    notebook.cell(forgetful)
  ]
  const document = TextDocument.create('', '', 1, texts[forgetful])
  const mended = TextDocument.applyEdits(document, [edit])
  assert.ok(mended.includes("durable: ['currentTerm', 'votedFor']"))
  await notebook.type(forgetful, mended)
  await findings(notebook.cell(forgetful), (all) => all.length === 0)
  for (const index of texts.keys()) assert.deepEqual(await findings(notebook.cell(index), () => true), [])
})
