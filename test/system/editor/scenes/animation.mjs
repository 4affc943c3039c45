/** Records the README's animation. It waits for each picture, so a slow machine records the same film. */
import fs from 'node:fs'
import path from 'node:path'
import gifenc from 'gifenc'
import { PNG } from 'pngjs'
import { repository } from '../../../../scripts/locations.mjs'
import { guard, holdLease, placeCursor } from './lease.mjs'

const file = path.join(repository, 'extension', 'media', 'held-run.gif')
/** The shortest time for which a picture is shown. */
const pictureMs = 90
const transparentIndex = 127
const hidden = '.cell-title-toolbar, .suggest-widget, .monaco-hover, .parameter-hints-widget { opacity: 0 !important }'

export async function recordAnimation(code) {
  const { page } = code
  await page.setViewportSize({ width: 1300, height: 960 })
  await code.command('workbench.action.closeSidebar')
  const pane = await holdLease(code)
  const clip = await page.locator('.part.editor').boundingBox()
  const pictures = []
  const take = async (delay = pictureMs) => {
    await page.mouse.move(0, 0)
    await page.waitForTimeout(delay > pictureMs ? 700 : 0)
    pictures.push({ png: await page.screenshot({ clip, style: hidden }), delay })
  }
  const steps = pane.getByRole('listbox', { name: 'Steps of the trace' })
  await steps.press('Home')
  while ((await pane.locator('.pn-isviolated').count()) === 0) {
    await steps.press('ArrowDown')
    await take(800)
  }
  await code.evaluate(placeCursor, 'actions: assign({ last')
  await take(1800)
  for (const part of guard.match(/.{1,5}/g)) {
    await page.keyboard.insertText(part)
    await take()
  }
  await pane.locator('.pn-parting', { hasText: 'refuses' }).waitFor()
  await pane.locator('.pn-said.pn-open').waitFor({ state: 'detached' })
  await take(5000)
  fs.writeFileSync(file, gifOf(pictures))
}

/** Each picture has only the pixels that differ from the one before. */
function gifOf(pictures) {
  const { GIFEncoder, quantize, applyPalette } = gifenc
  const images = pictures.map(({ png }) => PNG.sync.read(png))
  const samples = images.filter((_, index) => index % 12 === 0 || pictures[index].delay > pictureMs)
  const palette = quantize(new Uint8Array(Buffer.concat(samples.map(({ data }) => data))), transparentIndex)
  const gif = GIFEncoder()
  let before
  for (const [index, { data, width, height }] of images.entries()) {
    const colours = applyPalette(new Uint8Array(data), palette)
    const changed = colours.map((colour, pixel) => (colour === before?.[pixel] ? transparentIndex : colour))
    const first = index === 0 && { palette: Array.from({ length: 128 }, (_, at) => palette[at] ?? [0, 0, 0]) }
    gif.writeFrame(changed, width, height, {
      ...first,
      delay: pictures[index].delay,
      transparent: index > 0,
      transparentIndex,
      dispose: 1,
    })
    before = colours
  }
  gif.finish()
  return gif.bytes()
}
