import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol } from '../../../../protocols/model/index.js'
import { reportFrom } from '../../../../server/engine/checker/gate/draft.js'
import { check } from '../../../../server/engine/checker/index.js'
import { optionNamesFor } from '../../../../server/engine/search/index.js'

test('stored checks are identified by the same options, in the same order', () => {
  assert.deepEqual(optionNamesFor('checkpoint'), ['depth', 'states', 'inFlight', 'complete', 'only'])
  assert.deepEqual(optionNamesFor('cluster'), ['depth', 'inFlight', 'complete'])
})

test('a verdict of another attempt decides the check, and is compared with what the author expects', async () => {
  const machine = createMachine({ initial: 'idle', states: { idle: { after: { 100: 'done' } }, done: {} } })
  const timer = protocol({
    name: 'Timer',
    nodes: { node: { machine } },
    properties: ({ always }) => ({ waits: always(({ node }) => node[0].matches('idle')) }),
  })
  const cut = await check(timer, { depth: 1, expect: { waits: 'violated' } })
  assert.deepEqual([cut.verdict, cut.asExpected], ['unknown', false])
  const merged = reportFrom({ ...cut, properties: (await check(timer)).properties }, { waits: 'violated' })
  assert.deepEqual([merged.verdict, merged.asExpected], ['violated', true])
  assert.equal(reportFrom({ ...cut, properties: {} }, undefined).verdict, 'unknown')
})
