/** Copies the link to a notebook, and opens the notebook of the link, as two people do who share it. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { cell, scene } from './scene.mjs'

const file = 'sent.protocol.md'

scene('a notebook in a link', async (code, page) => {
  const trace = path.join(code.workspace, 'evaluated.txt')
  const source = `import { appendFileSync } from 'node:fs'\r\nconst n: number = appendFileSync(${JSON.stringify(trace)}, 'ran')`
  const text = `# 두 장군\r\n\r\n\`\`\`ts protocol\r\n${source}\r\n\`\`\`\r\n\r\nThe end  \r\n`
  await code.open(file, text)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await code.command('protocolNotebook.copyLink')
  const link = await page.evaluate(() => navigator.clipboard.readText())
  assert.match(link, /\/shared#/)
  await code.command('workbench.action.closeActiveEditor')

  await code.evaluate(({ commands }) => void commands.executeCommand('protocolNotebook.openShared'))
  const input = page.locator('.quick-input-widget:has-text("Open Shared Notebook") .quick-input-box input')
  await input.fill(`<${link}>`)
  await input.press('Enter')
  await page.locator('.monaco-dialog-box').getByRole('button', { name: 'Open' }).click()
  await code.shows('shared-')
  const folder = path.join(code.userDataDir, 'User/globalStorage/protocol-notebook.protocol-notebook/shared')
  const [opened, ...others] = fs.readdirSync(folder)
  assert.deepEqual(others, [])
  assert.equal(fs.readFileSync(path.join(folder, opened), 'utf8'), text)

  // The type error shows that the language server has the notebook.
  await page.locator(`${cell} .squiggly-error`).first().waitFor()
  assert.equal(fs.existsSync(trace), false)
  await code.runAll()
  await page.locator(`${cell} .codicon-notebook-state-success`).waitFor()
  assert.equal(fs.readFileSync(trace, 'utf8'), 'ran', 'the cell has run only once')
})
