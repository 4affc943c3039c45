/** Waits for what a page shows, and scrolls to it. */
import assert from 'node:assert/strict'
import { setTimeout as delay } from 'node:timers/promises'
import { timeoutMs } from './browser.mjs'

/** Polls until the probe returns a truthy value, and returns it. */
export async function until(what, probe) {
  for (const end = Date.now() + timeoutMs; Date.now() < end; await delay(200)) {
    const value = await probe()
    if (value) return value
  }
  assert.fail(`not within ${timeoutMs} ms: ${what}`)
}

/** Frame of a webview, at any depth, in which the selector matches. */
export const frameWith = (page, selector) =>
  until(`a webview shows ${selector}`, async () => {
    for (const frame of page.frames().filter((each) => each !== page.mainFrame())) {
      if (
        await frame
          .locator(selector)
          .count()
          .catch(() => 0)
      )
        return frame
    }
  })

/** Box of an element in the window; `undefined` while it is not drawn. */
export const boxOf = async (target) =>
  ((await target.count()) && (await target.boundingBox({ timeout: 5000 }).catch(() => null))) || undefined

/** True if an element of a notebook is visible from top to bottom without scrolling. */
export async function isOnScreen(page, target) {
  const room = await page.locator('.notebookOverlay:visible .cell-list-container').boundingBox()
  const box = await boxOf(target)
  return box !== undefined && box.y >= room.y && box.y + box.height <= room.y + room.height
}

/** Height of the window's title, tabs and toolbars, which cover what has been scrolled up. */
const toolbarsPx = 120

/** Turns the wheel over a notebook until the top of an element of an output is in the upper half of the window. */
export async function scrollTo(page, target) {
  const { width, height } = page.viewportSize()
  const topOf = async () => (await boxOf(target))?.y
  await page.mouse.move(width - 24, height / 2) // beside the cells, because over an output the wheel scrolls the output
  await until(`${target} is in view`, async () => {
    const top = await topOf()
    if (top === undefined) return false
    if (top >= toolbarsPx && top < height / 2) return true
    await page.mouse.wheel(0, top - toolbarsPx - 20)
    // A webview moves later than the cells, and not at all if the turn was lost.
    for (const end = Date.now() + 5000; Date.now() < end && (await topOf()) === top;) await delay(50)
  })
}

/** Clicks an element of an output. Playwright's own scrolling would move the outputs without their cells. */
export async function clickInView(target) {
  await target.waitFor()
  if (!(await isOnScreen(target.page(), target))) await scrollTo(target.page(), target)
  await target.click()
}
