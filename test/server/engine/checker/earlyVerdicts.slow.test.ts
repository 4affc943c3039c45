/** Following the progress of a check changes nothing in its report. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { workDone } from '../../../../server/common/util/workDone.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { type CheckOptions, checkWith } from '../../../../server/engine/checker/check.js'
import { test } from '../../../effort.js'
import { risingEpochs } from '../../../models/risingEpochs.js'

const atOnce = { thresholds: { ...thresholds, earlySeconds: 0, portion: 1000 } }

test('finding a counterexample for the progress changes no result', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'early-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const run = async (options: CheckOptions) => {
    const { searches } = workDone
    const { statistics, ...rest } = await checkWith(atOnce, risingEpochs(4, 20), { threads: 1, ...options })
    const { seconds: _, memoryBytes: __, ...counts } = statistics
    return { searches: workDone.searches - searches, report: JSON.stringify({ ...rest, counts, large: undefined }) }
  }
  for (const options of [{}, { order: 'depth-first' }, { checkpoint: join(folder, 'saved') }] as const) {
    const [silent, followed] = [await run(options), await run({ ...options, progress() {} })]
    assert.equal(followed.report, silent.report)
    assert.ok(followed.searches > silent.searches)
  }
})
