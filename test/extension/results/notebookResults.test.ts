import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { NotebookResults } from '../../../extension/results/notebookResults.js'
import type { CellText, KeptOutput } from '../../../extension/results/result.js'
import type { ReadFile } from '../../../server/common/editor/messages.js'

const uri = (handle: number) => `vscode-notebook-cell:/n.protocol.md#W${handle}s%3D`
const cellsOf = (texts: readonly string[], first = 0): CellText[] =>
  texts.map((text, at) => ({ uri: uri(first + at), text }))
const states = (results: NotebookResults) => results.cells.map((cell) => results.ages().get(cell.uri)?.state)
const setKeys = (results: NotebookResults, ...keys: string[]) => {
  const uris = results.cells.map((cell) => cell.uri)
  results.code = { keys: Object.fromEntries(uris.map((each, at) => [each, keys[at]])), unattended: uris }
}

/** Runs a cell whose key is its text. */
function run(results: NotebookResults, at: number, output: KeptOutput = { text: 'holds' }, files: ReadFile[] = []) {
  const { uri, text } = results.cells[at]
  results.started(uri, { key: text, text, time: 1 })([output], { files })
}

function reopened(before: NotebookResults, texts: readonly string[], folder = '.'): NotebookResults {
  const results = new NotebookResults(folder, cellsOf(texts))
  results.adopt(before.kept)
  return results
}

test('a result is stale while its code differs, and old if the kernel has lost its values', () => {
  const results = new NotebookResults('.', cellsOf(['a', 'b']))
  run(results, 0)
  setKeys(results, 'a', 'b')
  assert.deepEqual(states(results), [undefined, undefined])
  setKeys(results, 'edited', 'edited')
  assert.deepEqual(states(results), ['stale', undefined])
  setKeys(results, 'a', 'b')
  assert.deepEqual(states(results), [undefined, undefined])
  results.unusable = new Set([uri(0)])
  assert.deepEqual(states(results), ['old', undefined])
})

test('a fresh error is not old, although the kernel has no values of its cell', () => {
  const results = new NotebookResults('.', cellsOf(['a']))
  results.started(uri(0), { key: 'a', text: 'a', time: 1 })([{ text: 'SyntaxError' }], { files: [], hasFailed: true })
  results.unusable = new Set([uri(0)])
  assert.deepEqual(states(results), [undefined])
  assert.deepEqual(states(reopened(results, ['a'])), ['old'])
})

test('restored results are never current, and an edited cell is stale before the server has spoken', () => {
  const before = new NotebookResults('.', cellsOf(['const a = 1', 'a']))
  run(before, 0)
  run(before, 1)
  const results = reopened(before, ['const a = 2', 'a'])
  assert.deepEqual(states(results), ['stale', 'old'])
  setKeys(results, 'const a = 2', 'another a')
  assert.deepEqual(states(results), ['stale', 'stale'])
})

test('a running cell is stale after an edit, and keeps its last whole result for a reload', () => {
  const results = new NotebookResults('.', cellsOf(['a']))
  run(results, 0)
  results.started(uri(0), { key: 'a', text: 'a', time: 2 })
  results.cleared(uri(0))
  assert.deepEqual(states(results), [undefined])
  setKeys(results, 'edited')
  assert.deepEqual(states(results), ['stale'])
  assert.equal(results.kept[0].result?.time, 1)
})

test('an imported file is compared by its content, as seen from the folder of the notebook', (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'results-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'machine.ts')
  const write = (text: string, time: number) => {
    writeFileSync(path, text)
    utimesSync(path, time, time)
  }
  write('one', 1)
  const before = new NotebookResults(folder, cellsOf(['a']))
  run(before, 0, undefined, [{ path, modified: statSync(path).mtimeMs }])
  write('two', 2)
  assert.deepEqual([states(before), states(reopened(before, ['a'], folder))], [['stale'], ['stale']])
  write('one', 3)
  assert.deepEqual(states(reopened(before, ['a'], folder)), ['old'])
  assert.deepEqual(states(reopened(before, ['a'], join(folder, 'elsewhere'))), ['stale'])
})

test('source positions follow their cells, and never lead into another one', () => {
  const before = new NotebookResults('.', cellsOf(['a', 'b', 'c']))
  run(before, 2, { text: '', report: { kind: 'check', json: JSON.stringify([uri(0), uri(1)]) } })
  const { json = '' } = reopened(before, ['b', 'c']).of(uri(1))?.outputs[0].report ?? {}
  assert.deepEqual(JSON.parse(json), ['vscode-notebook-cell:/n.protocol.md#gone', uri(0)])
})

test('results outlast a moment in which the file is empty, unless they were cleared', () => {
  const results = new NotebookResults('.', cellsOf(['a', 'b']))
  run(results, 0)
  run(results, 1)
  results.cleared(uri(1))
  results.reloaded([])
  results.reloaded(cellsOf(['a', 'b'], 2))
  assert.deepEqual(states(results), ['old', undefined])
  assert.deepEqual([...results.unshown], [uri(2)])
})

test('a cell that has driven programs does not run unasked', () => {
  const before = new NotebookResults('.', cellsOf(['a', 'b', 'c']))
  run(before, 0)
  run(before, 1, { text: '', report: { kind: 'simulation', json: JSON.stringify({ driven: {} }) } })
  const results = reopened(before, ['a', 'b', 'c'])
  setKeys(results, 'a', 'b', 'c')
  assert.deepEqual(results.unattended(), [uri(0)])
  assert.deepEqual([results.isRevivable(uri(0)), results.isRevivable(uri(1))], [true, false])
})

test('a run knows that its code or its imports have changed, also without its outputs and after a later run', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'results-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'machine.ts')
  writeFileSync(path, 'one')
  const results = new NotebookResults(folder, cellsOf(['a']))
  const ended = results.started(uri(0), { key: 'a', text: 'a', time: 1 })
  const hasChanged = results.changeTestOf(uri(0))
  ended([], { files: [{ path, modified: statSync(path).mtimeMs }] })
  results.cleared(uri(0))
  assert.equal(hasChanged(), false)
  setKeys(results, 'edited')
  results.started(uri(0), { key: 'edited', text: 'a', time: 2 })([], { files: [] })
  assert.equal(hasChanged(), true)
  setKeys(results, 'a')
  assert.equal(hasChanged(), false)
  rmSync(path)
  assert.equal(hasChanged(), true)
})

test('an abandoned run is stale, but not one that only waits for its outputs', () => {
  const results = new NotebookResults('.', cellsOf(['a', 'b']))
  setKeys(results, 'a', 'b')
  const ends = results.cells.map(({ uri, text }) => results.started(uri, { key: text, text, time: 1 }))
  results.abandon(uri(1))
  for (const end of ends) end([{ text: 'holds' }], { files: [] })
  assert.deepEqual(states(results), [undefined, 'stale'])
})
