/** Logs keep all digits of their times and integers. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { kvMap } from '../../../../protocols/library/index.js'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { logReportOf } from '../../../../server/common/exchange/logs/logTrace.js'
import { momentIn } from '../../../../server/common/wording/trace/traceTexts.js'
import { conforms } from '../../../../server/features/logs/conforms.js'
import { GrowingEntries } from '../../../../server/features/logs/formats/growingEntries.js'
import { readLog } from '../../../../server/features/logs/formats/readLog.js'
import { GrowingOperations } from '../../../../server/features/logs/growing/growingOperations.js'

const store = protocol({
  name: 'A store',
  nodes: { server: { machine: createMachine({}) } },
  properties: ({ linearizable }) => ({ map: linearizable(kvMap()) }),
})

const verdictOf = async (text: string) => (await conforms(store, readLog(text, 'run.log'))).verdict

/** The verdict on a log that is read while it grows. */
function followedVerdictOf(text: string): string {
  const lines = text.split('\n').map((line, index) => ({ text: line, number: index + 1 }))
  const reader = new GrowingEntries('run.log')
  const entries = [...reader.of(lines, 0), ...reader.of([], Number.POSITIVE_INFINITY)]
  const judge = new GrowingOperations(store as unknown as Protocol, true, 'run.log')
  judge.take(
    entries.flatMap(({ operations = [], place }) => operations.map((event) => ({ event, place }))),
    0,
  )
  judge.end()
  return judge.broken.map?.verdict ?? 'holds'
}

/** Values and times are JSON texts, so that no digit is lost before the log is read. */
type Call = readonly [process: string, operation: string, result: string, start: string, end: string]

const put = (value: string) => `{"type": "put", "key": "a", "value": ${value}}`
const get = '{"type": "get", "key": "a"}'

const jsonLines = (...calls: Call[]) =>
  calls
    .flatMap(([process, operation, result, start, end]) => [
      `{"process": "${process}", "type": "invoke", "operation": ${operation}, "time": ${start}}`,
      `{"process": "${process}", "type": "respond", "result": ${result}, "time": ${end}}`,
    ])
    .join('\n')

function otlp(...calls: Call[]): string {
  const spans = calls.map(([process, operation, result, start, end]) => {
    const attributes = Object.entries({ process, operation, result }).map(([name, stringValue]) => ({
      key: `protocol.${name}`,
      value: { stringValue },
    }))
    return `{"spanId": "${process}", "startTimeUnixNano": ${start}, "endTimeUnixNano": ${end}, "attributes": ${JSON.stringify(attributes)}}`
  })
  return `{"resourceSpans": [{"scopeSpans": [{"spans": [${spans}]}]}]}`
}

for (const [name, format, time] of [
  ['dates with microseconds', jsonLines, (digit: number) => `"2026-03-02T09:00:00.00010${digit}Z"`],
  ['dates with nanoseconds', jsonLines, (digit: number) => `"2026-03-02T10:00:00.00000010${digit}+01:00"`],
  ['dates with a comma', jsonLines, (digit: number) => `"2026-03-02 09:00:00,00010${digit}"`],
  ['numbers of nanoseconds', jsonLines, (digit: number) => `177244200000000010${digit}`],
  ['strings of nanoseconds', jsonLines, (digit: number) => `"177244200000000010${digit}"`],
  ['seconds with nine decimals', jsonLines, (digit: number) => `1772442000.00000010${digit}`],
  ['spans', otlp, (digit: number) => `177244200000000010${digit}`],
] as const)
  test(`the last digit of ${name} decides whether a read is stale`, async () => {
    const reading = (start: number) =>
      format(['shop', put('1'), 'null', time(1), time(3)], ['till', get, 'null', time(start), time(5)])
    for (const judge of [verdictOf, followedVerdictOf])
      assert.deepEqual([await judge(reading(4)), await judge(reading(2))], ['violated', 'holds'])
  })

test('the last digit of a 64-bit integer decides whether a read is right', async () => {
  for (const format of [jsonLines, otlp]) {
    const reading = (result: string) =>
      verdictOf(format(['shop', put('1815000000000000001'), 'null', '1', '2'], ['till', get, result, '3', '4']))
    assert.deepEqual(
      [await reading('1815000000000000002'), await reading('1815000000000000001')],
      ['violated', 'holds'],
    )
  }
})

test('a large integer of a log equals the number or the bigint of a machine', async () => {
  for (const [id, written, other] of [
    [2 ** 60, String(2 ** 60), '1152921504606847001'],
    [1815000000000000001n, '1815000000000000001', '1815000000000000002'],
  ] as const) {
    const machine = createMachine({ context: { id } })
    const model = protocol({ name: 'An id', nodes: { node: { machine } }, properties: () => ({}) })
    const seeing = async (digits: string) =>
      (await conforms(model, readLog(`{"seen": "node1", "context": {"id": ${digits}}}`, 'run.log'))).verdict
    assert.deepEqual([await seeing(written), await seeing(other)], ['holds', 'violated'])
  }
})

test('a log is shown with all digits', () => {
  const lines = ['00.000000100', '00.000200101', '01.000300100'].map(
    (seconds) => `{"host": 1815000000000000001, "msg": "a", "time": "2026-03-02T09:00:${seconds}Z"}`,
  )
  const { trace } = logReportOf(readLog(lines.join('\n'), 'run.log'))
  assert.deepEqual(
    trace.steps.map(({ time }) => momentIn(trace, time!)),
    ['0 ms', '0.200001 ms', '1000.3 ms'],
  )
  assert.equal(trace.nodes[0].id, '1815000000000000001')
})
