import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { ConfigurationTarget, commands, type NotebookCell, Range, Uri, WorkspaceEdit, workspace } from 'vscode'
import { eventually, hasEnded, notebookOf, openCells, runCell, showNotebook, shownText } from '../notebook.js'

async function retype({ document }: NotebookCell, text: string): Promise<void> {
  const edit = new WorkspaceEdit()
  edit.replace(document.uri, new Range(0, 0, document.lineCount, 0), text)
  await workspace.applyEdit(edit)
}

const shows = (cell: () => NotebookCell, text: string) =>
  eventually(`a cell shows ${text}`, () => shownText(cell()).includes(text) || undefined)
const ageOf = ({ outputs }: NotebookCell): unknown => outputs[0]?.metadata?.age?.state

describe('results', () => {
  it('stay below their cells when the file is changed and renamed, until they are cleared @long', async () => {
    const document = await openCells('kept', 'const six = 6', 'six * 7', '5 * 5')
    await runCell(document, 1)
    await runCell(document, 2)
    const changed = notebookOf('5 * 5', '// new', 'const six = 6', 'six * 7 + 0')
    writeFileSync(document.uri.fsPath, changed)
    await commands.executeCommand('workbench.action.files.revert')
    await eventually('the file is read', () => document.cellCount === 4 || undefined)
    await shows(() => document.cellAt(3), '42')
    assert.deepEqual(document.getCells().map(shownText), ['25', '', '', '42'])
    assert.deepEqual(document.getCells().map(ageOf), ['old', undefined, undefined, 'stale'])
    assert.equal(document.isDirty, false)

    const uri = Uri.joinPath(document.uri, '../kept elsewhere.protocol.md')
    const rename = new WorkspaceEdit()
    rename.renameFile(document.uri, uri)
    await workspace.applyEdit(rename)
    const renamed = await workspace.openNotebookDocument(uri)
    await showNotebook(renamed)
    await shows(() => renamed.cellAt(3), '42')
    assert.equal(readFileSync(uri.fsPath, 'utf8'), changed)

    await commands.executeCommand('notebook.clearAllCellsOutputs')
    writeFileSync(uri.fsPath, `${changed}\nText\n`)
    await commands.executeCommand('workbench.action.files.revert')
    await eventually('the file is read', () => renamed.cellCount === 5 || undefined)
    await runCell(renamed, 1)
    assert.equal(renamed.getCells().map(shownText).join(''), '')
  })

  it('are renewed by Run Stale Cells, and by themselves if the setting is on @long', async () => {
    const document = await openCells('renewed', 'const n = 6', 'n * 7', '5 * 5')
    const user = await runCell(document, 1)
    const other = await runCell(document, 2)
    const [ran, order] = [user.executionSummary?.timing?.startTime, other.executionSummary?.executionOrder]
    await retype(document.cellAt(0), 'const n = 7')
    await eventually('the stale cells have run', async () => {
      await commands.executeCommand('protocolNotebook.runStaleCells')
      return hasEnded(user, ran) || undefined
    })
    assert.equal(shownText(user), '49')
    const settings = workspace.getConfiguration('protocolNotebook')
    await settings.update('autoRunStaleCells', true, ConfigurationTarget.Workspace)
    try {
      await retype(document.cellAt(0), 'const n = 8')
      await shows(() => user, '56')
    } finally {
      await settings.update('autoRunStaleCells', undefined, ConfigurationTarget.Workspace)
    }
    assert.equal(other.executionSummary?.executionOrder, order)
  })
})
