/** Help with a first draft: no types, missing imports, and guessed options. */
import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, afterEach, before, test } from 'node:test'
import type { CodeAction, LocationLink, WorkspaceEdit } from 'vscode-languageserver-protocol'
import { Editor } from './editor.js'
import { openMarked } from './marked.js'
import { acquireEditor, releaseEditor } from './sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
afterEach(() => editor.closeNotebooks())
after(releaseEditor)

const imports = `import { assign, enqueueActions, setup } from 'xstate'
import { protocol, reply, send } from 'protocol-notebook'`

test('the light bulb and Ctrl+. both offer the missing import first, and no accessors', async (test) => {
  const project = await Editor.start({ trusted: false })
  test.after(() => project.close())
  // TypeScript tends to hide packages that the project does not list.
  await writeFile(join(project.folder, 'package.json'), '{}')
  const marked = await openMarked(project, [
    "import { setup } from 'xstate'",
    "setup({}).createMachine({ on: { lock: { actions: ass⟦⟧ign({}) } }, entry: broadcast({ type: 'hello' }), exit: raise({ type: 'bye' }) })",
  ])
  const diagnostics = (await marked.notebook.diagnostics(1)).filter(({ message }) => /'assign'/.test(`${message}`))
  const range = { start: marked.at().position, end: marked.at().position }
  const ask = (context: object) =>
    marked.ask<CodeAction[]>('codeAction', { range, context: { diagnostics, ...context } })
  for (const triggerKind of [2, 1]) {
    const actions = await ask({ triggerKind })
    assert.deepEqual(
      actions.filter(({ title }) => /xstate|accessors/.test(title)),
      [actions[0]],
    )
    assert.ok(actions[0].isPreferred)
    assert.match(marked.after(actions[0].edit)[1], /^import { assign } from 'xstate'\n/)
  }
  const [all] = await ask({ only: ['source.addMissingImports'] })
  for (const line of [/{ assign, raise } from 'xstate'/, /{ broadcast } from 'protocol-notebook'/])
    assert.match(marked.after(all.edit)[1], line)
})

const lock = (key: string) => [
  imports,
  `const client = setup({}).createMachine({
  context: { owner: 1 },
  entry: send('server1', ({ context }) => ({ type: 'rel⟦send⟧ease', owner: context.owner })),
  on: { release: {}, '*': {} },
})`,
  `const isFree = (data) => data.${key} === null
const server = setup({ guards: { free: ({ context }) => isFree(context) } }).createMachine({
  context: { ⟦⟧${key}: null, last: { owner: 0 } },
  entry: [({ context }) => { context['${key}'] = context.last.owner }],
  exit: enqueueActions(({ enqueue, context: { ${key} } }) => enqueue.assign({ ${key}: !${key} })),
  on: {
    lock: { guard: 'free', actions: [assign({ ${key}: ({ event }) => event.owner }), reply({ type: 'gra⟦reply⟧nted' })] },
    release: { guard: (args) => args.context.⟦use⟧${key}, actions: assign(() => ({ ${key}: null })) },
  },
})`,
  `const model = protocol({
  name: 'Lock',
  nodes: { client: { machine: client }, server: { machine: server, durable: ['${key}'] } },
  properties: ({ always }) => ({
    p: always(({ client, server }) => server.every((each) => each.context.${key} !== client[0].context.owner)),
  }),
})`,
  `const other = protocol({
  name: 'Other',
  nodes: { server: { machine: setup({}).createMachine({ context: { owner: 1 } }) } },
  properties: ({ always }) => ({ p: always(({ server }) => server[0].context.owner) }),
})`,
]

test('renames a key of an untyped context in its machine and in properties, and nothing else of that name', async () => {
  const marked = await openMarked(editor, lock('owner'))
  const expected = lock('holder').map((text) => text.replace(/⟦\w*⟧/g, ''))
  for (const mark of ['', 'use'])
    assert.deepEqual(marked.after(await marked.ask<WorkspaceEdit>('rename', { newName: 'holder' }, mark)), expected)
  await assert.rejects(marked.ask('rename', { newName: 'last' }), /There is already a key "last"/)
  await assert.rejects(marked.ask('rename', { newName: 'a b' }), /cannot be a name/)
})

test('goes from a sent message to its handlers, also before there is a protocol', async () => {
  const targets = async (cells: string[], mark: string) => {
    const marked = await openMarked(editor, cells)
    return (await marked.ask<LocationLink[]>('definition', {}, mark)).map((link) => marked.words(link))
  }
  assert.deepEqual(await targets(lock('owner'), 'send'), ['3: release'])
  assert.deepEqual(await targets(lock('owner'), 'reply'), ['2: *'])
  assert.deepEqual(await targets(lock('owner').slice(0, 3), 'send'), ['2: release', '3: release'])
})

test('an unknown key is sent elsewhere only if it would mean the same there', async () => {
  const rows = [
    ["network: { loss: { max: 2, messages: ['gossip'] } }", undefined],
    ["network: { loss: { max: 2, only: ['gossip'] } }", undefined],
    ["network: { duplication: { max: 2, nodes: ['a'] } }", undefined],
    ["network: { messages: ['gossip'] }", undefined],
    ["network: { loss: { max: 2, order: 'fifo' } }", '{ network: { order: ... } }'],
    ['faults: { loss: { max: 2 } }', '{ network: { loss: ... } }'],
  ]
  const cells = rows.map(([options]) => `protocol({ name: 'p', nodes: { a: { machine } }, ${options} })`)
  const { notebook } = await openMarked(editor, [`${imports}\nconst machine = setup({}).createMachine({})`, ...cells])
  for (const [at, [, place]] of rows.entries()) {
    const message = `${(await notebook.diagnostics(at + 1)).find(({ source }) => source === 'ts')?.message}`
    assert.doesNotMatch(message, /Use 'max'/)
    assert.match(message, /does not exist/)
    assert.equal(/belongs in `\w+\((.*)\)`/.exec(message)?.[1], place)
  }
})
