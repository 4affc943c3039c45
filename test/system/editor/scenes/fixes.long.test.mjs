/** Fixes a bug, and ends the check that cannot finish with one click. */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { guard, model } from './lease.mjs'
import { scene } from './scene.mjs'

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
  // The next cell still shows the output of its first run, so only its number tells that it has run again.
  await until('the next cell has run', () =>
    code.evaluate(
      ({ window }) => window.activeNotebookEditor.notebook.cellAt(2).executionSummary?.executionOrder === 6,
    ),
  )
  await page.locator('.statusbar-item', { hasText: 'Kernel: idle' }).waitFor()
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
