/** Operations that a log records, judged by the promises of a protocol. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setup } from 'xstate'
import { kvMap } from '../../../../protocols/library/index.js'
import { protocol } from '../../../../protocols/model/index.js'
import { conforms } from '../../../../server/features/logs/conforms.js'
import { readLog } from '../../../../server/features/logs/formats/readLog.js'
import { answersFit, explains } from '../../../../server/tools/replay/claims.js'
import { client, server } from '../../../models/retry.js'

const idle = setup({}).createMachine({})
const map = protocol({
  name: 'A map',
  nodes: { client: { machine: idle, count: 2 } },
  properties: ({ linearizable, monotonicReads, noDeadlock }) => ({
    // A log without steps says nothing about it.
    'goes on': noDeadlock(),
    'like one map': linearizable(kvMap()),
    'never back': monotonicReads(kvMap()),
  }),
})

const put = (value: unknown) => ({ type: 'put', key: 'a', value })
const get = { type: 'get', key: 'a' }
const call = (process: string | number, operation: object, time?: number) => ({
  ...{ process, type: 'invoke', operation },
  ...(time !== undefined && { time }),
})
const answer = (process: string | number, result?: unknown, time?: number) => ({
  ...{ process, type: 'respond' },
  ...(result !== undefined && { result }),
  ...(time !== undefined && { time }),
})

const logOf = (entries: readonly object[]) =>
  readLog(entries.map((entry) => JSON.stringify(entry)).join('\n'), 'run.jsonl')

/** Verdicts by name, and whether all is as expected. */
async function verdictsOf(entries: readonly object[], options = {}) {
  const { properties, asExpected } = await conforms(map, logOf(entries), options)
  return [Object.fromEntries(Object.entries(properties).map(([name, { verdict }]) => [name, verdict])), asExpected]
}

test('operations of a log are judged by every promise about operations', async () => {
  const write = [call('a', put(1)), answer('a')]
  assert.deepEqual(await verdictsOf([...write, call('b', get), answer('b', 1)]), [{ [answersFit]: 'holds' }, true])
  const old = [...write, call('b', get), answer('b', 1), call('b', get), answer('b', null)]
  assert.deepEqual(await verdictsOf(old), [{ 'like one map': 'violated', 'never back': 'violated' }, false])
  const stale = [...write, call('b', get), answer('b', null)]
  const expect = { 'like one map': 'violated' }
  assert.deepEqual(await verdictsOf(stale, { expect }), [{ 'like one map': 'violated', [answersFit]: 'holds' }, true])
})

test('the report names the last line of the conflict, and draws only its operations', async () => {
  const other = { type: 'put', key: 'b', value: 7 }
  const log = [call('c', other), answer('c'), call('a', put(1)), answer('a'), call('b', get), answer('b', null)]
  const { properties } = await conforms(map, logOf([...log, call('c', other), answer('c')]))
  const { text, trace } = properties['like one map']
  assert.match(
    text,
    /^b's get\(a\) returned undefined, although a's put\(a, 1\) was over .* after line 6 of run\.jsonl\.$/,
  )
  assert.deepEqual(
    trace?.steps.map((step) => step.text),
    [
      'a calls put(a, 1) (line 3)',
      "a's put(a, 1) returns undefined (line 4)",
      'b calls get(a) (line 5)',
      "b's get(a) returns undefined (line 6)",
    ],
  )
  assert.deepEqual(
    trace?.operations?.map(({ process, invoked, responded }) => [process, invoked, responded]),
    [
      ['a', 1, 2],
      ['b', 3, 4],
    ],
  )
})

test('the times decide which operations overlap, unless the log has the real order', async () => {
  // Two files of two clients, one after the other.
  const merged = [call('b', get, 20), answer('b', 1, 21), call('a', put(1), 10), answer('a', undefined, 12)]
  assert.deepEqual(await verdictsOf(merged), [{ [answersFit]: 'holds' }, true])
  const [written] = await verdictsOf(merged, { order: 'written' })
  assert.deepEqual(written, { 'like one map': 'violated', [answersFit]: 'holds' })
  // At the same time nobody knows which came first.
  const equal = [call('a', put(1), 5), answer('a', undefined, 6), call('b', get, 6), answer('b', null, 7)]
  assert.deepEqual(await verdictsOf(equal), [{ [answersFit]: 'holds' }, true])
})

test('an operation without an answer may take effect later, or never', async () => {
  const open = [call(1, put(1)), call(2, get), answer(2, null), call(2, get), answer(2, 1)]
  assert.deepEqual(await verdictsOf(open), [{ [answersFit]: 'holds' }, true])
})

test('an answer without a call, and an operation that the object does not have, are reported with their place', async () => {
  await assert.rejects(conforms(map, logOf([answer('a', 1)])), /run\.jsonl, line 1: a gets an answer, but has no open/)
  const unknown = [call('a', { type: 'fetch', key: 'a' }), answer('a', 1)]
  await assert.rejects(conforms(map, logOf(unknown)), /The property "like one map": .* has no operation.*fetch/s)
})

test('a log of requests: one entry is a whole operation, and steps stand beside operations', async () => {
  const requests = [
    { ts: 1000, host: 'web', msg: 'PUT a', value: 1, took: 5 },
    { ts: 1020, host: 'web', msg: 'GET a', value: 1, took: 2 },
    { ts: 1021, host: 'web', msg: 'GET a', value: 0, took: 2 },
    { ts: 1022, host: 'web', msg: 'disk 71% full' },
  ]
  const { properties } = await conforms(map, logOf(requests), {
    entry: ({ host, text, fields: { value, took }, time = 0 }) => {
      const [method] = text.split(' ')
      if (method !== 'PUT' && method !== 'GET') return undefined
      const operation = method === 'PUT' ? put(value) : get
      return [
        { process: host, type: 'invoke', operation, time: time - Number(took) },
        { process: host, type: 'respond', time, ...(method === 'GET' && { result: value }) },
      ]
    },
  })
  assert.match(properties['like one map'].text, /^web \(2\)'s get\(a\) returned 0.* after line 3 of run\.jsonl\.$/)
  const request = protocol({ name: 'Request', nodes: { client: { machine: client }, server: { machine: server } } })
  const both = await conforms(request, [
    { process: 'x', type: 'invoke', operation: get },
    { deliver: 'work', to: 'server1' },
    { process: 'x', type: 'respond' },
  ])
  assert.deepEqual(
    Object.values(both.properties).map(({ verdict }) => verdict),
    ['holds', 'unknown'],
  )
  assert.deepEqual([both.verdict, both.asExpected], ['holds', true])
  assert.match(both.properties[answersFit].text, /declares no consistency model\. Add a property/)
})

test('spans of OpenTelemetry: the operation begins and ends with the span', async () => {
  const attribute = (key: string, stringValue: string) => ({ key, value: { stringValue } })
  const span = (spanId: string, from: number, to: number, operation: object, result?: string, status = {}) => ({
    ...{ spanId, name: 'request', startTimeUnixNano: `${from}000000`, endTimeUnixNano: `${to}000000`, status },
    attributes: [
      attribute('protocol.operation', JSON.stringify(operation)),
      ...(result === undefined ? [] : [attribute('protocol.result', result)]),
    ],
  })
  const spansOf = (service: string, ...spans: object[]) => ({
    resourceSpans: [{ resource: { attributes: [attribute('service.name', service)] }, scopeSpans: [{ spans }] }],
  })
  const verdicts = async (...documents: object[]) => Object.keys((await conforms(map, logOf(documents))).properties)
  const writes = spansOf('shop', span('b', 20, 50, put(2)), span('a', 10, 15, put(1)))
  assert.deepEqual(await verdicts(writes, spansOf('web', span('c', 30, 40, get, '1'))), [answersFit])
  assert.deepEqual(await verdicts(writes, spansOf('web', span('c', 60, 70, get, '1'))), [answersFit, 'like one map'])
  const failed = spansOf('shop', span('a', 10, 15, put(1), undefined, { code: 2 }))
  assert.deepEqual(await verdicts(failed, spansOf('web', span('c', 60, 70, get, 'null'))), [answersFit])
  await assert.rejects(
    verdicts(spansOf('web', span('c', 60, 70, get, 'x'))),
    /run\.jsonl, span 1: protocol\.result is "x"/,
  )
})

test('a promise that these operations leave open does not hide the verdicts on the others', async () => {
  const equal = [call('a', put(1)), answer('a'), call('b', put(1)), answer('b'), call('c', get), answer('c', null)]
  assert.deepEqual(await verdictsOf(equal), [{ 'like one map': 'violated', 'never back': 'unknown' }, false])
})

test('a log in which no entry is a step proves nothing', async () => {
  const log = logOf([{ host: 'a', msg: 'hello' }])
  const { properties, asExpected } = await conforms(map, log, { entry: () => undefined })
  assert.deepEqual([properties[explains].verdict, asExpected], ['unknown', false])
})

test('ok, fail and info end an open operation as in Jepsen', async () => {
  const readable = async (type: string) => {
    const logs = [null, 1].map((seen) => [call('a', put(1)), { process: 'a', type }, call('b', get), answer('b', seen)])
    return (await Promise.all(logs.map((log) => verdictsOf(log)))).map(([, asExpected]) => asExpected)
  }
  assert.deepEqual(await readable('ok'), [false, true])
  assert.deepEqual(await readable('fail'), [true, false])
  assert.deepEqual(await readable('info'), [true, true])
  await assert.rejects(readable('done'), /line 2/)
  const other = logOf([{ process: 'b', type: 'ok' }, call('a', get), { process: 'a', type: 'info', msg: 'retrying' }])
  assert.deepEqual(
    other.entries.map(({ text }) => text),
    ['ok', 'calls get(a)', 'retrying'],
  )
})
