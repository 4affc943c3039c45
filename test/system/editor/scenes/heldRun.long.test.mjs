/** Holds a counterexample beside its code and edits that, and takes a run over. */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { guard, holdLease, notebookOf, placeCursor } from './lease.mjs'
import { raftCell } from './raftLesson.mjs'
import { scene } from './scene.mjs'

/** Runs in the extension host. */
const runOrders = ({ workspace }) =>
  workspace.notebookDocuments
    .find(({ uri }) => uri.path.includes('held'))
    .getCells()
    .map(({ executionSummary }) => executionSummary?.executionOrder)

/** Runs in the window. Does the line with this code say that its message is ignored? */
const isMarked = (code) =>
  [...document.querySelectorAll('.view-line')]
    .filter(({ textContent }) => textContent.replaceAll('\u00a0', ' ').includes(code))
    .flatMap((line) => [...line.querySelectorAll('span')])
    .some((span) => getComputedStyle(span, '::after').content.includes('ignores'))

scene('the run beside the code follows a guard as it is typed', async (code, page) => {
  const pane = await holdLease(code)
  const orders = await code.evaluate(runOrders)
  assert.equal(await pane.locator('[aria-invalid]').getAttribute('aria-label'), 'store1')
  await screenshot(page, 'held/violated')

  await code.evaluate(placeCursor, 'actions: assign({ last')
  const [half, rest] = [guard.slice(0, 30), guard.slice(30)]
  await page.keyboard.insertText(half)
  await pane.getByText('This run has not followed your edit.').waitFor()
  await pane.getByRole('heading', { name: '“fenced” is violated' }).waitFor()
  await page.keyboard.insertText(rest)
  await pane.locator('.pn-narration', { hasText: /Refused: event\.token \(1\) < context\.last \(2\)/ }).waitFor()
  await pane.locator('.pn-parting', { hasText: 'store1 now refuses write' }).waitFor()
  assert.equal(await pane.locator('.pn-isviolated, [aria-invalid], .pn-said.pn-open').count(), 0)
  assert.deepEqual(await code.evaluate(runOrders), orders)
  await until('the refusing rule is marked', () => page.evaluate(isMarked, 'write: {'))
  await screenshot(page, 'held/refused')

  for (const _ of guard) await page.keyboard.press('Backspace')
  await pane.getByRole('heading', { name: '“fenced” is violated' }).waitFor()
  await pane.locator('.pn-parting').waitFor({ state: 'detached' })
})

/** Runs the lesson's machine, and its cell that contains a text. */
async function openRaft(code, name, text) {
  await code.open(name, notebookOf([raftCell('createMachine'), raftCell(text)]))
  await code.command('notebook.cell.collapseAllCellInputs')
  await code.runAll()
}

/** Asks for hints, and takes their steps until the property is violated. */
async function followHints(view) {
  const lead = () => view.locator('.pn-narration b').textContent()
  await view.locator('.pn-hint').waitFor()
  while ((await view.locator('.pn-hint').count()) > 0) {
    const before = await lead()
    await until('the step is taken', async () => {
      if ((await lead()) !== before) return true
      await view
        .getByRole('button', { name: 'Take this step' })
        .press('Enter', { timeout: 1000 })
        .catch(() => {})
    })
  }
  await view.locator('.pn-isviolated', { hasText: 'election safety' }).waitFor()
  assert.equal(await view.locator('.pn-standsout [aria-invalid]').count(), 2)
}

scene(
  "Raft's counterexample is taken over after its first election, and hints lead to two leaders",
  async (code, page) => {
    await openRaft(code, 'taken.protocol.md', 'check(design')
    const outputs = await frameWith(page, '.pn-trace')
    await outputs.getByRole('button', { name: 'Take Over' }).click()
    const stage = outputs.locator('.pn-tracestage')
    await stage.getByRole('button', { name: 'Break it from here' }).waitFor()
    await outputs.getByRole('listbox').press('Home')
    await until('a server leads', async () => {
      if ((await stage.locator('.pn-standsout').count()) === 1) return true
      await outputs.getByRole('listbox').press('ArrowDown')
    })
    // The leader's heartbeat is no part of the counterexample.
    await stage.locator('.pn-standsout [role=button]').press('Enter')
    await stage.getByRole('button', { name: /timer heartbeat/ }).click()
    await stage.getByRole('button', { name: 'Back to the trace' }).waitFor()
    await stage.getByRole('button', { name: 'Break it from here' }).click()
    await stage.locator('.pn-hint').waitFor()
    await screenshot(page, 'held/hint')
    await followHints(stage)
    await screenshot(page, 'held/two-leaders')
    await stage.getByRole('button', { name: 'Back to the trace' }).click()
    await stage.locator('.pn-narration', { hasText: 'Step 8 of 8' }).waitFor()
  },
)

scene('the challenge of a live cluster has hints', async (code, page) => {
  await openRaft(code, 'challenge.protocol.md', 'await play(')
  const outputs = await frameWith(page, '.pn-cluster[data-state=live]')
  const scene = outputs.locator('.pn-scene')
  await until('a server leads', async () => {
    if ((await scene.locator('.pn-standsout').count()) === 1) return true
    await scene.getByRole('button', { name: 'Next event' }).click()
  })
  await scene.locator('.pn-narration', { hasText: /receives Vote.*→ leader/ }).waitFor()
  await screenshot(page, 'held/live')
  await scene.getByRole('button', { name: 'Break it from here' }).click()
  await outputs.locator('.pn-hint').waitFor()
  await screenshot(page, 'held/live-hint')
  await followHints(outputs.locator('.pn-hinted .pn-tracestage'))
  await outputs.getByRole('button', { name: 'Back to the live cluster' }).click()
  await scene.locator('.pn-standsout').waitFor()
})

/** Opens the cluster of the lesson's challenge. */
async function openChallenge(code, name) {
  await openRaft(code, name, 'await play(')
  const outputs = await frameWith(code.page, '.pn-cluster[data-state=live]')
  const cluster = outputs.locator('.pn-cluster').first()
  const press = (name) => cluster.getByRole('button', { name, exact: true }).first().press('Enter')
  const interventions = cluster.locator('.pn-history li')
  const intervene = async (work) => {
    const before = await interventions.count()
    await work()
    await until('the intervention is listed', async () => (await interventions.count()) > before)
  }
  const at = (node, name) =>
    intervene(async () => {
      await cluster
        .getByRole('button', { name: new RegExp(`^${node} `) })
        .first()
        .press('Enter')
      await cluster.getByRole('dialog').getByRole('button', { name }).press('Enter')
    })
  return { outputs, cluster, press, intervene, at }
}

scene('a hint follows an isolation, and does not tell its end', async (code, page) => {
  const { outputs, press, at } = await openChallenge(code, 'isolated.protocol.md')
  await at('server3', 'Isolate')
  await press('Break it from here')
  await outputs.locator('.pn-hint').waitFor()
  assert.equal(await outputs.locator('.pn-hinted .pn-reason').count(), 0)
  await screenshot(page, 'held/isolated-hint')
  await followHints(outputs.locator('.pn-hinted .pn-tracestage'))
  await outputs.locator('.pn-hinted .pn-reason', { hasText: 'both leader' }).waitFor()
})

scene("the steps of Raft's challenge give two leaders, and are kept once, as they were taken", async (code) => {
  const { cluster, press, intervene, at } = await openChallenge(code, 'kept.protocol.md')
  const stepUntil = (what, locator) =>
    until(what, async () => (await locator.count()) > 0 || void (await press('Next event')))
  await at('server3', 'Isolate')
  await at('server1', 'Fire electionTimeout')
  await stepUntil('server1 leads', cluster.getByRole('button', { name: /^server1 leader/ }))
  await at('server2', 'Crash')
  await at('server2', 'Restart')
  await intervene(() => press('Heal'))
  await at('server1', 'Isolate')
  await at('server3', 'Fire electionTimeout')
  await stepUntil('two servers lead', cluster.locator('.pn-isviolated'))
  await cluster.getByRole('button', { name: 'Keep as a cell' }).dblclick()
  const [cells, cuts] = await until('the new cell has a report', () => code.evaluate(keptRun))
  assert.deepEqual([cells, cuts], [3, 2])
})

/** Runs in the extension host. @returns the number of cells, and that of the partitions in the last one's trace */
function keptRun({ window }) {
  const cells = window.visibleNotebookEditors[0].notebook.getCells()
  const item = cells[2]?.outputs.flatMap(({ items }) => items).find(({ mime }) => mime.includes('.simulation+'))
  if (!item) return undefined
  const [{ trace }] = JSON.parse(Buffer.from(item.data).toString()).properties['election safety'].causes
  return [cells.length, trace.steps.filter(({ action }) => action.type === 'partition').length]
}
