/** Doubts a protocol as a user does: the lens, the report, a link to a marked line, and the palette's command. */
import assert from 'node:assert/strict'
import { ticketsNotebook } from '../../../../out/test/server/features/doubt/tickets.js'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

scene('a doubt', async (code, page) => {
  await code.open('doubted.protocol.md', ticketsNotebook('await check(tickets)'))
  await code.runAll()
  await code.reveal(0)
  await page.locator('.codelens-decoration a:visible', { hasText: /Doubt$/ }).click()
  const outputs = await frameWith(page, '.pn-doubt')
  const link = outputs.locator('.pn-finding', { hasText: 'without guard hasSeats' }).getByRole('button')
  await link.waitFor()
  await screenshot(page, 'doubt/report')
  await link.press('Enter')
  const isAtGuard = ({ window }) => window.activeTextEditor?.selection.active.line === 8
  await until('the cursor is at the guard', () => code.evaluate(isAtGuard))
  await page.locator('.squiggly-warning:visible').first().waitFor()
  await screenshot(page, 'doubt/marks')
  await code.command('protocolNotebook.doubt')
  const cells = await code.evaluate(({ window }) => window.activeNotebookEditor.notebook.cellCount)
  assert.equal(cells, 3, 'the command runs the cell that the lens has added')
})
