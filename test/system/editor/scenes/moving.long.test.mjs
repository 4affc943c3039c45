import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { until } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const notebook = (file) => `Prose.\n\n\`\`\`ts protocol\nimport { limit } from './${file}.js'\nlimit\n\`\`\`\n`

scene('renaming a file offers to update the notebooks that import it, open or not', async (code, page) => {
  const closed = path.join(code.workspace, 'closed.protocol.md')
  fs.writeFileSync(path.join(code.workspace, 'limits.ts'), 'export const limit = 1\n')
  fs.writeFileSync(closed, notebook('limits'))
  await code.open('open.protocol.md', notebook('limits'))
  await code.runAll()
  await page.locator('.explorer-folders-view .monaco-list-row', { hasText: 'limits.ts' }).click()
  await code.command('workbench.files.action.focusFilesExplorer')
  await page.keyboard.press('F2')
  await page.locator('.explorer-folders-view input').fill('bounds.ts')
  await page.keyboard.press('Enter')
  await page.getByRole('dialog').getByRole('button', { name: 'OK' }).click()
  const cellText = ({ workspace }) =>
    workspace.notebookDocuments
      .find(({ uri }) => uri.path.includes('open.'))
      .cellAt(1)
      .document.getText()
  await until('the cell is updated', async () => (await code.evaluate(cellText)).includes("'./bounds.js'"))
  await until('the file is saved', () => fs.readFileSync(closed, 'utf8').includes('bounds'))
  assert.equal(fs.readFileSync(closed, 'utf8'), notebook('bounds'))
})
