/** Public bugs with real timers: each is found, so is its wrong fix, and no bound that its fix is offered hides it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { unknownSummaries } from '../../../server/common/wording/unknown/summary.js'
import { check } from '../../../server/engine/checker/index.js'
import { timeoutBugs } from '../../models/timeoutBugs/timeoutBugs.js'
import { withAdvice } from '../../server/audits/advice/withAdvice.js'

for (const { name, model, property } of timeoutBugs)
  test(name, async () => {
    const [faulty, fixed] = [model('faulty'), model('fixed')]
    const options = { only: [property], threads: 1 }
    for (const wrong of [faulty, model('wrongFix')]) assert.equal((await check(wrong, options)).verdict, 'violated')
    const report = await check(fixed, { ...options, fixes: faulty, states: 100_000 })
    assert.notEqual(report.verdict, 'violated')
    if (report.verdict === 'holds' || fixed.timing.kind !== 'asynchronous') return
    const [{ code }] = unknownSummaries(report)
    assert.equal((await check(withAdvice(fixed, code!), options)).verdict, 'holds')
    assert.equal((await check(withAdvice(faulty, code!), options)).verdict, 'violated')
  })
