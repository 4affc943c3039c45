/** Logs as systems write them, and files that are incomplete or of another kind. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { logReportOf } from '../../../../../server/common/exchange/logs/logTrace.js'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'

const message = (text: string): string => {
  try {
    readLog(text, 'a.log')
  } catch (error) {
    assert.equal((error as Error).name, 'LogError', String((error as Error).stack))
    return (error as Error).message
  }
  return 'no error'
}

test('errors of a log name the fault and its line', () => {
  const good = '{"timer": "t", "at": "a1"}\n'
  assert.equal(message(''), 'a.log: the file is empty.')
  assert.match(message('hello\nworld'), /^a\.log, line 1: unknown format: the file begins with “hello”/)
  assert.match(message(`${good}${good}{"timer": "t", "a`), /^a\.log, line 3: the file ends in the middle of this entry/)
  assert.match(message(`${good}nonsense\n${good}`), /^a\.log, line 2: this is not valid JSON/)
  assert.match(message(`${good}[1]`), /^a\.log, line 2: an entry must be an object/)
  assert.match(message(`${good}{"deliver": 3, "to": "a1"}`), /^a\.log, line 2: the entry does not name its node/)
  assert.match(message(`${good}{"timer": "t", "at": "a1", "stat": 1}`), /line 2: the field "stat" is unknown/)
  assert.match(
    message(`${good}{"timer": "t", "crash": "a1"}`),
    /line 2: the entry has timer and crash, but it can describe only one event/,
  )
  assert.match(message('{"what": 1}'), /^a\.log, line 1: the entry does not name its node/)
  assert.match(message('{\n"vars": 1\n}'), /^a\.log, line 1: this document is neither ITF/)
  const shiviz = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n'
  assert.match(message(`${shiviz}go\na {"a":1}\ngo\na {"a":1}\n`), /line 5: two events of a have the number 1/)
  assert.match(message(`${shiviz}half an ev`), /no event matches/)
  assert.match(message(`(?<event\n\n`), /unknown format/)
  const circle = 'x\na {"a":1,"b":1}\nx\nb {"a":1,"b":1}\n'
  assert.match(message(`${shiviz}${circle}`), /the vector clocks contradict each other/)
})

test("a step keeps its logger's own fields, unless one looks like a typo", () => {
  const entryOf = (line: object) => readLog(JSON.stringify(line), 'a.log').entries[0]
  const loggers = [
    { level: 30, pid: 7, hostname: 'box', name: 'app', v: 0, msg: 'got it', timestamp: '2023-11-14T22:13:20Z' },
    { level: 'info', ts: 1_700_000_000, logger: 'raft', caller: 'main.go:7', status: 200, message: 'got it' },
  ]
  for (const step of [{ deliver: 'ping', to: 'a1' }, { at: 'a1', state: 'on' }, { join: 'a1' }])
    for (const fields of loggers)
      assert.deepEqual(entryOf({ ...fields, ...step }), { ...entryOf(step), fields, time: 1_700_000_000_000 })
  for (const [typo, word] of Object.entries({
    form: 'from',
    frm: 'from',
    To: 'to',
    contxt: 'context',
    choosen: 'chosen',
  }))
    assert.ok(message(JSON.stringify({ deliver: 'ping', [typo]: 'a1' })).includes(`did you mean "${word}"?`), typo)
  assert.match(message('{"timr": "t", "at": "a1", "state": "on"}'), /did you mean "timer"/)
  assert.equal(entryOf({ host: 'a1', join: 'room' }).step, undefined)
  assert.equal(entryOf({ hostname: 'a1', at: '2026-03-02', state: 'on' }).step, undefined)
})

test('structured logs, spans of services and traces of TLA+ are drawn: hosts, messages, states', () => {
  const structured = readLog(
    '{"ts": 1700000000.5, "node": "n1", "msg": "became leader", "state": "leader"}\n{"ts": 1700000001, "node": "n2", "msg": "saw it"}',
    'a.jsonl',
  )
  assert.equal(structured.entries[0].time, 1_700_000_000_500)
  const [first, second] = logReportOf(structured).trace.steps
  assert.deepEqual([first.time, second.time], [0, 500])
  assert.deepEqual([first.text, first.nodes.n1.value], ['n1: became leader (line 1)', 'leader'])

  const span = (id: string, parent: string, name: string, at: string) =>
    `{"spanId": "${id}", "parentSpanId": "${parent}", "name": "${name}", "startTimeUnixNano": "${at}"}`
  const resource = (name: string, spans: string) =>
    `{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "${name}"}}]}, "scopeSpans": [{"spans": [${spans}]}]}`
  // The clock of the second service is behind, but its event must still come after the request.
  const services = `{"resourceSpans": [${resource('shop', span('aa', '', 'order', '2000'))}, ${resource('stock', span('bb', 'aa', 'reserve', '1000'))}]}`
  const { trace } = logReportOf(readLog(services, 'a.json'))
  assert.deepEqual(
    trace.steps.map(({ action }) => action.type),
    ['event', 'deliver'],
  )
  assert.deepEqual(trace.steps[0].sent[0], {
    id: 'm1',
    from: 'shop',
    to: 'stock',
    type: 'reserve',
    event: { type: 'reserve' },
  })

  const tla = {
    vars: ['pc', 'x'],
    states: [
      {
        '#meta': { index: 0 },
        pc: {
          '#map': [
            ['p1', 'idle'],
            ['p2', 'idle'],
          ],
        },
        x: { '#bigint': '0' },
      },
      {
        '#meta': { index: 1 },
        pc: {
          '#map': [
            ['p1', 'busy'],
            ['p2', 'idle'],
          ],
        },
        x: { '#bigint': '1' },
      },
    ],
  }
  const itf = logReportOf(readLog(JSON.stringify(tla, undefined, 2), 'a.itf.json')).trace
  assert.deepEqual(
    itf.nodes.map(({ id }) => id),
    ['p1', 'p2', 'system'],
  )
  assert.deepEqual(itf.steps[0].changes, {
    p1: [{ path: 'context.pc', before: 'idle', after: 'busy' }],
    system: [{ path: 'context.x', before: 0, after: 1 }],
  })
})

test('text that is no ShiViz event is skipped, with a warning', () => {
  const log = readLog('[12:00] go\na {"a":1}\nstray\n[12:01] stop\na {"a":2}\nhalf an ev', 'a.log')
  assert.equal(log.entries.map(({ place }) => place).join(), 'line 1,line 4')
  assert.match(logReportOf(log).trace.text, /Skipped .* 2 lines of a\.log, first in line 3: “stray”/)
})

test('an option chooses among the executions of a ShiViz log', () => {
  const [parser, delimiter] = ['(?<host>\\w+) (?<clock>{.*}) (?<event>.*)', '^== (?<trace>.*)$']
  const body = 'title\n== one\na {"a":1} x\n== two\na {\\"a\\":1} y'
  const text = `${parser}\n${delimiter}\n${body}`
  assert.match(String(readLog(text, 'a.log').warnings), /2 executions: 1 “one”, 2 “two”\. Only the first/)
  for (const execution of [2, 'two']) {
    const { entries, warnings } = readLog(text, 'a.log', { execution })
    assert.deepEqual([entries.length, entries[0].text, entries[0].place, warnings], [1, 'y', 'line 7', undefined])
  }
  assert.equal(readLog(body, 'a.log', { parser, delimiter }).entries[0].place, 'line 3')
  assert.throws(() => readLog(text, 'a.log', { execution: 3 }), /there is no execution 3/)
})
