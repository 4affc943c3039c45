/** Follows docs/tutorial.md key by key, without a pointer. The page itself says what to type, and what must appear. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { cli } from '../../../../out/test/bundles.js'
import { tutorial } from '../../../../out/test/docs/tutorial.js'
import { repository } from '../../../../scripts/locations.mjs'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith, until } from '../../../support/host/looking.mjs'
import { Learner } from './learner.mjs'
import { Reader } from './reader.mjs'
import { scene } from './scene.mjs'

scene('the tutorial', async (code, page) => {
  const types = 'node_modules/@types/node'
  fs.cpSync(path.join(repository, types), path.join(code.workspace, types), { recursive: true })
  const reader = new Reader(code)
  for (const { title, instructions } of tutorial) {
    for (const { verb, text } of instructions) await reader[verb](text)
    await screenshot(page, `tutorial/${title.replace(/\W+/g, '-')}`)
    if (title.endsWith('Find the bug')) await fitsTerminal(code, reader)
  }
  await until('nothing is underlined', () => code.evaluate(hasNoProblems))
  assert.equal((await runSaved(code)).status, 0)
  await tryLenses(code, page)
})

scene('the tutorial, with a reload after each verdict', async (code, page) => {
  fs.rmSync(path.join(code.workspace, 'payment.protocol.md'), { force: true })
  const reader = new Reader(code)
  const fixes = []
  for (const { verb, text } of tutorial.flatMap(({ instructions }) => instructions)) {
    if (verb === 'picture') continue
    await reader[verb](text)
    if (verb !== 'expect') continue
    const before = await shownFixes(page)
    await code.command('workbench.action.files.save')
    await code.reload()
    await code.shows('payment')
    await (await new Learner(code).output('await check(')).locator('.pn-age-old').waitFor()
    await reader.run('Protocol: Check')
    await reader.expect(text)
    assert.deepEqual(await shownFixes(page), before, text)
    fixes.push(before.join())
  }
  const [recovered, ...ofProgress] = fixes.slice(-3)
  assert.match(recovered, /“charged at most once” is gone/)
  assert.doesNotMatch(ofProgress.join(), /charged at most once/, 'a fix is not told beside the next property')
})

const shownFixes = async (page) =>
  (await frameWith(page, '.pn-check')).getByText(/^The last counterexample/).allTextContents()

async function runSaved({ page, workspace }) {
  await page.locator('.tab.active:not(.dirty)').waitFor()
  const args = [cli, 'run', '--no-cache', '--types', 'ignore', 'payment.protocol.md']
  return spawnSync(process.execPath, args, { cwd: workspace, encoding: 'utf8' })
}

async function fitsTerminal(code, reader) {
  await reader.press('Ctrl+S')
  const { status, stdout } = await runSaved(code)
  assert.equal(status, 1)
  assert.ok(stdout.trimEnd().split('\n').length <= 20, stdout)
}

const hasNoProblems = ({ languages, DiagnosticSeverity }) =>
  languages.getDiagnostics().every(([, found]) => found.every(({ severity }) => severity > DiagnosticSeverity.Warning))

/** The first of the next steps: the new cells follow in the order of the clicks, and share one import. */
async function tryLenses(code, page) {
  const protocolCell = 3
  const addedCells = () => code.evaluate(finishedCellsBelow, protocolCell)
  for (const lens of ['Simulate', 'Explore']) {
    const link = page.locator('.codelens-decoration a:visible', { hasText: lens })
    // While its cell is selected, the last result scrolls itself back into view.
    await code.command('notebook.focusTop')
    await until(`${lens} is in view`, () => code.reveal(protocolCell).then(() => link.count()))
    await link.click()
    const call = `await ${lens.toLowerCase()}(model`
    await until(`${lens} has run`, async () => (await addedCells()).some((text) => text.includes(call)))
  }
  assert.deepEqual(await addedCells(), [
    'await check(model)',
    `import { simulate } from 'protocol-notebook'
await simulate(model, {
  runs: 10,
  // The declared faults, at rates for you to adjust. A run may exceed their budgets.
  chaos: {
    crash: { every: { kind: 'exponential', mean: 5000 }, down: 500, nodes: ['server'], atMost: 1 },
  },
})`,
    "import { explore } from 'protocol-notebook'\nawait explore(model)",
  ])
}

const finishedCellsBelow = ({ window }, index) =>
  window.activeNotebookEditor.notebook
    .getCells()
    .filter((cell) => cell.index > index && cell.executionSummary?.success)
    .map(({ document }) => document.getText())
