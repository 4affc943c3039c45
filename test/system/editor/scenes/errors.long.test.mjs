/** Follows errors and conditions to their lines: from the lens *Check*, and by the links in outputs. */
import fs from 'node:fs'
import path from 'node:path'
import { screenshot } from '../../../support/host/browser.mjs'
import { boxOf, clickInView, frameWith, until } from '../../../support/host/looking.mjs'
import { model, notebookOf } from './lease.mjs'
import { scene } from './scene.mjs'

const notebook = `# A lamp

\`\`\`ts protocol
import { createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
import { firstOf } from './names.js'

const initial = firstOf([])
const lamp = createMachine({ initial, states: { off: {} } })
\`\`\`

${'Text that keeps the machine and its check apart.\n\n'.repeat(30)}\`\`\`ts protocol
const room = protocol({ name: 'A room', nodes: { lamp: { machine: lamp } } })
\`\`\`
`

const unhandled = `\`\`\`ts protocol
import { assign, createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
const blow = () => { throw new Error('blown (at 12:30).') }
const machine = createMachine({ context: {}, after: { 5: { actions: assign(blow) } } })
await check(protocol({ name: 'A fuse', nodes: { fuse: { machine } } }))
\`\`\`
`

const currentLine = ({ window: { activeTextEditor: editor } }) => editor?.document.lineAt(editor.selection.start).text
const cursorAt = (code, text) =>
  until(`the cursor is at ${text}`, async () => (await code.evaluate(currentLine))?.includes(text))

scene('an error leads to its line', async (code, page) => {
  fs.writeFileSync(
    path.join(code.workspace, 'names.ts'),
    'export const firstOf = (names: string[]) =>\n  names[0].trim()\n',
  )
  await code.open('my lamp.protocol.md', notebook)
  await frameWith(page, 'p:has-text("keeps the machine")')
  await code.reveal(3)
  await page.locator('.codelens-decoration a:visible', { hasText: /Check$/ }).click()
  const outputs = await frameWith(page, '.pn-printed button')
  const error = outputs.locator('.pn-printed', { hasText: 'names[0].trim()' })
  await until('the error of the first cell is in view', async () => {
    const box = await boxOf(error)
    return box && box.y > 90 && box.y + box.height < 840
  })
  await screenshot(page, 'ui/error')

  await error.getByRole('button', { name: 'my lamp.protocol.md:8' }).click()
  await cursorAt(code, 'firstOf([])')
  await error.getByRole('button', { name: 'names.ts:2' }).click()
  await cursorAt(code, 'names[0]')

  await code.evaluate(({ workspace }) => workspace.saveAll())
  await code.command('workbench.action.closeActiveEditor')
  await code.reload()
  await code.shows('my lamp')
  await code.reveal(1)
  const restored = (await frameWith(page, '.pn-printed')).locator('.pn-printed', { hasText: 'names[0].trim()' })
  await restored.getByRole('button', { name: 'names.ts:2' }).click()
  await cursorAt(code, 'names[0]')

  await code.open('fuse (1).protocol.md', unhandled)
  await code.runAll()
  await (await frameWith(page, '.pn-reason')).getByRole('button', { name: 'fuse (1).protocol.md:4' }).click()
  await cursorAt(code, 'blown')
})

scene('a condition of a counterexample selects its step, and leads to its line', async (code, page) => {
  await code.open('conditions.protocol.md', notebookOf([model, 'await check(lease)']))
  await code.runAll()
  await code.reveal(1)
  const outputs = await frameWith(page, '.pn-conditions')
  const list = outputs.locator('.pn-conditions').getByRole('listbox')
  const first = await list.getByRole('option').first().locator('span').first().textContent()
  await list.press('Home')
  await outputs.locator('.pn-now b', { hasText: `Step ${first} of` }).waitFor()
  await clickInView(list.getByRole('option').last())
  await cursorAt(code, 'assign({ last')
})
