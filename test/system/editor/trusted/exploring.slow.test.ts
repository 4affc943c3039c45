import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { commands, type NotebookDocument, Uri, WorkspaceEdit, workspace } from 'vscode'
import { outputKinds } from '../../../../server/common/report/output.js'
import { eventually, folder, hasEnded, runCell, showCells, shownTypes } from '../notebook.js'

const lamp = `import { setup } from 'xstate'
import { protocol } from 'protocol-notebook'

const machine = setup({}).createMachine({
  initial: 'off',
  states: { off: { on: { press: 'on' } }, on: { on: { press: 'off' } } },
})
const lamp = protocol({
  name: 'A lamp',
  nodes: { lamp: { machine } },
  inputs: { lamp: [{ event: { type: 'press' }, max: 2 }] },
})`

describe('what leads to traces beside checks', () => {
  it('explores a protocol in a cell of its own, and runs that again where it is there @long', async () => {
    const document = await showCells('explored', lamp)
    const before = document.cellCount
    for (let time = 0; time < 2; time++) {
      await commands.executeCommand('protocolNotebook.explore')
      const cell = await eventually('the cell is there', () =>
        document.cellCount > before ? document.cellAt(before) : undefined,
      )
      await eventually('it has run', () => hasEnded(cell) || undefined)
      assert.ok(shownTypes(cell).includes(outputKinds.exploration.mime))
      assert.equal(document.cellCount, before + 1, 'one cell has the import and the call')
    }
  }).timeout(600_000)

  const guarded = `import { setup } from 'xstate'
import { check, protocol } from 'protocol-notebook'

const lampOf = (name: string, breaks: boolean) => protocol({
  name,
  nodes: { lamp: { machine: setup({}).createMachine({
    initial: 'off',
    states: { off: { on: { press: 'on' } }, on: { on: { press: breaks ? 'broken' : 'off' } }, broken: {} },
  }) } },
  inputs: { lamp: [{ event: { type: 'press' }, max: 2 }] },
  properties: ({ always, reachable }) => ({
    whole: always(({ lamp }) => !lamp[0].matches('broken')),
    shines: reachable(({ lamp }) => lamp[0].matches('on')),
  }),
})
const [sturdy, brittle] = [lampOf('Sturdy', false), lampOf('Brittle', true)]`

  async function keptBelow(document: NotebookDocument, wanted: object = {}): Promise<string> {
    const before = document.cellCount
    await commands.executeCommand('protocolNotebook.addRegressionCell', { name: 'kept', ...wanted })
    return document.cellAt(before).document.getText()
  }

  it('keeps the counterexample that an edit has fixed, and not a witness', async () => {
    const document = await showCells('fixed', guarded, 'await check(brittle)')
    const cell = await runCell(document, document.cellCount - 1)
    const fix = new WorkspaceEdit()
    fix.replace(cell.document.uri, cell.document.lineAt(0).range, 'await check(sturdy)')
    assert.ok(await workspace.applyEdit(fix))
    await runCell(document, cell.index)
    assert.match(await keptBelow(document), /replay\(\s+sturdy,.*regression: 'whole'/s)
  })

  it("keeps the trace of a table's row with the protocol of that row @long", async () => {
    const document = await showCells('rows', guarded, 'await check([sturdy, brittle])')
    await runCell(document, document.cellCount - 1)
    assert.match(await keptBelow(document, { property: 'whole' }), /replay\(\s+brittle,/)
  })

  it('opens a log from the list of files, and exports it as a page @long', async () => {
    const log = join(folder(), 'lamp.jsonl')
    writeFileSync(log, '{"input": "press", "at": "lamp1", "state": "on"}\n')
    const document = await showCells('log from the list', lamp)
    const other = Uri.file(log)
    await commands.executeCommand('protocolNotebook.openLog', { file: other, protocol: '' })
    const cell = await eventually('the cell is there', () => (document.cellCount > 1 ? document.cellAt(1) : undefined))
    await eventually('it has run', () => hasEnded(cell) || undefined)
    assert.ok(shownTypes(cell).includes(outputKinds.logReport.mime))
    const file = Uri.file(join(folder(), 'lamp.html'))
    void commands.executeCommand('protocolNotebook.exportTrace', { format: 'html', file })
    const page = await eventually('the page is there', () => {
      try {
        // The file is there before its text is.
        const text = readFileSync(file.fsPath, 'utf8')
        return text.includes('</html>') ? text : undefined
      } catch {
        return undefined
      }
    })
    assert.match(page, /lamp1 is given press/)
  }).timeout(600_000)
})
