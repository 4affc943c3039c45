import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, afterEach, before } from 'node:test'
import { pathToFileURL } from 'node:url'
import type { CodeAction, TextEdit, WorkspaceEdit } from 'vscode-languageserver-protocol'
import { longTest, test } from '../../../../effort.js'
import type { Editor } from '../editor.js'
import { applied, type Marked, openMarked } from '../marked.js'
import { acquireEditor, releaseEditor } from '../sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
afterEach(() => editor.closeNotebooks())
after(releaseEditor)

const open = (...cells: string[]) => openMarked(editor, cells)
const ask = <Result>(method: string, params: object): Promise<Result> => editor.connection.sendRequest(method, params)

const style = { tabSize: 2, insertSpaces: true }

const rename = (marked: Marked, newName: string, mark = '') => marked.ask<WorkspaceEdit>('rename', { newName }, mark)

test('renames a name in all cells, from its declaration or from any use', async () => {
  const cells = [
    'const pe⟦a⟧ers = [1]\npeers',
    'const peers2 = { peers, other: pe⟦b⟧ers }',
    '{ const peers = 2; peers }\nexport { pe⟦c⟧ers as p }',
  ]
  const expected = [
    'const others = [1]\nothers',
    'const peers2 = { peers: others, other: others }',
    '{ const peers = 2; peers }\nexport { others as p }',
  ]
  for (const mark of ['a', 'b', 'c']) {
    const marked = await open(...cells)
    assert.deepEqual(marked.after(await rename(marked, 'others', mark)), expected, mark)
    await marked.notebook.close()
  }
})

longTest('renames an exported name, a type, a property, and a destructured one', async () => {
  const exported = await open('export const a⟦⟧ = 1', 'a + 1')
  assert.deepEqual(exported.after(await rename(exported, 'b')), ['export const b = 1', 'b + 1'])
  const type = await open('interface Vote { term: number }', 'const v: Vo⟦⟧te = { term: 1 }')
  assert.deepEqual(type.after(await rename(type, 'Ballot')), [
    'interface Ballot { term: number }',
    'const v: Ballot = { term: 1 }',
  ])
  const property = await open('interface Vote { te⟦⟧rm: number }', 'const term = 1\nconst v: Vote = { term }')
  assert.deepEqual(property.after(await rename(property, 'epoch')), [
    'interface Vote { epoch: number }',
    'const term = 1\nconst v: Vote = { epoch: term }',
  ])
  const bound = await open('const { te⟦⟧rm } = { term: 1 }', 'term')
  assert.deepEqual(bound.after(await rename(bound, 't')), ['const { term: t } = { term: 1 }', 't'])
})

longTest('renames in imported files, as they are in the editor, and the other way round', async () => {
  const path = join(editor.folder, 'edited.ts')
  const uri = pathToFileURL(path).href
  await writeFile(path, '')
  const unsaved = 'export const quorum = 2\nexport const twice = quorum * 2'
  await editor.connection.sendNotification('textDocument/didOpen', {
    textDocument: { uri, languageId: 'typescript', version: 1, text: unsaved },
  })
  const marked = await open(
    "import { quorum } from './edited'\nquorum",
    'quo⟦⟧rum',
    "import { quorum as q } from './edited'\nq",
  )
  const edit = await rename(marked, 'majority')
  assert.deepEqual(marked.after(edit), [
    "import { majority } from './edited'\nmajority",
    'majority',
    "import { majority as q } from './edited'\nq",
  ])
  assert.equal(
    applied(unsaved, edit.changes?.[uri] ?? []),
    'export const majority = 2\nexport const twice = majority * 2',
  )
  await editor.connection.sendNotification('textDocument/didChange', {
    textDocument: { uri, version: 2 },
    contentChanges: [{ text: 'export const quorum = "two"' }],
  })
  editor.forget()
  const version = await marked.notebook.type(1, 'const n: number = quorum')
  assert.equal((await marked.notebook.diagnostics(1, version)).length, 1, 'what is not saved counts')
  await editor.connection.sendNotification('textDocument/didClose', { textDocument: { uri } })
})

longTest('an imported name gets an alias in the notebook; names inside the library cannot be renamed', async () => {
  const marked = await open("import { setup } from 'xstate'\nsetup", 'set⟦a⟧up({}).createMach⟦b⟧ine({})')
  assert.deepEqual(marked.after(await rename(marked, 'start', 'a')), [
    "import { setup as start } from 'xstate'\nstart",
    'start({}).createMachine({})',
  ])
  await assert.rejects(marked.ask('prepareRename', {}, 'b'), /xstate|cannot|can not/i)
  const other = await open('const a⟦⟧ = 1')
  await assert.rejects(rename(other, 'not a name'), /'not a name' cannot be a name in TypeScript/)
})

async function actions(marked: Marked, only?: string[], mark = '', end = mark): Promise<CodeAction[]> {
  const { textDocument, position: start } = marked.at(mark)
  const diagnostics = await editor.diagnostics(textDocument.uri, 1)
  return ask('textDocument/codeAction', {
    textDocument,
    range: { start, end: marked.at(end).position },
    context: { diagnostics, triggerKind: 1, ...(only && { only }) },
  })
}

/** Texts of the cells after a code action, which is first resolved as an editor does it. */
async function done(marked: Marked, found: readonly CodeAction[], title: string | RegExp): Promise<string[]> {
  const action = found.find((each) => (typeof title === 'string' ? each.title === title : title.test(each.title)))
  assert.ok(action, `${title} among: ${found.map((each) => each.title).join(', ')}`)
  return marked.after((action.edit ? action : await ask<CodeAction>('codeAction/resolve', action)).edit)
}

longTest(
  'quick fixes: spelling, missing imports, missing functions, unused names, and all faults of a kind at once',
  async () => {
    const spelling = await open('const peers = [1]', 'pee⟦⟧s.length')
    assert.deepEqual(await done(spelling, await actions(spelling), /spelling/), ['const peers = [1]', 'peers.length'])
    const missing = await open("import { send } from 'protocol-notebook'\nsend", 'broad⟦⟧cast')
    assert.deepEqual(
      (await done(missing, await actions(missing), /Add import/))[1],
      "import { broadcast } from 'protocol-notebook'\n\nbroadcast",
    )
    const unknown = await open('const a = 1', 'const b: number = coun⟦⟧t(a)')
    assert.match(
      (await done(unknown, await actions(unknown), /Add missing function/))[1] ?? '',
      /^const b: number = count\(a\)\n\nfunction count\(a: number\): number \{\n {2}throw new Error\([^\n]+\n\}$/,
    )
    const unused = await open("import { send, reply⟦⟧ } from 'protocol-notebook'\nsend")
    assert.deepEqual(await done(unused, await actions(unused), /Remove unused declaration/), [
      "import { send } from 'protocol-notebook'\nsend",
    ])
    const several = await open('function f() {\n  const a⟦⟧ = 1\n  const b = 2\n}')
    assert.deepEqual(await done(several, await actions(several), 'Delete all unused declarations'), [
      'function f() {\n}',
    ])
  },
)

longTest('refactorings extract a constant or a function, and let the author name it', async () => {
  const marked = await open('const peers = [1, 2]', 'const size = ⟦a⟧peers.length + 1⟦b⟧\nconst half = size / 2')
  const found = await actions(marked, ['refactor'], 'a', 'b')
  assert.deepEqual(await done(marked, found, /Extract to constant in (enclosing|module) scope/), [
    'const peers = [1, 2]',
    'const newLocal = peers.length + 1\nconst size = newLocal\nconst half = size / 2',
  ])
  const extract = found.find(({ title }) => /Extract to function in module scope/.test(title))
  const resolved = await ask<CodeAction>('codeAction/resolve', extract!)
  assert.deepEqual(marked.after(resolved.edit), [
    'const peers = [1, 2]',
    'const size = newFunction()\nconst half = size / 2\n\nfunction newFunction() {\n  return peers.length + 1\n}',
  ])
  assert.deepEqual(resolved.command?.arguments, [marked.notebook.cell(1), 0, 13])
  assert.ok(!found.some(({ title }) => /Move to/.test(title)), 'nothing is moved to other files')
})

longTest('organising imports changes one cell, and keeps the imports that other cells use', async () => {
  const marked = await open(
    "import { setup, createActor, assign⟦⟧ } from 'xstate'\nimport { send } from 'protocol-notebook'\nsetup\n",
    'assign',
  )
  assert.deepEqual(await done(marked, await actions(marked, ['source.organizeImports']), /Organize/), [
    "import { assign, setup } from 'xstate'\nsetup\n",
    'assign',
  ])
  const half = await open("import { setup } from 'xstate'\nconst a = {⟦⟧")
  assert.deepEqual(await actions(half, ['source.organizeImports']), [], 'half-typed code is left alone')
})

longTest('unused imports are faded, as soon as no cell uses them', async () => {
  const marked = await open("import { setup, assign } from 'xstate'\nsetup", 'assign')
  assert.deepEqual(await marked.notebook.diagnostics(0), [])
  editor.forget()
  await marked.notebook.type(1, '1')
  const [problem] = await marked.notebook.diagnostics(0)
  assert.equal(problem?.message, "'assign' is declared but its value is never read.")
  assert.deepEqual(problem?.tags, [1])
})

test('formats a cell, a range, and the line that was just typed', async () => {
  const marked = await open('const  a = {b:1}\nif (a) {\nfoo( a )\n}⟦⟧\n\n')
  const { textDocument, position } = marked.at()
  const all = await ask<TextEdit[]>('textDocument/formatting', { textDocument, options: style })
  assert.equal(applied(marked.texts[0]!, all), 'const a = { b: 1 }\nif (a) {\n  foo(a)\n}\n\n')
  const range = { start: { line: 2, character: 0 }, end: { line: 2, character: 8 } }
  const part = await ask<TextEdit[]>('textDocument/rangeFormatting', { textDocument, range, options: style })
  assert.equal(applied(marked.texts[0]!, part), 'const  a = {b:1}\nif (a) {\n  foo(a)\n}\n\n')
  const typed = await ask<TextEdit[]>('textDocument/onTypeFormatting', {
    textDocument,
    position,
    ch: '}',
    options: style,
  })
  assert.equal(applied(marked.texts[0]!, typed), 'const  a = {b:1}\nif (a) {\n  foo(a)\n}\n\n')
})
