/** A cell that stays silent after an interrupt is ended, so a check has to say that it is writing its report. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { check } from '../../../../../server/engine/checker/check.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'

test('a check reports its progress once more as soon as it notices an interrupt', async () => {
  const stop = new AbortController()
  let reports = 0
  const progress = () => {
    reports++
    stop.abort()
  }
  const { limits } = await check(twoPhaseCommit(11), { signal: stop.signal, progress, threads: 1 })
  assert.deepEqual(
    limits.map(({ limit }) => limit),
    ['cancelled'],
  )
  assert.ok(reports >= 2)
})
