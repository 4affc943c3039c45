/** The editor starts and follows a shared check like any other. */
import assert from 'node:assert/strict'
import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { cellOutput, runCells } from '../../../server/common/editor/messages.js'
import type { CellOutput } from '../../../server/common/report/output.js'
import { Editor } from '../frontends/lsp/editor.js'
import { commit } from './commit.js'
import { RedisServer } from './redis.js'
import { Workers } from './workers.js'

test('the settings of the editor lead a check to the workers and the store', async (context) => {
  const { address } = await RedisServer.started(context)
  const store = await mkdtemp(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rm(store, { recursive: true }))
  await new Workers(context, address).start({ PROTOCOL_NOTEBOOK_STORE: store, PROTOCOL_NOTEBOOK_KEY: 'secret' })
  const editor = await Editor.start({ trusted: true, redis: address, store, key: 'secret' })
  context.after(() => editor.close())
  const outputs: CellOutput[] = []
  editor.connection.onNotification(cellOutput.method, ({ output }: { output: CellOutput }) => {
    outputs.push(output)
  })
  const notebook = await editor.open('shared.protocol.md', [
    commit,
    'await check(twoPhaseCommit(3), { cluster: true })',
  ])
  await editor.connection.sendRequest(runCells.method, {
    notebook: notebook.uri,
    cells: [0, 1].map((at) => notebook.cell(at)),
  })
  assert.deepEqual(
    outputs.map((output) => (output.type === 'check' ? output.report.statistics.distinct : output)),
    [288],
  )
  assert.deepEqual(await readdir(store), ['protocol-notebook-checks'])
})
