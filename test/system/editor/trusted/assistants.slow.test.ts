import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { lm, Range, WorkspaceEdit, workspace } from 'vscode'
import { askTool } from '../assistants.js'
import { lamp } from '../lamp.js'
import { openCells } from '../notebook.js'

describe('tools for language models', () => {
  it('read and check what the user sees, saved or not', async () => {
    const document = await openCells('asked', lamp)
    const saved = readFileSync(document.uri.fsPath, 'utf8')
    const tools = lm.tools.filter(({ tags }) => tags.includes('protocol')).map(({ name }) => name)
    assert.ok(tools.includes('outline_protocol') && tools.includes('check_protocol'), tools.join())
    const file = 'asked.protocol.md'
    assert.match(await askTool('outline_protocol', { file }), /stays off/)
    const cell = document.cellAt(0).document
    const text = cell.getText()
    const start = cell.positionAt(text.indexOf('stays off'))
    const edit = new WorkspaceEdit()
    edit.replace(cell.uri, new Range(start, start.translate(0, 'stays off'.length)), 'stays dark')
    assert.ok(await workspace.applyEdit(edit))
    const { checks } = JSON.parse(await askTool('check_protocol', { file }))
    assert.equal(checks[0].violated[0].property, 'stays dark')
    assert.equal(readFileSync(document.uri.fsPath, 'utf8'), saved)
  })
})
