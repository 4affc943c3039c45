/** The server and the page of the browser VS Code, set up to spend little time on what no test looks at. */
import { isLong } from '../../../out/test/effort.js'
import { startServer } from '../../../scripts/vscode/server.mjs'
import { newPage } from './browser.mjs'

/**
 * Some of the other built-in extensions load megabytes of scripts into every notebook, for formulas and diagrams.
 * node_modules holds the TypeScript server.
 */
const needed =
  /^(markdown-(basics|language-features)|node_modules|notebook-renderers|theme-(defaults|seti)|typescript-.*)$/

const settings = {
  'editor.cursorBlinking': 'solid',
  'editor.minimap.enabled': false,
  // TypeScript's full server would load the whole project whenever a test opens a file.
  'typescript.tsserver.useSyntaxServer': isLong ? 'auto' : 'always',
  'workbench.reduceMotion': 'on',
}

/** Takes the options of `startServer`. */
export const startTestServer = (options) =>
  startServer({
    ...options,
    builtins: isLong ? undefined : needed,
    settings: { ...settings, ...options.settings },
    // Windows then read the payload of their address, and show messages only in the list behind the bell.
    serverArguments: ['--enable-smoke-test-driver'],
  })

/** A page without animations, because one spinner keeps a browser without a GPU busy. */
export async function newWorkbenchPage(browser, viewport) {
  const page = await newPage(browser, { viewport })
  await page.addInitScript(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('*, ::before, ::after { animation-duration: 0s !important; transition: none !important }')
    if (window === top) document.adoptedStyleSheets.push(sheet)
  })
  return page
}
