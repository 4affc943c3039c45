/**
 * Opens exported traces in the programs they are made for: Mermaid's own parser and renderer, and a browser that opens
 * pages and pictures from disk without a network. The files stay in artifacts/exports.
 */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { repository } from '../../../../scripts/locations.mjs'
import { artifact, newPage, screenshot, sharedBrowser } from '../../../support/host/browser.mjs'
import { installMermaid, mermaidFolder } from '../../../support/host/install.mjs'

const folder = artifact('exports')
const ending = (text) => fs.readdirSync(folder).filter((name) => name.endsWith(text))

describe('exported traces', () => {
  before(() => {
    installMermaid()
    fs.rmSync(folder, { recursive: true, force: true })
    const notebooks = ['two-generals-advanced', 'leases-and-clocks'].map(
      (name) => `notebooks/gallery/${name}.protocol.md`,
    )
    const args = [
      'dist/cli.js',
      'run',
      ...notebooks,
      '--traces',
      folder,
      '--format',
      'mermaid,html,svg',
      '--theme',
      'dark',
    ]
    assert.equal(
      spawnSync(process.execPath, args, { cwd: repository, stdio: ['ignore', 'ignore', 'inherit'] }).status,
      0,
    )
  })
  it('are parsed and drawn by Mermaid', () => drawMermaid(ending('.mmd')))
  it('are well-formed SVG', () => openPictures(ending('.svg')))
  it('are pages that need no network', async () => {
    for (const name of ending('.html').slice(0, 3)) await openPage(name)
  })
})

/** Opens each picture as a file, because a browser shows an error page for XML that is not well-formed. */
async function openPictures(names) {
  assert.ok(names.length > 5)
  const page = await newPage(await sharedBrowser())
  for (const name of names) {
    await page.goto(pathToFileURL(path.join(folder, name)).href)
    const { root, texts } = await page.evaluate(() => ({
      root: document.documentElement.nodeName,
      texts: document.querySelectorAll('text').length,
    }))
    assert.equal(root, 'svg', name)
    assert.ok(texts > 3 && (await page.locator('parsererror').count()) === 0, name)
  }
  await page.close()
}

async function drawMermaid(names) {
  assert.ok(names.length > 5)
  const page = await newPage(await sharedBrowser(), { viewport: { width: 1000, height: 1200 } })
  await page.setContent('<main></main>')
  await page.addScriptTag({ path: path.join(mermaidFolder, 'node_modules', 'mermaid', 'dist', 'mermaid.min.js') })
  for (const name of names) {
    const text = fs.readFileSync(path.join(folder, name), 'utf8')
    const drawn = await page.evaluate(async (diagram) => {
      const { diagramType } = await globalThis.mermaid.parse(diagram)
      const { svg } = await globalThis.mermaid.render('drawing', diagram)
      document.querySelector('main').innerHTML = svg
      return { diagramType, arrows: document.querySelectorAll('[class^=messageLine]').length }
    }, text)
    assert.equal(drawn.diagramType, 'sequence', name)
    assert.equal(drawn.arrows, text.match(/->>|-x/g)?.length ?? 0, name)
  }
  await screenshot(page, 'exports/mermaid')
  await page.close()
}

async function openPage(name) {
  const page = await newPage(await sharedBrowser(), { viewport: { width: 1200, height: 900 } })
  const asked = []
  const faults = []
  page.on('request', (request) => asked.push(request.url()))
  page.on('pageerror', (error) => faults.push(error.message))
  page.on('console', (message) => message.type() === 'error' && faults.push(message.text()))
  await page.goto(pathToFileURL(path.join(folder, name)).href)
  const trace = page.locator('.pn-trace').first()
  const show = page.getByRole('button', { name: /^Show / }).first()
  await trace.or(show).first().waitFor()
  if (!(await trace.isVisible())) await show.click()
  await trace.waitFor()
  await followChart(page)
  await screenshot(page, `exports/${name}`)
  assert.deepEqual(faults, [])
  assert.deepEqual(
    asked.filter((url) => !url.startsWith('file:') && !url.startsWith('blob:')),
    [],
  )
  await page.close()
}

/** The trace has a chart of the machine, which shows for each step the node's state and the transition it took. */
async function followChart(page) {
  const chart = page.locator('.pn-tracechart .pn-chart')
  await page.locator('.pn-trace').getByRole('button', { name: 'Details' }).first().click()
  await page.getByRole('tab', { name: 'Statechart' }).click()
  await chart.waitFor()
  const looks = new Set()
  await page.getByRole('listbox').first().focus()
  await page.keyboard.press('Home')
  for (let step = 0; step < 5; step++) {
    looks.add(
      await chart.locator('.pns-active, .pns-taken').evaluateAll((all) => all.map((one) => one.textContent).join()),
    )
    await page.keyboard.press('ArrowDown')
  }
  assert.ok(looks.size > 1, 'the chart follows the steps')
}
