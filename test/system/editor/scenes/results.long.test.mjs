/** Reloads the window and edits a cell, and looks at what the output and the Testing view say about its age. */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { boxOf, frameWith, until } from '../../../support/host/looking.mjs'
import { cell, scene } from './scene.mjs'

const file = 'aged.protocol.md'
const notebook = `\`\`\`ts protocol
import { createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
const nodes = { still: { machine: createMachine({ type: 'final' }) } }
\`\`\`

\`\`\`ts protocol
await check(protocol({ name: 'Stillness', nodes, properties: ({ always }) => ({ calm: always(({ still }) => still[0].up) }) }))
\`\`\`
`

scene('old and stale results', async (code, page) => {
  await code.open(file, notebook)
  await code.runAll()
  await frameWith(page, '.pn:has-text("Stillness") .pn-good')
  // A result is kept when its run has ended.
  await page.locator(`${cell}:has-text("Stillness") .codicon-notebook-state-success`).waitFor()
  await code.reload()
  const outputs = await frameWith(page, '.pn:has-text("Stillness") .pn-age-old')
  assert.equal(await page.locator('.tab.active.dirty').count(), 0)

  await page.locator(`${cell} .view-line:has-text("const nodes")`).click()
  await page.keyboard.press('End')
  await page.keyboard.type(';')
  const dimmed = outputs.locator('.pn-age-stale + *')
  assert.equal(await dimmed.evaluate((element) => getComputedStyle(element).filter), 'grayscale(1)')
  await screenshot(page, 'ui/stale')
  await page.keyboard.press('Control+Z')
  await outputs.locator('.pn-age-old').waitFor()

  await page.keyboard.type(';')
  await dimmed.waitFor()
  const button = page.locator('.notebook-toolbar-container [aria-label*="Run Stale Cells"]').first()
  const place = await until('the button is drawn', () => boxOf(button))
  await button.click()
  await outputs.locator('.pn:not(:has(.pn-age)) .pn-good').first().waitFor()
  await until('the button is in its place', async () => (await boxOf(button))?.x === place.x)
  await code.command('workbench.action.files.save')
  await outdatesTests(code, page)
})

/** A folded notebook is dimmed in the Testing view when the code of a check changes. */
async function outdatesTests(code, page) {
  await code.command('workbench.view.testing.focus')
  const row = page.locator('.test-explorer .monaco-list-row', { hasText: /^aged/ })
  await row.hover()
  await row.locator('.codicon-testing-run-icon').click()
  await row.locator('.codicon-testing-passed-icon:not(.retired)').waitFor()
  await code.evaluate(editFirstCell)
  await row.filter({ hasText: 'outdated' }).locator('.retired').waitFor()
  await screenshot(page, 'ui/outdated')
}

function editFirstCell({ Position, WorkspaceEdit, window, workspace }) {
  const edit = new WorkspaceEdit()
  edit.insert(window.visibleNotebookEditors[0].notebook.cellAt(0).document.uri, new Position(0, 0), ';')
  return workspace.applyEdit(edit)
}
