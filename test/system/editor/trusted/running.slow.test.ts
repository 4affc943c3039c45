import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { commands, Range, Uri, WorkspaceEdit, workspace } from 'vscode'
import { outputKinds } from '../../../../server/common/report/output.js'
import { lamp } from '../lamp.js'
import { eventually, hasEnded, runCell, showCells, shownText, shownTypes, startCell } from '../notebook.js'

describe('running cells', () => {
  it('shows a protocol as a card and a check as a report, each with a plain text', async () => {
    const document = await showCells('lamp', lamp, `await check(lamp, { expect: { 'stays off': 'violated' } })`)
    const card = await runCell(document, 0)
    assert.equal(card.executionSummary?.success, true, shownText(card))
    assert.deepEqual(shownTypes(card).sort(), [outputKinds.protocol.mime, 'text/plain'].sort())
    const report = await runCell(document, 1)
    assert.equal(report.executionSummary?.success, true, shownText(report))
    assert.deepEqual(shownTypes(report).sort(), [outputKinds.check.mime, 'text/plain'].sort())
    assert.match(shownText(report), /stays off/)
    assert.match(shownText(report), /violated/)
  })

  it('exports a trace that a cell shows', async () => {
    const document = await showCells('exported', lamp, `await check(lamp, { expect: { 'stays off': 'violated' } })`)
    await runCell(document, 1)
    const file = Uri.joinPath(document.uri, '../stays-off.mmd')
    // not awaited, because the message about the written file waits for an answer
    void commands.executeCommand('protocolNotebook.exportTrace', { property: 'stays off', format: 'mermaid', file })
    const text = await eventually(
      'the file is written',
      () => (existsSync(file.fsPath) && readFileSync(file.fsPath, 'utf8')) || undefined,
    )
    assert.match(text, /^ {2}participant lamp1$/m)
    assert.match(text, /^ {2}Note over lamp1: 1\. lamp1 .*press/m)
    const picture = Uri.joinPath(document.uri, '../stays-off.png')
    void commands.executeCommand('protocolNotebook.exportTrace', {
      property: 'stays off',
      format: 'png',
      file: picture,
    })
    const pixels = await eventually('the picture is written', () =>
      existsSync(picture.fsPath) && statSync(picture.fsPath).size > 0 ? readFileSync(picture.fsPath) : undefined,
    )
    assert.equal(pixels.subarray(1, 4).toString(), 'PNG')
    // two pixels for each pixel of the drawing
    assert.ok(pixels.readUInt32BE(16) > 1000 && pixels.readUInt32BE(20) > 300)
  })

  it('opens a log in a cell, and holds it against the protocol @long', async () => {
    const document = await showCells('logged', lamp)
    const shows = (index: number, mime: string) =>
      (index < document.cellCount && shownTypes(document.cellAt(index)).includes(mime)) || undefined
    const file = Uri.joinPath(document.uri, '../pressed.jsonl')
    writeFileSync(file.fsPath, '{"input": "press", "at": "lamp1", "state": "on"}\n{"input": "pull", "at": "lamp1"}\n')
    await commands.executeCommand('protocolNotebook.openLog', { file, protocol: '' })
    await eventually('the log is drawn', () => shows(1, outputKinds.logReport.mime))
    await commands.executeCommand('protocolNotebook.openLog', { file, protocol: 'lamp' })
    await eventually('the log is judged', () => shows(2, outputKinds.check.mime))
    assert.match(shownText(document.cellAt(2)), /Line 2 of pressed\.jsonl is the first entry that the model does not/)
  })

  it('keeps a trace as a cell that fails with the bug, and says so if it names a missing input @long', async () => {
    const checks = `await check(lamp, { expect: { 'stays off': 'violated' } })`
    const document = await showCells('regression', lamp, checks)
    await runCell(document, 1)
    await commands.executeCommand('protocolNotebook.addRegressionCell', { property: 'stays off', name: 'kept' })
    await eventually('the cell is there', () => document.cellCount === 3 || undefined)
    const cell = await runCell(document, 2)
    assert.equal(cell.executionSummary?.success, false, shownText(cell))
    const tests = () => commands.executeCommand<string[][]>('vscode.testing.getTestsInFile', cell.document.uri)
    await eventually('it is a test', async () => ((await tests()).length > 0 ? true : undefined))
    const edit = new WorkspaceEdit()
    const text = document.cellAt(2).document.getText().replace("'press'", "'pull'")
    edit.replace(cell.document.uri, new Range(0, 0, cell.document.lineCount, 0), text)
    await workspace.applyEdit(edit)
    const mended = await runCell(document, 2)
    assert.equal(mended.executionSummary?.success, false)
    assert.match(shownText(mended), /Step 1 of the run names the input \\"pull\\", which/)
  })

  it('keeps a missed deadline as a cell that repeats its simulation @long', async () => {
    const late = `import { simulate, within } from 'protocol-notebook'
await simulate(lamp, { deadlines: { never: within(10, () => false) }, expect: { never: 'violated' }, only: ['never'] })`
    const document = await showCells('late', lamp, late)
    assert.equal((await runCell(document, 1)).executionSummary?.success, true)
    await commands.executeCommand('protocolNotebook.addRegressionCell', { property: 'never', name: 'kept' })
    await eventually('the cell is there', () => document.cellCount === 3 || undefined)
    assert.match(document.cellAt(2).document.getText(), /^\/\/ kept\nawait simulate\(lamp, /)
    const cell = await runCell(document, 2)
    assert.equal(cell.executionSummary?.success, false)
    assert.ok(shownTypes(cell).includes(outputKinds.simulation.mime))
  })

  it('fails a cell whose check is not as expected @long', async () => {
    const document = await showCells('unexpected', lamp, 'await check(lamp)')
    const cell = await runCell(document, 1)
    assert.equal(cell.executionSummary?.success, false)
    assert.ok(shownTypes(cell).includes(outputKinds.check.mime))
  })

  it('runs all cells in order, and what a cell prints is shown', async () => {
    const document = await showCells('all', 'const a = 20', 'const b = a + 1', 'console.log(b * 2)')
    await commands.executeCommand('notebook.execute', document.uri)
    const cells = document.getCells()
    await eventually('all cells end', () => cells.every((cell) => hasEnded(cell)) || undefined)
    assert.match(cells.map(shownText).join(''), /42/)
    const orders = cells.map((cell) => cell.executionSummary?.executionOrder ?? Number.NaN)
    assert.deepEqual(
      orders,
      [...orders].sort((a, b) => a - b),
    )
  })

  it('runs the cells first that a cell depends on @long', async () => {
    const document = await showCells('dependence', 'const a = 6', 'a * 7')
    assert.match(shownText(await runCell(document, 1)), /42/)
  })

  it('shows where in the cell an error was thrown @long', async () => {
    const document = await showCells('thrown', `const one = 1\nthrow new RangeError('out of bounds')`)
    const cell = await runCell(document, 0)
    assert.equal(cell.executionSummary?.success, false)
    assert.match(shownText(cell), /RangeError/)
    assert.match(shownText(cell), /out of bounds/)
    assert.match(shownText(cell), new RegExp(`\\?line=1.*>${basename(document.uri.path)}:\\d+<`))
  })

  it('interrupts an endless loop, and the next run has a fresh kernel', async () => {
    const document = await showCells('endless', 'while (true);', '6 * 7')
    const cell = await startCell(document, 0)
    const begin = Date.now()
    await commands.executeCommand('notebook.cancelExecution', document.uri)
    await eventually('the loop ends', () => hasEnded(cell) || undefined)
    console.log(`      interrupted in ${Date.now() - begin} ms`)
    assert.equal(cell.executionSummary?.success, false)
    assert.match(shownText(await runCell(document, 1)), /42/)
  })

  it('reports an action that never returns, with its line and its run @long', async () => {
    const voting = `import { check, protocol } from 'protocol-notebook'
import { assign, createMachine } from 'xstate'
const vote = assign(({ context }) => {
  while (context.charges < 1) Math.max(1, 2)
  return {}
})
const machine = createMachine({ context: { charges: 0 }, after: { 10: { actions: vote } } })
await check(protocol({ name: 'A vote', nodes: { voter: { machine } } }))`
    const document = await showCells('hanging', voting)
    const cell = await runCell(document, 0)
    assert.equal(cell.executionSummary?.success, false)
    assert.match(shownText(cell), /voter1 hangs in an endless loop/)
    assert.match(shownText(cell), new RegExp(`${basename(document.uri.path)}:5\\b`))
    assert.match(shownText(cell), /timer 10/)
  })

  it('names a cell that ends the process @long', async () => {
    const document = await showCells('exit', 'process.exit(3)', '6 * 7')
    const cell = await runCell(document, 0)
    assert.equal(cell.executionSummary?.success, false)
    assert.match(shownText(cell), new RegExp(`The cell at ${basename(document.uri.path)}:\\d+`))
    assert.match(shownText(await runCell(document, 1)), /42/)
  })

  it('names a cell that needs more memory than the kernel may take @long', async () => {
    const hog = 'const kept: number[][] = []\nwhile (true) kept.push(new Array(1e6).fill(1))'
    const document = await showCells('memory', hog, '6 * 7')
    const cell = await runCell(document, 0)
    assert.equal(cell.executionSummary?.success, false)
    assert.match(shownText(cell), new RegExp(`The cell at ${basename(document.uri.path)}:\\d+`))
    assert.match(shownText(cell), /memory/)
    assert.match(shownText(await runCell(document, 1)), /42/)
  })
})
