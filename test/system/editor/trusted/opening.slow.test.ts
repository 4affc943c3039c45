import { strict as assert } from 'node:assert'
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  commands,
  NotebookCellData,
  NotebookCellKind,
  type NotebookDocument,
  NotebookRange,
  Uri,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import { hasExerciseMark, parseNotebook } from '../../../../notebooks/format/index.js'
import { languageId } from '../../../../server/common/editor/messages.js'
import {
  eventually,
  folder,
  hasEnded,
  openNotebook,
  replaceCells,
  runCell,
  shownText,
  writeNotebook,
} from '../notebook.js'

function copyFiles(target: string, ...files: string[]): void {
  for (const file of files) cpSync(join(folder(), file), join(target, file))
}

describe('opening a notebook', () => {
  it('has the cells of the Raft notebook as the file has them', async () => {
    const file = join(folder(), 'raft.protocol.md')
    const document = await workspace.openNotebookDocument(Uri.file(file))
    const shown = document.getCells().map(({ kind, document: cell }) => ({
      kind: kind === NotebookCellKind.Code ? 'code' : 'text',
      text: cell.getText(),
      language: cell.languageId,
    }))
    const expected = parseNotebook(readFileSync(file, 'utf8')).cells.map(({ kind, text }) => ({
      kind,
      text,
      language: kind === 'code' ? languageId : 'markdown',
    }))
    assert.ok(expected.some(({ kind }) => kind === 'code'))
    assert.deepEqual(shown, expected)
  })

  // The workflow runs this one in desktop VS Code, so it presses no keys.
  it("shows the first minute: Raft's counterexample, and then its fix", async () => {
    const copy = join(folder(), 'first-minute')
    copyFiles(copy, 'raft.protocol.md')
    const document = await openNotebook(join(copy, 'raft.protocol.md'))
    const first = document.cellAt(2)
    await eventually('the first check has its result', () => first.outputs[0])
    assert.match(shownText(first), /violated +election safety/)
    await eventually('the other first cells have run', () => hasEnded(document.cellAt(6)) || undefined)
    assert.deepEqual(
      [first.outputs[0].metadata?.age.state, first.executionSummary?.executionOrder],
      ['stored', undefined],
    )
    const fix = new WorkspaceEdit()
    const end = first.document.positionAt(first.document.getText().indexOf(']'))
    fix.insert(first.document.uri, end, ", 'votedFor'")
    assert.ok(await workspace.applyEdit(fix))
    const fixed = await runCell(document, first.index)
    assert.match(shownText(fixed), /holds +election safety/)
    assert.equal(fixed.executionSummary?.success, true)
    await commands.executeCommand('protocolNotebook.restartKernel')
    assert.equal((await runCell(document, first.index)).executionSummary?.success, true)
    assert.ok(await document.save())
  })

  it('runs Raft as far as its first counterexample, but no lesson whose imported file has changed @long', async () => {
    const changed = join(folder(), 'changed-raft')
    copyFiles(changed, 'half-connected.protocol.md', 'raft.ts')
    appendFileSync(join(changed, 'raft.ts'), '\nexport const more = 1\n')
    const other = await openNotebook(join(changed, 'half-connected.protocol.md'))
    const own = await openNotebook(join(folder(), 'raft.protocol.md'))
    const withOutputs = (document: NotebookDocument) => document.getCells().filter(({ outputs }) => outputs.length > 0)
    await eventually(
      'the check, the statechart and the live cluster are shown',
      () => withOutputs(own).length === 3 || undefined,
    )
    assert.match(shownText(own.cellAt(2)), /violated/)
    assert.deepEqual(withOutputs(other), [])
  })

  it('runs the first cells, too, if Run All interrupts their automatic run @long', async () => {
    await commands.executeCommand('protocolNotebook.openExample', 'clocks.protocol.md')
    const document = window.activeNotebookEditor?.notebook ?? assert.fail('no notebook is shown')
    const code = document.getCells().filter(({ kind }) => kind === NotebookCellKind.Code)
    await eventually('the first cell has begun', () => code[0].executionSummary?.executionOrder)
    await commands.executeCommand('notebook.execute', document.uri)
    await eventually('the last cell has run', () => code.at(-1)!.executionSummary?.timing?.endTime)
    // An unsolved exercise has neither a check mark nor a cross.
    assert.deepEqual(
      code.map(({ executionSummary }) => executionSummary?.success),
      code.map(({ document }) => (hasExerciseMark(document.getText()) ? undefined : true)),
    )
  })

  it('makes a file of a template, and never over another one @long', async () => {
    for (const name of ['lease', 'lease-2']) {
      await commands.executeCommand('protocolNotebook.new', 'lease.protocol.md')
      const file = join(folder(), `${name}.protocol.md`)
      assert.equal(window.activeNotebookEditor?.notebook.uri.fsPath, file)
      assert.match(readFileSync(file, 'utf8'), /^# A lease/)
    }
  })

  it('copies an example once, and brings the copy back @long', async () => {
    const file = join(folder(), 'protocol-gallery', 'two-generals.protocol.md')
    await commands.executeCommand('protocolNotebook.openExample', 'two-generals.protocol.md')
    const copy = window.activeNotebookEditor?.notebook ?? assert.fail('no notebook is shown')
    assert.equal(copy.uri.fsPath, file)
    const note = new NotebookCellData(NotebookCellKind.Markup, 'my note', 'markdown')
    await replaceCells(copy, new NotebookRange(copy.cellCount, copy.cellCount), [note])
    assert.ok(await copy.save())
    await commands.executeCommand('workbench.action.closeActiveEditor')
    await commands.executeCommand('protocolNotebook.openExample', 'two-generals.protocol.md')
    assert.equal(window.activeNotebookEditor?.notebook.uri.fsPath, file)
    assert.match(readFileSync(file, 'utf8'), /my note/)
  })

  it('copies an example together with the files that it needs @long', async () => {
    const copies = mkdtempSync(join(tmpdir(), 'copies-'))
    for (const name of ['logs-of-a-system', 'logs-of-a-system-2']) {
      await commands.executeCommand('protocolNotebook.openExample', 'logs-of-a-system.protocol.md', Uri.file(copies))
      const copy = join(copies, name)
      assert.equal(window.activeNotebookEditor?.notebook.uri.fsPath, join(copy, 'logs-of-a-system.protocol.md'))
      for (const file of ['logs/quiet.jsonl', 'logs/busy.shiviz.log']) {
        assert.deepEqual(readFileSync(join(copy, file)), readFileSync(join(folder(), file)))
      }
      const withoutLinks = (place: string) =>
        readFileSync(join(place, 'logs-of-a-system.protocol.md'), 'utf8').replace(/\]\([^)]*\)/g, ']')
      assert.equal(withoutLinks(copy), withoutLinks(folder()))
    }
    rmSync(copies, { recursive: true })
  })

  const whole = '# Title\r\n\r\n```ts protocol\r\nconst one = 1\r\n```\r\n\r\nétoile ★\r\n'
  const torn: Record<string, Uint8Array> = {
    'in UTF-16': Buffer.from(`\uFEFF${whole}`, 'utf16le'),
    'cut inside a cell': Buffer.from('text\n\n```ts protocol\nconst one = {\n'),
    'with a byte order mark and mixed line ends': Buffer.from(`\uFEFF${whole}\n\r~~~~typescript protocol x\n1\n~~~~~`),
    'that is empty': new Uint8Array(),
  }
  for (const [name, bytes] of Object.entries(torn)) {
    const tag = name === 'in UTF-16' ? '' : ' @long'
    it(`opens and saves unchanged a file ${name}${tag}`, async () => {
      const file = writeNotebook(`torn ${name}`, bytes)
      const document = await workspace.openNotebookDocument(Uri.file(file))
      const cell = new NotebookCellData(NotebookCellKind.Markup, 'a cell that comes and goes', 'markdown')
      await replaceCells(document, new NotebookRange(document.cellCount, document.cellCount), [cell])
      await replaceCells(document, new NotebookRange(document.cellCount - 1, document.cellCount), [])
      assert.ok(await document.save())
      assert.deepEqual(new Uint8Array(readFileSync(file)), new Uint8Array(bytes))
    })
  }

  it('says that a file is not UTF-8, and does not save over it', async () => {
    const bytes = Buffer.from(whole, 'latin1')
    const file = writeNotebook('in a code page', bytes)
    const document = await workspace.openNotebookDocument(Uri.file(file))
    assert.match(document.cellAt(0).document.getText(), /^This file is not UTF-8/)
    await replaceCells(document, new NotebookRange(0, 1), [])
    assert.equal(await document.save().then(undefined, () => false), false)
    assert.deepEqual(readFileSync(file), bytes)
    await window.showNotebookDocument(document)
    await commands.executeCommand('workbench.action.revertAndCloseActiveEditor')
  })
})
