/** Reads why Paxos with five acceptors holds: in each theme and width, and by a link to a transition. */
import fs from 'node:fs'
import path from 'node:path'
import { parseNotebook } from '../../../../out/notebooks/format/index.js'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, scrollTo, until } from '../../../support/host/looking.mjs'
import { laptop } from '../../../support/host/window.mjs'
import { galleryText, scene } from './scene.mjs'

const cells = parseNotebook(galleryText('paxos.protocol.md')).cells.filter(({ kind }) => kind === 'code')
const text = [cells[0], cells.find((cell) => cell.text.includes("name: 'Five acceptors'"))]
  .map((cell) => `\`\`\`ts protocol\n${cell.text}\n\`\`\`\n`)
  .join('\n')
  .replace('prove = false', 'prove = true')
const windows = { narrow: { ...laptop, width: 860 }, wide: laptop }

scene('a proof says why it holds, and leads to its transitions', async (code, page) => {
  fs.writeFileSync(path.join(code.workspace, 'paxos.ts'), galleryText('paxos.ts'))
  await code.open('five.protocol.md', text)
  await code.runAll()
  await code.reveal(1)
  const report = (await frameWith(page, '.pn-proofs')).locator('.pn-check:has(.pn-proofs)')
  await scrollTo(page, report)
  await screenshot(page, 'ui/proofs-closed')
  await report.getByRole('button', { name: 'Why it holds' }).click()
  await report.getByText('from at least 3 nodes').first().waitFor()
  for (const [width, size] of Object.entries(windows)) {
    await page.setViewportSize(size)
    for (const theme of ['light', 'contrast', 'dark']) {
      await code.setTheme(theme)
      await code.reveal(1)
      await scrollTo(page, report)
      await screenshot(page, `ui/proofs-${width}-${theme}`)
    }
  }

  await report.getByRole('button', { name: 'enoughPromised' }).first().click()
  const currentLine = ({ window: { activeTextEditor: editor } }) => editor?.document.lineAt(editor.selection.start).text
  await until('the cursor is at the transition', async () =>
    (await code.evaluate(currentLine))?.includes("guard: 'enoughPromised'"),
  )
  await screenshot(page, 'ui/proofs-link')
})
