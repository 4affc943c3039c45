/** Makes PNG files from SVG drawings, because only a page can do so. */

import type { RasterAnswer, RasterRequest } from '../../server/common/editor/viewer.js'
import { l10n } from '../../server/common/util/l10n.js'

/** Pixels for each CSS pixel, so that texts are sharp on any screen. */
const scale = 2
/** Largest side of a canvas that all browsers support. */
const maxCanvasSidePx = 16_000

/** Answers a request for a PNG file. Never rejects: errors are part of the answer. */
export async function rasterised({ request, svg }: RasterRequest): Promise<RasterAnswer> {
  try {
    return { type: 'rasterised', request, png: await pngOf(svg) }
  } catch (error) {
    return { type: 'rasterised', request, error: (error as Error).message }
  }
}

async function pngOf(svg: string): Promise<string> {
  const image = new Image()
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
  await image.decode()
  const { naturalWidth: width, naturalHeight: height } = image
  const fitting = Math.min(scale, maxCanvasSidePx / Math.max(width, height))
  const canvas = document.createElement('canvas')
  canvas.width = Math.round(width * fitting)
  canvas.height = Math.round(height * fitting)
  const context = canvas.getContext('2d')
  if (!context) throw new Error(l10n.t('the page has no canvas. Export an SVG file instead.'))
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
  return canvas.toDataURL('image/png').slice('data:image/png;base64,'.length)
}
