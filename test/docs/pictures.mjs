/**
 * `node test/docs/pictures.mjs [NAME...]` renews the pictures of the manual. Each shows the last report of the example
 * above it. Those of the tutorial have a theme in their names, and come from a scene in VS Code instead.
 */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { marksCell } from '../../out/notebooks/format/fences.js'
import { blocksOf, manual, root, textOf } from '../../out/test/docs/pages.js'
import { outputs, session } from '../../out/test/docs/session.js'
import { bundleRenderer, pageOf, themes } from '../notebooks/renderer/pages/stage.mjs'
import { launchBrowser } from '../support/host/browser.mjs'

const viewport = { width: 860, height: 1200 }
/** Time for plots to load, and for diagrams to measure their labels. */
const settleMs = 1500
/** The text to click before a picture is taken. */
const clicks = { proof: /^Why .* holds/ }

const picturesOf = (page) =>
  textOf(page)
    .split('\n')
    .flatMap((text, line) => {
      const name = /\(pictures\/(\w+)\.webp\)/.exec(text)?.[1]
      return name ? [{ page, line, name }] : []
    })

async function runExample({ page, line }) {
  const above = blocksOf(page).filter(({ id, info }) => info.startsWith('ts') && Number(id.split(':')[1]) < line)
  const example = above.pop()
  await session.run([...above.filter(marksCell), example], [example.id])
  const printed = outputs.get(example.id)
  for (const { error } of printed) assert.ifError(error)
  return printed.findLast(({ report }) => report).report
}

async function draw(name, report) {
  const tab = await browser.newPage({ viewport })
  await tab.setContent(pageOf(renderer, themes.light, report))
  if (clicks[name]) await tab.getByText(clicks[name]).first().click()
  await tab.waitForTimeout(settleMs)
  const clip = { ...(await tab.locator('body').boundingBox()), scale: 1.5 }
  // Playwright's own screenshots cannot be WebP.
  const devTools = await tab.context().newCDPSession(tab)
  const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 80, clip })
  writeFileSync(join(root, 'docs/pictures', `${name}.webp`), data, 'base64')
  await tab.close()
}

const wanted = process.argv.slice(2)
const renderer = await bundleRenderer()
const browser = await launchBrowser()
try {
  for (const picture of manual.flatMap(picturesOf)) {
    if (wanted.length === 0 || wanted.includes(picture.name)) await draw(picture.name, await runExample(picture))
  }
} finally {
  await browser.close()
  await session.dispose()
}
