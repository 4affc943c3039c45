/** A counterexample appears in the cell while its check runs on, and keeps its selected step until the report comes. */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const notebook = `\`\`\`ts protocol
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

scene('verdicts of a running check', async (code, page) => {
  await code.open('early.protocol.md', notebook)
  const start = async (index) => {
    const ranges = [{ start: index, end: index + 1 }]
    await code.evaluate(
      ({ commands }, ranges) => void commands.executeCommand('notebook.cell.execute', { ranges }),
      ranges,
    )
    await code.reveal(index)
  }
  await start(1)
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

  await start(2)
  await outputs.locator('.pn-running', { hasText: 'ended without a report' }).waitFor()
  await outputs.locator('.pn-running ~ div').getByRole('button', { name: 'Open Beside' }).click()
  const groups = () => code.evaluate(({ window }) => window.tabGroups.all.length)
  await until('the counterexample is beside the notebook', async () => (await groups()) === 2)
  await screenshot(page, 'early/kept')
})
