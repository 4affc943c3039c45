/** The suites stay within their budgets, by the costs in test/times.json. To add a slow test, move another to the long tests. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { costs, sum } from '../run/costs.mjs'
import { setUp, suites } from '../run/parts.mjs'

const cores = 2
/** The rest of the ten minutes goes to installations, to waiting, and to a machine that is slower on some days. */
const maxShortCpuSeconds = 7.5 * 60 * cores
const maxLongCpuSeconds = 60 * 60 * cores
const maxWineCpuSeconds = 10 * 60 * cores
const maxFileCpuSeconds = 15
const maxLongPartCpuSeconds = 5 * 60

const totalOf = (...groups) => Math.round(sum(groups.flatMap((group) => Object.values(costs[group]))))
const above = (group, seconds) => Object.keys(costs[group]).filter((entry) => costs[group][entry] > seconds)

test('every test file and long part has a recorded cost, and nothing else has', async () => {
  const parts = [...Object.values(setUp), ...suites.short(), ...(await suites.long())]
  const needed = parts.flatMap(({ group, entries }) => (group ? entries.map((entry) => `${entry} (${group})`) : []))
  const recorded = Object.keys(costs).flatMap((group) =>
    Object.keys(costs[group]).map((entry) => `${entry} (${group})`),
  )
  const missing = needed.filter((entry) => !recorded.includes(entry)).join(', ')
  assert.ok(!missing, `Run "npm test -- --record NAME", or the same with test:long, for: ${missing}`)
  const stale = recorded.filter((entry) => !needed.includes(entry)).join(', ')
  assert.ok(!stale, `Delete from test/times.json: ${stale}`)
})

test('npm test fits into ten minutes', () => {
  const total = totalOf('setUp', 'quick', 'slow', 'windows')
  assert.ok(total <= maxShortCpuSeconds, `${total} of ${maxShortCpuSeconds} CPU seconds: move tests to the long tests`)
})

test(`no file of npm test costs more than ${maxFileCpuSeconds} CPU seconds in Node`, () => {
  const costly = [...above('quick', maxFileCpuSeconds), ...above('slow', maxFileCpuSeconds)]
  // All tests of the installed package are one file, so that it is installed once.
  assert.deepEqual(
    costly.filter((entry) => entry !== 'package/installed.slow'),
    [],
  )
})

test('the long tests fit into an hour, and each part into five minutes', () => {
  const total = totalOf('setUp', 'long')
  assert.ok(total <= maxLongCpuSeconds, `${total} of ${maxLongCpuSeconds} CPU seconds`)
  assert.deepEqual(above('long', maxLongPartCpuSeconds), [])
})

test('their parts on Windows fit into ten minutes more', () => {
  assert.ok(totalOf('wine') <= maxWineCpuSeconds, `${totalOf('wine')} of ${maxWineCpuSeconds} CPU seconds`)
  assert.deepEqual(above('wine', maxLongPartCpuSeconds), [])
})
