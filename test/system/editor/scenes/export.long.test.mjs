/** Exports a notebook from its toolbar: with missing, stale and restored results, and with unsaved edits. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { newPage, screenshot, sharedBrowser } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { Learner } from './learner.mjs'
import { model, notebookOf } from './lease.mjs'
import { scene } from './scene.mjs'

const file = 'lease.protocol.md'

function exporting(code, page) {
  const button = (name) => page.locator('.monaco-dialog-box').getByRole('button', { name })
  const read = (name) => fs.readFileSync(path.join(code.workspace, name), 'utf8')
  const choose = async (format) => {
    await page.locator('.notebookOverlay:visible .notebook-toolbar-left').getByText('Export').click()
    await page.locator('.quick-input-list').getByText(format, { exact: true }).click()
  }
  /** @returns the name that the dialog has proposed */
  const save = async (name) => {
    const input = page.locator('.quick-input-widget:has-text("Export Notebook") .quick-input-box input')
    await until('the dialog proposes a name', async () => /\.(md|html)$/.test(await input.inputValue()))
    const proposed = path.basename(await input.inputValue())
    if (name) await input.fill(path.join(code.workspace, name))
    await input.press('Enter')
    return proposed
  }
  const written = (name) => page.getByText(`Wrote ${name}.`).first().waitFor({ state: 'attached' })
  return { button, read, choose, save, written }
}

scene('a notebook is exported with its results', async (code, page) => {
  const { button, read, choose, save, written } = exporting(code, page)
  await code.open(file, notebookOf([model, "await check(lease)\nconsole.log('<b>printed</b>')"]))
  await choose('Markdown')
  await button('Run and Export').waitFor()
  await screenshot(page, 'export/offer')
  await button('Run and Export').click()
  assert.equal(await save(), 'lease.md')
  await written('lease.md')
  assert.match(read('lease.md'), /“fenced” is violated.*\*\*Assumes\*\*.*<b>printed<\/b>/s)
  assert.doesNotMatch(read('lease.md'), /⚠|ts protocol/)
  assert.match(read(/\]\((.*?)\)/.exec(read('lease.md'))[1]), /^<svg/)

  // The results now come from the store, and an unsaved edit makes them stale.
  await code.reload()
  await code.shows(file)
  const isRestored = ({ window }) => window.activeNotebookEditor.notebook.cellAt(1).outputs.length > 0
  await until('the results are restored', () => code.evaluate(isRestored))
  await code.evaluate(({ window, workspace, WorkspaceEdit, Position }) => {
    const edit = new WorkspaceEdit()
    edit.insert(window.activeNotebookEditor.notebook.cellAt(1).document.uri, new Position(0, 0), 'const unsaved = 1\n')
    return workspace.applyEdit(edit)
  })
  await code.reveal(1)
  await frameWith(page, '.pn-age-stale')
  await choose('HTML')
  await button('Export as It Is').click()
  assert.equal(await save(), 'lease.html')
  await written('lease.html')
  const reader = await newPage(await sharedBrowser())
  await reader.setContent(read('lease.html'))
  await reader.locator('.stale').getByText('“fenced” is violated').first().waitFor()
  assert.match(await reader.locator('main').textContent(), /const unsaved = 1.*Stale result.*Assumes.*<b>printed<\/b>/s)
  await reader.close()

  await choose('Markdown')
  await button('Export as It Is').click()
  await save('other.protocol.md')
  await page.getByText('is the name of a notebook').first().waitFor({ state: 'attached' })
  assert.equal(fs.existsSync(path.join(code.workspace, 'other.protocol.md')), false)
})

const design = `# Design

A quorum is $\\lfloor n/2 \\rfloor + 1$. Press <kbd>F1</kbd>.

<!-- a private remark -->

${notebookOf([
  `import { check, plot, simulate } from 'protocol-notebook'
import { lease } from './model.js'
const once = lease.with({ name: 'Once', timers: { 100: { max: 0 } } })
await check([once, once.with({ name: 'Alone', nodes: { client: { count: 1 } } })], { expect: { Once: { fenced: 'violated' } } })
const run = await simulate(lease, { duration: 500 })`,
  "const title = 'States of the clients'\nplot.states(run, ['client'], { title })",
])}`

scene('an export has the imported model, the prose as it is shown, and a plot that had not run', async (code, page) => {
  const { button, read, choose, save, written } = exporting(code, page)
  fs.writeFileSync(path.join(code.workspace, 'model.ts'), `${model}\nexport { lease }\n`)
  await code.open('design.protocol.md', design)
  await new Learner(code).run('await check(')
  await choose('HTML')
  await button('Run and Export').click()
  await written(await save())
  assert.doesNotMatch(read('design.html'), /a private remark|file:\/\/\//)
  const reader = await newPage(await sharedBrowser())
  await reader.setContent(read('design.html'))
  for (const part of ['h1#design', 'math', 'kbd', '.pn-designsgrid']) await reader.locator(part).first().waitFor()
  await reader.locator('summary', { hasText: 'model.ts' }).click()
  for (const text of ['States of the clients', 'const store = setup']) await reader.getByText(text).last().waitFor()
  await reader.locator('figure svg').first().waitFor()
  await screenshot(reader, 'export/design', { fullPage: true })
  await reader.close()

  await choose('Markdown')
  await written(await save())
  assert.match(read('design.md'), /^> \| Alone \|.*holds.*const store = setup/ms)
})
