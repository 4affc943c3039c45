/** Opens the notebook that `npm start` opens, and steps through the counterexample that it shows without a click. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { frameWith, isOnScreen, until } from '../../../support/host/looking.mjs'
import { openRaftLesson } from './raftLesson.mjs'
import { galleryText, scene } from './scene.mjs'

/** The line of the machine that takes the counterexample's last step. */
const lastRule = /guard:\s'voteCounts'/

scene('the first minute with Raft', async (code, page) => {
  await openRaftLesson(code)
  const outputs = await frameWith(page, '.pn-check')
  await outputs
    .getByText(/server\d and server\d are both leader, with currentTerm 1/)
    .first()
    .waitFor()
  await outputs.getByText('Stored with the lesson').waitFor()
  await page.locator('.statusbar-item', { hasText: 'Kernel: idle' }).waitFor()
  // The lens comes late, and pushes the output down.
  await page.locator('.codelens-decoration:visible', { hasText: 'Check' }).first().waitFor()
  for (const part of ['h1', '.pn-reason', '.pn-selectedrow'])
    assert.ok(await isOnScreen(page, outputs.locator(part).first()), part)
  await walkCounterexample(page, outputs)
  await openBeside(page, outputs)
  await marksInSource(code, page)
  await openModule(code)
  assert.deepEqual(await errorMessages(code, page), [])
})

/** Steps through the first counterexample with the keyboard. */
async function walkCounterexample(page, outputs) {
  const trace = outputs.locator('.pn-trace.pn-violation').first()
  await trace.getByRole('listbox', { name: 'Steps of the trace' }).focus()
  const last = /^Step (\d+) of \1$/
  const reaches = (step) => trace.locator('.pn-now b', { hasText: step }).waitFor()
  const press = async (key, step) => {
    await page.keyboard.press(key)
    await reaches(step)
  }
  await reaches(last)
  await press('Home', /^Initial state$/)
  await press('ArrowDown', /^Step 1 of /)
  await press('j', /^Step 2 of /)
  await press('End', last)
}

/** The trace opens beside the line that the reader has to edit, and the machine stays folded. */
async function openBeside(page, outputs) {
  await outputs.getByRole('button', { name: 'Open Beside' }).first().press('Enter')
  await frameWith(page, '.pn-beside .pn-trace')
  await page.locator('.view-line', { hasText: /what\sis\son\sdisk/ }).waitFor()
  assert.equal(await page.locator('.view-line:visible', { hasText: lastRule }).count(), 0)
}

/** For a module, VS Code starts its own TypeScript server. */
async function openModule(code) {
  const file = path.join(code.workspace, 'raft.ts')
  fs.writeFileSync(file, galleryText('raft.ts'))
  await code.evaluate(({ window, Uri }, file) => window.showTextDocument(Uri.file(file)).then(() => {}), file)
  await until('the TypeScript server answers', () => code.evaluate(askTypeScript, file))
}

/** Runs in the extension host. */
async function askTypeScript({ commands, Uri, workspace }, file) {
  const document = await workspace.openTextDocument(Uri.file(file))
  const { line, character } = document.positionAt(document.getText().search(/(?<=^(export )?const )/m))
  const place = { file: document.uri, line: line + 1, offset: character + 1 }
  return (await commands.executeCommand('typescript.tsserverRequest', 'quickinfo', place))?.success
}

/** The open trace marks the lines of its steps in the source. */
async function marksInSource(code, page) {
  const show = (wanted) =>
    page.waitForFunction(
      (wanted) => {
        const spans = [...document.querySelectorAll('.view-line span')]
        const marks = spans.filter((span) => /[①-⑳]/.test(getComputedStyle(span, '::before').content))
        return marks.length > 0 === wanted
      },
      wanted,
      { polling: 200 },
    )
  await code.command('protocolNotebook.showStepInSource')
  await show(true)
  await page.locator('.monaco-editor.focused .view-line', { hasText: lastRule }).waitFor()
  await page.keyboard.press('Escape')
  await show(false)
}

/** Texts of the errors among VS Code's notifications. */
async function errorMessages(code, page) {
  await code.command('notifications.showList')
  const list = page.locator('.notifications-center.visible')
  await list.waitFor()
  const texts = await list.locator('.notification-list-item:has(.codicon-error)').allInnerTexts()
  await code.command('notifications.hideList')
  return texts
}
