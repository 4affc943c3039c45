/** Draws a doubt with many findings of every kind, and uses it as a user does. */
import assert from 'node:assert/strict'
import { sampleReports } from '../../../../out/test/notebooks/renderer/samples/samples.js'
import { screenshot } from '../../../support/host/browser.mjs'
import { pageWith } from './stage.mjs'

const { trace } = Object.values(sampleReports())
  .flatMap(({ properties }) => Object.values(properties))
  .find((property) => property.trace)
const mutants = ['narrow', 'survived', 'undecided', 'killed'].flatMap((outcome) =>
  Array.from({ length: 20 }, (_, line) => ({
    ...{ name: `server: candidate on vote without guard ${outcome}${line}`, kind: 'guard', role: 'server', outcome },
    ...{ text: 'It is never false.', place: `cell 1, line ${line + 1}`, at: { uri: outcome, line, column: 0 } },
  })),
)
const report = {
  ...{ type: 'doubt', version: 1, protocol: 'Raft', assumptions: [], properties: [trace.property], mutants },
  bounds: [{ name: 'context.term <= 3', outcome: 'breaks', text: 'It is violated.', trace }],
  faults: [{ name: 'one crash', outcome: 'breaks', text: 'It is violated.', trace }],
  impossibleFaults: [{ fault: 'partition', reason: 'it cuts no link' }],
  ...{ stale: ['gone'], asExpected: false, warnings: [] },
  statistics: { checks: 80, distinct: 1000, replayed: 0, seconds: 2, checkSeconds: 0.1, isCut: false },
}

it('a doubt fits a screen, worst first, and shows the rest on demand', async () => {
  const page = await pageWith('dark', 900)
  await page.evaluate((value) => globalThis.show(value), report)
  const view = page.locator('.pn-doubt')
  assert.ok((await view.boundingBox()).height < 600)
  assert.match(
    await view.textContent(),
    /^A wider bound breaks.*term <= 3.*narrow0.*partition.*one crash.*survived0.*kills 20 of 80/s,
  )
  assert.equal(await view.locator('.pn-trace').count(), 0)
  const crash = view.locator('li', { hasText: 'one crash' })
  await crash.getByRole('button', { name: 'Show trace' }).click()
  await crash.locator('.pn-trace').waitFor()
  await screenshot(view, 'doubt/trace')
  await view.getByRole('button', { name: 'All 20' }).first().click()
  await view.getByRole('button', { name: 'cell 1, line 20' }).click()
  const opened = await page.evaluate(() => globalThis.messages.find(({ type }) => type === 'openSource'))
  assert.deepEqual(opened.position, { uri: 'narrow', line: 19, column: 0 })
  await view.getByRole('button', { name: 'Details' }).last().click()
  await view.getByText('killed0').waitFor()
})
