/** Histories in the formats that Jepsen writes. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { type HistoryOptions, judgeHistory } from '../../../server/execution/logs/judgeHistory.js'

const folder = mkdtempSync(join(tmpdir(), 'history-'))
after(() => rmSync(folder, { recursive: true }))

function judged(text: string, options: HistoryOptions = { model: 'cas-register' }) {
  writeFileSync(join(folder, 'history'), text)
  return judgeHistory(join(folder, 'history'), options)
}

type Row = readonly [process: number, type: string, f: string, value: unknown]
const edn = (value: unknown) => JSON.stringify(value).replaceAll('null', 'nil')
const map = ([process, type, f, value]: Row) => `{:process ${process}, :type :${type}, :f :${f}, :value ${edn(value)}}`
const columns = ([process, type, f, value]: Row) => `${process}\t:${type}\t:${f}\t${edn(value)}`
const maps = (rows: readonly Row[]) => rows.map(map).join('\n')
const done = (process: number, f: string, value: unknown, end = 'ok', result = value): Row[] => [
  [process, 'invoke', f, value],
  [process, end, f, result],
]

test('every format gives the same verdicts', async () => {
  const formats: ((rows: readonly Row[]) => string)[] = [
    maps,
    (rows) => `; a {\n[{:process :nemesis, :type :info,\n :value "}"} #jepsen.history.Op${maps(rows)}]`,
    (rows) =>
      JSON.stringify(
        rows.map(([process, type, f, value]) => ({ process, type, f, value })),
        null,
        1,
      ),
    (rows) => `:nemesis\t:info\t:start\tnil\n${rows.map(columns).join('\r\n')}`,
    (rows) => rows.map((row) => `INFO  jepsen.util - ${columns(row)}`).join('\n'),
  ]
  for (const format of formats) {
    for (const [end, verdict] of Object.entries({ ok: 'holds', info: 'holds', fail: 'violated' })) {
      const text = format([...done(0, 'write', 1), ...done(0, 'cas', [1, 2], end), ...done(1, 'read', null, 'ok', 2)])
      assert.equal((await judged(text)).verdict, verdict, text)
    }
  }
})

test('independent keys are objects of their own, and a conflict has its lines', async () => {
  const reading = (key: number) => maps([...done(0, 'write', [1, 5]), ...done(1, 'read', [key, null])])
  const options = { model: 'register', independent: true } as const
  assert.equal((await judged(reading(2), options)).verdict, 'holds')
  assert.deepEqual(
    (await judged(reading(1), options)).conflict.map(({ line }) => line),
    [1, 3],
  )
  await assert.rejects(judged(reading(1)), /line 3: this read names a key/)
})

test('concurrent appends may be read in any order, but none may be missing', async () => {
  const appends = [...'abcdefghijkl'].map((letter, process) => done(process, 'append', [0, letter]))
  const verdictOf = async (text: string) => {
    const rows = [...appends.map(([call]) => call), ...appends.map(([, end]) => end), ...done(0, 'get', [0, text])]
    return (await judged(maps(rows), { model: 'kv', independent: true })).verdict
  }
  assert.equal(await verdictOf('lkjihgfedcba'), 'holds')
  assert.equal(await verdictOf('lkjihgfedcb'), 'violated')
})

test('write skew breaks serializability, but not snapshot isolation', async () => {
  const one = done(0, 'txn', [
    ['r', 1, null],
    ['w', 2, 1],
  ])
  const other = done(1, 'txn', [
    ['r', 2, null],
    ['w', 1, 1],
  ])
  const text = maps([one[0], other[0], one[1], other[1]])
  assert.equal((await judged(text, { model: 'rw-register', consistency: 'serializable' })).verdict, 'violated')
  assert.equal((await judged(text, { model: 'rw-register', consistency: 'snapshotIsolation' })).verdict, 'holds')
})

test('an append that failed must not be read', async () => {
  const history = (end: string) =>
    maps([...done(0, 'txn', [['append', 1, 7]], end), ...done(1, 'txn', [['r', 1, null]], 'ok', [['r', 1, [7]]])])
  assert.equal((await judged(history('info'), { model: 'list-append' })).verdict, 'holds')
  assert.equal((await judged(history('fail'), { model: 'list-append' })).verdict, 'violated')
})

test('a malformed history is refused with its line', async () => {
  await assert.rejects(judged(maps(done(0, 'write', 1, 'done'))), /line 2: unknown type "done"/)
  await assert.rejects(judged(maps(done(0, 'add', 1))), /line 1: the model has no operation "add"/)
  await assert.rejects(judged(maps(done(0, 'write', 1)).slice(0, -1)), /line 2: this entry has no end/)
  await assert.rejects(judged(maps(done(0, 'write', 2 ** 60))), /line 1: an integer above/)
  await assert.rejects(judged(map([0, 'ok', 'read', 1])), /line 1: process 0 has no open operation/)
  await assert.rejects(judged('started at noon'), /found no operation/)
})
