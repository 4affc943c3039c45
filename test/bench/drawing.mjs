/**
 * Measures how long large traces take to draw, in Chromium with the bundled renderer: `node test/bench/drawing.mjs`,
 * after `tsc -b`. Wall-clock times are only meaningful on a quiet machine, processor times on any. `--profile FILE`
 * writes a profile of the largest drawing, for the developer tools of a browser.
 */
import fs from 'node:fs'
import { parseArgs } from 'node:util'
import { drawingText, measureDrawing } from '../notebooks/renderer/pages/drawingTimes.mjs'
import { bundleRenderer } from '../notebooks/renderer/pages/stage.mjs'
import { launchBrowser } from '../support/host/browser.mjs'

const { values } = parseArgs({ options: { profile: { type: 'string' }, times: { type: 'string', default: '10' } } })
const browser = await launchBrowser()
let profile
const drawn = await measureDrawing(browser, await bundleRenderer(), Number(values.times), {
  look: values.profile && profiled,
})
for (const each of drawn) console.log(drawingText(each))
if (profile) fs.writeFileSync(values.profile, JSON.stringify(profile))
await browser.close()
process.exitCode = drawn.every(({ best, aim }) => best.elapsed < aim) ? 0 : 1

async function profiled(page, report) {
  const session = await page.context().newCDPSession(page)
  await session.send('Profiler.enable')
  await session.send('Profiler.start')
  await page.evaluate((value) => {
    globalThis.show({})
    globalThis.show(value)
  }, report)
  profile = (await session.send('Profiler.stop')).profile
}
