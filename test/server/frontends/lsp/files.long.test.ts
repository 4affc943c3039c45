import assert from 'node:assert/strict'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import type { CodeAction, TextDocumentEdit, WorkspaceEdit } from 'vscode-languageserver-protocol'
import { TextDocument } from 'vscode-languageserver-textdocument'
import type { BreakpointPlace } from '../../../../server/common/editor/breakpointPlaces.js'
import {
  cellOutput,
  placesForBreakpoints,
  placesOfTrace,
  runCells,
  statechartAt,
  transitionCounts,
} from '../../../../server/common/editor/messages.js'
import type { StatechartAt } from '../../../../server/common/report/chart/chart.js'
import type { CellOutput } from '../../../../server/common/report/output.js'
import type { CountPlace, TracePlaces } from '../../../../server/common/report/places.js'
import { Editor } from './editor.js'
import { applied } from './marked.js'

let editor: Editor
before(async () => {
  editor = await Editor.start({ trusted: true }, undefined, {}, true)
})
after(() => editor.close())

const machine = `import { setup } from 'xstate'
import type { Message } from 'protocol-notebook'

export const lamp = setup({
  types: { events: {} as Message<{ type: 'press' }> },
}).createMachine({
  initial: 'dark',
  states: {
    dark: { on: { press: 'bright' } },
    bright: { on: { press: 'dark' } },
  },
})
export const watts = 40
`
const cells = [
  `import { check, protocol } from 'protocol-notebook'
import { lamp, watts } from './machine.ts'`,
  `const room = protocol({
  name: 'A room',
  nodes: { lamp: { machine: lamp } },
  inputs: { lamp: [{ event: { type: 'press' }, max: 2 }] },
  properties: ({ always }) => ({ 'stays dark': always(({ lamp }) => !lamp[0].matches('bright')) }),
})
await check(room)`,
]

/** Names of folders, with their form in `Uri.toString()` of VS Code. */
const folders = {
  plain: 'plain',
  '@acme R&D/C++ 전등 (copy 2)': '%40acme%20R%26D/C%2B%2B%20%EC%A0%84%EB%93%B1%20%28copy%202%29',
}

async function opened(folder: keyof typeof folders, name = 'lamp') {
  await mkdir(join(editor.folder, folder), { recursive: true })
  await writeFile(join(editor.folder, folder, 'machine.ts'), machine)
  const notebook = await editor.open(`${folder}/${name}.protocol.md`, cells)
  const uri = `file://${editor.folder}/${folders[folder]}/machine.ts`
  const { connection } = editor
  return {
    notebook,
    uri,
    edited: (version: number, text: string) =>
      version === 1
        ? connection.sendNotification('textDocument/didOpen', {
            textDocument: { uri, languageId: 'typescript', version, text },
          })
        : connection.sendNotification('textDocument/didChange', {
            textDocument: { uri, version },
            contentChanges: [{ text }],
          }),
    closed: () => connection.sendNotification('textDocument/didClose', { textDocument: { uri } }),
    rename(cell: number, word: string, newName: string): Promise<WorkspaceEdit> {
      const text = notebook.texts[cell]
      const position = TextDocument.create('', '', 1, text).positionAt(text.indexOf(word) + 1)
      return connection.sendRequest('textDocument/rename', {
        textDocument: { uri: notebook.cell(cell) },
        position,
        newName,
      })
    },
  }
}

const changesOf = (edit: WorkspaceEdit, uri: string): TextDocumentEdit | undefined =>
  (edit.documentChanges as TextDocumentEdit[]).find(({ textDocument }) => textDocument.uri === uri)

for (const folder of Object.keys(folders) as (keyof typeof folders)[]) {
  test(`in ${folder}: a name is changed where it stands in the editor, not where it stood on disk`, async () => {
    const { notebook, uri, edited, closed, rename } = await opened(folder)
    const unsaved = `// one\n// two\n${machine}`
    await edited(1, machine)
    await edited(2, unsaved)
    for (const [cell, word, newName] of [
      [1, 'bright', 'lit'],
      [0, 'watts', 'power'],
    ] as const) {
      const edit = await rename(cell, word, newName)
      const changes = changesOf(edit, uri)
      assert.equal(changes?.textDocument.version, 2)
      assert.equal(applied(unsaved, changes?.edits as never), unsaved.replaceAll(word, newName))
      assert.equal(changesOf(edit, notebook.cell(cell))?.textDocument.version, 1)
    }
    await closed()
    assert.equal(changesOf(await rename(1, 'bright', 'lit'), uri)?.textDocument.version, null, 'the file on disk')
    await notebook.close()
  })

  test(`in ${folder}: marks, counts, breakpoints and charts are in the imported file`, async () => {
    const { notebook, uri } = await opened(folder)
    const outputs: CellOutput[] = []
    const { connection } = editor
    const listening = connection.onNotification(
      cellOutput.method,
      ({ output }: { output: CellOutput }) => void outputs.push(output),
    )
    await connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(1)] })
    listening.dispose()
    const report = outputs.flatMap((output) => (output.type === 'check' ? [output.report] : [])).at(-1)
    const trace = report?.properties['stays dark']?.trace
    assert.ok(report && trace, JSON.stringify(outputs))
    const { protocol } = report
    const asked = { notebook: notebook.uri, cell: notebook.cell(1), protocol }
    const marks = await connection.sendRequest<TracePlaces>(placesOfTrace.method, { ...asked, trace })
    assert.deepEqual([marks.steps[0][0].uri, marks.steps[0][0].range.start.line], [uri, 8])
    const counts = await connection.sendRequest<CountPlace[]>(transitionCounts.method, { notebook: notebook.uri })
    assert.deepEqual(
      counts.filter((count) => count.uri === uri).map(({ range }) => range.start.line),
      [3, 8],
    )
    const stops = await connection.sendRequest<BreakpointPlace[]>(placesForBreakpoints.method, {
      ...asked,
      property: 'stays dark',
    })
    assert.ok(stops.some((stop) => stop.uri === uri && stop.range.start.line === 8))
    const chart = await connection.sendRequest<StatechartAt>(statechartAt.method, {
      uri,
      position: { line: 9, character: 6 },
    })
    assert.equal(chart?.name, 'lamp')
    await notebook.close()
  })
}

test('an edit of a file that has changed behind our back is refused, and the next one is right', async () => {
  const { notebook, uri, rename } = await opened('plain', 'behind')
  assert.ok(changesOf(await rename(0, 'watts', 'power'), uri))
  // no watcher reports the change, because the file is in no folder that the editor has open
  const longer = `// one more line\n${machine}`
  await writeFile(join(editor.folder, 'plain', 'machine.ts'), longer)
  await assert.rejects(rename(0, 'watts', 'power'), /machine\.ts has changed in the meantime\. Try again\./)
  const changes = changesOf(await rename(0, 'watts', 'power'), uri)
  assert.equal(applied(longer, changes?.edits as never), longer.replace('watts', 'power'))
  await notebook.close()
})

test('a file with a byte order mark, and one that is not in UTF-8', async () => {
  const { notebook, uri, rename, edited, closed } = await opened('plain', 'encodings')
  const file = join(editor.folder, 'plain', 'machine.ts')
  const oneLine =
    "import { setup } from 'xstate'; export const watts = 40; export const lamp = setup({}).createMachine({})"
  await writeFile(file, `\uFEFF${oneLine}`)
  await edited(1, oneLine)
  await closed()
  const changes = changesOf(await rename(0, 'watts', 'power'), uri)
  assert.equal(applied(oneLine, changes?.edits as never), oneLine.replace('watts', 'power'))
  // "전등" in the encoding of Korean Windows
  await writeFile(
    file,
    Buffer.concat([Buffer.from('/* '), Buffer.from([0xc0, 0xfc, 0xb5, 0xee]), Buffer.from(` */ ${oneLine}`)]),
  )
  await edited(1, oneLine)
  await closed()
  await assert.rejects(rename(0, 'watts', 'power'), /machine\.ts is not in UTF-8\. Open it, and try again\./)
  await notebook.close()
})

test('a quick fix that was found in another text is not offered', async () => {
  const text = `import { setup } from 'xstate'
const light = setup({}).createMachine({ initial: 'red', states: { red: { on: { go: 'gren' } }, green: {} } })`
  const notebook = await editor.open('fixes.protocol.md', [text])
  const found = async (version: number) => {
    for (;;) {
      const diagnostics = await notebook.diagnostics(0, version)
      const own = diagnostics.filter(({ code }) => code === 'PN103')
      if (own.length > 0) return own
      editor.forget()
    }
  }
  const diagnostics = await found(1)
  const fixes = async () => {
    const { range } = diagnostics[0]
    const textDocument = { uri: notebook.cell(0) }
    const asked = { textDocument, range, context: { diagnostics } }
    const actions = await editor.connection.sendRequest<CodeAction[]>('textDocument/codeAction', asked)
    return actions.filter(({ isPreferred, diagnostics: of }) => isPreferred && of?.[0]?.code === 'PN103')
  }
  assert.equal((await fixes()).length, 1)
  await notebook.edit(0, 0, 0, '// moved\n')
  assert.equal((await fixes()).length, 0)
  await notebook.close()
})
