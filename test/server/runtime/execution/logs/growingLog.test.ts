/** Logs that a system writes while `conforms` reads them, in real files. */
import assert from 'node:assert/strict'
import { appendFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { setup } from 'xstate'
import { kvMap } from '../../../../../protocols/library/index.js'
import { protocol } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { conforms, type LogOptions } from '../../../../../server/features/logs/conforms.js'
import { openLog } from '../../../../../server/features/logs/files/openLog.js'
import { answersFit, explains } from '../../../../../server/tools/replay/claims.js'
import { longTest, test } from '../../../../effort.js'
import { client, server } from '../../../../models/retry.js'

const idle = setup({}).createMachine({})
const request = protocol({
  name: 'Request',
  nodes: { client: { machine: client }, server: { machine: server } },
  network: { loss: 'unbounded' },
  properties: ({ always }) => ({ 'at most twice': always(({ server }) => server[0].context.executed <= 2) }),
})
const map = protocol({
  name: 'A map',
  nodes: { client: { machine: idle } },
  properties: ({ linearizable, monotonicReads }) => ({
    'like one map': linearizable(kvMap()),
    'never back': monotonicReads(kvMap()),
  }),
})

const work = (executed: number) => ({ deliver: 'work', to: 'server1', context: { executed } })
const patience = { timer: 'patience', at: 'client1' }
const done = { deliver: 'done', to: 'client1', state: 'answered' }
const lines = (...entries: object[]) => entries.map((entry) => `${JSON.stringify(entry)}\n`).join('')

/** Path of a log that does not exist yet. */
function newLog(context: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'growing-log-'))
  context.after(() => rmSync(folder, { recursive: true }))
  return join(folder, 'run.jsonl')
}

/**
 * Follows a log, and does one thing after the other to it: the next one as soon as so many entries are read. Stops at
 * the end of the list.
 */
async function followed(
  given: object,
  file: string,
  changes: readonly [entries: number, change: () => void][],
  options: LogOptions = {},
): Promise<CheckReport> {
  const left = [...changes]
  const stop = new AbortController()
  const progress = ({ entries }: { readonly entries: number }) => {
    while (left.length > 0 && entries >= left[0][0]) left.shift()![1]()
    if (left.length === 0) stop.abort()
  }
  return conforms(given as typeof map, await openLog(file, { follow: true }), {
    ...options,
    signal: stop.signal,
    progress,
  })
}

const verdictsIn = ({ properties }: CheckReport) =>
  Object.fromEntries(Object.entries(properties).map(([name, { verdict }]) => [name, verdict]))
const nothing = () => {}

test('a log is followed from before it exists, through half written lines, until it is stopped', async (context) => {
  const file = newLog(context)
  const [start, end] = [lines(patience).slice(0, 9), lines(patience).slice(9)]
  const report = await followed(request, file, [
    [0, () => writeFileSync(file, lines(work(1)) + start)],
    [1, () => appendFileSync(file, `${end}\r\n${lines(work(2))}`)],
    // The last line has no line break yet.
    [3, () => appendFileSync(file, JSON.stringify(done))],
    [4, nothing],
  ])
  assert.deepEqual([verdictsIn(report), report.asExpected], [{ [explains]: 'holds' }, true])
  assert.match(report.properties[explains].text, /so far: all 4 entries of run\.jsonl can happen/)
})

longTest('the first entry that the model does not allow ends it, with its line', async (context) => {
  const file = newLog(context)
  writeFileSync(file, lines(work(1), patience))
  const wrong = () => appendFileSync(file, lines(work(1)))
  const { properties } = await followed(request, file, [
    [2, wrong],
    [Number.POSITIVE_INFINITY, nothing],
  ])
  const { verdict, text, trace } = properties[explains]
  assert.equal(verdict, 'violated')
  assert.match(text, /^Line 3 of run\.jsonl is the first entry .* \(executed 1\)\. Possible instead: .*\(executed 2\)/)
  assert.equal(trace?.steps.length, 2)
})

test('so does the first step that violates a property, unless that is expected', async (context) => {
  const file = newLog(context)
  const steps = [work(1), patience, work(2), patience, work(3)]
  writeFileSync(file, lines(...steps, patience))
  const property = 'at most twice'
  const ended = await followed(request, file, [[Number.POSITIVE_INFINITY, nothing]])
  assert.equal(ended.properties[property].verdict, 'violated')
  assert.match(ended.properties[property].text, /after line 5 of run\.jsonl/)
  const expect = { [property]: 'violated' } as never
  const whole = await followed(request, file, [[6, nothing]], { expect })
  assert.deepEqual([whole.asExpected, whole.properties[explains].verdict], [true, 'holds'])
})

test('a line that is written too late is found among those after it, unless the order is real', async (context) => {
  const file = newLog(context)
  writeFileSync(file, lines(work(1), work(2)))
  const late: [number, () => void][] = [
    [2, () => appendFileSync(file, lines(patience, done))],
    [4, nothing],
  ]
  assert.deepEqual(verdictsIn(await followed(request, file, late)), { [explains]: 'holds' })
  const strict = await followed(request, file, [[Number.POSITIVE_INFINITY, nothing]], { order: 'written' })
  assert.match(strict.properties[explains].text, /^Line 2 of run\.jsonl/)
})

test('a message that has waited for long can still arrive', async (context) => {
  const file = newLog(context)
  const asked = Array.from({ length: 200 }, () => patience)
  const answered = Array.from({ length: 100 }, (_, at) => work(at + 1))
  writeFileSync(file, lines(...asked, ...answered, done))
  const expect = { 'at most twice': 'violated' } as never
  const report = await followed(request, file, [[301, nothing]], { expect })
  assert.match(report.properties[explains].text, /so far: all 301 entries of run\.jsonl/)
})

longTest('a log goes on in the next file, and begins anew if the system was started again', async (context) => {
  const file = newLog(context)
  writeFileSync(file, lines(work(1), patience))
  const rotated = () => {
    renameSync(file, `${file}.1`)
    writeFileSync(file, lines(work(2)))
  }
  const emptied = () => writeFileSync(file, lines(work(1)))
  const report = await followed(request, file, [
    [2, rotated],
    [3, emptied],
    [4, nothing],
  ])
  assert.equal(report.properties[explains].verdict, 'holds')
  assert.match(
    report.properties[explains].text,
    /so far: the only entry of run\.jsonl can happen\. The log began anew once\./,
  )
})

test('a log may be written as UTF-16', async (context) => {
  const file = newLog(context)
  const utf16 = (text: string) => Buffer.from(text, 'utf16le')
  writeFileSync(file, utf16(`\uFEFF${lines(work(1), patience)}`))
  const more = () => appendFileSync(file, utf16(lines(work(2))))
  const report = await followed(request, file, [
    [2, more],
    [3, nothing],
  ])
  assert.equal(report.properties[explains].verdict, 'holds')
})

longTest('operations are judged as they come, however many there were', async (context) => {
  const file = newLog(context)
  const operation = (process: string, time: number, asked: object, result?: unknown) => [
    { process, type: 'invoke', operation: { key: 'a', ...asked }, time },
    { process, type: 'respond', result, time: time + 1 },
  ]
  const [put, get] = [(value: number) => ({ type: 'put', value }), { type: 'get' }]
  const many = Array.from({ length: 400 }, (_, at) => [
    ...operation('b', 10 * at, put(at)),
    // This one is written too late.
    ...operation('a', 10 * at + 4, get, at),
  ])
  writeFileSync(file, lines(...many.flat()))
  const good = await followed(map, file, [[1600, nothing]])
  assert.deepEqual(verdictsIn(good), { [answersFit]: 'holds' })
  assert.match(
    good.properties[answersFit].text,
    /^All 800 operations of run\.jsonl keep “like one map” and “never back”\.$/,
  )
  appendFileSync(file, lines(...operation('a', 5000, get, 398)))
  const bad = await followed(map, file, [[Number.POSITIVE_INFINITY, nothing]])
  assert.match(bad.properties['like one map'].text, /^a's get\(a\) returned 398, although .* after line 1602 of run/)
})

test('an operation that fails is taken back, also after a read has seen it', async (context) => {
  const file = newLog(context)
  const ending = (type: string) => [
    { process: 'a', type: 'invoke', operation: { type: 'put', key: 'a', value: 1 } },
    { process: 'b', type: 'invoke', operation: { type: 'get', key: 'a' } },
    { process: 'b', type: 'ok', result: 1 },
    { process: 'a', type },
  ]
  writeFileSync(file, lines(...ending('info')))
  assert.deepEqual(verdictsIn(await followed(map, file, [[4, nothing]])), { [answersFit]: 'holds' })
  writeFileSync(file, lines(...ending('fail')))
  const bad = await followed(map, file, [[Number.POSITIVE_INFINITY, nothing]])
  assert.match(bad.properties['like one map'].text, /^b's get\(a\) returned 1\. Only undefined was possible/)
})

test('what is no entry is reported with its line', async (context) => {
  const file = newLog(context)
  writeFileSync(file, `${lines(work(1))}{"deliver": "wo\n`)
  await assert.rejects(followed(request, file, [[9, nothing]]), /run\.jsonl, line 2: the file ends in the middle/)
  writeFileSync(file, 'started at noon\n')
  await assert.rejects(
    followed(request, file, [[9, nothing]]),
    /run\.jsonl, line 1: “started at noon” is no JSON object/,
  )
})

test('spans of OpenTelemetry are sorted before they are judged, because they are written when they end', async (context) => {
  const file = newLog(context)
  const attribute = (key: string, stringValue: string) => ({ key, value: { stringValue } })
  const span = (service: string, spanId: string, parentSpanId: string, name: string, at: number, executed?: number) => {
    const entry = { at: 'server1', context: { executed } }
    const attributes = executed === undefined ? [] : [attribute('protocol.entry', JSON.stringify(entry))]
    const time = { startTimeUnixNano: `${at}000000`, endTimeUnixNano: `${at + 1}000000` }
    const resource = { attributes: [attribute('service.name', service)] }
    return {
      resourceSpans: [{ resource, scopeSpans: [{ spans: [{ spanId, parentSpanId, name, attributes, ...time }] }] }],
    }
  }
  const start = 1_700_000_000_000
  writeFileSync(
    file,
    lines(
      span('server1', 'b', 'a', 'work', start + 20, 2),
      span('client1', 'a', '', 'patience', start + 10),
      span('server1', 'c', '', 'work', start, 1),
      // Everything before this one is judged at once.
      span('client1', 'd', 'b', 'done', start + 60_000),
    ),
  )
  const report = await followed(request, file, [[3, nothing]])
  assert.deepEqual(verdictsIn(report), { [explains]: 'holds' })
  assert.match(report.properties[explains].text, /all 4 entries of run\.jsonl/)
  const late = () => appendFileSync(file, lines(span('server1', 'e', '', 'work', start - 5000, 3)))
  const both = followed(request, file, [
    [3, late],
    [9, nothing],
  ])
  await assert.rejects(both, /run\.jsonl, line 5, span 1: this began 6 s before entries that were judged already/)
})
