/** Edits a machine in a file, beside VS Code's own TypeScript: first without its notebook, and then with it. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { cell, scene } from './scene.mjs'

const lamp = `import { setup } from 'xstate'

export const lamp = setup({ guards: { works: () => true } }).createMachine({
  initial: 'dark',
  states: {
    dark: { after: { 100: { guard: 'works', target: 'brigt' } } },
    bright: {},
  },
})
`
const notebook = `# A room

\`\`\`ts protocol
import { check, protocol } from 'protocol-notebook'
import { lamp } from '../lamp.js'

const room = protocol({
  name: 'A room',
  nodes: { lamp: { machine: lamp } },
  properties: ({ always }) => ({ 'stays dark': always(({ lamp }) => lamp[0].matches('dark')) }),
})
await check(room)
\`\`\`
`

/** Selects the first occurrence of a text in the file, which it opens. */
async function select({ window, Uri, Range }, file, text) {
  const { document } = await window.showTextDocument(Uri.file(file), { preview: false, viewColumn: 1 })
  const start = document.getText().indexOf(text)
  const selection = new Range(document.positionAt(start), document.positionAt(start + text.length))
  await window.showTextDocument(document, { selection, viewColumn: 1 })
}

const errorsIn = ({ languages, Uri }, file) =>
  languages
    .getDiagnostics(Uri.file(file))
    .filter(({ severity }) => severity === 0)
    .map(({ source, code }) => code.value ?? source)

scene('a machine in a file gets the help of a cell', async (code, page) => {
  const file = path.join(code.workspace, 'lamp.ts')
  fs.mkdirSync(path.join(code.workspace, 'models'), { recursive: true })
  fs.writeFileSync(path.join(code.workspace, 'models', 'room.protocol.md'), notebook)
  fs.writeFileSync(file, lamp)
  const hasErrors = (...wanted) =>
    until(`the errors are ${wanted}`, async () => `${await code.evaluate(errorsIn, file)}` === `${wanted}`)
  const replace = async (text, typed) => {
    await code.evaluate(select, file, text)
    await code.command('editor.action.insertSnippet', { snippet: typed })
  }
  const proposals = page.locator('.suggest-widget.visible .monaco-list-row')
  const completeTo = async (name) => {
    await code.command('editor.action.triggerSuggest')
    const named = proposals.filter({ hasText: name })
    await named.first().waitFor()
    assert.equal(await named.count(), 1)
    await named.click()
  }

  await code.evaluate(select, file, 'brigt')
  await hasErrors('PN103')
  await code.command('editor.action.showHover')
  await page.locator('.monaco-hover:visible', { hasText: 'Did you mean "bright"?' }).waitFor()
  await screenshot(page, 'ui/file-slip')
  await replace('brigt', 'b')
  await completeTo('bright')
  await hasErrors()

  // TypeScript knows the guards, too.
  await replace("'works'", "'wor'")
  await hasErrors('ts')
  await page.keyboard.press('ArrowLeft')
  await completeTo('works')
  await hasErrors()

  await page.locator('.codelens-decoration a:visible', { hasText: 'Statechart' }).click()
  await frameWith(page, 'svg:has-text("bright")')
  await replace('bright: {}', "bright: { after: { 50: 'blown' } },\n    blown: {}")
  await frameWith(page, 'svg text:has-text("blown")')
  await screenshot(page, 'ui/file-statechart')
  await code.evaluate(({ workspace }) => workspace.saveAll())

  await code.open('models/room.protocol.md', notebook)
  await code.runAll()
  await code.command('protocolNotebook.showStepInSource', { step: 1 })
  await until('the step is in the file', () =>
    code.evaluate(({ window }) => window.activeTextEditor?.document.fileName.endsWith('lamp.ts')),
  )
  await screenshot(page, 'ui/file-marks')

  await replace("'blown'", "'blwn'")
  await code.open('models/room.protocol.md', notebook)
  await page.locator(`${cell} .squiggly-error`).waitFor()
  await screenshot(page, 'ui/file-import')
})
