/** Histories in the formats that Jepsen writes. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { ednOption } from '../../../../../server/features/logs/files/ednOption.js'
import { type HistoryOptions, judgeHistory } from '../../../../../server/features/logs/files/judgeHistory.js'
import { historyText } from '../../../../../server/features/logs/historyCommand.js'

const folder = mkdtempSync(join(tmpdir(), 'history-'))
after(() => rmSync(folder, { recursive: true }))

function judged(text: string | Buffer, options: HistoryOptions = { model: 'cas-register' }) {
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

test('lines are counted with every kind of line end, also one that is split between two reads', async () => {
  const rows = [...done(0, 'write', 1), ...done(1, 'read', null, 'ok', 2)].map(map)
  for (const end of ['\r', '\n', '\r\n']) {
    const { conflict } = await judged([';'.repeat(2 ** 16 - 1), ...rows].join(end))
    assert.equal(conflict.at(-1)?.line, 4)
  }
})

test('a first line that is not part of the history is named', async () => {
  for (const first of ['```edn', '// recorded on Monday', 'A history'])
    await assert.rejects(judged(`\n${first}\n${maps(done(0, 'write', 1))}`), /line 2: this is neither EDN nor JSON/)
})

test('every format gives the same verdicts', async () => {
  const formats: ((rows: readonly Row[]) => string | Buffer)[] = [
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
    (rows) => rows.map((row) => `INFO [10:00] jepsen.generator.interpreter c${columns(row)}`).join('\n'),
    (rows) => rows.map((row) => columns(row).replaceAll(':', '')).join('\n'),
    (rows) => maps(rows).replaceAll(/:process \d, /g, ''),
    (rows) => rows.map((row) => `10:00{GMT}\tINFO\t[jepsen worker 0] jepsen.util: [ 12 ] ${columns(row)}`).join('\n'),
    (rows) => rows.map((row) => `:c${columns(row)}\tsee jepsen.db for more`).join('\r'),
    (rows) => `; a comment\r{:process :monitor, :type :info, :f :note}\r${maps(rows)}`,
    (rows) => Buffer.from(`\ufeff${maps(rows)}`, 'utf16le'),
  ]
  for (const format of formats) {
    for (const [end, verdict] of Object.entries({ ok: 'holds', info: 'holds', fail: 'violated' })) {
      const text = format([...done(0, 'write', 1), ...done(0, 'cas', [1, 2], end), ...done(1, 'read', null, 'ok', 2)])
      assert.equal((await judged(text)).verdict, verdict, String(text))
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

const [first, second] = [1, 2].map((key) =>
  done(key, 'txn', [
    ['r', key, null],
    ['w', 3 - key, 1],
  ]),
)
const writeSkew = maps([first[0], second[0], first[1], second[1]])

test('write skew breaks serializability, but not snapshot isolation', async () => {
  assert.equal((await judged(writeSkew, { model: 'rw-register', consistency: 'serializable' })).verdict, 'violated')
  assert.equal((await judged(writeSkew, { model: 'rw-register', consistency: 'snapshotIsolation' })).verdict, 'holds')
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
  await assert.rejects(judged('{"type": "invoke", "f": "write", "value": 1.2e18}'), /line 1: an integer above/)
  await assert.rejects(judged(map([0, 'ok', 'read', 1])), /line 1: process 0 has no open operation/)
  await assert.rejects(judged('started at noon'), /found no operation/)
})

test('no part of a history is skipped or misread in silence', async () => {
  const [call, end] = done(0, 'write', 1)
  const refusals: [string | Buffer, RegExp, HistoryOptions?][] = [
    [Buffer.from(maps(done(0, 'write', 'é')), 'latin1'), /is not UTF-8/],
    [`[${maps([call, end])}`, /the list of entries has no end/],
    [`${columns(call)}\n0\t:ok`, /line 2: expected four columns/],
    [`${columns(call)} 2`, /line 1: expected one value/],
    [map(call).replace(':value', ':val'), /line 1: the entry has no value/],
    ['{:type :invoke :f :write :value}', /line 1: this is not valid EDN: a map has an odd number/],
    [`{:value ${'['.repeat(501)}}`, /line 1: this value is nested more than 500/],
    [`{"value": ${'['.repeat(501)}${']'.repeat(501)}}`, /line 1: this value is nested more than 500/],
    [maps([call, call]), /line 2: process 0 has not ended its operation of line 1/],
    [maps(done(0, 'write', 1, 'ok', 2)), /line 2: this answers write\(2\), but process 0 invoked write\(1\)/],
    [maps(done(0, 'txn', [['r', 1, null]], 'ok', [['r', 2, null]])), /line 2: this answers/, { model: 'rw-register' }],
    [maps(done(0, 'append', [0, 1])), /line 1: the value must be the text/, { model: 'kv', independent: true }],
    [`{:index 1 ${map(call).slice(1)}\n{:index 0 ${map(end).slice(1)}`, /line 2: index 0 comes after 1/],
  ]
  for (const [text, message, options] of refusals) await assert.rejects(judged(text, options), message)
})

test('keys and values are equal exactly if they are in Clojure', async () => {
  const verdictOf = async (model: HistoryOptions['model'], ...entries: string[]) =>
    (await judged(entries.map((entry) => `{:type :invoke ${entry}} {:type :ok ${entry}}`).join('\n'), { model }))
      .verdict
  const copy = (write: string, read: string) =>
    verdictOf('rw-register', `:f :txn :value [[:w ${write}]]`, `:f :txn :value [[:r ${read}]]`)
  assert.equal(await copy('#uuid "a" 5', '#uuid "b" 5'), 'violated')
  assert.equal(await copy('1 5', '"1" 5'), 'violated')
  assert.equal(await copy('1 {[1] 2}', '1 {1 2}'), 'violated')
  assert.equal(await copy(':a 5', '"a" nil'), 'holds')
  assert.equal(await copy('1 {:a #{:b :c} :d 1}', '1 {:d 1 :a #{:c :b}}'), 'holds')
  assert.equal(await verdictOf('register', ':f :write :value :open', ':f :read :value "open"'), 'violated')
  assert.equal(await verdictOf('cas-register', ':f :write :value :open', ':f :cas :value [:open 1]'), 'holds')
  assert.equal(await verdictOf('register', ':f :read :lag ##NaN :value 7'), 'violated')
  assert.equal(await copy('1N 5', '1 5N'), 'holds')
  assert.equal(await copy('" 0.1000000000000000001M " 1.5M', '" 0.1000000000000000001M " 1.50M'), 'holds')
  assert.equal(await copy('1 nil', '1 nil'), 'holds')
  assert.equal(await verdictOf('register', ':f :write :key 1 :value 5', ':f :read :key 2 :value 5'), 'violated')
})

test('a history in which nothing succeeded is unknown', async () => {
  const failures = maps([...done(0, 'write', 1, 'info'), ...done(1, 'read', null, 'fail')])
  for (const history of [failures, '[{:process :nemesis, :type :info, :f :kill}]']) {
    const { verdict, text, asExpected } = await judged(history)
    assert.deepEqual([verdict, asExpected], ['unknown', false])
    assert.match(text, /No operation succeeded/)
  }
})

test('transactions without invocations are judged apart from real time', async () => {
  const model = 'rw-register'
  for (const type of ['ok', 'info']) {
    const readFirst = `{:type :ok :value [[:r :a 1]]} {:process :writer :type :${type} :value [[:w :a 1]]}`
    for (const consistency of ['readCommitted', 'snapshotIsolation', 'serializable'] as const)
      assert.equal((await judged(readFirst, { model, consistency })).verdict, 'holds')
    assert.equal((await judged(readFirst, { model })).verdict, 'unknown')
  }
  assert.equal((await judged(maps([first[1], second[1]]), { model })).anomaly, 'write skew')
  await assert.rejects(judged(maps([first[1], ...second]), { model }), /line 1 has no invocation/)
})

test('a violation is not as expected, and has a trace with the lines of its transactions', async () => {
  const { asExpected, properties } = await judged(writeSkew, { model: 'rw-register' })
  assert.equal(asExpected, false)
  assert.deepEqual(
    properties.strictlySerializable.trace?.steps.map(({ text }) => /line (\d)/.exec(text)?.[1]),
    ['1', '2', '3', '4'],
  )
  const names = properties.strictlySerializable.trace?.operations?.map(({ nameInCycle }) => nameInCycle)
  assert.deepEqual(names, ['T1', 'T2'])
  assert.deepEqual(properties.strictlySerializable.trace?.cycle?.edges[1], {
    name: 'T2',
    transaction: "process 2's [read(2), write(1, 1)]",
    place: 'line 4',
    kind: 'read-write',
    reason: "T2's read(2) returned null, and so missed T1's write(2, 1).",
  })
  assert.equal((await judged(writeSkew, { model: 'rw-register', expect: 'violated' })).asExpected, true)
})

test('the terminal draws the cycle', async () => {
  const report = await judged(writeSkew, { model: 'rw-register', consistency: 'serializable' })
  assert.deepEqual(historyText('h.edn', report).split('\n'), [
    'h.edn: serializable is violated: write skew.',
    '',
    '┌▶ T1  h.edn:1: process 1 calls [read(1), write(2, 1)] → [null, ok] (line 3)',
    "│  ▼   read-write: T1 comes before T2: T1's read(1) returned null, and so missed T2's write(1, 1).",
    '│  T2  h.edn:2: process 2 calls [read(2), write(1, 1)] → [null, ok] (line 4)',
    "└──┘   read-write: T2 comes before T1: T2's read(2) returned null, and so missed T1's write(2, 1).",
  ])
})

const read = (result: unknown) => done(9, 'read', null, 'ok', result)

async function assertReports(options: HistoryOptions, cases: readonly [RegExp, ...Row[]][]): Promise<void> {
  for (const [expected, ...rows] of cases) assert.match(historyText('h', await judged(maps(rows), options)), expected)
}

test('a register takes an initial value, to which a blamed first read points', async () => {
  await assertReports({ model: 'register' }, [
    [/violated.*--initial/, ...read(0)],
    [/violated(?!.*--initial)/, ...done(0, 'write', 1), ...read(0)],
  ])
  await assertReports({ model: 'cas-register', initial: ednOption('0', '--initial') }, [
    [/holds/, ...read(0), ...done(0, 'cas', [0, 1])],
    [/violated(?!.*--initial)/, ...read(null)],
  ])
  await assertReports({ model: 'rw-register', initial: 0 }, [
    [/holds/, ...done(0, 'txn', [['r', 1, 0]])],
    [/violated/, ...done(0, 'txn', [['r', 1, null]])],
  ])
  await assert.rejects(judged('', { model: 'set', initial: 0 }), /does not take the option initial/)
  for (const text of ['', 'open', '[1']) assert.throws(() => ednOption(text, '--initial'), /takes one EDN value/)
})

test('an initial value equals its other spellings', async () => {
  for (const initial of [[5n], { $edn: '(5N)' }, [{ $edn: '5' }]])
    await assertReports({ model: 'register', initial }, [[/holds/, ...read([5])]])
})

test('the tuples of independent sets and locks are not judged as one object', async () => {
  await assert.rejects(judged(maps(done(0, 'read', [1, null], 'ok', [1, []])), { model: 'set' }), /option independent/)
  await assert.rejects(judged(maps(done(0, 'acquire', [1, null])), { model: 'mutex' }), /option independent/)
  await assertReports({ model: 'set' }, [[/violated/, ...done(0, 'add', 1), ...read([1, null])]])
})

test('a mutex is acquired and released in turn', () =>
  assertReports({ model: 'mutex' }, [
    [/holds/, ...done(0, 'acquire', null), ...done(1, 'release', null, 'info'), ...done(2, 'acquire', null)],
    [/violated/, ...done(0, 'acquire', null), ...done(0, 'release', null, 'fail'), ...done(2, 'acquire', null)],
    [/violated/, ...done(0, 'release', null)],
  ]))

test('the last read of a set has what was acknowledged, and only what was attempted', async () => {
  const adds = [...done(0, 'add', 1), ...done(1, 'add', 2, 'info'), ...done(2, 'add', 3, 'fail')]
  await assertReports({ model: 'set' }, [
    [/holds/, ...adds, ...read([]), ...read([1])],
    [/holds/, ...adds, ...read([3, 2, 1])],
    [/violated.* lacks 1 acknowledged element: 1\./, ...adds, ...read([1]), ...read([2])],
    [/violated.* nobody had added: 4\./, ...adds, ...read([1, 4])],
    [/violated.* nobody had added: 1\./, ...read([1]), ...adds],
    [/unknown.* No read/, ...adds],
    [/unknown.* returned nil/, ...adds, ...read(null)],
    [/unknown.* too early/, ...read([]), ...adds],
  ])
  await assertReports({ model: 'set', independent: true }, [
    [/unknown.* Key 1: No read/, ...done(0, 'add', [1, 5]), ...done(0, 'read', [2, []])],
    [/violated/, ...done(0, 'add', [1, 5]), ...done(0, 'read', [2, [5]])],
  ])
})

test('a read of a counter lies between the possible sums', async () => {
  const adds = [...done(0, 'add', 1), ...done(1, 'add', 2, 'info'), ...done(2, 'add', 4, 'fail')]
  const during = (result: number) => read(result).toSpliced(1, 0, ...done(3, 'add', 8), ...done(3, 'add', -5))
  await assertReports({ model: 'counter' }, [
    [/holds/, ...adds, ...read(1), ...read(3)],
    [/violated.* only 1 to 3/, ...adds, ...read(0)],
    [/violated.* only 1 to 3/, ...adds, ...read(4), ...done(0, 'add', 1)],
    [/violated.* only -5 to 8/, ...during(9)],
    [/violated.* only 3\./, ...during(0), ...read(8)],
  ])
  await assertReports({ model: 'counter', initial: 5 }, [[/holds/, ...adds, ...read(6)]])
  await assert.rejects(judged(maps(read(null)), { model: 'counter' }), /line 2: the value must be an integer/)
})

test('each read of a bank has the total, in known accounts that are not overdrawn', async () => {
  const cases: [string, RegExp, Partial<HistoryOptions>?][] = [
    ['{0 60, 1 40}', /holds/, { accounts: [0, 1] }],
    ['{:a 6, "b" 4}', /holds/, { total: 10, accounts: ['a', 'b'] }],
    ['{0 60, 1 41}', /violated.* sums to 101/],
    ['{0 100, 1 nil}', /violated.* no balance for account 1/],
    ['{0 101, 1 -1}', /violated.* negative balance -1/],
    ['{0 101, 1 -1}', /holds/, { negativeBalances: true }],
    ['{0 100, 2 0}', /violated.* unknown account 2/, { accounts: [0, 1] }],
  ]
  for (const [balances, expected, options] of cases) {
    const history = `{:type :invoke :f :transfer :value {:from 0 :to 1 :amount 5}} {:type :ok}
      {:type :invoke :f :read} {:type :ok :value ${balances}}`
    assert.match(historyText('h', await judged(history, { model: 'bank', ...options })), expected)
  }
})

test('a conflict of many operations prints its last ones', async () => {
  const conflict = Array.from({ length: 6000 }, (_, at) => ({
    line: at + 1,
    process: 'process 1',
    operation: 'read()',
  }))
  const lines = historyText('h', { ...(await judged(maps(read(9)))), conflict }).split('\n')
  assert.deepEqual(
    [lines.length, lines[1], lines.at(-1)],
    [18, 'After 5,984 earlier operations, which --json lists:', 'h:6000: process 1 calls read()'],
  )
})

test('JSON keeps the digits of a 64-bit integer', async () => {
  const json = ([process, type, f, value]: Row) =>
    `{"process": ${process}, "type": "${type}", "f": "${f}", "value": ${value}}`
  const reading = (value: string) =>
    judged([...done(0, 'write', '1815000000000000001'), ...done(1, 'read', null, 'ok', value)].map(json).join('\n'))
  assert.equal((await reading('1815000000000000001')).verdict, 'holds')
  assert.equal((await reading('1815000000000000002')).verdict, 'violated')
})

test('a history is unknown until a read succeeds', async () => {
  const entry = (type: string, f: string, value: string) =>
    `{:process 0, :type :${type}, :f :${f}, :key 1, :value ${value}}`
  for (const [model, write, written, read, asked, answer] of [
    ['register', 'write', '1', 'read', 'nil', '1'],
    ['cas-register', 'write', '1', 'cas', '[1 2]', '[1 2]'],
    ['kv', 'append', '"a"', 'get', 'nil', '"a"'],
    ['rw-register', 'txn', '[[:w 1 1]]', 'txn', '[[:r 1 nil]]', '[[:r 1 1]]'],
    ['list-append', 'txn', '[[:append 1 1]]', 'txn', '[[:r 1 nil]]', '[[:r 1 [1]]]'],
  ] as const) {
    const before = [entry('invoke', write, written), entry('ok', write, written), entry('invoke', read, asked)]
    const ending = (end: string) => judged([...before, entry(end, read, answer)].join('\n'), { model })
    assert.equal((await ending('ok')).verdict, 'holds', model)
    for (const end of ['fail', 'info']) {
      const { verdict, text } = await ending(end)
      assert.deepEqual([verdict, text.endsWith('No read succeeded.')], ['unknown', true], model)
    }
  }
})
