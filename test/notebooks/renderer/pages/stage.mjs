/** A page that stands for VS Code's webview: the real renderer with a theme, and any output. */
import fs from 'node:fs'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { layoutOf } from '../../../../out/server/common/charts/layout.js'
import { newPage, sharedBrowser } from '../../../support/host/browser.mjs'

const here = (file) => fileURLToPath(new URL(file, import.meta.url))

/** By name: class of the body, and values of VS Code's variables. */
export const themes = JSON.parse(fs.readFileSync(here('themes.json'), 'utf8'))

/** Bundles the renderer as one script that defines `renderer`. */
export async function bundleRenderer() {
  const { outputFiles } = await build({
    entryPoints: [here('../../../../notebooks/renderer/index.tsx')],
    bundle: true,
    format: 'iife',
    globalName: 'renderer',
    minify: true,
    jsx: 'automatic',
    jsxImportSource: 'preact',
    write: false,
  })
  return outputFiles[0].text.replaceAll('</script', '<\\/script')
}

/**
 * The page around a renderer in VS Code: a body with the class and variables of the theme, and an element for the
 * output.
 */
export const pageOf = (
  script,
  { kind, variables },
  value,
) => `<!doctype html><meta charset="utf-8"><title>Renderer</title>
<style>
:root {
  ${Object.entries(variables)
    .map(([name, colour]) => `--vscode-${name}: ${colour};`)
    .join('\n  ')}
  --vscode-font-family: 'Segoe UI', 'Liberation Sans', sans-serif; --vscode-editor-font-family: Consolas, 'DejaVu Sans Mono', monospace;
}
body { margin: 0; padding: 8px; background: var(--vscode-editor-background); color: var(--vscode-foreground); }
</style>
<body class="${kind}"><div id="output"></div>
<script>${script}
globalThis.messages = []
globalThis.view = renderer.activate({
  postMessage: (message) => globalThis.messages.push(message),
  onDidReceiveMessage: (listener) => { globalThis.tell = listener },
})
globalThis.show = (value) => globalThis.view.renderOutputItem({ id: '1', json: () => value }, document.getElementById('output'))
${value === undefined ? '' : `show(${JSON.stringify(value).replaceAll('<', '\\u003c')})`}
</script>
`

let script
let page

/** Loads the renderer afresh into the page that all tests share. An error in the page fails the running test. */
export async function pageWith(theme, width) {
  if (!page) {
    script = await bundleRenderer()
    page = await newPage(await sharedBrowser())
    page.on('pageerror', (error) => {
      throw error
    })
    await page.exposeFunction('layOut', layoutOf)
  }
  await page.goto('about:blank')
  await page.mouse.move(0, 0)
  await page.setViewportSize({ width, height: 900 })
  await page.emulateMedia({ forcedColors: theme === 'forced' ? 'active' : 'none' })
  await page.setContent(pageOf(script, themes[theme]))
  await page.evaluate(answerCharts)
  return page
}

/**
 * Answers requests for the layout of statecharts, which a thread does in VS Code. The recorded messages do not contain
 * these requests.
 */
function answerCharts() {
  const { messages, layOut, tell } = globalThis
  const push = messages.push.bind(messages)
  messages.push = (message) => {
    if (message.type !== 'chartWanted') return push(message)
    layOut(message.request).then((chart) => tell({ type: 'chart', id: message.id, chart }))
  }
}
