/** What releases offered and stored in the editor, whose code is not in npm's package. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { ResultStore } from '../../../extension/results/resultStore.js'
import { cellsOfFile } from '../../../server/runtime/execution/compile/importedNotebook.js'
import { codeKeys } from '../../../server/runtime/execution/freshness.js'
import { longTest, test } from '../../effort.js'
import { Editor } from '../../server/frontends/lsp/editor.js'
import { recordedFile, recordedJson, releases, releasesSince } from './releases.js'

/** Error code of JSON-RPC. */
const methodNotFound = -32601

longTest('the server knows every request of every release', async (context) => {
  assert.ok(releases.includes('0.1.0'))
  const editor = await Editor.start()
  context.after(() => editor.close())
  for (const method of new Set<string>(releases.flatMap((release) => recordedJson(release, 'offered.json').requests))) {
    const answer = await editor.connection.sendRequest(method, {}).then(
      () => undefined,
      (error: { code?: number }) => error.code,
    )
    assert.notEqual(answer, methodNotFound, method)
  }
})

for (const release of releasesSince('0.2.0-cbde541b')) {
  test(`${release}: a moved notebook finds its stored outputs, and they are not stale`, (context) => {
    const folder = fs.mkdtempSync(path.join(tmpdir(), 'protocol-notebook-outputs-'))
    context.after(() => fs.rmSync(folder, { recursive: true }))
    fs.cpSync(recordedFile(release, 'outputs'), folder, { recursive: true })
    const notebook = recordedFile(release, 'ping-pong.protocol.md')
    const cells = cellsOfFile(notebook)
    const kept = new ResultStore(folder).load(
      notebook,
      cells.map(({ id, text }) => ({ uri: id, text })),
    )
    assert.deepEqual(
      kept.map(({ result }) => result?.key),
      [...codeKeys(cells).values()],
    )
    const reports = kept.flatMap(({ result }) => result!.outputs.map(({ report }) => JSON.parse(report!.json)))
    assert.deepEqual(reports, recordedJson(release, 'run.json').notebooks[0].checks)
  })
}
