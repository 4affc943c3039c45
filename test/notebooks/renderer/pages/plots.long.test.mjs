/**
 * Draws plots and scenes, wide and narrow, and uses them with the pointer and the keyboard.
 * Their data comes from a simulation in this script.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { exponential, plot, protocol, seconds, simulate, uniform } from '../../../../out/server/api.js'
import { client, server } from '../../../../out/test/models/retry.js'
import { screenshot } from '../../../support/host/browser.mjs'
import { pageWith, themes } from './stage.mjs'

const retry = protocol({
  name: 'A request and its retry',
  nodes: { client: { machine: client, count: 3 }, server: { machine: server } },
  network: { loss: 'unbounded' },
  properties: () => ({}),
  picture: (state, { ring }) => ring([...state.client, ...state.server], undefined, state.messages),
})

it('plots and playback respond to the pointer and the keyboard', async () => {
  const report = await simulate(retry, {
    network: { latency: exponential(20), loss: 0.2 },
    delays: { patience: uniform(50, 100) },
    timeline: ({ at }) => [at(100).crash('server1').for(300)],
    duration: seconds(1),
    sample: 50,
    // A single run this short would be shown as a diagram.
    runs: 2,
    shortest: 0,
  })
  const curves = plot.series(report, ['messages sent', 'messages lost'])
  const byName = group(plot.bars(report, 'sent'), plot.series(report, 'sent', { rows: true }))
  for (const [theme, width] of [...Object.keys(themes).map((name) => [name, 1280]), ['dark', 400]]) {
    const page = await pageWith(theme, width)
    await show(page, report, group(curves), byName)
    await page.getByRole('button', { name: 'Watch the first fault' }).click()
    await page.locator('.pn-scene .pn-ring').waitFor()
    await screenshot(page, `traces/plots-${theme}-${width}`, { fullPage: true })
    if (theme === 'dark' && width === 1280) await use(page, curves)
  }
})

it('an output has content before its bundle has arrived, and grid lines afterwards', async () => {
  const report = await simulate(retry, { duration: seconds(1), sample: 50, runs: 2, shortest: 0 })
  const page = await pageWith('light', 1280)
  const height = await page.evaluate((value) => {
    globalThis.show(value)
    return document.getElementById('output').offsetHeight
  }, report)
  // VS Code takes a lower output for an empty one.
  assert.ok(height > 2.1, `${height} px`)
  await show(page, report, group(plot.series(report, 'messages sent')))
  const line = page.locator('#output-1 .pn-rule').first()
  assert.notEqual(await line.evaluate((element) => getComputedStyle(element).display), 'none')
})

const group = (...plots) => ({ type: 'plots', version: 1, plots })

/** Shows each value as an output of its own, as in a notebook, so that the page has several trees. */
async function show(page, ...values) {
  await page.evaluate((all) => {
    for (const [index, value] of all.entries()) {
      const output = document.createElement('div')
      output.id = `output-${index}`
      document.body.append(output)
      globalThis.view.renderOutputItem({ id: String(index), json: () => value }, output)
    }
  }, values)
  await page.locator('#output-1 .pn-plot svg').first().waitFor()
}

/** Uses the plot, which is the second output of the page, and then the scene in the first output. */
async function use(page, { curves }) {
  // the report shows one plot, and has none that another output shows
  const titles = () => page.locator('#output-0 .pn-plot figcaption > b').allTextContents()
  assert.equal((await titles()).length, 1)
  await page.getByRole('button', { name: /more plots/ }).click()
  assert.ok((await titles()).length > 2)
  assert.ok(!(await titles()).includes('Messages sent by type'))
  assert.equal(await page.locator('#output-2 figcaption > b').first().textContent(), 'Messages sent by type')

  const ids = await page.locator('.pn-plot [id]').evaluateAll((all) => all.map(({ id }) => id))
  assert.equal(new Set(ids).size, ids.length, 'patterns and clip paths of several outputs have names of their own')

  const figure = page.locator('#output-1 .pn-plot')
  const drawing = figure.locator('.pn-canvas > svg')
  const ticks = () => drawing.locator('.pn-tick').allTextContents()
  const whole = await ticks()
  await drawing.scrollIntoViewIfNeeded()
  const { x, y, width, height } = await drawing.boundingBox()

  // values at the pointer, and at the cursor of the keyboard
  await page.mouse.move(x + width / 2, y + height / 2)
  assert.match(await figure.locator('.pn-readout').textContent(), /^time [\s\S]*messages sent[\s\S]*messages lost/)
  await drawing.focus()
  await page.keyboard.press('Home')
  assert.match(await figure.locator('[aria-live]').textContent(), /^time .*; messages sent .*; messages lost /)

  // zoom in by dragging, and out again
  await page.mouse.move(x + width / 4, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 4 })
  await page.mouse.up()
  assert.notDeepEqual(await ticks(), whole)
  await figure.getByRole('button', { name: 'All' }).click()
  assert.deepEqual(await ticks(), whole)
  await drawing.focus()
  await page.keyboard.press('+')
  assert.notDeepEqual(await ticks(), whole)
  await page.keyboard.press('0')
  assert.deepEqual(await ticks(), whole)

  // the files: CSV with all numbers, and SVG with the title and a description
  const csv = await saved(page, figure.getByRole('button', { name: 'CSV' }))
  assert.match(csv.name, /^messages\.csv$/)
  assert.equal(csv.text.trimEnd().split('\r\n').length, 1 + curves[0].x.length)
  const svg = await saved(page, figure.getByRole('button', { name: 'SVG' }))
  const texts = await page.evaluate((text) => {
    const picture = new DOMParser().parseFromString(text, 'image/svg+xml')
    return [...picture.querySelectorAll('text, parsererror')].map(({ textContent }) => textContent)
  }, svg.text)
  for (const text of ['Messages', 'messages sent', 'messages lost', 'node down']) assert.ok(texts.includes(text), text)

  // bars: the cursor goes from name to name, and the table has a heading in each row
  const bars = page.locator('#output-2 .pn-plot').first()
  await bars.locator('.pn-canvas > svg').focus()
  await page.keyboard.press('Home')
  assert.match(await bars.locator('[aria-live]').textContent(), /^type \w+; messages sent \d+\.$/)
  await bars.getByRole('button', { name: 'Table' }).click()
  assert.equal(await bars.getByRole('rowheader').count(), await bars.locator('tbody tr').count())

  // hides one curve, and then shows only the other
  const lost = figure.locator('.pn-legend button', { hasText: 'messages lost' })
  assert.equal(await figure.locator('.pn-curve').count(), 2)
  await lost.click()
  assert.equal(await figure.locator('.pn-curve').count(), 1)
  await lost.click({ modifiers: ['Alt'] })
  assert.equal(await lost.getAttribute('aria-pressed'), 'true')
  assert.equal(await figure.locator('.pn-curve').count(), 1)

  // shows the numbers as a table
  await figure.getByRole('button', { name: 'Table' }).click()
  assert.equal(await figure.locator('tbody tr').count(), curves[0].x.length)

  // the scene: one event at a time, playing, and another speed
  const time = page.locator('.pn-scenetime')
  const begun = await time.textContent()
  const range = page.locator('.pn-scenerange')
  assert.ok(Number(await range.inputValue()) < 100 && Number(await range.inputValue()) > 0, 'starts before the crash')
  const picture = page.locator('.pn-scene .pn-ring')
  const drawn = await picture.getAttribute('aria-label')
  await page.getByRole('button', { name: 'Next event' }).click()
  assert.notEqual(await time.textContent(), begun)
  assert.notEqual(await picture.getAttribute('aria-label'), drawn, "the protocol's picture follows the time")
  const first = await time.textContent()
  await page.getByRole('button', { name: 'Next event' }).click()
  await page.getByRole('button', { name: 'Previous event' }).click()
  assert.equal(await time.textContent(), first)
  const speed = page.getByRole('combobox', { name: 'Speed' })
  const slow = await speed.inputValue()
  await page.locator('.pn-scene section', { has: page.locator('.pn-stage') }).focus()
  await page.keyboard.press('+')
  assert.ok(Number(await speed.inputValue()) > Number(slow))
  await page.keyboard.press(' ')
  await page.getByRole('button', { name: 'Pause' }).waitFor()
  await page.waitForFunction((text) => document.querySelector('.pn-scenetime').textContent !== text, first)
}

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()])
  return { name: download.suggestedFilename(), text: fs.readFileSync(await download.path(), 'utf8') }
}
