/**
 * Measures outputs in a window of 1380 × 860 with the side bar open. A counterexample fits on one screen, and a proof
 * takes three lines.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { screenshot } from '../../../support/host/browser.mjs'
import { boxOf, frameWith, until } from '../../../support/host/looking.mjs'
import { laptop } from '../../../support/host/window.mjs'
import { galleryText, scene } from './scene.mjs'

const mostControls = 12
const file = 'measured.protocol.md'

/** Cells by the names of their protocols. */
const counterexamples = {
  raft: `import { check } from 'protocol-notebook'
import { raft } from './raft.js'
import { store } from './measured-store.js'
import { generals } from './two-generals.js'
const forgetful = { name: 'raft', nodes: { server: { durable: ['term', 'log'] } }, faults: { crash: { max: 1 } } } as const
await check(raft.with(forgetful), { only: ['election safety'], expect: { 'election safety': 'violated' } })`,
  generals: `await check(generals(6).with({ name: 'generals' }), { expect: { 'nobody attacks alone': 'violated' } })`,
  lasso: `import { protocol, reply, send } from 'protocol-notebook'
import { createMachine } from 'xstate'
const asking = { entry: send('server1', { type: 'ask' }), on: { busy: 'waiting', done: 'served' } }
const client = createMachine({ initial: 'asking', states: { asking, waiting: { after: { 100: 'asking' } }, served: {} } })
const server = createMachine({ on: { ask: { actions: reply({ type: 'busy' }) } } })
await check(protocol({
  name: 'lasso',
  nodes: { client: { machine: client }, server: { machine: server } },
  properties: ({ eventually }) => ({ served: eventually(({ client }) => client[0].matches('served')) }),
}), { expect: { served: 'violated' } })`,
  linearizability: `await check(store(2, 2, 4).with({ name: 'linearizability' }), {
  only: ['like one entry'], expect: { 'like one entry': 'violated' },
})`,
}
const proof = `await check(generals(1).with({ name: 'proof', network: { loss: { max: 0 } } }))`

scene('a counterexample fits on one screen', async (code, page) => {
  fs.writeFileSync(path.join(code.workspace, 'raft.ts'), galleryText('raft.ts'))
  fs.writeFileSync(path.join(code.workspace, 'two-generals.ts'), galleryText('two-generals.ts'))
  writeModule(code, 'quorum-store', 'store')
  const cells = [...Object.values(counterexamples), proof].map((code) => `\`\`\`ts protocol\n${code}\n\`\`\`\n`)
  await code.open(file, cells.join('\n'))
  await code.command('notebook.cell.collapseAllCellInputs')
  await code.runAll()
  const names = Object.keys(counterexamples)
  const outputs = await frameWith(page, '.pn-check')
  const outputOf = (name) => outputs.locator('.pn-check', { has: outputs.locator('.pn-headline p', { hasText: name }) })
  const show = (name) => bringToTop(code, [...names, 'proof'].indexOf(name), outputOf(name))
  for (const name of names) await fitsOneScreen(page, await show(name), name)
  const crossed = await colourOf(outputOf('linearizability'))
  assert.ok(await outputOf('linearizability').locator('.pn-operations .pn-conflicting').first().isVisible())
  await takesThreeLines(await show('proof'))
  await screenshot(page, 'ui/proof')
  assert.notEqual(crossed, await colourOf(outputOf('proof')), 'an expected violation does not look like a proof')
  await inEveryLook(code, names, show)
  await swapsTraces(await show('generals'))
})

/** Takes screenshots in each theme. In the narrow window an output has about 400 pixels. */
async function inEveryLook(code, names, show) {
  for (const [width, size] of Object.entries({ narrow: { ...laptop, width: 850 }, wide: laptop })) {
    await code.page.setViewportSize(size)
    for (const theme of ['light', 'contrast', 'dark']) {
      await code.setTheme(theme)
      for (const name of names) {
        await show(name)
        await screenshot(code.page, `ui/${name}-${theme}-${width}`)
      }
    }
  }
}

/** Makes a module of the cells of a gallery notebook that come before its first check. */
function writeModule(code, notebook, exported) {
  const text = galleryText(`${notebook}.protocol.md`)
  const cells = [...text.matchAll(/^```ts protocol.*\n([\s\S]*?)^```/gm)].map(([, code]) => code)
  const last = cells.findIndex((code) => code.includes(`const ${exported} =`))
  const declarations = cells.slice(0, last + 1).join('\n')
  fs.writeFileSync(path.join(code.workspace, `measured-${exported}.ts`), `${declarations}\nexport { ${exported} }\n`)
}

const colourOf = (output) => output.locator('.pn-headline > svg').evaluate((icon) => getComputedStyle(icon).color)

/** The part of the window in which the notebook shows its cells. */
const roomOf = (page) => page.locator('.notebookOverlay:visible .cell-list-container').boundingBox()

/** Scrolls until an output rests just below the toolbars. It moves while the outputs above it are being drawn. */
async function bringToTop(code, index, output) {
  const room = await roomOf(code.page)
  let box
  await until(`the output of cell ${index} is at the top`, async () => {
    await code.reveal(index)
    const before = box
    box = await boxOf(output)
    return box?.y >= room.y && box.y < room.y + 120 && JSON.stringify(box) === JSON.stringify(before)
  })
  return output
}

async function fitsOneScreen(page, output, name) {
  const room = await roomOf(page)
  // The six lanes of the store need the whole width, so its panel is below the diagram.
  const panel = name === 'linearizability' ? [] : ['.pn-after', '.pn-foot']
  for (const part of ['.pn-headline', '.pn-reason', '.pn-diagram', ...panel]) {
    const { x, y, width, height } = await output.locator(part).boundingBox()
    const isInside = y >= room.y && y + height <= room.y + room.height && x + width <= room.x + room.width
    assert.ok(height > 0 && isInside, `${name}: ${part} is at ${y} to ${y + height}, in ${JSON.stringify(room)}`)
  }
  const { scrolling, controls, sentences } = await output.evaluate(measure)
  assert.deepEqual(scrolling, [], `${name}: nothing scrolls`)
  assert.ok(controls.length <= mostControls, `${name}: ${controls.join(', ')}`)
  assert.deepEqual(sentences, [...new Set(sentences)], `${name}: no sentence is said twice`)
  console.log(`${name}: ${Math.round((await output.boundingBox()).height)} px, ${controls.length} controls`)
}

/** Runs in the webview. */
function measure(output) {
  const visible = (selector) => [...output.querySelectorAll(selector)].filter((each) => each.checkVisibility())
  const scrolls = (each) =>
    getComputedStyle(each).overflow === 'auto' &&
    (each.scrollHeight > each.clientHeight + 1 || each.scrollWidth > each.clientWidth + 1)
  return {
    scrolling: visible('*')
      .filter(scrolls)
      .map((each) => each.className),
    controls: visible('button, a[href], select, input, summary, [role=listbox]').map(
      (each) => each.getAttribute('aria-label') ?? each.textContent,
    ),
    // Labels of arrows repeat as their messages do, so a sentence has at least three words and is no such label.
    sentences: visible('h3, h4, p, .pn-happening, .pn-warnings li, text:not(.pn-label *)')
      .flatMap((each) => each.textContent.split(/(?<=\.)\s+/))
      .map((sentence) =>
        sentence
          .replace(/[“”".]/g, '')
          .trim()
          .toLowerCase(),
      )
      .filter((sentence) => sentence.split(/\s+/).length >= 3),
  }
}

async function takesThreeLines(output) {
  assert.match(await output.textContent(), /hold[\s\S]*Assumes 2 generals · no faults/)
  const [whole, heading] = await Promise.all([output, output.locator('.pn-headline')].map((each) => each.boundingBox()))
  assert.ok(whole.height <= 3 * heading.height, `a proof is ${whole.height} px high`)
}

/** Choosing another property shows its trace, and each tab of the details its subject. */
async function swapsTraces(output) {
  await output.getByRole('button', { name: /^both can attack/ }).click()
  await output.locator('.pn-trace.pn-witness').waitFor()
  await output.getByRole('button', { name: /^nobody attacks alone/ }).click()
  await output.locator('.pn-trace.pn-violation').getByRole('button', { name: 'Details' }).click()
  const parts = {
    Why: '.pn-truth table',
    State: 'section.pn-state',
    Statechart: '.pn-tracechart',
    Assumptions: '.pn-assumptions',
    'State space': '.pn-statistics',
  }
  for (const [name, part] of Object.entries(parts)) {
    await output.getByRole('tab', { name, exact: true }).click()
    await output.locator(part).waitFor()
  }
}
