import { strict as assert } from 'node:assert'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { commands, Position, Uri, WorkspaceEdit, workspace } from 'vscode'
import { eventually, folder, notebookOf, openCells, openNotebook, showText } from '../notebook.js'

const machine = `import { setup } from 'xstate'
import type { Message } from 'protocol-notebook'
export const lamp = setup({ types: { events: {} as Message<{ type: 'press' }> } }).createMachine({
  initial: 'dark',
  states: {
    dark: { on: { press: 'bright' } },
    bright: { on: { press: 'dark' } },
  },
})
`
const room = `import { protocol } from 'protocol-notebook'
import { lamp } from './lamp.js'
const room = protocol({
  name: 'A room',
  nodes: { lamp: { machine: lamp } },
  properties: ({ always }) => ({ 'stays dark': always(({ lamp }) => !lamp[0].matches('bright')) }),
})`

const renaming = (uri: Uri, at: Position, name: string): Promise<WorkspaceEdit> =>
  eventually<WorkspaceEdit>('the name is known', () =>
    commands
      .executeCommand<WorkspaceEdit>('vscode.executeDocumentRenameProvider', uri, at, name)
      .then(undefined, () => undefined),
  )

describe('renaming', () => {
  it('changes a state where it stands in a file that is not saved, whatever its folder is called @long', async () => {
    const place = join(folder(), '@acme', 'C++ (copy 2), 전등')
    const file = join(place, 'lamp.ts')
    mkdirSync(place, { recursive: true })
    writeFileSync(file, machine)
    writeFileSync(join(place, 'room.protocol.md'), notebookOf(room))

    const source = await workspace.openTextDocument(Uri.file(file))
    await showText(source.uri)
    const longer = new WorkspaceEdit()
    longer.insert(source.uri, new Position(0, 0), '// one\n// two\n')
    assert.ok(await workspace.applyEdit(longer))

    const cell = (await openNotebook(join(place, 'room.protocol.md'))).cellAt(0).document
    const at = cell.positionAt(room.indexOf('bright') + 1)
    const rename = () =>
      commands.executeCommand<WorkspaceEdit>('vscode.executeDocumentRenameProvider', cell.uri, at, 'lit')
    const edit = await eventually('the name is known in both', async () => {
      const found = await rename().then(undefined, () => undefined)
      return found && found.size > 1 ? found : undefined
    })
    assert.ok(await workspace.applyEdit(edit))
    const renamed = `// one\n// two\n${machine.replaceAll('bright', 'lit')}`
    assert.equal(source.getText(), renamed)
    assert.equal(cell.getText(), room.replace('bright', 'lit'))
    assert.ok(await source.save())
    assert.equal(readFileSync(file, 'utf8'), renamed)
  })

  it('reaches the messages of a regression cell @long', async () => {
    const kept = "await replay(room, [{ deliver: 'press', to: 'lamp1' }])"
    const declared = room.replace('{ protocol }', '{ protocol, replay }').replace(/.*lamp\.js'\n/, '')
    const document = await openCells('renamed message', machine, declared, kept)
    const cell = document.cellAt(0).document
    const at = cell.positionAt(machine.indexOf('press:') + 1)
    assert.ok(await workspace.applyEdit(await renaming(cell.uri, at, 'push')))
    assert.equal(document.cellAt(2).document.getText(), kept.replace('press', 'push'))
  })

  it('reaches a closed notebook that imports this one', async () => {
    const place = join(folder(), 'importers')
    const [own, other] = [join(place, 'lamp.protocol.md'), join(place, 'room.protocol.md')]
    mkdirSync(place)
    writeFileSync(own, notebookOf('// Another cell', machine))
    const prose = 'The room is bright.\n\n'
    writeFileSync(other, prose + notebookOf(room.replace('./lamp.js', './lamp.protocol.md')))
    const before = readFileSync(other, 'utf8')

    const document = await openNotebook(own)
    const cell = document.cellAt(1).document
    const at = cell.positionAt(machine.indexOf('bright:') + 1)
    const edit = await renaming(cell.uri, at, 'lit')
    assert.ok(await workspace.applyEdit(edit))
    assert.ok(edit.has(Uri.file(other)), 'the importer is edited')
    await eventually('the importer is saved', () => readFileSync(other, 'utf8').includes("'lit'") || undefined)
    assert.ok(await document.save())
    const renamed = before.replace("matches('bright')", "matches('lit')")
    assert.deepEqual([cell.getText(), readFileSync(other, 'utf8')], [machine.replaceAll('bright', 'lit'), renamed])
  })
})
