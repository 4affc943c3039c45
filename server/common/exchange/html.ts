/** Reports as a single HTML page. The page contains the viewer and loads nothing. */

import type { Chart } from '../report/chart/chart.js'
import { markup } from '../util/markup.js'
import { declarationsOf } from '../util/palettes.js'
import { printableJson } from '../util/printable.js'

/** Charts of each machine, one for each of several widths: by role, or in a table by the JSON of `[role, machine]`. */
export type DrawnMachines = { readonly [role: string]: readonly Chart[] }

export interface ShownReport {
  /** The report, as a cell shows it. */
  readonly output: object
  /** Charts laid out in advance, because the page has no layout engine. Machines without one are shown as text. */
  readonly charts: DrawnMachines
}

/** A page with one report. @param viewer see {@link pageOf} */
export const htmlOf = (title: string, output: object, viewer: string, charts: DrawnMachines): string =>
  pageOf(title, placeOf(0), [{ output, charts }], viewer)

/** The placeholder element for a report. Inside a closed `<details>`, the report is drawn only when that is opened. */
export const placeOf = (index: number): string => `<div data-report="${numbered(index)}"></div>`

/** Suffix of a report's element ids: none for the first report, then 2, 3 and so on. */
const numbered = (index: number): string => (index === 0 ? '' : String(index + 1))

/**
 * @param title of the page
 * @param body HTML with a {@link placeOf place} for each report
 * @param viewer text of the notebook renderer's bundle, an ES module that exports `activate`
 */
export function pageOf(title: string, body: string, reports: readonly ShownReport[], viewer: string): string {
  const read = reports.flatMap(({ output, charts }, index) => [
    data(`report${numbered(index)}`, output),
    data(`charts${numbered(index)}`, charts),
  ])
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' blob:; style-src 'unsafe-inline'; img-src data: blob:">
<title>${markup(title)}</title>
<style>${themes}</style>
<main>${body}</main>
${[...read, data('viewer', viewer)].join('\n')}
<script type="module">
const read = (id) => JSON.parse(document.getElementById(id).textContent)
const url = URL.createObjectURL(new Blob([read('viewer')], { type: 'text/javascript' }))
const { activate } = await import(url)
const show = (place) => {
  const id = place.dataset.report
  const charts = read('charts' + id)
  const layoutChart = async ({ name, machine, room }) => {
    const known = [...(charts[name] ?? charts[JSON.stringify([name, machine])] ?? [])].sort((a, b) => a.width - b.width)
    return known.findLast(({ width }) => width <= room) ?? known[0]
  }
  activate({ layoutChart }).renderOutputItem({ id: 'report' + id, json: () => read('report' + id) }, place)
}
for (const place of document.querySelectorAll('[data-report]')) {
  const around = place.closest('details:not([open])')
  if (around) around.addEventListener('toggle', () => show(place), { once: true })
  else show(place)
}
</script>
</html>
`
}

/** Matches the pages of every release. */
export const pagePattern = /^<!doctype html>\n<html lang="en">\n.*^<script type="application\/json" id="viewer">/ms

/** @returns an element with JSON that a script of the page reads */
const data = (id: string, value: unknown): string =>
  `<script type="application/json" id="${id}">${inScript(printableJson(value))}</script>`

/** Escapes `<` in JSON, so that an end tag inside a string cannot close the enclosing script element. */
const inScript = (json: string): string => json.replaceAll('<', '\\u003c')

/** Variables of VS Code's default themes that the viewer reads. Outside of VS Code, the page has to set them. */
const themes = `
:root {
  color-scheme: light dark;
  --vscode-font-family: system-ui, sans-serif; --vscode-editor-font-family: ui-monospace, Menlo, Consolas, monospace;
  ${declarationsOf('light')}
}
@media (prefers-color-scheme: dark) { :root { ${declarationsOf('dark')} } }
body { margin: 0; background: var(--vscode-editor-background); color: var(--vscode-foreground); }
main { --line: color-mix(in srgb, currentColor 20%, transparent); max-width: 1500px; margin: 0 auto; padding: 24px; font: 14px/1.5 var(--vscode-font-family); }
main h1 { font-size: 20px; font-weight: 600; }
main h2 { font-size: 16px; font-weight: 600; margin: 24px 0 8px; }
main details[open] { margin-bottom: 24px; }
main .text { max-width: 860px; }
main .text a { color: inherit; }
main .text table { border-collapse: collapse; } main .text :is(th, td) { border: 1px solid var(--line); padding: 4px 8px; text-align: left; }
main :is(code, pre) { font-family: var(--vscode-editor-font-family); font-size: 13px; }
main .code summary { color: var(--vscode-descriptionForeground); cursor: pointer; }
main :is(.code, .output) { margin: 12px 0; } main .code details[open] { margin: 0; } main pre.output { white-space: pre-wrap; }
main .code pre { white-space: pre-wrap; overflow-wrap: anywhere; padding: 12px; border: 1px solid var(--line); border-radius: 4px; }
main .code pre:has(.line) { position: relative; padding-left: 56px; counter-reset: line; }
main .line::before { position: absolute; left: 0; width: 44px; text-align: right; color: var(--vscode-descriptionForeground);
  counter-increment: line; content: counter(line); }
main .text kbd { padding: 0 4px; border: 1px solid var(--line); border-radius: 3px; }
main .token-Keyword { color: light-dark(#0000ff, #569cd6); } main :is(.token-String, .token-Template) { color: light-dark(#a31515, #ce9178); }
main .token-Comment { color: light-dark(#007000, #6a9955); } main .token-Numeric { color: light-dark(#098658, #b5cea8); }
main .text img { max-width: 100%; } main .text summary { cursor: pointer; }
main .output > footer { margin-top: 6px; font-size: 12px; color: var(--vscode-descriptionForeground); } main .output > footer code { font-size: inherit; }
main .output:has(> footer) .pn-check > .pn-foot > .pn-assumed:not(.pn-doubt *) { display: none; }
main .lack { margin: 12px 0; padding-left: 8px; border-left: 3px solid; color: var(--vscode-editorWarning-foreground, #a76c00); }
main .stale { filter: grayscale(1); opacity: .7; }
main pre.error, main .failed summary { color: var(--vscode-errorForeground); } main .failed pre { border-color: var(--vscode-errorForeground); }
`
