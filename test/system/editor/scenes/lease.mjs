/** A lease whose store lacks a guard. Its tokens rise without end. */
import { frameWith } from '../../../support/host/looking.mjs'

export const guard = 'guard: ({ context, event }) => event.token >= context.last, '
export const model = `import { check, type Message, protocol, reply, send } from 'protocol-notebook'
import { assign, setup } from 'xstate'

const client = setup({ types: { events: {} as Message<{ type: 'grant'; token: number }> } }).createMachine({
  entry: send('server1', { type: 'request' }),
  initial: 'on',
  states: { on: { after: { 100: { target: 'on', reenter: true, actions: send('server1', { type: 'request' }) } } } },
  on: { grant: { actions: send('store1', ({ event }) => ({ type: 'write', token: event.token })) } },
})
const server = setup({ types: { context: {} as { token: number } } }).createMachine({
  context: { token: 0 },
  on: {
    request: {
      actions: [
        assign({ token: ({ context }) => context.token + 1 }),
        reply(({ context }) => ({ type: 'grant', token: context.token })),
      ],
    },
  },
})
const store = setup({
  types: { context: {} as { last: number }, events: {} as Message<{ type: 'write'; token: number }> },
}).createMachine({
  context: { last: 0 },
  on: {
    write: {
      actions: assign({ last: ({ event }) => event.token }),
    },
  },
})
const lease = protocol({
  name: 'Lease',
  nodes: { client: { machine: client, count: 2 }, server: { machine: server }, store: { machine: store } },
  properties: ({ step }) => ({
    fenced: step((before, after) => after.store[0].context.last >= before.store[0].context.last),
  }),
})`

export const notebookOf = (cells) => cells.map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join('\n')

/** Runs in the extension host. Puts the cursor before some code of the first cell. */
export async function placeCursor({ window, workspace, Selection }, code) {
  const { document } = workspace.notebookDocuments.find(({ uri }) => uri.path.includes('held')).cellAt(0)
  const at = document.positionAt(document.getText().indexOf(code))
  await window.showTextDocument(document, { viewColumn: 1, selection: new Selection(at, at) })
}

/** Opens its counterexample beside the code. @returns the frame of that editor */
export async function holdLease(code) {
  await code.open('held.protocol.md', notebookOf([model, "await check(lease, { expect: { fenced: 'violated' } })"]))
  await code.runAll()
  await code.reveal(1)
  const outputs = await frameWith(code.page, '.pn-trace')
  await outputs.getByRole('button', { name: 'Open Beside' }).press('Enter')
  const pane = await frameWith(code.page, '.pn-beside .pn-stage')
  await pane.getByRole('button', { name: 'Break it from here' }).waitFor()
  return pane
}
