import assert from 'node:assert/strict'
import { test } from 'node:test'
import { amountText, axisTitle, displayOf } from '../../../../server/common/plots/amounts.js'

const dayMs = 86_400_000

test('a long time is shown in days', () => {
  assert.deepEqual(
    [dayMs, 18 * dayMs].map((ms) => amountText(ms, { unit: 'ms' })),
    ['24 h', '18 days'],
  )
})

test('a rare event is counted in the shortest period that has one', () => {
  assert.deepEqual(
    [0, 0.5, 0.05, 2 / 3600, 3 / 86_400].map((rate) => amountText(rate, { unit: '/s' })),
    ['0/s', '0.5/s', '3/min', '2/h', '3/day'],
  )
})

test('the title of an axis names that period', () => {
  const titleOf = (label: string, unit: string) =>
    axisTitle({ label, unit, scale: 'linear' }, displayOf({ unit }, 3 / 86_400).unit)
  assert.deepEqual([titleOf('per second', '/s'), titleOf('messages', 'messages/s')], ['per day', 'messages/day'])
})
