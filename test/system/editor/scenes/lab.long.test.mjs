/** A student does the first lab in a folder in which nothing is installed. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../../../scripts/locations.mjs'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, isOnScreen, until } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const solution = fs.readFileSync(
  path.join(repository, 'test/notebooks/labs/solutions/exactly-once/stopAndWait.ts'),
  'utf8',
)

scene('a lab with nothing but the extension', async (code, page) => {
  const lens = (text) => page.locator('.codelens-decoration a:visible', { hasText: text }).first()
  await code.command('workbench.action.closeSidebar')
  await code.command('protocolNotebook.openGallery')
  const gallery = await frameWith(page, 'main ol')
  await gallery.getByRole('listitem').filter({ hasText: 'Lab: exactly-once' }).getByRole('link').click()
  await code.shows('exactly-once.protocol.md')
  const folder = path.join(code.workspace, 'protocol-gallery/labs/exactly-once')
  const file = path.join(folder, 'exactly-once.ts')
  await code.evaluate(({ commands, Uri }, file) => commands.executeCommand('vscode.open', Uri.file(file)), file)

  // An error that needs the types shows that TypeScript has looked at the file.
  const starter = fs.readFileSync(file, 'utf8')
  await code.evaluate(setText, file, `${starter}export const id: number = camp.id\n`)
  const errors = await until('TypeScript has found the mistake', () => code.evaluate(errorsIn, file))
  assert.deepEqual(errors, ["Type 'string' is not assignable to type 'number'."])
  await code.evaluate(setText, file, starter)
  await until('the starter has no error', async () => !(await code.evaluate(errorsIn, file)))
  await lens('Run Stages').waitFor()
  await screenshot(page, 'ui/lab-starter')

  await lens('Run Stages').click()
  await lens('0 of 4 passed: see stage 1').waitFor()
  const headline = '.pn-check .pn-headline'
  const outputs = await frameWith(page, headline)
  const stage = outputs.locator('.pn', { hasText: 'Stage 1' }).locator(headline).first()
  await until('the first failure is on the screen', () => isOnScreen(page, stage))
  assert.equal(await code.evaluate(({ window }) => window.activeTextEditor?.document.fileName), file)
  await screenshot(page, 'ui/lab-failed')

  await code.evaluate(setText, file, solution)
  await lens('0 of 4 passed before your edit').waitFor()
  await page.locator('.cell-status-item:visible', { hasText: 'Stale' }).first().waitFor()
  await screenshot(page, 'ui/lab-edited')
  await lens('Run Stages').click()
  await lens('4 of 4 passed').waitFor()
  await screenshot(page, 'ui/lab-passed')
  assert.deepEqual(fs.readdirSync(folder).sort(), ['exactly-once.protocol.md', 'exactly-once.ts', 'lab.ts'])
})

/** Runs in the extension host. Leaves the file unsaved, with its first machine in view. */
async function setText({ Range, Uri, window }, file, text) {
  const editor = await window.showTextDocument(Uri.file(file), { viewColumn: 1 })
  await editor.edit((edit) => edit.replace(new Range(0, 0, editor.document.lineCount, 0), text))
  editor.revealRange(new Range(0, 0, 0, 0))
}

/** Runs in the extension host. Returns `undefined` if there are none. */
function errorsIn({ languages, Uri }, file) {
  const errors = languages.getDiagnostics(Uri.file(file)).filter(({ severity }) => severity === 0)
  return errors.length > 0 ? errors.map(({ message }) => message) : undefined
}
