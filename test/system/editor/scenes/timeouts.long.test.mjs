/** Fixes the guide's draft, and gets the check mark with one click on a bound of premature timeouts. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const guide = readFileSync(new URL('../../../../docs/modelling.md', import.meta.url), 'utf8')
const all = [...guide.matchAll(/^```ts protocol.*\n([\s\S]*?)^```$/gm)].map(([, text]) => text)
const model = all.slice(0, all.findIndex((text) => text.includes('const draft =')) + 1).join('\n')
const fix = "event.type === 'granted' && event.ticket === context.ticket"

scene("the guide's draft is fixed, and holds under the offered bound", async (code, page) => {
  const cells = [model, 'await check(draft)']
  await code.open('tickets.protocol.md', cells.map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join('\n'))
  await code.evaluate(({ commands }) => void commands.executeCommand('notebook.execute'))
  await code.reveal(1)
  const outputs = await frameWith(page, '.pn-headline')
  await outputs.locator('.pn-headline.pn-bad', { hasNotText: 'not yet shortened' }).waitFor({ timeout: 120_000 })
  await outputs
    .getByRole('button', { name: 'Stop here' })
    .click({ timeout: 2000 })
    .catch(() => {})
  await outputs.locator('.pn-running').waitFor({ state: 'detached', timeout: 120_000 })
  await code.evaluate(async ({ window, workspace, WorkspaceEdit, Range, commands }, text) => {
    const { document } = window.activeNotebookEditor.notebook.cellAt(0)
    const guard = '() => true'
    const index = document.getText().indexOf(guard)
    const edit = new WorkspaceEdit()
    edit.replace(document.uri, new Range(document.positionAt(index), document.positionAt(index + guard.length)), text)
    await workspace.applyEdit(edit)
    void commands.executeCommand('notebook.execute')
  }, `({ context, event }) => ${fix}`)
  await code.reveal(1)
  await outputs
    .getByText(/No violation .*premature.* counterexample needed/)
    .first()
    .waitFor({ timeout: 120_000 })
  await screenshot(page, 'timeouts/offered')
  await outputs.getByRole('button', { name: 'Use this bound' }).first().click()
  await code.reveal(1)
  await outputs.locator('.pn-headline.pn-good').waitFor({ timeout: 120_000 })
  await outputs
    .getByText(/premature/)
    .first()
    .waitFor()
  const text = await code.evaluate(({ window }) => window.activeNotebookEditor.notebook.cellAt(0).document.getText())
  assert.match(text, /\n {2}prematureTimeouts: \d+,\n {2}properties:/)
  await screenshot(page, 'timeouts/holds')
})
