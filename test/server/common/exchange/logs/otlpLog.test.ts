/**
 * OTLP as exporters and the collector write it, with the choices that its specification leaves open, and errors in such
 * files.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'

interface Written {
  readonly service?: string
  readonly instance?: string
  readonly records: readonly object[]
}

const attribute = (key: string, stringValue?: string) =>
  stringValue === undefined ? [] : [{ key, value: { stringValue } }]

const resource = ({ service, instance }: Written) => ({
  attributes: [...attribute('service.instance.id', instance), ...attribute('service.name', service)],
})

const logs = (...all: Written[]) => ({
  resourceLogs: all.map((each) => ({ resource: resource(each), scopeLogs: [{ logRecords: each.records }] })),
})

const spans = (...all: Written[]) => ({
  resourceSpans: all.map((each) => ({ resource: resource(each), scopeSpans: [{ spans: each.records }] })),
})

const entriesOf = (...documents: object[]) =>
  readLog(documents.map((each) => JSON.stringify(each)).join('\n'), 'a.json').entries

const body = (stringValue: string) => ({ body: { stringValue } })

/** Texts of the records in order, with the time of each since the first one. */
const textsAndTimes = (...documents: object[]) => entriesOf(...documents).map(({ text, time }) => [text, time])

const second = (n: number) => BigInt(n) * 1_000_000_000n

test('a time is the same in each way that 64 bits are written in', () => {
  const halves = (value: bigint) => ({ low: Number(BigInt.asIntN(32, value)), high: Number(value >> 32n) })
  const start = 1_700_000_000
  for (const write of [String, Number, halves]) {
    const record = (text: string, seconds: number) => ({ ...body(text), timeUnixNano: write(second(start + seconds)) })
    const written = logs(
      { service: 'a', records: [record('later', 2)] },
      { service: 'b', records: [record('first', 0)] },
    )
    assert.deepEqual(textsAndTimes(written), [
      ['first', 0],
      ['later', 2000],
    ])
  }
})

test('0 is no time: the moment in which the record was observed counts', () => {
  const first = { ...body('first'), timeUnixNano: '0', observedTimeUnixNano: '5000000' }
  const second = { ...body('second'), timeUnixNano: 6000000 }
  assert.deepEqual(textsAndTimes(logs({ service: 'a', records: [second] }, { service: 'b', records: [first] })), [
    ['first', 0],
    ['second', 1],
  ])
})

test('a record without a time stays behind the one before it at its host', () => {
  const at = (text: string, milliseconds: number) => ({ ...body(text), timeUnixNano: milliseconds * 1e6 })
  const a = [body('a0'), at('a1', 10), body('a2'), at('a3', 30)]
  const b = [at('b1', 20)]
  assert.deepEqual(
    entriesOf(logs({ service: 'a', records: a }, { service: 'b', records: b })).map(({ text }) => text),
    ['a0', 'a1', 'a2', 'b1', 'a3'],
  )
})

test('an invalid time is reported with its place', () => {
  const written = logs({ service: 'a', records: [{ ...body('x'), timeUnixNano: 'yesterday' }] })
  assert.throws(
    () => entriesOf(written),
    /timeUnixNano of record 1 is "yesterday", which is not a number of nanoseconds/,
  )
})

test('identities are equal in capitals and in small letters', () => {
  const parent = { spanId: 'AB12', name: 'asks', startTimeUnixNano: '2000' }
  const child = { spanId: 'cd34', parentSpanId: 'ab12', name: 'is asked', startTimeUnixNano: '1000' }
  const found = entriesOf(spans({ service: 'a', records: [child] }, { service: 'b', records: [parent] }))
  assert.deepEqual(
    found.map(({ text, causes }) => [text, ...causes]),
    [['asks'], ['is asked', 0]],
  )
})

test('a host is a service; instances are distinguished only if a service has several', () => {
  const written = logs(
    { service: 'db', instance: 'i-1', records: [body('x')] },
    { service: 'web', instance: 'i-2', records: [body('y')] },
    { service: 'web', instance: 'i-3', records: [body('z')] },
  )
  assert.deepEqual(
    entriesOf(written).map(({ host }) => host),
    ['db', 'i-2', 'i-3'],
  )
})

test('a record without a body is called by its event, and metrics between documents are passed over', () => {
  const records = [{ eventName: 'elected' }, { attributes: attribute('event.name', 'deposed') }]
  assert.deepEqual(
    entriesOf({ resourceMetrics: [{}] }, logs({ service: 'a', records }), { resourceMetrics: [] }).map(
      ({ text }) => text,
    ),
    ['elected', 'deposed'],
  )
})
