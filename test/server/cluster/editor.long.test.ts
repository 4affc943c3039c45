/** The editor starts and follows a shared simulation like any other. */
import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { cellOutput, cellProgress, runCells } from '../../../server/common/editor/messages.js'
import type { CellOutput } from '../../../server/common/report/output.js'
import { Editor } from '../frontends/lsp/editor.js'
import { RedisServer } from './redis.js'
import { service, simulation, Workers } from './workers.js'

test('the setting of the editor leads to the workers, and progress comes as for any simulation', async (context) => {
  const { address } = await RedisServer.started(context)
  await new Workers(context, address).start()
  const editor = await Editor.start({ trusted: true, redis: address })
  context.after(() => editor.close())
  const outputs: CellOutput[] = []
  let reports = 0
  editor.connection.onNotification(cellOutput.method, ({ output }: { output: CellOutput }) => {
    outputs.push(output)
  })
  editor.connection.onNotification(cellProgress.method, () => {
    reports++
  })
  await writeFile(join(editor.folder, 'timeout.ts'), 'export const timeout = 60')
  const notebook = await editor.open('shared.protocol.md', [
    service,
    simulation('runs: 2000, threads: 1, cluster: true'),
  ])
  await editor.connection.sendRequest(runCells.method, {
    notebook: notebook.uri,
    cells: [notebook.cell(0), notebook.cell(1)],
  })
  const [report] = outputs.flatMap((output) => (output.type === 'simulation' ? [output.report] : []))
  assert.equal(report.count, 2000)
  assert.equal(report.statistics.threads, 2)
  assert.ok(reports > 0)
})
