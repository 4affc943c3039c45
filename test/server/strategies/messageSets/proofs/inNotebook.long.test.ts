import assert from 'node:assert/strict'
import { test } from 'node:test'
import { gallery } from '../../../../notebooks/gallery/notebooks.js'
import { Recording } from '../../../runtime/execution/recording.js'

const fiveServers = `import { check } from 'protocol-notebook'
  import { raft } from ${JSON.stringify(`${gallery}/raft.js`)}
  const five = raft.with({
    nodes: { server: { count: 5 } },
    inputs: { server: [] },
    within: ({ server }) => server.every(({ context }) => context.term <= 2),
  })`

test('a check that needs a proof shows that stage', async (context) => {
  const notebook = new Recording(context, { memoryLimitBytes: 2 ** 32 })
  notebook.edit([fiveServers, `await check(five, { only: ['election safety'] })`])
  await notebook.run()
  assert.ok(notebook.reports[0].properties['election safety'].proof)
  assert.ok(notebook.progress.some(({ stage }) => stage?.doing === 'proving'))
})
