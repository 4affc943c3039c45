/** The cells of notebooks on an HTML page, each with its outputs as the editor shows them. */
import markdownIt from 'markdown-it'
import { assumedBy } from '../../../common/exchange/assumed.js'
import { pageOf, placeOf, type ShownReport } from '../../../common/exchange/html.js'
import type { ExportedCell } from '../../../common/wire/editor/notebookExport.js'
import type { CellOutput } from '../../../common/wire/output.js'
import { characterReference, markup } from '../../../common/wire/text/markup.js'
import { linesWithSigns, withoutCommands } from '../../../common/wire/text/printable.js'
import { displayed } from '../../../common/wire/value/display.js'
import { lackTexts, plainTextOf, titleOfCode } from './cells.js'
import type { Charts } from './charts.js'
import { embedded, type Places, rebased } from './links.js'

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
    const prose = proseWriter(places, this.leftOut)
    const parts = cells.flatMap(({ kind, text, folded, outputs, lack }) => {
      const hasFailed = outputs.some(({ type }) => type === 'error')
      const content = kind === 'code' ? codeText(text, folded) : prose(text)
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

/** Raw HTML in a notebook is escaped, because it could run scripts. Only a folded section, such as a solution, stays. */
function proseWriter(places: Places, leftOut: Set<string>): (text: string) => string {
  const markdown = markdownIt({ html: false })
  markdown.core.ruler.push('addresses', ({ tokens }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      const [link, image] = [token.attrGet('href'), token.attrGet('src')]
      if (link) token.attrSet('href', rebased(String(link), places))
      if (image) token.attrSet('src', embedded(String(image), places, leftOut) ?? image)
    }
  })
  return (text) =>
    withoutCommands(markdown.render(linesWithSigns(text)), characterReference)
      .replace(/<p>&lt;details&gt;\s*&lt;summary&gt;(.*?)&lt;\/summary&gt;<\/p>/g, '<details><summary>$1</summary>')
      .replaceAll('<p>&lt;/details&gt;</p>', '</details>')
}

function codeText(code: string, folded = false): string {
  const block = `<pre><code>${markup(code)}</code></pre>`
  return folded ? `<details><summary>${markup(titleOfCode(code))}</summary>${block}</details>` : block
}
