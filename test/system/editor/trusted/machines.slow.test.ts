import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type CodeLens, commands, NotebookCellKind, Uri, window } from 'vscode'
import { eventually, folder, hasEnded, shownText, showText } from '../notebook.js'

const source = `import { fromPromise, setup } from 'xstate'

export const upload = setup({ actors: { put: fromPromise(() => fetch('/put')) } }).createMachine({
  initial: 'idle',
  states: { idle: { on: { start: 'busy' } }, busy: { invoke: { src: 'put', onDone: 'done' } }, done: { type: 'final' } },
})
`

describe('Check This Machine', () => {
  it('writes a notebook beside the file and runs it, and later opens that notebook as it is', async () => {
    const file = join(folder(), 'upload.ts')
    const notebookFile = join(folder(), 'upload.protocol.md')
    writeFileSync(file, source)
    await showText(Uri.file(file))
    const lens = await eventually('the lens is there', async () => {
      const lenses = await commands.executeCommand<CodeLens[]>('vscode.executeCodeLensProvider', Uri.file(file))
      return lenses.find(({ command }) => command?.title === 'Check This Machine')
    })
    assert.equal(lens.range.start.line, 2)
    await commands.executeCommand(lens.command!.command, ...(lens.command!.arguments ?? []))
    const notebook = window.activeNotebookEditor?.notebook
    assert.equal(notebook?.uri.fsPath, notebookFile)
    const cell = notebook.getCells().find(({ kind }) => kind === NotebookCellKind.Code)!
    await eventually('the cell ends', () => hasEnded(cell) || undefined)
    assert.match(shownText(cell), /violated +no unhandled error/)

    await commands.executeCommand('workbench.action.closeAllEditors')
    writeFileSync(notebookFile, '# Mine\n')
    await showText(Uri.file(file))
    await commands.executeCommand('protocolNotebook.checkMachine')
    assert.equal(window.activeNotebookEditor?.notebook.uri.fsPath, notebookFile)
    assert.deepEqual([readFileSync(notebookFile, 'utf8'), readFileSync(file, 'utf8')], ['# Mine\n', source])
  })
})
