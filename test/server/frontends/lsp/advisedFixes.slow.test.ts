/** An edit that a message spells out is a quick fix at its underline. `slips.long.test.ts` tries many more type errors. */
import assert from 'node:assert/strict'
import { after, afterEach, before, test } from 'node:test'
import type { CodeAction, Diagnostic } from 'vscode-languageserver-protocol'
import type { Editor } from './editor.js'
import { openMarked } from './marked.js'
import { acquireEditor, releaseEditor } from './sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
afterEach(() => editor.closeNotebooks())
after(releaseEditor)

const right = `import { assign, fromPromise, not, setup } from 'xstate'
import { type Message, protocol, send } from 'protocol-notebook'
const client = setup({
  types: { events: {} as Message<{ type: 'response' } | { type: 'grant'; token: number }> },
}).createMachine({
  initial: 'waiting',
  states: { waiting: { on: { grant: 'holding' } }, holding: { type: 'final' } },
})
const server = setup({ types: { context: {} as { token: number } }, guards: { spent: ({ context }) => context.token > 1 } }).createMachine({
  context: { token: 1 },
  entry: send('client1', ({ context }) => ({ type: 'grant', token: context.token })),
  on: { '*': [{ guard: not('spent'), actions: assign(() => ({ token: 2 })) }, {}] },
})
const model = protocol({
  name: 'Slips',
  faults: { crash: { max: 1, nodes: ['client'] } },
  nodes: { client: { machine: client }, server: { machine: server } },
  properties: ({ always }) => ({ positive: always((state) => state.server[0].context.token > 0) }),
})`

const slips: readonly (readonly [right: string, wrong: string, message: RegExp])[] = [
  [" | { type: 'grant'; token: number }", '', /Add `\| Message<{ type: 'grant'; token: number }>`/],
  [
    "({ context }) => ({ type: 'grant', token: context.token })",
    "{ type: 'grant', token: context.token }",
    /Only a function/,
  ],
  ['server[0].context', 'server.context', /is a list of nodes/],
  ['server[0]', 'server[1]', /count from 0/],
  ["{ type: 'final' }", '{ final: true }', /XState ignores `final`/],
  ["not('spent')", "'!spent'", /no guard "!spent"/],
  ['assign(() => ({ token: 2 }))', '() => ({ token: 2 })', /wrap the function/],
  ["name: 'Slips',", "name: 'Slips'", /',' expected/],
  ["nodes: ['client']", 'nodes: [client]', /name of a role, in quotes/],
  ['{ machine: server }', 'server', /A role is an object/],
]

for (const [from, to, message] of slips) {
  test(`the first quick fix at the underline restores ${from}`, async () => {
    const marked = await openMarked(editor, [`⟦⟧${right.replace(from, to)}`])
    const isShown = (diagnostic: { message: unknown }) => message.test(`${diagnostic.message}`)
    let diagnostics: readonly Diagnostic[] = []
    // The lint and the types are published one after the other.
    for (let times = 1; diagnostics.length === 0; times++)
      diagnostics = (await marked.notebook.diagnostics(0, 1, times)).filter(isShown)
    const { start } = diagnostics[0].range
    const context = { diagnostics, triggerKind: 2 }
    const actions = await marked.ask<CodeAction[]>('codeAction', { range: { start, end: start }, context })
    assert.equal(marked.after(actions[0].edit)[0], right)
  })
}
