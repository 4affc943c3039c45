import { strict as assert } from 'node:assert'
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import {
  type CodeLens,
  type Command,
  commands,
  Position,
  Range,
  type TextDocument,
  Uri,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import { eventually, folder, notebookOf, runCell, shownText, showText, writeNotebook } from '../notebook.js'

const source = `import { setup } from 'xstate'
import { target } from './target.js'

export const asker = setup({}).createMachine({
  initial: 'asking',
  states: { asking: { after: { 10: target } }, done: {}, lost: {} },
})
`

const setUp = `import { check, protocol } from 'protocol-notebook'
import { asker } from './asker.js' // ←
const asking = protocol({
  name: 'Asking',
  nodes: { asker: { machine: asker } },
  properties: ({ reachable }) => ({
    asks: reachable(({ asker }) => asker[0].matches('asking')),
    ends: reachable(({ asker }) => asker[0].matches('done')),
  }),
})`

async function openFile(name: string, text: string): Promise<TextDocument> {
  writeFileSync(join(folder(), name), text)
  return workspace.openTextDocument(join(folder(), name))
}

async function replaceText(document: TextDocument, text: string): Promise<void> {
  const edit = new WorkspaceEdit()
  edit.replace(document.uri, new Range(new Position(0, 0), document.positionAt(document.getText().length)), text)
  assert.ok(await workspace.applyEdit(edit))
}

const lensesOf = async ({ uri }: TextDocument): Promise<Command[]> =>
  (await commands.executeCommand<CodeLens[]>('vscode.executeCodeLensProvider', uri)).flatMap(
    ({ command }) => command ?? [],
  )

const lensOf = (document: TextDocument, title: string): Promise<Command> =>
  eventually(`a lens says ${title}`, async () => (await lensesOf(document)).find((each) => each.title.endsWith(title)))

describe('the files that a notebook imports', () => {
  it("count a lab's stages, make results stale when edited, and are saved by a run, unlike other files", async () => {
    const stages = ['asks', 'ends'].map(
      (name, index) => `**${index + 1}. It ${name}.**\n\n${notebookOf(`await check(asking, { only: ['${name}'] })`)}`,
    )
    const path = writeNotebook('small lab', [notebookOf(setUp), ...stages].join('\n'))
    const target = await openFile('target.ts', "export const target = 'lost'")
    const unrelated = await openFile('unrelated.ts', '')
    const file = await openFile('asker.ts', source)
    await showText(Uri.file(file.fileName))
    const { command, arguments: given = [] } = await lensOf(file, 'Run Stages')
    assert.ok(!(await lensesOf(file)).some(({ title }) => title === 'Check This Machine'))
    await commands.executeCommand(command, ...given)
    await lensOf(file, '1 of 2 passed: see stage 2')
    const editor = window.visibleNotebookEditors.find(({ notebook }) => notebook.uri.fsPath === path)
    assert.ok(editor)
    await eventually('the failing stage is selected', () => editor.selection.start === 4 || undefined)

    await replaceText(target, "export const target = 'done'")
    await replaceText(unrelated, '// half a thought')
    await lensOf(file, '1 of 2 passed before your edit')
    // VS Code has no lenses for a cell that it has not drawn.
    await showText(editor.notebook.cellAt(0).document.uri)
    await lensOf(editor.notebook.cellAt(0).document, 'not checked: target.ts is not saved')
    assert.ok(target.isDirty)

    const cell = await runCell(editor.notebook, 4)
    assert.equal(cell.executionSummary?.success, true, shownText(cell))
    assert.deepEqual([target.isDirty, unrelated.isDirty], [false, true])
    await runCell(editor.notebook, 2)
    await lensOf(file, '2 of 2 passed')
  })

  it('get help while a folder with their notebook is in the workspace @long', async () => {
    const outside = mkdtempSync(join(folder(), '..', 'moved-'))
    const inside = join(folder(), basename(outside))
    const notebook = Uri.file(join(inside, 'deep', 'user.protocol.md'))
    mkdirSync(join(outside, 'deep'))
    writeFileSync(join(outside, 'deep', 'user.protocol.md'), notebookOf("import { lost } from '../../lost.js'"))
    const file = await openFile(
      'lost.ts',
      "import { createMachine } from 'xstate'\nexport const lost = createMachine({ initial: 'a', states: { a: {} } })",
    )
    await showText(file.uri)
    const isKnown = (wanted: boolean) =>
      eventually(`the notebook is ${wanted ? 'known' : 'forgotten'}`, async () => {
        const tests = await commands.executeCommand<unknown[]>('vscode.testing.getTestsInFile', notebook)
        const hasHelp = (await lensesOf(file)).some(({ title }) => title.endsWith('Statechart'))
        return (hasHelp === wanted && tests.length > 0 === wanted) || undefined
      })
    await isKnown(false)
    renameSync(outside, inside)
    await isKnown(true)
    renameSync(inside, outside)
    await isKnown(false)
    rmSync(outside, { recursive: true })
  })
})
