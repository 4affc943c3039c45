/** Logs that are too large are refused before they take memory, and it takes few comparisons to order many entries. */
import assert from 'node:assert/strict'
import { mkdtemp, open, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { checkBytes, checkEntries } from '../../../../../server/common/exchange/logs/limits.js'
import { openLog } from '../../../../../server/features/logs/files/openLog.js'
import { latest } from '../../../../../server/features/logs/formats/order.js'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'

test('a file that no text can hold is not even read', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'log-'))
  try {
    const path = join(folder, 'huge.jsonl')
    const file = await open(path, 'w')
    // A sparse file takes no space on the disk.
    await file.truncate(5e9)
    await file.close()
    await assert.rejects(openLog(path), {
      name: 'LogError',
      message: /^huge\.jsonl: the file has 4,769 MB, but the limit is \d+ MB\./,
    })
  } finally {
    await rm(folder, { recursive: true })
  }
})

test('the limits of bytes and entries grow with the memory, and say how much would do', () => {
  const memory = 100 * 2 ** 20
  checkBytes(10 * 2 ** 20, 'a.log', 10, memory)
  assert.throws(
    () => checkBytes(20 * 2 ** 20, 'a.log', 10, memory),
    /has 20 MB, but the limit is 10 MB\. .* memory limit to 200 MB/,
  )
  checkEntries(50_000, 'a.log', memory)
  assert.throws(
    () => checkEntries(100_000, 'a.log', memory),
    /has 100,000 entries, but the limit is 69,905\. .* to 144 MB/,
  )
})

test('values that are nested too deeply are refused in every format, with their line', () => {
  const lists = `${'['.repeat(5000)}${']'.repeat(5000)}`
  const good = '{"host":"a","msg":"x"}'
  const logs: [string, RegExp][] = [
    [
      `${good}\n{"host":"a","msg":"x","context":${lists}}`,
      /^a\.log, line 2: this value is nested more than 500 levels/,
    ],
    [`{"vars":["x"],"states":[{"x":${lists}}]}`, /^a\.log, line 1: this value is nested/],
    [`{"vars":["x"],\n"states":[{"x":${lists}}]}`, /^a\.log: this value is nested/],
    [`{"resourceLogs":[]}\n{"resourceLogs":${lists}}`, /^a\.log, line 2: this value is nested/],
    [`[${good},\n{"host":"a","context":${lists}}]`, /^a\.log: this value is nested/],
  ]
  for (const [text, message] of logs) assert.throws(() => readLog(text, 'a.log'), { name: 'LogError', message })
})

test('of a thousand events in a row the last is found without comparing all of them', () => {
  const events = Array.from({ length: 1000 }, (_, index) => (index * 7) % 1000)
  let looks = 0
  const isBefore = (one: number, other: number) => {
    looks++
    return one < other
  }
  assert.deepEqual(latest(events, isBefore, new Map(events.map((event) => [event, event]))), [999])
  assert.equal(looks, 999)
})
