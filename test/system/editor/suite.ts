/**
 * Runs in the extension host: the mocha tests of the folder that EDITOR_TESTS names. Writes their counts to the file
 * EDITOR_RESULT.
 */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import Mocha from 'mocha'
import { Uri, workspace } from 'vscode'
import { isLong } from '../../effort.js'
import { canReuseNotebook, closeEditors, notebookOf, writeNotebook } from './notebook.js'

/** While this notebook is open in the background, the language server keeps the parsed libraries. */
const libraries = Uri.file(writeNotebook('libraries', notebookOf("import 'protocol-notebook'")))
let previous: Mocha.Test | undefined

async function cleanUp(this: Mocha.Context): Promise<void> {
  const continues = previous?.isPassed() && previous.parent === this.currentTest?.parent && canReuseNotebook()
  previous = this.currentTest
  await workspace.openNotebookDocument(libraries)
  if (!continues) await closeEditors()
}

function writeCounts(passed: number, failed: number): void {
  writeFileSync(process.env.EDITOR_RESULT ?? '', JSON.stringify({ passed, failed }))
}

/** Mocha would `require` the files, which deadlocks: VS Code resolves the import of 'vscode' on the waiting thread. */
async function loadTests(mocha: Mocha, folder: string): Promise<void> {
  for (const name of readdirSync(folder).filter((each) => each.endsWith('.slow.test.js'))) {
    const file = join(folder, name)
    mocha.suite.emit('pre-require', globalThis, file, mocha) // defines `describe` and `it`
    await import(pathToFileURL(file).href)
  }
}

export async function run(): Promise<void> {
  writeCounts(0, 1) // the result if VS Code ends before the tests do
  const folder = join(import.meta.dirname, process.env.EDITOR_TESTS ?? '')
  const mocha = new Mocha({
    ui: 'bdd',
    color: false,
    failZero: true,
    timeout: 600_000,
    rootHooks: { beforeEach: cleanUp, afterAll: closeEditors },
  })
  const ofThisRun = isLong ? '(?=.*@long$)' : '(?!.*@long$)'
  mocha.grep(new RegExp(`^${ofThisRun}.*(?:${process.env.EDITOR_PATTERN ?? ''})`))
  await loadTests(mocha, folder)
  const failed = await new Promise<number>((resolve) => {
    const runner = mocha.run((failures) => {
      writeCounts(runner.stats?.passes ?? 0, failures)
      resolve(failures)
    })
  })
  if (failed > 0) throw new Error(`${failed} tests failed`)
}
