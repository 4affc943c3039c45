/** Fixes a bug, and ends the check that cannot finish with one click. */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const guard = 'guard: ({ context, event }) => event.token >= context.last, '
const model = `import { check, type Message, protocol, reply, send } from 'protocol-notebook'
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
  on: { write: { actions: assign({ last: ({ event }) => event.token }) } },
})
const lease = protocol({
  name: 'Lease',
  nodes: { client: { machine: client, count: 2 }, server: { machine: server }, store: { machine: store } },
  properties: ({ step }) => ({
    fenced: step((before, after) => after.store[0].context.last >= before.store[0].context.last),
  }),
})`
const cells = [model, "await check(lease, { expect: { fenced: 'violated' } })", "console.log('the next cell')"]

const textOf = (code, cell) =>
  code.evaluate(({ window }, at) => window.activeNotebookEditor.notebook.cellAt(at).document.getText(), cell)

scene('a fix gets its evidence, its bound and the check mark', async (code, page) => {
  await code.open('fixed.protocol.md', cells.map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join('\n'))
  await code.runAll()
  await code.evaluate(async ({ window, workspace, WorkspaceEdit, commands }, text) => {
    const { document } = window.activeNotebookEditor.notebook.cellAt(0)
    const edit = new WorkspaceEdit()
    edit.insert(document.uri, document.positionAt(document.getText().indexOf('actions: assign({ last')), text)
    await workspace.applyEdit(edit)
    void commands.executeCommand('notebook.execute')
  }, guard)
  await code.reveal(1)
  const outputs = await frameWith(page, '.pn-running')
  await outputs.getByText('The last counterexample is gone').waitFor()
  await outputs.getByText(/Before your edit, .* Now none of/).waitFor()
  await outputs.getByText('The counterexample needed 2.').waitFor()
  await screenshot(page, 'fixes/running')

  await outputs.getByRole('button', { name: 'Stop here' }).click()
  await outputs.getByText('the next cell').waitFor()
  await outputs.getByText('The counterexample needed 2.').waitFor()
  await screenshot(page, 'fixes/stopped')

  await code.evaluate(({ commands }) => void commands.executeCommand('notebook.execute'))
  await outputs.getByRole('button', { name: 'Stop here' }).waitFor()
  await outputs.getByRole('button', { name: 'Use this bound' }).click()
  await outputs.getByText(/only for token ≤ \d+/).waitFor()
  assert.match(await textOf(code, 0), /\},\n {2}within: \(\{ server \}\) => .* <= \d+\),\n {2}properties:/)
  await code.reveal(1)
  await outputs.locator('.pn-headline.pn-good').waitFor()
  await screenshot(page, 'fixes/holds')

  await outputs.getByRole('button', { name: 'Remove the expectation' }).click()
  await outputs.getByRole('button', { name: 'Remove the expectation' }).waitFor({ state: 'detached' })
  assert.equal(await textOf(code, 1), 'await check(lease)')
})
