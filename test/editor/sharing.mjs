/** Copies the link to a notebook, and opens the notebook of the link, as two people do who share it. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { openFile, runCommand } from '../host/window.mjs'

const file = 'sent.protocol.md'

/**
 * @param {string} workspace folder that is open
 * @param {string} userDataDir folder in which VS Code has the files of extensions
 * @param {string} cell selector of the code cells of an open notebook
 */
export async function useSharing(page, workspace, userDataDir, cell) {
  const trace = path.join(workspace, 'evaluated.txt')
  const code = `import { writeFileSync } from 'node:fs'\r\nwriteFileSync(${JSON.stringify(trace)}, '')`
  const text = `# 두 장군\r\n\r\n\`\`\`ts protocol\r\n${code}\r\n\`\`\`\r\n\r\nThe end  \r\n`
  fs.writeFileSync(path.join(workspace, file), text)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await runCommand(page, 'View: Show Explorer')
  // Other notebooks are open behind this one.
  const own = `${cell}:has-text("writeFileSync")`
  await openFile(page, file, `${own} .view-line`)
  await page.locator(`${own} .view-line`).first().click() // the command is there for the notebook with the focus
  await runCommand(page, 'Protocol: Copy Link to Notebook')
  const link = await copiedLink(page)
  await runCommand(page, 'View: Close Editor')

  await page.evaluate((pasted) => navigator.clipboard.writeText(pasted), `<${link}>`)
  await runCommand(page, 'Protocol: Open Shared Notebook')
  await page.locator('.quick-input-title', { hasText: 'Open Shared Notebook' }).waitFor()
  await page.keyboard.press('ControlOrMeta+V')
  await page.keyboard.press('Enter')
  await page.locator('.monaco-dialog-box').getByRole('button', { name: 'Open' }).click()
  await page.locator('.tab.active', { hasText: 'shared-' }).waitFor()
  await page.locator(`${own} .view-line`).first().waitFor()
  const folder = path.join(userDataDir, 'User/globalStorage/protocol-notebook.protocol-notebook/shared')
  const [opened, ...others] = fs.readdirSync(folder)
  assert.deepEqual(others, [])
  assert.equal(fs.readFileSync(path.join(folder, opened), 'utf8'), text)

  await page.waitForTimeout(5000) // long enough for a kernel to start and to run the cell
  assert.equal(fs.existsSync(trace), false)
  await runCommand(page, 'Notebook: Run All')
  await page.locator(`${own} .codicon-notebook-state-success`).first().waitFor()
  assert.ok(fs.existsSync(trace))
}

/** Waits until the clipboard has a link. `waitForFunction` cannot do that, because it takes any promise for `true`. */
async function copiedLink(page, timeout = 300_000) {
  for (const end = Date.now() + timeout; Date.now() < end; await page.waitForTimeout(100)) {
    const text = await page.evaluate(() => navigator.clipboard.readText())
    if (text.includes('/shared#')) return text
  }
  throw new Error(`the clipboard has no link after ${timeout} ms`)
}
