/** Holds a counterexample beside its code and edits that, and takes a run over. */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { clickInView, frameWith, isOnScreen, scrollTo, until } from '../../../support/host/looking.mjs'
import { laptop } from '../../../support/host/window.mjs'
import { Learner } from './learner.mjs'
import { guard, holdLease, model, notebookOf, placeCursor } from './lease.mjs'
import { followHints } from './liveCluster.mjs'
import { prepareTwoLeaders, raftCell } from './raftLesson.mjs'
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

async function followHintsToTwoLeaders(stage) {
  await followHints(stage)
  await stage.locator('.pn-isviolated', { hasText: 'election safety' }).waitFor()
  assert.equal(await stage.locator('.pn-standsout [aria-invalid]').count(), 2)
}

scene(
  "Raft's counterexample is taken over after its first election, and hints lead to two leaders",
  async (code, page) => {
    await openRaft(code, 'taken.protocol.md', 'check(design')
    const outputs = await frameWith(page, '.pn-trace')
    await outputs.getByRole('button', { name: 'Take Over' }).click()
    const stage = outputs.locator('.pn-tracestage')
    await stage.getByRole('button', { name: 'Break it from here' }).waitFor()
    await outputs.getByRole('listbox', { name: 'Steps of the trace' }).press('Home')
    await until('a server leads', async () => {
      if ((await stage.locator('.pn-standsout').count()) === 1) return true
      await outputs.getByRole('listbox', { name: 'Steps of the trace' }).press('ArrowDown')
    })
    // The leader's heartbeat is no part of the counterexample.
    await stage.locator('.pn-standsout [role=button]').press('Enter')
    await stage.getByRole('button', { name: /timer heartbeat/ }).click()
    await stage.getByRole('button', { name: 'Back to the trace' }).waitFor()
    await stage.getByRole('button', { name: 'Break it from here' }).click()
    await stage.locator('.pn-hint').waitFor()
    await screenshot(page, 'held/hint')
    await followHintsToTwoLeaders(stage)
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
  await followHintsToTwoLeaders(outputs.locator('.pn-hinted .pn-tracestage'))
  await outputs.getByRole('button', { name: 'Back to the live cluster' }).click()
  await scene.locator('.pn-standsout').waitFor()
})

/** Opens the cluster of the lesson's challenge. */
async function openChallenge(code, name, change = (call) => call) {
  await code.open(name, notebookOf([raftCell('createMachine'), change(raftCell('await play('))]))
  await code.command('notebook.cell.collapseAllCellInputs')
  return new Learner(code).play('await play(')
}

const interventions = {
  'an isolation': (cluster) => cluster.choose('server3', 'Isolate'),
  'a split and a step back': async (cluster) => {
    await cluster.button('Split…').click()
    await cluster.part('server3').click()
    await cluster.press('Split')
    await cluster.press('Next event')
    await cluster.press('Previous event')
  },
}

for (const [name, intervene] of Object.entries(interventions))
  scene(`a hint follows ${name}, and does not tell its end`, async (code, page) => {
    const cluster = await openChallenge(code, `after ${name}.protocol.md`)
    await intervene(cluster)
    await cluster.button('Break it from here').click()
    const hinted = (await frameWith(page, '.pn-hint')).locator('.pn-hinted')
    assert.equal(await hinted.locator('.pn-reason, .pn-diagram').count(), 0)
    await followHintsToTwoLeaders(hinted.locator('.pn-tracestage'))
    await hinted.locator('.pn-reason', { hasText: 'both leader' }).waitFor()
  })

scene('the rest of a hinted run is played', async (code, page) => {
  const cluster = await openChallenge(code, 'played.protocol.md')
  await cluster.button('Break it from here').click()
  const outputs = await frameWith(page, '.pn-hint')
  await outputs.getByRole('button', { name: 'Play the rest' }).click()
  await outputs.locator('.pn-hinted .pn-reason', { hasText: 'both leader' }).waitFor()
})

scene('the run beside the code follows a notebook that it imports, once that is saved', async (code, page) => {
  await code.open('imported.protocol.md', notebookOf([model]))
  const importing = `import { check } from 'protocol-notebook'
import { lease } from './imported.protocol.md'
await check(lease)`
  await code.open('importing.protocol.md', notebookOf([importing]))
  await code.runAll()
  await clickInView((await frameWith(page, '.pn-trace')).getByRole('button', { name: 'Open Beside' }))
  const pane = await frameWith(page, '.pn-beside .pn-stage')
  await code.evaluate(addGuardAndSave, guard)
  await pane.locator('.pn-parting', { hasText: 'store1 now refuses write' }).waitFor()
})

/** Runs in the extension host. */
async function addGuardAndSave({ workspace, WorkspaceEdit }, guard) {
  const notebook = workspace.notebookDocuments.find(({ uri }) => uri.path.includes('imported'))
  const { document } = notebook.cellAt(0)
  const edit = new WorkspaceEdit()
  edit.insert(document.uri, document.positionAt(document.getText().indexOf('actions: assign({ last')), guard)
  await workspace.applyEdit(edit)
  await notebook.save()
}

scene("the steps of Raft's challenge give two leaders, and are kept once, as they were taken", async (code) => {
  const cluster = await openChallenge(code, 'kept.protocol.md')
  await prepareTwoLeaders(cluster)
  await cluster.playUntilViolated('election safety')
  await cluster.button('Keep as a cell').dblclick()
  const [cells, cuts] = await until('the new cell has a report', () => code.evaluate(keptRun))
  assert.deepEqual([cells, cuts], [3, 2])
})

scene('the panel of a step with five servers cuts nothing off', async (code, page) => {
  const cluster = await openChallenge(code, 'five.protocol.md', (call) =>
    call.replace('{ durable', '{ count: 5, durable'),
  )
  await cluster.choose('server3', 'Crash')
  await cluster.choose('server4', 'Isolate')
  for (const _ of [1, 2]) await cluster.choose('server4', 'Fire electionTimeout')
  await cluster.button('Keep as a cell').click()
  const panel = (await frameWith(page, '.pn-panel table')).locator('.pn-panel')
  await panel.getByText('candidate after electionTimeout').waitFor()
  await screenshot(page, 'held/five-servers')
  const cutOff = (panel) =>
    [...panel.querySelectorAll('button, th, td')]
      .filter((each) => each.getBoundingClientRect().right > panel.getBoundingClientRect().right)
      .map(({ textContent }) => textContent)
  assert.deepEqual(await panel.evaluate(cutOff), [])
})

scene('in a narrow window, the stage of Take Over opens in view', async (code, page) => {
  await page.setViewportSize({ ...laptop, width: 850 })
  await openRaft(code, 'narrow.protocol.md', 'check(design')
  const outputs = await frameWith(page, '.pn-trace')
  const button = outputs.getByRole('button', { name: 'Take Over' })
  await scrollTo(page, button)
  await button.click()
  await until('the stage is in view', () => isOnScreen(page, outputs.locator('.pn-tracestage')))
  await screenshot(page, 'held/narrow')
})

/** Runs in the extension host. @returns the number of cells, and that of the partitions in the last one's trace */
function keptRun({ window }) {
  const cells = window.visibleNotebookEditors[0].notebook.getCells()
  const item = cells[2]?.outputs.flatMap(({ items }) => items).find(({ mime }) => mime.includes('.simulation+'))
  if (!item) return undefined
  const [{ trace }] = JSON.parse(Buffer.from(item.data).toString()).properties['election safety'].causes
  return [cells.length, trace.steps.filter(({ action }) => action.type === 'partition').length]
}
