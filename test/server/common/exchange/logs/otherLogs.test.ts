/** Structured logs and traces of TLA+ in other forms than the simplest one. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { logReportOf } from '../../../../../server/common/exchange/logs/logTrace.js'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'

test('entries in one array, and names as the Elastic Common Schema nests them', () => {
  const entries = [
    { '@timestamp': '2026-01-01T00:00:00Z', service: { name: 'shop' }, message: 'ready' },
    { '@timestamp': '2026-01-01T00:00:01Z', 'service.name': 'stock', message: 'empty' },
  ]
  for (const text of [JSON.stringify(entries), JSON.stringify(entries, undefined, 2)]) {
    const log = readLog(text, 'a.json')
    assert.deepEqual(
      log.entries.map(({ place, host, text }) => [place, host, text]),
      [
        ['entry 1', 'shop', 'ready'],
        ['entry 2', 'stock', 'empty'],
      ],
    )
  }
})

test('the name of a logger is its host, if the entry has a message and names no other host', () => {
  const { entries } = readLog(
    '{"level": 30, "name": "web-1", "msg": "request"}\n{"host": "a", "name": "request"}',
    'a.jsonl',
  )
  assert.deepEqual(
    entries.map(({ host, text }) => [host, text]),
    [
      ['web-1', 'request'],
      ['a', 'request'],
    ],
  )
})

const number = (value: number) => ({ '#bigint': String(value) })
const functionOf = (...pairs: (readonly [unknown, unknown])[]) => ({ '#map': pairs })

test('ITF: nodes with numbers as names, nodes of two roles, and variables that belong to none', () => {
  const state = (term: number, holder: string, free: number) => ({
    term: functionOf([number(1), number(term)], [number(2), number(0)]),
    lock: functionOf(['client', holder]),
    free: number(free),
  })
  const states = [state(0, 'none', 1), state(1, 'none', 1), state(1, 'mine', 0), state(1, 'mine', 2)]
  const trace = logReportOf(readLog(JSON.stringify({ vars: ['term', 'lock', 'free'], states }), 'a.json')).trace
  assert.deepEqual(
    trace.nodes.map(({ id }) => id),
    ['1', '2', 'client', 'system'],
  )
  assert.deepEqual(
    trace.steps.map(({ changes }) => changes),
    [
      { 1: [{ path: 'context.term', before: 0, after: 1 }] },
      {
        client: [{ path: 'context.lock', before: 'none', after: 'mine' }],
        system: [{ path: 'context.free', before: 1, after: 0 }],
      },
      { system: [{ path: 'context.free', before: 0, after: 2 }] },
    ],
  )
})
