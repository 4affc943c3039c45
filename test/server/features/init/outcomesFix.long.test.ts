/** The quick fix adds the outcomes that a node's actors lack, and keeps those that the author has written. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { TypeService } from '../../../../server/runtime/language/types/typeServiceThread.js'
import { typeService } from '../../../bundles.js'

const root = fileURLToPath(new URL('../../../../../', import.meta.url))
const types = new TypeService({
  ...typeService,
})
after(() => types.dispose())

const machine = `import { fromPromise, setup } from 'xstate'
const machine = setup({
  actors: { load: fromPromise(async (): Promise<'full' | 'empty'> => 'full'), save: fromPromise(async () => Date.now() > 0) },
}).createMachine({ invoke: [{ src: 'load' }, { src: 'save', id: 'saving' }] })`

/** The options of the node after the fix; `undefined` if it is not offered. */
async function fixed(options: string, at: string): Promise<string | undefined> {
  const [before, behind] = ["protocol({ name: 'p', nodes: { app: ", ' } })']
  const text = before + options + behind
  const cells = [
    { id: 'machine', text: machine },
    { id: 'protocol', text },
  ]
  types.update({ uri: 'fix', path: join(root, 'fix.protocol.md'), cells })
  const span = { start: text.indexOf(at), end: text.indexOf(at) }
  const actions = await types.ask(
    'actions',
    { notebook: 'fix', cell: 'protocol' },
    { span, problems: [], invoked: false, only: ['quickfix'] },
  )
  const changes = actions?.[0]?.changes?.protocol.changes
  return (
    changes &&
    TextDocument.applyEdits(TextDocument.create('', '', 0, text), [...changes]).slice(before.length, -behind.length)
  )
}

test('a node without `actors` gets them', async () => {
  assert.equal(
    await fixed('{ machine }', 'machine'),
    "{ machine, actors: { load: { resolves: ['full', 'empty'], rejects: [] }, save: { resolves: [true, false], rejects: [] } } }",
  )
})

test('written options stay, also under the id of an invoke', async () => {
  assert.equal(
    await fixed('{ machine, actors: {\n  saving: { hangs: true },\n} }', 'saving'),
    "{ machine, actors: {\n  saving: { hangs: true, resolves: [true, false], rejects: [] },\n  load: { resolves: ['full', 'empty'], rejects: [] },\n} }",
  )
})

test('it is not offered if nothing is missing, or elsewhere', async () => {
  assert.equal(
    await fixed("{ machine, actors: { load: { calls: 'db1' }, save: { resolves: [true] } } }", 'actors'),
    undefined,
  )
  assert.equal(await fixed('{ machine, count: 2 }', 'count'), undefined)
})
