/** What release 0.2.0 stored with ids such as `n1id1`: a trace, the checkpoints of two searches, and a simulated run. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import * as library from '../../../protocols/model/index.js'
import { recordedSteps } from '../../../server/common/exchange/recorded.js'
import { check } from '../../../server/engine/checker/index.js'
import { walkOf } from '../../../server/tools/explorer/explore.js'
import { replay } from '../../../server/tools/replay/index.js'
import { simulate } from '../../../server/tools/simulator/index.js'
import { longTest, test } from '../../effort.js'
import { keyMakers, payments } from './payments.js'
import { recordedJson } from './releases.js'

for (const [name, makeKey] of Object.entries(keyMakers)) {
  const { trace, checkpoints, violatedAt } = recordedJson('0.2.0-cbde541b', 'ids.json')[name]
  const protocol = payments(library, makeKey)

  test(`a trace with ${name} numbered ids is replayed and explored`, async () => {
    const steps = recordedSteps(trace) as unknown as library.RunStep[]
    const { properties, warnings } = await replay(protocol, steps)
    assert.deepEqual(
      [properties['the run can be taken'].verdict, properties['two charges'].verdict],
      ['holds', 'violated'],
    )
    assert.match(String(warnings), /only with the ids of release 0\.2\.0/)
    for (const from of [trace, steps]) assert.equal((await walkOf(protocol, { from })).at, steps.length)
  })

  longTest(`a checkpoint with ${name} numbered ids gives the result of a fresh check`, async () => {
    const folder = fs.mkdtempSync(path.join(tmpdir(), 'protocol-notebook-ids-'))
    try {
      for (const order of ['breadth-first', 'depth-first'] as const) {
        const checkpoint = path.join(folder, order)
        fs.writeFileSync(checkpoint, gunzipSync(Buffer.from(checkpoints[order], 'base64')))
        const fresh = await check(protocol, { order, complete: true })
        const resumed = await check(protocol, { order, complete: true, checkpoint })
        assert.equal(resumed.properties['two keys'].verdict, 'violated')
        assert.equal(resumed.statistics.distinct, fresh.statistics.distinct)
        assert.equal(/The search began again/.test(String(resumed.warnings)), name === 'encoded')
      }
    } finally {
      fs.rmSync(folder, { recursive: true })
    }
  })

  longTest(`a seed gives the same run as with ${name} numbered ids`, async () => {
    const { properties } = await simulate(protocol, { seed: 7, runs: 1, threads: 1, shrink: 0, shortest: 0 })
    assert.deepEqual(properties['two charges'].at, violatedAt)
  })
}
