/** Breaks a live cluster with the pointer and the keyboard, and keeps the run. */
import assert from 'node:assert/strict'
import { frameWith, scrollTo, until } from '../../../support/host/looking.mjs'
import { openLiveRaft } from './liveRaft.mjs'
import { scene } from './scene.mjs'

scene("crashing Raft's leader", async (code, page) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const { cluster, button, leader, choice } = await openLiveRaft(code)
  assert.equal(await cluster.locator('.pn-scenetime').textContent(), '0.00 ms')
  await cluster.getByRole('combobox', { name: 'Speed' }).selectOption('5')
  await button('Play').click()
  await leader.waitFor()
  const [first] = (await leader.getAttribute('aria-label')).split(' ')
  await leader.click()
  await choice('Crash').click()
  await button(`${first} down`).waitFor()
  await leader.waitFor()
  await button('Pause').click()
  await page.emulateMedia({ reducedMotion: 'reduce' })

  await leader.focus()
  await page.keyboard.press('Enter')
  await choice('Crash').waitFor()
  await page.keyboard.press('Enter')
  await cluster.getByText('2 crashes instead of 1').waitFor()

  await button('Keep as a cell').press('Enter')
  const hash = await cluster.getAttribute('data-hash')
  assert.equal(await until('the new cell has a report', () => code.evaluate(hashOfSecondCell)), hash)

  // While the new cell is selected, each drawing of its output may scroll back to it.
  await code.command('notebook.focusTop')
  await code.command('protocolNotebook.restartKernel')
  await code.reveal(0)
  await scrollTo(page, cluster)
  await button('Next event').click()
  await button('Run again with the same interventions').press('Enter')
  await frameWith(page, `.pn-cluster[data-state=live][data-hash="${hash}"]`)
})

/** Runs in the extension host. */
function hashOfSecondCell({ window }) {
  const [, cell] = window.visibleNotebookEditors[0].notebook.getCells()
  const item = cell?.outputs.flatMap(({ items }) => items).find(({ mime }) => mime.includes('.simulation+'))
  return item && JSON.parse(Buffer.from(item.data).toString()).run.hash
}
