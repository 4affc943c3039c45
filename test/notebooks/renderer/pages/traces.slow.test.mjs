/** Draws traces of the gallery with the real renderer, and uses them as a user does. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { svgOf } from '../../../../out/notebooks/renderer/svg/index.js'
import { plot } from '../../../../out/server/api.js'
import { effort, isLong } from '../../../../out/test/effort.js'
import { furtherReports } from '../../../../out/test/notebooks/renderer/samples/furtherSamples.js'
import { sampleCard } from '../../../../out/test/notebooks/renderer/samples/samples.js'
import { artifact, screenshot, sharedBrowser } from '../../../support/host/browser.mjs'
import { chosenTraces } from '../samples/chosenTraces.mjs'
import { drawingText, measureDrawing } from './drawingTimes.mjs'
import { bundleRenderer, pageWith } from './stage.mjs'

const looks = effort(['dark'], ['dark', 'light', 'contrast']).flatMap((theme) =>
  [1280, 400].map((width) => ({ theme, width })),
)
let chosen
const traceOf = (notebook) => chosen.find((each) => each.notebook === notebook)

describe('traces', () => {
  before(async () => {
    chosen = await chosenTraces()
  })
  it('are drawn wide and narrow', drawAll)
  it('become PNG files', rasterise)
  if (isLong) {
    it('have clocks, filters and comparisons', drawAbilities)
    it('draw only the visible rows if they are large', drawLarge)
    it('can be used with the keyboard alone', walkByTab)
  } else {
    it('exchange the selected step with their host', talkWithHost)
    it('keep texts and columns in their boxes', fitTexts)
  }
})

it('plots and statecharts have their room before they are drawn', async () => {
  const page = await pageWith('dark', 1000)
  const heightAtOnce = (value) =>
    page.evaluate((value) => {
      globalThis.show(value)
      return document.getElementById('output').offsetHeight
    }, value)
  const isNearDrawn = async (reserved, selector) => {
    await page.locator(selector).first().waitFor()
    const { height } = await page.locator('#output').boundingBox()
    assert.ok(reserved > height / 2 && reserved < 2 * height, `${reserved} px for ${height} px`)
  }
  const curve = plot.curves({
    title: 'A line',
    x: 'x',
    y: 'y',
    curves: {
      line: [
        [0, 0],
        [1, 1],
      ],
    },
  })
  await isNearDrawn(await heightAtOnce({ type: 'plots', version: 1, plots: [curve, curve, curve] }), '.pn-canvas')
  // The card's own module has to be there.
  await heightAtOnce({ ...sampleCard, roles: [] })
  await page.locator('.pn-overview').waitFor()
  await isNearDrawn(await heightAtOnce(sampleCard), '.pn-chart')
})

it('the card of a protocol is drawn once its module has loaded', async () => {
  const page = await pageWith('dark', 800)
  await page.evaluate((card) => globalThis.show(card), sampleCard)
  await page.getByRole('button', { name: 'Details' }).click()
  assert.match(await page.locator('.pn-cardparts').textContent(), /election safety/)
})

async function drawLarge() {
  const times = await measureDrawing(await sharedBrowser(), await bundleRenderer(), 2, {})
  for (const drawn of times) console.log(drawingText(drawn))
}

async function drawAll() {
  for (const { theme, width } of looks) {
    const page = await pageWith(theme, width)
    for (const [index, { notebook, protocol, property, report }] of chosen.entries()) {
      await open(page, report, property)
      await screenshot(page.locator('.pn-check'), `traces/${index}-${notebook}-${theme}-${width}`)
      assert.ok((await page.locator('.pn-diagram .pn-drawing').count()) === 1, `${protocol}: drawn`)
    }
  }
}

/**
 * The page around the renderer receives the selected step, and can show a step. If the page knows the sources, the
 * renderer can ask for them.
 */
async function talkWithHost() {
  const page = await pageWith('light', 1280)
  const { report, property } = traceOf('raft')
  await open(page, report, property)
  const now = page.locator('.pn-now')
  await page.getByRole('listbox', { name: 'Steps of the trace' }).focus()
  for (const key of ['Home', 'j', 'j']) await page.keyboard.press(key)
  const told = await page.evaluate(() =>
    globalThis.messages.flatMap(({ type, moment }) => (type === 'stepSelected' ? [[type, moment.step]] : [])),
  )
  assert.deepEqual(
    told,
    [0, 1, 2].map((step) => ['stepSelected', step]),
  )
  // Step 4 is folded. It must appear if the page asks for it.
  const moment = { protocol: report.protocol, property, step: 4 }
  await page.evaluate((command) => globalThis.tell(command), { type: 'showStep', moment })
  await now.getByText('Step 4 of').waitFor()
  await unfold(page, 'Properties')
  await page.getByRole('button', { name: /^Hide/ }).click()
  assert.deepEqual(await page.evaluate(() => globalThis.messages.at(-1).type), 'traceClosed')
  await page.evaluate((command) => globalThis.tell(command), { type: 'showStep', moment: { ...moment, step: 3 } })
  await now.getByText('Step 3 of').waitFor()
  await open(page, furtherReports().explained, 'election safety')
  await unfold(page, 'Why')
  await page.getByRole('button', { name: 'leaders', exact: true }).click()
  assert.equal(await page.evaluate(() => globalThis.messages.at(-1).position.line), 3)
}

/** The arrow keys reach every subject of the details, and the Tab key every element that accepts a click. */
async function walkByTab() {
  for (const [name, report] of Object.entries(furtherReports())) {
    const page = await pageWith('dark', 1280)
    await page.evaluate((value) => globalThis.show(value), report)
    await page.locator('.pn-diagram .pn-drawing').waitFor()
    await unfold(page, 'Steps')
    const tab = page.getByRole('tab', { selected: true })
    const titles = await page.getByRole('tab').allTextContents()
    const controls = new Set()
    await tab.press('End')
    for (const title of titles) {
      await tab.press('ArrowRight')
      await page.getByRole('tabpanel', { name: title, exact: true }).waitFor()
      assert.equal(await page.locator(':focus').textContent(), title)
      assert.equal(await page.getByRole('tabpanel').count(), 1)
      if (title === 'Steps') await page.getByRole('tabpanel').getByRole('table').waitFor()
      if (title === 'Statechart') await page.locator('.pn-chartroom').waitFor()
      for (const control of await tabThrough(page, `${name}, ${title}`)) controls.add(control)
    }
    assert.ok(controls.size > 20, name)
  }
}

/** @returns the names of the page's controls, all of which the Tab key has reached */
async function tabThrough(page, name) {
  for (const folded of await page.locator('summary:visible').all()) await folded.click()
  const controls = await page.evaluate(() => {
    const all = [...document.querySelectorAll('button, select, input, summary, a[href], [role=listbox]')]
    for (const each of all) delete each.dataset.control
    const usable = all.filter(
      (each) =>
        !each.matches(':disabled, [role=tab][aria-selected=false]') &&
        each.checkVisibility({ visibilityProperty: true }),
    )
    for (const [index, each] of usable.entries()) each.dataset.control = index
    document.body.tabIndex = -1
    document.body.focus()
    return usable.map((each) => each.getAttribute('aria-label') ?? each.textContent)
  })
  const met = new Set()
  for (let presses = 0; presses < 2 * controls.length && met.size < controls.length; presses++) {
    await page.keyboard.press('Tab')
    met.add(await page.evaluate(() => document.activeElement?.dataset.control))
    met.delete(undefined)
  }
  const missed = controls.filter((_, index) => !met.has(String(index)))
  assert.ok(missed.length === 0, `${name}: the Tab key never comes to ${missed}`)
  return controls
}

/**
 * Long texts of figures stay inside of their boxes, and the fixed column of the table of reasons cuts no other column.
 */
async function fitTexts() {
  for (const width of [400, 1280]) {
    const page = await pageWith('light', width)
    const { drawn, explained } = furtherReports()
    await open(page, drawn, 'election safety')
    await page.getByRole('listbox', { name: 'Steps of the trace' }).press('End')
    const boxes = await page
      .locator('.pn-picture, .pn-picture .pn-stops')
      .evaluateAll((all) => all.map((box) => [box.scrollWidth, box.clientWidth]))
    assert.equal(boxes.length, 4)
    for (const [needed, given] of boxes) assert.ok(needed <= given, `${needed} pixels in a box of ${given}`)
    await open(page, explained, 'election safety')
    await unfold(page, 'Why')
    const table = page.locator('.pn-truth .pn-stops')
    await showsSelectedColumn(page, table, width)
    for (const place of [0, 40, 80, 1000]) {
      const cut = await table.evaluate((box, left) => {
        box.scrollLeft = left
        const [fixed, ...others] = [...box.querySelectorAll('thead th')].map((head) => head.getBoundingClientRect())
        return others.filter((head) => head.left < fixed.right - 1 && head.right > fixed.right + 1).length
      }, place)
      assert.equal(cut, 0, `columns cut at ${place}`)
    }
  }
}

/** The selected column of the table of reasons stays in view when the window gets narrower. */
async function showsSelectedColumn(page, table, width) {
  for (const narrower of [720, 400, width]) {
    await page.setViewportSize({ width: narrower, height: 900 })
    await page.waitForFunction(
      (box) => {
        const [fixed, selected] = ['th', 'th.pn-current'].map((head) => box.querySelector(head).getBoundingClientRect())
        return selected.left >= fixed.right - 1 && selected.right <= box.getBoundingClientRect().right + 1
      },
      await table.elementHandle(),
    )
  }
}

/**
 * Converts exported pictures to pixels as the page of the outputs does. They must have the size that they declare, and
 * must not be empty.
 */
async function rasterise() {
  fs.mkdirSync(artifact('traces'), { recursive: true })
  const page = await pageWith('light', 1280)
  for (const [index, { notebook, protocol, property, report }] of chosen.entries()) {
    const { trace } = report.properties[property]
    for (const theme of ['light', 'dark']) {
      const svg = svgOf(trace, { theme, protocol })
      await page.evaluate((asked) => globalThis.tell(asked), { type: 'rasterise', request: index, svg })
      await page.waitForFunction(() => globalThis.messages.at(-1)?.type === 'rasterised')
      const { request, png } = await page.evaluate(() => globalThis.messages.pop())
      assert.equal(request, index)
      const [, width, height] = /width="(\d+\.?\d*)" height="(\d+\.?\d*)"/.exec(svg)
      const bytes = Buffer.from(png, 'base64')
      const size = [bytes.readUInt32BE(16), bytes.readUInt32BE(20)]
      assert.ok(
        Math.abs(size[0] - 2 * width) <= 2 && Math.abs(size[1] - 2 * height) <= 2,
        `${size} of ${width} ${height}`,
      )
      const colours = await page.evaluate(coloursIn, png)
      assert.ok(colours > 20, `${colours} colours in the picture of ${protocol}`)
      if (isLong) fs.writeFileSync(artifact(`traces/export-${index}-${notebook}-${theme}.png`), bytes)
    }
  }
}

/** Number of colours in a picture. */
async function coloursIn(png) {
  const image = new Image()
  image.src = `data:image/png;base64,${png}`
  await image.decode()
  const context = new OffscreenCanvas(image.width, image.height).getContext('2d')
  context.drawImage(image, 0, 0)
  return new Set(new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer)).size
}

/** Uses the controls of a trace, by keyboard if there is a key. */
async function drawAbilities() {
  const page = await pageWith('dark', 1280)
  const { report: old, property } = traceOf('raft-advanced')
  await open(page, old, property)
  await unfold(page, 'Options')
  const list = page.getByRole('listbox', { name: 'Steps of the trace' })
  const press = async (...keys) => {
    await list.focus()
    for (const key of keys) await page.keyboard.press(key)
  }
  await press('?', 'Home', 'j', 'j', 'm', 'End', 'c')
  await screenshot(page.locator('.pn-trace'), 'traces/ability-order-and-clocks')
  await press('Escape', 'c', '?', 'l')
  await page.getByLabel('Lanes show').selectOption({ index: 1 })
  await screenshot(page.locator('.pn-trace'), 'traces/ability-past-and-lane-colours')
  await open(page, old, property)
  await unfold(page, 'Options')
  await page.getByText('Filter', { exact: true }).click()
  await page.getByRole('checkbox', { name: 'vote', exact: true }).click()
  await screenshot(page.locator('.pn-trace'), 'traces/ability-filter')
  await page.getByText(/^Filter/).click()
  const arrow = page.locator('.pn-label[data-arrow]').first()
  await arrow.hover({ force: true })
  await screenshot(page.locator('.pn-trace'), 'traces/ability-hover')
  // Two properties of this check are violated.
  await open(page, traceOf('dns-plans').report, traceOf('dns-plans').property)
  await unfold(page, 'Options')
  await page.getByLabel('Compare with').selectOption({ index: 1 })
  await screenshot(page.locator('.pn-trace'), 'traces/ability-beside')
  for (const theme of ['dark', 'forced']) {
    const further = await pageWith(theme, 1280)
    for (const [name, report] of Object.entries(furtherReports())) {
      await open(further, report, Object.keys(report.properties)[0])
      await screenshot(further.locator('.pn-trace'), `traces/further-${name}-${theme}`)
    }
  }
}

/** Shows one subject of the details of the open trace. */
async function unfold(page, subject) {
  await page.locator('.pn-trace').getByRole('button', { name: 'Details' }).click()
  await page.getByRole('tab', { name: subject }).click()
}

/** Shows a report, and opens the trace of a property in it. */
async function open(page, report, property) {
  await page.evaluate((value) => globalThis.show(value), report)
  await page.locator('.pn-disclose').waitFor()
  if (!(await page.locator('.pn-trace').count())) await page.getByRole('button', { name: /^Show/ }).click()
  const choice = page.locator('.pn-properties').getByRole('button', { name: property })
  if (await choice.count()) await choice.click()
  await page.locator('.pn-diagram .pn-drawing').waitFor()
  // until the trace is on the screen
  await page.evaluate(() => new Promise((shown) => requestAnimationFrame(() => requestAnimationFrame(shown))))
}
