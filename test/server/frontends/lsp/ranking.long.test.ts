/** The order of completions and quick fixes, in a project with Node's types. */
import assert from 'node:assert/strict'
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { type CodeAction, CompletionItemKind, type CompletionList } from 'vscode-languageserver-protocol'
import { Editor } from './editor.js'
import { openMarked } from './marked.js'

let editor: Editor
before(async () => {
  editor = await Editor.start({ trusted: false })
  const types = 'node_modules/@types/node'
  await cp(join(import.meta.dirname, '../../../../..', types), join(editor.folder, types), { recursive: true })
})
after(() => editor.close())

const imports = "import { setup } from 'xstate'\nimport { protocol, reply } from 'protocol-notebook'"

/** The completions with these labels, in the order of their sort keys. */
async function ranked(text: string, ...labels: string[]): Promise<string[]> {
  const { items } = await (await openMarked(editor, [imports, text])).ask<CompletionList>('completion')
  const found = items
    .filter(({ label }) => labels.includes(label))
    .sort((one, other) => String(one.sortText).localeCompare(String(other.sortText)))
    .map(({ kind, label, labelDetails }) =>
      kind === CompletionItemKind.Snippet ? 'snippet' : (labelDetails?.description ?? label),
    )
  return [...new Set(found.map((each) => each.replace('node:', '')))]
}

test('completion ranks snippets, the library, XState, and then Node', async () => {
  assert.deepEqual(await ranked('machine⟦⟧', 'machine'), ['snippet', 'os'])
  assert.deepEqual(await ranked('protocol⟦⟧', 'protocol'), ['snippet', 'protocol'])
  assert.deepEqual(await ranked('const a = reply⟦⟧', 'reply'), ['snippet', 'reply'])
  const property =
    "protocol({ name: '', nodes: {}, properties: ({ always }) => ({ always⟦⟧\n a: always(() => true) }) })"
  assert.equal((await ranked(property, 'always'))[0], 'snippet')
  const found = await ranked('const a = se⟦⟧', 'send', 'sendTo', 'setImmediate')
  assert.deepEqual(found.slice(0, 4), ['snippet', 'protocol-notebook', 'xstate', 'setImmediate'])
})

test("inside a statement, the author's names and the keys of an object come first", async () => {
  assert.equal((await ranked('const sender = 1\nconst a = send⟦⟧', 'send', 'sender'))[0], 'sender')
  assert.deepEqual(await ranked('const a: { crash?: 1 } = { cra⟦⟧ }', 'crash', 'crash?'), ['crash?', 'snippet'])
})

test('the hover of an error gets the common fixes, and a request at the caret gets all', async () => {
  const { notebook } = await openMarked(editor, ['broadcast()'])
  const diagnostics = await notebook.diagnostics(0)
  const { start, end } = diagnostics[0].range
  const titlesIn = async (range: object) => {
    const actions = await editor.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
      textDocument: { uri: notebook.cell(0) },
      range,
      context: { diagnostics, only: ['quickfix'], triggerKind: 1 },
    })
    return actions.map(({ title }) => title)
  }
  assert.deepEqual(await titlesIn({ start, end }), ['Add import from "protocol-notebook"'])
  assert.ok((await titlesIn({ start, end: start })).includes("Add missing function declaration 'broadcast'"))
})

test('the preferred fix and the fix for all import from the libraries', async () => {
  const marked = await openMarked(editor, ["send('a1', { type: 'ask' })\nlog('asked')\nhostname()"])
  const diagnostics = await marked.notebook.diagnostics(0)
  const actionsAt = (line: number, kind: string) =>
    editor.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
      textDocument: { uri: marked.notebook.cell(0) },
      range: diagnostics[line].range,
      context: { diagnostics: [diagnostics[line]], only: [kind] },
    })
  for (const [line, module] of ['protocol-notebook', 'xstate'].entries()) {
    const fixes = await actionsAt(line, 'quickfix')
    assert.equal(fixes[0].title, `Add import from "${module}"`)
    assert.deepEqual(
      fixes.filter(({ isPreferred }) => isPreferred),
      [fixes[0]],
    )
  }
  const [{ edit }] = await actionsAt(0, 'source.addMissingImports')
  const [text] = marked.after(edit ?? {})
  for (const line of [/send } from 'protocol-notebook'/, /log } from 'xstate'/, /hostname } from '(node:)?os'/])
    assert.match(text, line)
})
