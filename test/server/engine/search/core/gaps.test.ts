/**
 * Gaps in the numbers of states, left by threads that did not use all their numbers. Each moved state must be found by
 * its new number.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { closeGaps } from '../../../../../server/engine/search/core/coreExpander.js'
import { effort, scaledTest } from '../../../../effort.js'
import { seedOr } from '../../../../seeded.js'

scaledTest('all numbers stay in use, without gaps, and each is found under its new number', async () => {
  await fc.assert(
    fc.property(fc.array(fc.boolean(), { maxLength: 60 }), fc.func(fc.integer()), (used, order) => {
      // First number of each state, by its current number; `undefined` if the number is a gap.
      const log = used.map((isUsed, number) => (isUsed ? number : undefined))
      const gaps = used.flatMap((isUsed, number) => (isUsed ? [] : [number])).sort((a, b) => order(a) - order(b))
      const moved = closeGaps([Int32Array.from(gaps.slice(0, 3)), Int32Array.from(gaps.slice(3))], log.length, (to) => {
        const last = log.pop()
        if (to < log.length) log[to] = last
      })
      const expected = used.flatMap((isUsed, number) => (isUsed ? [number] : []))
      assert.deepEqual(
        [...log].sort((a, b) => a! - b!),
        expected,
      )
      for (const number of expected) assert.equal(log[moved(number)], number)
    }),
    { seed: seedOr(1), numRuns: effort(50, 500) },
  )
})
