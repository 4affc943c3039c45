/** The cells of notebooks on an HTML page, each with its outputs as the editor shows them. See `loadPage.ts`. */

import type { ExportedCell } from '../../../common/editor/notebookExport.js'
import { assumedBy } from '../../../common/exchange/assumed.js'
import { pageOf, placeOf, type ShownReport } from '../../../common/exchange/html.js'
import { displayed } from '../../../common/report/display.js'
import type { CellOutput } from '../../../common/report/output.js'
import { characterReference, markup } from '../../../common/util/markup.js'
import { withoutCommands } from '../../../common/util/printable.js'
import { lackTexts, plainTextOf, titleOfCode } from './cells.js'
import type { Charts } from './charts.js'
import type { Places } from './links.js'
import { highlighted, proseHtml } from './prose.js'

export class Page {
  /** The images that are not embedded, because they are outside the project. */
  readonly leftOut = new Set<string>()
  readonly #shown: ShownReport[] = []

  /** @param viewer text of the notebook renderer's bundle */
  constructor(
    readonly viewer: string,
    readonly charts: Charts,
  ) {}

  /** HTML for the body of this page. */
  cellsText(cells: readonly ExportedCell[], places: Places): string {
    const parts = cells.flatMap((cell) => {
      const { kind, text, outputs, lack } = cell
      const hasFailed = outputs.some(({ type }) => type === 'error')
      const content = kind === 'code' ? codeText(cell) : proseHtml(text, places, this.leftOut)
      const shown = outputs.map((output) => this.#outputText(output))
      return [
        ...(content ? [`<div class="${kind}${hasFailed ? ' failed' : ''}">${content}</div>`] : []),
        ...(lack ? [`<p class="lack">${lackTexts[lack]}</p>`] : []),
        ...(lack === 'stale' ? ['<div class="stale">', ...shown, '</div>'] : shown),
      ]
    })
    return parts.join('\n')
  }

  /** The whole page. @param body HTML with the results of {@link cellsText} */
  text(title: string, body: string): string {
    return pageOf(title, body, this.#shown, this.viewer)
  }

  #outputText(output: CellOutput): string {
    const drawn = 'report' in output ? output.report : output.type === 'value' && displayed(output)
    if (!drawn)
      return `<pre class="output${output.type === 'error' ? ' error' : ''}">${markup(plainTextOf(output))}</pre>`
    const place = placeOf(this.#shown.push({ output: drawn, charts: this.charts.get(output) ?? {} }) - 1)
    const assumed = ('report' in output ? assumedBy(output.report) : []).map(
      ({ lead, text }) =>
        `<footer><b>${markup(lead)}</b> ${markup(text).replace(/`([^`]+)`/g, '<code>$1</code>')}</footer>`,
    )
    return `<div class="output">${place}${assumed.join('')}</div>`
  }
}

function codeText({ text: code, folded, isFile }: ExportedCell): string {
  const html = withoutCommands(highlighted(code), characterReference)
  // Reports cite the lines of a file, so the page's style numbers them.
  const block = `<pre><code>${isFile ? html.replaceAll('\n', '\n<span class="line"></span>') : html}</code></pre>`
  return folded ? `<details><summary>${markup(titleOfCode(code))}</summary>${block}</details>` : block
}
