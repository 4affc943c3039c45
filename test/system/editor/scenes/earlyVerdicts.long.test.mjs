/** A counterexample appears in the cell while its check runs on, and keeps its selected step until the report comes. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { scratchFolder } from '../../../../scripts/locations.mjs'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const declarations = `\`\`\`ts protocol
import { check, protocol } from 'protocol-notebook'
import { assign, setup } from 'xstate'

const machine = setup({ types: { context: {} as { epoch: number } } }).createMachine({
  context: { epoch: 0 },
  on: { beat: { actions: assign({ epoch: ({ context }) => context.epoch + 1 }) } },
})
const epochs = protocol({
  name: 'Epochs',
  nodes: { node: { machine, count: 3 } },
  inputs: { node: [{ event: { type: 'beat' }, max: 'unbounded' }] },
  properties: ({ always, reachable }) => ({
    natural: always(({ node }) => node[0].context.epoch >= 0),
    low: always(({ node }) => node[0].context.epoch + node[1].context.epoch < 3),
    rises: reachable(({ node }) => node[0].context.epoch === 4),
  }),
})
\`\`\`
`

const notebook = `${declarations}
\`\`\`ts protocol
await check(epochs, { threads: 1, expect: { low: 'violated' } })
\`\`\`

\`\`\`ts protocol
let reports = 0
await check(epochs, {
  threads: 1,
  expect: { low: 'violated' },
  progress: ({ verdicts }) => void (verdicts?.low?.trace && ++reports > 3 && process.exit(1)),
})
\`\`\`
`

async function start(code, index) {
  const ranges = [{ start: index, end: index + 1 }]
  await code.evaluate(
    ({ commands }, ranges) => void commands.executeCommand('notebook.cell.execute', { ranges }),
    ranges,
  )
  await code.reveal(index)
}

scene('a counterexample before it is explained', async (code, page) => {
  const folder = scratchFolder('provisional')
  const seen = path.join(folder, 'seen')
  // The check waits at its provisional counterexample until this file exists.
  const cell = `import { existsSync } from 'node:fs'

await check(epochs, {
  threads: 1,
  expect: { low: 'violated' },
  progress({ provisional }) {
    while (provisional && !existsSync(${JSON.stringify(seen)}));
  },
})`
  await code.open('provisional.protocol.md', `${declarations}\n\`\`\`ts protocol\n${cell}\n\`\`\`\n`)
  await start(code, 1)
  const outputs = await frameWith(page, '.pn-running')
  const note = outputs.getByText('not yet shortened or explained')
  await note.waitFor()
  await outputs.locator('.pn-trace').waitFor()
  assert.doesNotMatch(await outputs.locator('.pn-check').textContent(), /shortest|no shorter|because/i)
  await screenshot(page, 'early/provisional')
  fs.writeFileSync(seen, '')
  await note.waitFor({ state: 'detached' })
  await outputs.locator('.pn-trace').waitFor()
  assert.equal(await outputs.locator('.pn-check').count(), 1, 'the explained run takes its place')
  await screenshot(page, 'early/explained')
  await page.getByRole('button', { name: 'Interrupt' }).first().click()
  await outputs.locator('.pn-properties li.pn-bad', { hasText: 'low' }).waitFor()
  fs.rmSync(folder, { recursive: true })
})

scene('verdicts of a running check', async (code, page) => {
  await code.open('early.protocol.md', notebook)
  await start(code, 1)
  const outputs = await frameWith(page, '.pn-running')
  await outputs.locator('.pn-headline', { hasText: '“rises” holds' }).waitFor()
  const trace = outputs.locator('.pn-trace')
  await trace.locator('.pn-reason').waitFor()
  assert.equal(await outputs.locator('.pn-headline.pn-good').count(), 0)
  await trace.evaluate((element) => element.setAttribute('data-seen', ''))
  const status = () => outputs.locator('.pn-running').first().textContent()
  const before = await status()
  await until('the status changes', async () => (await status()) !== before)
  assert.equal(await outputs.locator('.pn-trace[data-seen]').count(), 1, 'the trace is not drawn again')
  for (const theme of ['light', 'dark']) {
    await code.setTheme(theme)
    await screenshot(page, `early/running-${theme}`)
  }
  await page.getByRole('button', { name: 'Interrupt' }).first().click()
  await outputs.locator('.pn-running').waitFor({ state: 'detached' })
  await outputs.locator('.pn-properties li.pn-bad', { hasText: 'low' }).waitFor()
  await screenshot(page, 'early/interrupted')

  await start(code, 2)
  await outputs.locator('.pn-running', { hasText: 'ended without a report' }).waitFor()
  await outputs.locator('.pn-running ~ div').getByRole('button', { name: 'Open Beside' }).click()
  const groups = () => code.evaluate(({ window }) => window.tabGroups.all.length)
  await until('the counterexample is beside the notebook', async () => (await groups()) === 2)
  await screenshot(page, 'early/kept')
})
