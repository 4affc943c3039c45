/** Reads the races of a gallery notebook: in each theme and width, by the links to their lines, and in the debugger. */
import { parseNotebook } from '../../../../out/notebooks/format/index.js'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, isOnScreen, scrollTo, until } from '../../../support/host/looking.mjs'
import { laptop } from '../../../support/host/window.mjs'
import { galleryText, scene } from './scene.mjs'

const name = 'token-refresh.protocol.md'
const mistake = "await check(retrying, { only: ['a property that this protocol does not have'] })"
const text = galleryText(name).replace(/## Limits.*/s, `\`\`\`ts protocol\n${mistake}\n\`\`\`\n`)
const cellWith = (part) => parseNotebook(text).cells.findIndex((cell) => cell.text.includes(part))
const refresh = 'await auth.refresh(token)'
const refreshLine = text.split('\n').findIndex((line) => line.includes(refresh)) + 1
const windows = { narrow: { ...laptop, width: 860 }, wide: laptop }

scene('a race leads to its awaits', async (code, page) => {
  await code.open(name, text)
  await code.runAll()
  const show = async (title) => {
    await code.reveal(cellWith(title))
    const selector = `.pn-check:has-text("${title}")`
    const report = (await frameWith(page, selector)).locator(selector)
    await scrollTo(page, report)
    return report
  }
  for (const [width, size] of Object.entries(windows)) {
    await page.setViewportSize(size)
    for (const theme of ['light', 'contrast', 'dark']) {
      await code.setTheme(theme)
      await show('Each tab refreshes')
      await screenshot(page, `ui/awaits-${width}-${theme}`)
    }
    await show('A very late request')
    await screenshot(page, `ui/awaits-${width}-long`)
    await code.reveal(cellWith(mistake))
    const error = (await frameWith(page, '.pn-printed')).locator('.pn-printed')
    await until('the error is in view', () => isOnScreen(page, error))
    await until('its message fits the width', () => error.evaluate(fitsMessage))
    await screenshot(page, `ui/awaits-${width}-error`)
  }

  const race = await show('Each tab refreshes')
  await race.getByRole('option').last().click()
  await race.getByRole('button', { name: `${name}:${refreshLine}` }).click()
  const currentLine = ({ window: { activeTextEditor: editor } }) => editor?.document.lineAt(editor.selection.start).text
  await until('the cursor is at the await', async () => (await code.evaluate(currentLine))?.includes(refresh))
  await screenshot(page, 'ui/awaits-link')

  await code.command('editor.debug.action.toggleBreakpoint')
  await race.getByRole('button', { name: 'Debug', exact: true }).click()
  const beside = await frameWith(page, '.pn-beside .pn-trace')
  await page.locator('.debug-view-content', { hasText: 'tab1' }).first().waitFor()
  await code.command('workbench.action.debug.continue')
  await beside.locator('.pn-now', { hasText: 'awaits auth.refresh' }).waitFor()
  await page.locator('.debug-top-stack-frame-line').first().waitFor()
  await page.locator('.debug-variables .monaco-list-row').first().waitFor()
  await screenshot(page, 'ui/awaits-debugger')
  await code.command('workbench.action.debug.stop')
  await code.command('workbench.debug.viewlet.action.removeAllBreakpoints')
})

/** Runs in the webview. */
function fitsMessage(error) {
  const message = document.createRange()
  message.selectNode(error.firstChild)
  return message.getBoundingClientRect().right <= window.innerWidth
}
