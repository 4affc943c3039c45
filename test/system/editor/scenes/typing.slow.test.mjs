/** Uses the keyboard in a cell. */
import assert from 'node:assert/strict'
import { frameWith } from '../../../support/host/looking.mjs'
import { cell, scene } from './scene.mjs'

const notebook = '```ts protocol\nconst answer = 42\n```\n'

scene('Ctrl+Enter runs a cell, and a mistake is underlined', async (code, page) => {
  await code.open('typed.protocol.md', notebook)
  await runByKeyboard(page, page.locator(cell))
  await measureDiagnostics(page, page.locator(cell))
})

scene('New Notebook and Insert Snippet', async (code, page) => {
  await code.evaluate(({ commands }) => void commands.executeCommand('protocolNotebook.new'))
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'blank' }).click()
  const prompt = page.locator('.quick-input-widget:has-text("Name of the New Notebook")')
  await prompt.locator('.quick-input-box input').fill('outbox')
  await prompt.getByText('outbox.protocol.md').waitFor()
  await prompt.locator('.quick-input-box input').press('Enter')
  await code.shows('/outbox.protocol.md')
  await frameWith(page, 'h1:has-text("outbox")')
  await page.locator(`${cell} .view-line`).first().click()
  await code.evaluate(({ commands }) => void commands.executeCommand('editor.action.insertSnippet'))
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'A check that expects a violation' }).click()
  await page.locator(`${cell} .view-line`, { hasText: /await\scheck\(model,/ }).waitFor()
})

/** Runs the cell, first with the cursor in its text and then with the cell selected. Nothing else may change. */
async function runByKeyboard(page, cell) {
  const text = () => cell.locator('.view-line').allInnerTexts()
  await cell.locator('.monaco-editor .view-line').first().click()
  const before = await text()
  for (let run = 0; run < 2; run++) {
    await rerun(cell, () => page.keyboard.press('ControlOrMeta+Enter'))
    assert.deepEqual(await text(), before)
    await page.keyboard.press('Escape')
  }
}

/** Starts a run, and waits until the cell has its new result. */
async function rerun(cell, start) {
  const runs = cell.locator('.execution-count-label')
  const earlier = (await runs.textContent()).replace(/\D/g, '')
  await start()
  await runs.filter({ hasText: /\d/, hasNotText: `[${earlier}]` }).waitFor()
  await cell.locator('.codicon-notebook-state-success').waitFor()
}

/** Types a mistake at the end of the cell, waits for its mark, and deletes the mistake. */
async function measureDiagnostics(page, cell) {
  await cell.locator('.monaco-editor .view-line').first().click()
  await page.keyboard.press('Control+End')
  await page.keyboard.press('Enter')
  // The first mark shows that the language service has read all files.
  await page.keyboard.insertText('const mistake: 4 = 42')
  await cell.locator('.squiggly-error').first().waitFor()
  await page.keyboard.press('Backspace')
  await cell.locator('.squiggly-error').first().waitFor({ state: 'detached' })
  await page.keyboard.type('2')
  const begin = performance.now()
  await cell.locator('.squiggly-error').first().waitFor()
  const seconds = (performance.now() - begin) / 1000
  console.log(`From the last keystroke to the mark under the mistake: ${seconds.toFixed(2)} s (aim: under 1)`)
  for (const key of ['Shift+Home', 'Backspace', 'Backspace']) await page.keyboard.press(key)
  await cell.locator('.squiggly-error').first().waitFor({ state: 'detached' })
}
