/** Reads a notebook with folded code, and the values of its cells. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { cell, scene } from './scene.mjs'

const file = 'door.protocol.md'
const notebook = `\`\`\`ts protocol folded
// A door
import { createMachine } from 'xstate'
const gate = createMachine({ initial: 'shut', states: { shut: { on: { push: 'ajar' } }, ajar: {} } })
const door = createMachine({ initial: 'shut', states: { shut: { on: { push: 'ajar' } }, ajar: {} } })
door.provide({})
\`\`\`

\`\`\`ts protocol
[3, 5].map((servers) => ({ servers, majority: (servers + 1) / 2 }))
\`\`\`

\`\`\`ts protocol
({ door, log: Array.from({ length: 30 }, (_, index) => index), why: 'to be unfolded' })
\`\`\`

\`\`\`ts protocol folded
// A mistake
throw new Error('jammed')
\`\`\`
`

scene('folded cells show their values and errors, and the menu edits one word', async (code, page) => {
  const titles = async () => {
    const texts = await page.locator(`${cell} .cell-collapse-preview:visible`).allInnerTexts()
    return texts.map((text) => text.replace(/\s+/g, ' ').trim()).sort()
  }
  const foldedAre = (...wanted) => until(`${wanted} are folded`, async () => String(await titles()) === String(wanted))
  const isDirty = () => code.evaluate(({ window }) => window.visibleNotebookEditors[0].notebook.isDirty)
  // VS Code draws only the cells that are in view.
  await page.setViewportSize({ width: 1440, height: 1200 })
  await code.open(file, notebook)
  await foldedAre('// A door', '// A mistake')
  await code.runAll()
  const outputs = await frameWith(page, '.pn-chart')
  await outputs.getByRole('columnheader', { name: 'majority' }).waitFor()
  await outputs.locator('.pn-printed', { hasText: 'jammed' }).waitFor()
  await foldedAre('// A door', '// A mistake')
  assert.equal(await isDirty(), false)
  await screenshot(page, 'ui/values')

  await outputs.locator('.pn-chart .pns-state', { hasText: 'ajar' }).click()
  const currentLine = ({ window: { activeTextEditor: editor } }) => editor?.document.lineAt(editor.selection.start).text
  await until('the cursor is in the door', async () => (await code.evaluate(currentLine))?.startsWith('const door'))
  await foldedAre('// A mistake')

  const saved = async () => {
    await until('the notebook is edited', isDirty)
    await code.evaluate(({ workspace }) => workspace.saveAll())
    return fs.readFileSync(path.join(code.workspace, file), 'utf8')
  }
  const choose = async (text, item) => {
    const row = page.locator(cell, { hasText: text })
    await row.getByText(text).first().click()
    await row.locator('.cell-title-toolbar .codicon-toolbar-more').click()
    await page.getByRole('menuitem', { name: item }).hover()
    await page.keyboard.press('Enter')
  }
  await choose('majority', 'Keep Code Folded')
  assert.equal(await saved(), notebook.replace('protocol\n[3', 'protocol folded\n[3'))
  await until('the table has folded code', async () => (await titles()).length === 2)
  await choose('majority', 'Keep Code Unfolded')
  assert.equal(await saved(), notebook)
  await foldedAre('// A mistake')

  await code.reload()
  await code.shows(file)
  await (await frameWith(page, '.pn-chart')).getByRole('columnheader', { name: 'majority' }).waitFor()
  await foldedAre('// A door', '// A mistake')
})

scene('a folded cell with a type error opens', async (code, page) => {
  const folded = (text) => `\`\`\`ts protocol folded\n${text}\n\`\`\`\n`
  const cells = ['// Right\nconst one = 1', "// Mistyped\nimport { chek } from 'protocol-notebook'"]
  await code.open('mistyped.protocol.md', cells.map(folded).join('\n'))
  await page.locator(`${cell} .squiggly-error:visible`).first().waitFor()
  const titles = await page.locator(`${cell} .cell-collapse-preview:visible`).allInnerTexts()
  assert.match(titles.join(), /^\W*Right\W*$/)
})
