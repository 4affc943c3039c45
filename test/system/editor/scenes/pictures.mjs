/** Takes the pictures of the tutorial and the walkthrough, in docs/pictures. */
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../../../scripts/locations.mjs'
import { frameWith } from '../../../support/host/looking.mjs'
import { laptop } from '../../../support/host/window.mjs'
import { cell } from './scene.mjs'

/** The cell at the top of each picture, and whether the picture goes on to the end of the check's output. */
const subjects = {
  new: { index: 3, hasOutput: true },
  machine: { index: 2, hasOutput: false },
  check: { index: 3, hasOutput: false },
  trace: { index: 4, hasOutput: true },
  fix: { index: 4, hasOutput: true },
}
/** Time for colours, lenses and underlines to catch up. */
const settleMs = 5000
const marginPx = 6
/** The walkthrough shrinks a wider picture until it cannot be read. */
const narrow = { ...laptop, width: 1100 }

export async function renewPicture(code, name) {
  const { page } = code
  // Playwright's own screenshots cannot be WebP, which is a third of the size.
  const browser = await page.context().newCDPSession(page)
  const hidden = await page.addStyleTag({ content: '.cell-title-toolbar, .cursors-layer { opacity: 0 !important }' })
  await page.setViewportSize(narrow)
  for (const theme of ['light', 'dark']) {
    await code.setTheme(theme)
    await code.reveal(subjects[name].index)
    if (name === 'new') await frameWith(page, '.pn:has-text("send request")') // the statechart comes late
    if (name === 'machine') await page.locator('.squiggly-error').first().waitFor({ state: 'detached' })
    await page.waitForTimeout(settleMs)
    const clip = await clipOf(page, subjects[name])
    const { data } = await browser.send('Page.captureScreenshot', { format: 'webp', quality: 85, clip })
    fs.writeFileSync(path.join(repository, 'docs', 'pictures', `${name}-${theme}.webp`), data, 'base64')
  }
  await hidden.evaluate((style) => style.remove())
  await page.setViewportSize(laptop)
}

async function clipOf(page, { index, hasOutput }) {
  const first = await page.locator(`${cell}[data-index="${index}"] .cell-editor-part`).boundingBox()
  const last = hasOutput ? await (await frameWith(page, '.pn-check')).locator('.pn-check').boundingBox() : first
  const height = last.y + last.height - first.y + marginPx
  return { x: first.x, y: first.y, width: first.width, height, scale: 1 }
}
