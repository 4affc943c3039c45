/** Records the README's animation. It moves the slider for each picture, so a slow machine records the same film. */
import fs from 'node:fs'
import path from 'node:path'
import gifenc from 'gifenc'
import { PNG } from 'pngjs'
import { repository } from '../../../../scripts/locations.mjs'
import { openLiveRaft } from './liveRaft.mjs'

const file = path.join(repository, 'extension', 'media', 'live-cluster.gif')
/** Virtual milliseconds between two pictures. */
const steps = { busy: 0.5, quiet: 7 }
const pictureMs = 70
const transparentIndex = 127

export async function recordAnimation(code) {
  const { page } = code
  await page.setViewportSize({ width: 1080, height: 800 })
  const { cluster, button, leader, choice } = await openLiveRaft(code)
  const box = await cluster.boundingBox()
  const clip = { x: box.x - 8, y: box.y - 4, width: box.width + 16, height: box.height + 32 }
  const pictures = []
  const take = async (delay = pictureMs) => {
    await page.waitForTimeout(150)
    pictures.push({ png: await page.screenshot({ clip, style: '.cell-title-toolbar { opacity: 0 }' }), delay })
  }
  const slider = cluster.getByRole('slider')
  const isBusy = async () => (await cluster.locator('.pn-flight').count()) > 0
  const moveTo = async (time) => {
    await slider.evaluate((input, value) => {
      input.value = value
      input.dispatchEvent(new Event('input'))
    }, time)
    await page.waitForTimeout(120)
  }
  const playUntil = async (isDone) => {
    while (!(await isDone())) {
      const [before, hash] = [Number(await slider.inputValue()), await cluster.getAttribute('data-hash')]
      const wasBusy = await isBusy()
      await moveTo(before + (wasBusy ? steps.busy : steps.quiet))
      if (!wasBusy && hash !== (await cluster.getAttribute('data-hash'))) {
        // A quiet step must not skip the start of the next messages.
        await moveTo(before)
        await button('Next event').dispatchEvent('click')
      }
      await take()
    }
  }
  const hasLeader = async () => (await leader.count()) > 0 && !(await isBusy())
  await playUntil(hasLeader)
  await leader.click()
  await choice('Crash').hover()
  await take(1400)
  await choice('Crash').click()
  await page.mouse.move(0, 0)
  await take(700)
  await playUntil(hasLeader)
  await take(2500)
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
