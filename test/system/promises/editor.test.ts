/** What releases stored in the editor, whose code is not in npm's package. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { test } from 'node:test'
import { ResultStore } from '../../../extension/results/resultStore.js'
import { cellsOfFile } from '../../../server/runtime/execution/compile/importedNotebook.js'
import { codeKeys } from '../../../server/runtime/execution/freshness.js'
import { recordedFile, recordedJson, releasesSince } from './releases.js'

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
