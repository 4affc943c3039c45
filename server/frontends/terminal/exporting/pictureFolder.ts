/**
 * The pictures of a Markdown document, as SVG files in a folder beside it. Unlike a Mermaid fence, an image shows in
 * every Markdown viewer, and it can be the editor's own diagram.
 */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { fileAddress } from '../../../common/editor/fileAddress.js'
import { slug } from '../../../common/exchange/formats.js'
import type { Chart } from '../../../common/report/chart/chart.js'
import type { Plot } from '../../../common/report/simulation/plot.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { importerIn } from '../../../runtime/execution/bundles.js'
import { makeFolder, writeNew } from '../../../runtime/execution/files.js'
import { pictureFolderName } from './documentMark.js'
import { encoded } from './links.js'

/** The exports of `notebooks/renderer/svg`. */
export type Painter = {
  svgOf(trace: Trace, options: { theme: 'light' }): string
  chartSvg(name: string, chart: Chart): string
  plotSvg(plot: Plot): string
}

/** @param viewerPath file of the renderer's bundle */
export const loadPainter = (viewerPath: string): Promise<Painter> =>
  importerIn(dirname(viewerPath))(fileAddress(resolve(dirname(viewerPath), 'svg.js'))) as Promise<Painter>

/** A picture's name ends with a digest of its content. So it replaces no other file, and we can recognise our own. */
const endingOf = (content: string | Buffer): string =>
  `-${createHash('sha256').update(content).digest('hex').slice(0, 8)}.svg`

export class PictureFolder {
  readonly #folder: string
  readonly #pictures = new Map<string, string>()

  /** @param file path of the document */
  constructor(readonly file: string) {
    this.#folder = join(dirname(file), pictureFolderName(file))
  }

  /** @returns the address of the picture in the document */
  add(title: string, svg: string): string {
    const name = (slug(title) || 'picture') + endingOf(svg)
    this.#pictures.set(name, svg)
    return [basename(this.#folder), name].map(encoded).join('/')
  }

  /** Writes the pictures. If the document replaces an earlier one, that one's unedited pictures go with it. */
  write(): void {
    if (this.#pictures.size > 0) makeFolder(this.#folder)
    for (const [name, svg] of this.#pictures)
      if (!existsSync(join(this.#folder, name))) writeNew(join(this.#folder, name), svg)
    const replaces = existsSync(this.file) && existsSync(this.#folder)
    for (const entry of replaces ? readdirSync(this.#folder, { withFileTypes: true }) : []) {
      const path = join(this.#folder, entry.name)
      const isLeft = entry.isFile() && entry.name.endsWith('.svg') && !this.#pictures.has(entry.name)
      if (isLeft && entry.name.endsWith(endingOf(readFileSync(path)))) rmSync(path)
    }
  }
}
