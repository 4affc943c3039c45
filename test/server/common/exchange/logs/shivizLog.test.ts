/** Logs with vector clocks as systems write them: some events are missing, and GoVector writes the clock first. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { logReportOf } from '../../../../../server/common/exchange/logs/logTrace.js'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'

const textsWithCauses = (text: string) =>
  readLog(text, 'a.log').entries.map(({ host, text, causes }) => [host, text, ...causes] as const)

test('if clocks count events that were not logged, the last known event is the cause, and the gap is reported', () => {
  const log = readLog(
    ['asks', 'a {"a":2}', 'is asked', 'b {"a":3,"b":1}', 'hears of c', 'a {"a":5,"b":1,"c":4}', ''].join('\n'),
    'a.log',
  )
  assert.deepEqual(
    log.entries.map(({ text, causes }) => [text, ...causes]),
    [['asks'], ['is asked', 0], ['hears of c', 1]],
  )
  assert.deepEqual(log.missing, { a: 3, c: 4 })
  assert.match(logReportOf(log).trace.text, /Events that the clocks count but the log lacks: 3 of a, 4 of c\.$/)
})

test('an event that another cause already includes is no cause of its own', () => {
  const entries = textsWithCauses('x\na {"a":1}\ny\nb {"a":1,"b":1}\nz\nc {"a":1,"b":1,"c":1}\n')
  assert.deepEqual(entries, [
    ['a', 'x'],
    ['b', 'y', 0],
    ['c', 'z', 1],
  ])
})

test('the log of a process as GoVector writes it: clock, then event', () => {
  assert.deepEqual(
    textsWithCauses('shop {"shop":1}\nINFO starts\nshop {"shop":2, "stock":3}\nINFO order {"n": 1} is there\n'),
    [
      ['shop', 'INFO starts'],
      ['shop', 'INFO order {"n": 1} is there'],
    ],
  )
})

test('lines may end as Windows ends them', () => {
  const text = 'x\na {"a":1}\ny\nb {"a":1,"b":1}\n'
  assert.deepEqual(textsWithCauses(text.replaceAll('\n', '\r\n')), textsWithCauses(text))
})
