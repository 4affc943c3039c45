/**
 * Uses the explorer in VS Code as a user does, by keyboard if there is a key: steps, undo, bookmarks, searches and the
 * map.
 */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, scrollTo } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const file = 'explored.protocol.md'
const notebook = `# A door

\`\`\`ts protocol
import { setup } from 'xstate'
import { explore, protocol, send } from 'protocol-notebook'

const visitor = setup({}).createMachine({
  initial: 'outside',
  states: { outside: { on: { arrive: { target: 'waiting', actions: send('door1', { type: 'knock' }) } } }, waiting: { on: { come: 'inside' } }, inside: {} },
})
const door = setup({}).createMachine({
  initial: 'shut',
  states: { shut: { on: { knock: { target: 'open', actions: send('visitor1', { type: 'come' }) } } }, open: {} },
})
const visit = protocol({
  name: 'A visit',
  nodes: { visitor: { machine: visitor }, door: { machine: door } },
  network: { loss: { max: 1 } },
  inputs: { visitor: [{ event: { type: 'arrive' }, max: 1 }] },
  properties: ({ always }) => ({ 'stays shut': always(({ door: [one] }) => !one.matches('open')) }),
})
await explore(visit)
\`\`\`
`

scene('the explorer', async (code, page) => {
  await code.open(file, notebook)
  await code.command('workbench.action.closeSidebar')
  await code.command('notebook.cell.collapseAllCellInputs')
  await code.runAll()
  const outputs = await frameWith(page, '.pn-explorer')
  const explorer = outputs.locator('.pn-explorer')
  await scrollTo(page, explorer)
  const now = explorer.locator('.pn-now')
  const at = (text) => now.getByText(text).first().waitFor()
  const actions = explorer.getByRole('listbox', { name: /^Possible actions/ })
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key)
  }

  await at('Initial state')
  await explorer.locator('.pn-diagram .pn-drawing').waitFor()
  await explorer.getByRole('button', { name: 'Details' }).click()
  await explorer.getByRole('tab', { name: 'Properties' }).click()
  await explorer.locator('.pn-truthhere.pn-muted', { hasText: 'not violated' }).waitFor()
  await actions.focus()
  await press('Enter')
  await at('visitor1 is given arrive')
  await actions.getByRole('option', { name: /^door1 receives knock/ }).click()
  await at('Step 2')
  await explorer.getByText('Violated here: “stays shut”').waitFor()
  await actions.focus()
  await press('u')
  await at('Step 1 of 2')
  await press('r')
  await at('Step 2')
  await press('b')
  await explorer.getByLabel('Bookmark').fill('let in')
  await press('Enter')
  await explorer.locator('.pn-bookmarks').getByRole('button', { name: 'let in' }).waitFor()
  await actions.focus()
  await press('0')
  await at('Initial state')
  await press('/')
  await page.keyboard.type('visitor1 inside')
  await press('Enter')
  await at('Step 3')
  await explorer
    .getByText(/no path is shorter/)
    .first()
    .waitFor()
  await screenshot(page, 'ui/explorer')
  await explorer.getByRole('button', { name: 'let in' }).focus()
  await press('Enter')
  await at('Step 2')

  const map = explorer.locator('.pn-map')
  await explorer.getByRole('tab', { selected: true }).press('End')
  const places = map.getByRole('button', { name: /^visitor: / })
  await places.first().waitFor()
  const all = await places.count()
  assert.ok(all >= 5, `${all} places`)
  await map.locator('[aria-current=true]').focus()
  await press('c')
  await map.getByRole('button', { name: /^Expand .* hidden/ }).waitFor()
  assert.ok((await places.count()) < all)
  await press('c')
  await map.getByRole('button', { name: /^Collapse/ }).waitFor()
  await screenshot(page, 'ui/explorer-map')
})
