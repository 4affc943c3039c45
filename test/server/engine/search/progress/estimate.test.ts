import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { estimateText } from '../../../../../server/common/wording/estimate.js'
import { estimateOf } from '../../../../../server/engine/search/progress.js'
import { effort, scaledTest, test } from '../../../../effort.js'
import { Counts, seedOr } from '../../../../seeded.js'

/** First state of each level, for levels of these sizes. */
const startsOf = (sizes: readonly number[]) => {
  let sum = 0
  return [
    0,
    ...sizes.map((size) => {
      sum += size
      return sum
    }),
  ]
}

/** Sizes of levels in the form of a bell, as two-phase commit with many resource managers has them. */
const bell = (peak: number, middle: number, width: number) =>
  Array.from({ length: 2 * middle }, (_, level) => Math.ceil(peak * Math.exp(-(((level - middle) / width) ** 2))))

scaledTest('of a bell whose growth slows the rest lies in the range, once there is one', async () => {
  const counts = new Counts({ compared: effort(35, 153) })
  await counts.draw(
    fc.property(
      fc.integer({ min: 1e4, max: 1e7 }),
      fc.integer({ min: 12, max: 40 }),
      fc.double({ min: 0.3, max: 0.9, noNaN: true }),
      (peak, middle, share) => {
        const sizes = bell(peak, middle, middle / 2.5)
        const done = Math.floor(2 * middle * share)
        const starts = startsOf(sizes.slice(0, done))
        const size = starts[done]!
        const estimate = estimateOf(starts, size, 1000)
        const left = sizes.slice(done).reduce((sum, level) => sum + level, 0)
        if (!estimate?.states) return counts.add('noRange')
        counts.add('compared')
        const [lowest, highest] = estimate.states
        assert.ok(lowest <= highest)
        // levels have whole sizes, and the last ones are small
        assert.ok(
          lowest * 0.8 - 100 <= left && left <= highest * 1.2 + 100,
          `${lowest} to ${highest}, in truth ${left}`,
        )
      },
    ),
    { seed: seedOr(1) },
  )
  const halfway = estimateOf(startsOf(bell(1e6, 20, 8).slice(0, 20)), 0, 1000)
  assert.ok(halfway?.states, 'there is a range')
})

test('nothing is said of levels that grow ever faster, or of too few', () => {
  const growing = Array.from({ length: 12 }, (_, level) => Math.round(30 * 2 ** (level + level * level * 0.05)))
  const starts = startsOf(growing)
  const estimate = estimateOf(starts, starts[starts.length - 1]!, 1000)
  assert.equal(estimate?.states, undefined)
  assert.match(estimateText(estimate!), /^no estimate yet: each further step finds [\d.]+ times as many states$/)
  assert.equal(estimateOf([0, 1], 4, 1000), undefined)
})

test('counters that never end are given no end, however much their growth slows', () => {
  for (const power of [1, 2, 3, 7]) {
    const sizes = Array.from({ length: 200 }, (_, level) => Math.round(20 + (level + 1) ** power / 3))
    for (let done = 8; done <= sizes.length; done++) {
      const starts = startsOf(sizes.slice(0, done))
      assert.equal(estimateOf(starts, starts[done]!, 1000)?.states, undefined, `power ${power} after ${done} levels`)
    }
  }
})

test('an estimate reads as a range', () => {
  assert.equal(
    estimateText({ growth: 1.43, states: [3_100_000, 8_020_000], seconds: [10.2, 40] }),
    '3.1 to 8 million more states, 10 to 40 s',
  )
  assert.equal(
    estimateText({ growth: 0.5, states: [1_200, 1_200], seconds: [130, 240] }),
    'about 1,200 more states, 2.2 to 4 min',
  )
})
