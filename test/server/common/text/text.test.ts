import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setup } from 'xstate'
import { check, protocol, show, synchronous } from '../../../../server/api.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import type { NodeState, Trace, TraceAction, TraceMessage } from '../../../../server/common/report/trace/trace.js'
import { cardText, coloured, plain, reportText } from '../../../../server/common/text/index.js'
import { wrap } from '../../../../server/common/text/style.js'
import { Terminal } from '../../../../server/frontends/terminal/terminal.js'
import { toggles } from '../../runtime/execution/toggles.js'

const node = (value: string, up = true): NodeState => ({
  up,
  value: up ? value : {},
  context: {},
  status: 'active',
  timers: [],
})
const message = (id: string, from: string, to: string): TraceMessage => ({
  id,
  from,
  to,
  type: 'vote',
  event: { type: 'vote' },
})

const escapeCharacter = '\x1b'

/** A trace of three nodes whose states never change. */
function traceOf(actions: readonly TraceAction[], nodes = ['a1', 'b1', 'c1']): Trace {
  return {
    purpose: 'violation',
    property: 'all is well',
    text: 'It is not.',
    shortest: true,
    nodes: nodes.map((id) => ({ id, role: id.slice(0, -1) })),
    initial: {
      nodes: Object.fromEntries(nodes.map((id) => [id, node('idle')])),
      sent: [message('m1', 'a1', 'b1'), message('m2', 'c1', 'a1'), message('m3', 'a1', 'c1')],
    },
    steps: actions.map((action) => ({
      action,
      text: action.type,
      nodes:
        action.type === 'crash'
          ? { [action.node]: node('', false) }
          : action.type === 'restart'
            ? { [action.node]: node('idle') }
            : {},
      changes: {},
      sent: [],
      observed: [],
      transitions: [],
    })),
  }
}

const reportOf = (trace: Trace): CheckReport => ({
  type: 'check',
  version: 1,
  protocol: 'Test',
  assumptions: [],
  verdict: 'violated',
  asExpected: false,
  properties: { 'all is well': { kind: 'always', verdict: 'violated', text: '', asExpected: false, trace } },
  statistics: {
    distinct: 1234567,
    generated: 2345678,
    depth: 3,
    seconds: 12.3,
    memoryBytes: 3 * 2 ** 30,
    outside: 0,
    missProbability: 0,
    localSteps: 1,
    configurations: 1,
    complete: true,
  },
  limits: [{ limit: 'memory', value: 3 * 2 ** 30, cut: 1, advice: 'Raise it.' }],
  vacuity: {
    states: ['a: x'],
    transitions: [],
    guards: [],
    unhandledMessages: [],
    unsentMessages: [],
    undeliveredMessages: [],
    unreceivedMessages: [],
    antecedents: ['p: q'],
    unseenObservations: [],
  },
})

test('every kind of action has its own look in the picture', () => {
  const text = reportText(
    reportOf(
      traceOf([
        { type: 'duplicate', message: 'm1', node: 'b1', handled: true },
        { type: 'deliver', message: 'm1', node: 'b1', handled: false },
        { type: 'deliver', message: 'm2', node: 'a1', handled: true },
        { type: 'lose', message: 'm3' },
        { type: 'timer', node: 'b1', timer: 'timeout' },
        { type: 'input', node: 'b1', event: { type: 'go' } },
        { type: 'crash', node: 'b1' },
        { type: 'partition', blocked: [['a1', 'c1']] },
        { type: 'restart', node: 'b1' },
        { type: 'heal' },
      ]),
    ),
  )
  const picture = text.slice(text.indexOf('      a1'), text.indexOf('\n\n', text.indexOf('the partition heals')))
  assert.deepEqual(picture.split('\n'), [
    '      a1                  b1                  c1',
    '      idle                idle                idle',
    '   1  ├─ vote (copy) ────▶●                   │',
    '   2  ├─ vote (ignored) ─▶○                   │',
    '   3  ●◀─────────────────────────────── vote ─┤',
    '   4  ├─ vote lost ──────────────────────────▶✗',
    '   5  │                   ◷ timeout           │',
    '   6  │                   ▷ go                │',
    '   7  │                   ✖ crash             │',
    '      │                   down                │',
    '   8  ── partition: a1 ⇥ c1 ──',
    '   9  │                   ↻ restart           │',
    '      │                   idle                │',
    '  10  ── the partition heals ──',
  ])
})

test('the picture and the list of steps mark the loop of a trace', () => {
  const actions: TraceAction[] = [
    { type: 'crash', node: 'a1' },
    { type: 'restart', node: 'a1' },
    { type: 'crash', node: 'a1' },
  ]
  const looping = reportText(reportOf({ ...traceOf(actions), loop: 1 }))
  assert.match(looping, /: 1 step, then 2 that repeat forever$/m)
  const order = (text: string) =>
    [...text.matchAll(/── (.*) ──|^ {2}(\d) {2}[✖↻]|^ {2}(\d) {2}\w/gm)].map(
      ([, rule, drawn, told]) => rule ?? drawn ?? told,
    )
  const expected = ['1', 'repeats forever', '2', '3', 'back to the state after step 1']
  assert.deepEqual(order(looping), [...expected, ...expected])
  const staying = reportText(reportOf({ ...traceOf(actions.slice(0, 1)), loop: 1 }))
  assert.match(staying, /: 1 step$/m)
  assert.deepEqual(order(staying), ['1', 'this state lasts forever', '1', 'this state lasts forever'])
  const alone = reportText(reportOf({ ...traceOf(actions.slice(0, 1), ['a1']), loop: 1 }))
  assert.deepEqual(order(alone), order(staying), 'a single lane is narrower than the text')
})

test('a step names only nodes with changes that a reader can see', async () => {
  const waiting = setup({}).createMachine({ initial: 'on', states: { on: { after: { 20: 'off' } }, off: {} } })
  const lamps = protocol({
    name: 'Lamps',
    nodes: { lamp: { machine: waiting } },
    timing: synchronous({ delta: 10 }),
    properties: ({ always }) => ({ 'it stays on': always(({ lamp }) => lamp[0].matches('on')) }),
  })
  const named = reportText(await check(lamps)).match(/lamp1: .*/g)
  assert.deepEqual(named, ['lamp1: on → off, timers 20 → none'])
})

test('steps that play no part are folded, one alone is named', () => {
  const timer = { type: 'timer', node: 'a1', timer: 'wait' } as const
  const trace = traceOf([timer, timer, timer, timer, timer])
  const inCone = [true, false, false, true, false]
  const marked = { ...trace, steps: trace.steps.map((step, index) => ({ ...step, inCone: inCone[index]! })) }
  const text = reportText(reportOf(marked))
  assert.match(text, /Steps 2, 3 and 5 could be left out: the property is violated without them, too\./)
  assert.match(text, /2–3 {2}2 steps that play no part are folded\n/)
  assert.match(text, /5 {2}.* \(plays no part\)/)
})

test('a picture that would be too wide or too long is left out; the steps are not', () => {
  const many = Array.from({ length: 12 }, (_, index) => `node${index + 1}`)
  const wide = reportText(reportOf(traceOf([{ type: 'heal' }], many)))
  assert.ok(!wide.includes('──'))
  assert.match(wide, /^ {2}1 {2}heal$/m)
  const long = reportText(reportOf(traceOf(Array.from({ length: 61 }, (): TraceAction => ({ type: 'heal' })))))
  assert.ok(!long.includes('──'))
  assert.match(long, /^ {2}61 {2}heal$/m)
})

test('long lines are broken between words, and pictures fit the width or are left out', () => {
  const { properties, ...report } = reportOf(traceOf([{ type: 'heal' }, { type: 'lose', message: 'm1' }]))
  const property = { ...properties['all is well'], text: 'word '.repeat(40).trim(), asExpected: true }
  const text = reportText(
    {
      ...report,
      assumptions: Array.from({ length: 20 }, () => 'some words'),
      properties: { 'all is well': property },
    } as CheckReport,
    { style: plain, width: 60 },
  )
  assert.ok(
    text.split('\n').every((line) => line.length <= 60),
    text,
  )
  assert.deepEqual(wrap('it joins at 5 s, then leaves', 14), ['it joins at', '5 s, then', 'leaves'], 'with the unit')
  assert.match(text, /── the partition heals ──/)
  assert.match(text, / {2}✗ violated {2}all is well {2}word word/)
  assert.ok(!reportText(reportOf(traceOf([{ type: 'heal' }])), { style: plain, width: 30 }).includes('──'))
})

test('the text about a property stays beside its name, if there is room', () => {
  const column = (nameWidth: number) => {
    const { 'all is well': property } = reportOf(traceOf([])).properties
    const properties = { ['n'.repeat(nameWidth)]: { ...property, trace: undefined, text: 'word '.repeat(40).trim() } }
    const lines = reportText({ ...reportOf(traceOf([])), properties } as CheckReport).split('\n')
    return lines.filter((line) => line.includes('word'))[1]?.indexOf('word')
  }
  assert.deepEqual([column(10), column(50), column(60)], [26, 66, 6])
})

test('numbers, limits and unreached parts are written in words', () => {
  const text = reportText(reportOf(traceOf([])))
  assert.match(text, /1,234,567 distinct states, 2,345,678 steps, depth 3, 12\.3 s, 3 GB/)
  assert.match(text, /The limit of 3 GB was reached: 1 state not explored\. Raise it\./)
  assert.match(text, /never entered: x \(a\)/)
})

test('colours only where they are asked for', () => {
  const colours = { style: coloured, width: 110 }
  const report = reportOf(traceOf([{ type: 'heal' }]))
  const escapes = new RegExp(`${escapeCharacter}\\[\\d+m`, 'g')
  assert.ok(!reportText(report).includes(escapeCharacter))
  assert.ok(reportText(report, colours).includes(`${escapeCharacter}[31m`))
  assert.equal(reportText(report, colours).replace(escapes, ''), reportText(report))
})

test('a terminal shows progress and writes over it; anything else does not', () => {
  const shown = (isTTY: boolean, colours: boolean) => {
    const written: string[] = []
    const output = { isTTY, write: (text: string) => written.push(text) }
    const terminal = new Terminal(output, output, colours)
    terminal.progress({
      protocol: 'Raft',
      distinct: 1000,
      generated: 1,
      depth: 2,
      queue: 3,
      statesPerSecond: 4,
      memoryBytes: 2 ** 20,
    })
    terminal.error({ file: 'a.md', line: 1, column: 2, name: 'Error', message: 'no' })
    return written.join('')
  }
  assert.equal(shown(false, true), 'a.md:1:2: Error: no\n')
  assert.equal(
    shown(true, false),
    '\r\x1b[KRaft: 1,000 states, depth 2, 3 to do, 4 states/s, 1 MB\r\x1b[Ka.md:1:2: Error: no\n',
  )
  assert.ok(shown(true, true).endsWith(`a.md:1:2: ${escapeCharacter}[31mError${escapeCharacter}[39m: no\n`))
})

test('a terminal shows control characters in messages and in what a cell prints as signs', () => {
  const written: string[] = []
  const out = { isTTY: true, write: (text: string) => written.push(text) }
  const terminal = new Terminal(out, out, true)
  terminal.error({ file: 'a.md', line: 1, column: 2, name: 'Error', message: `a${escapeCharacter}[2J\u0007\u009b` })
  terminal.output('a.md:1', { type: 'stream', stream: 'stdout', text: `${escapeCharacter}[2J` })
  const name = `${escapeCharacter}[31mError${escapeCharacter}[39m`
  assert.deepEqual(written, [`a.md:1:2: ${name}: a\u241b[2J\u2407<U+009B>\n`, '\u241b[2J'])
})

test('in a plain Node program check gives its report and show prints', async (context) => {
  const light = protocol({
    name: 'Light',
    nodes: { lamp: { machine: toggles, count: 2 } },
    inputs: { lamp: [{ event: { type: 'toggle' }, max: 1 }] },
    properties: ({ reachable }) => ({
      'both are lit': reachable(({ lamp }) => lamp.every(({ value }) => value === 'on')),
    }),
  })
  const log = context.mock.method(console, 'log', () => {})
  show(light)
  show(await check(light))
  show({ a: 1 })
  const [card, report, value] = log.mock.calls.map((call) => String(call.arguments[0]))
  assert.match(
    card ?? '',
    /^Light\n {2}lamp: lamp1, lamp2\n {4}context .*\n {4}off \(initial\)\n {6}on toggle → on\n {4}on\n/,
  )
  assert.match(report ?? '', /^Light: /)
  assert.equal(value, '{ a: 1 }')
})

test('a card shows the kinds of states and the guards of transitions', () => {
  const text = cardText({
    type: 'protocol',
    version: 1,
    name: 'Card',
    assumptions: ['no crashes'],
    roles: [
      {
        role: 'server',
        nodes: ['server1'],
        durable: ['term'],
        context: {
          term: 0,
          log: [],
          seen: { $set: [1] },
          big: { $bigint: '5' },
          gone: { $undefined: true },
          at: { $map: [['k', 1]] },
        },
        machine: {
          key: 'root',
          type: 'compound',
          initial: 'up',
          transitions: [],
          states: [
            {
              key: 'up',
              type: 'parallel',
              transitions: [{ on: 'on stop', guard: 'mayStop', target: ['over'] }],
              states: [{ key: 'left', type: 'atomic', transitions: [], states: [] }],
            },
            { key: 'over', type: 'final', transitions: [], states: [] },
          ],
        },
      },
    ],
    properties: [{ name: 'safe', kind: 'always' }],
  })
  assert.deepEqual(text.split('\n'), [
    'Card',
    '  server: server1',
    '    context {term: 0, log: [], seen: Set{1}, big: 5n, gone: undefined, at: Map{k: 1}}, durable: term',
    '    up (initial, parallel)',
    '      on stop [mayStop] → over',
    '      left',
    '    over (final)',
    '  assuming no crashes',
    '  always: safe',
  ])
})

test('how far a run is: one line that is written over in a terminal, a line now and then in a file', () => {
  const progress = {
    protocol: 'Outbox',
    distinct: 1200,
    generated: 3000,
    depth: 9,
    queue: 40,
    statesPerSecond: 600,
    memoryBytes: 1,
  }
  const growing = { of: 'dead of broker', unit: 'entries', largest: 1005 } as const
  for (const isTTY of [true, false]) {
    let written = ''
    const output = { isTTY, write: (text: string) => (written += text) }
    const terminal = new Terminal(output, output, false)
    terminal.progress({ ...progress, growing })
    terminal.running('a.protocol.md:3', 10)
    const states = 'Outbox: 1,200 states, depth 9, 40 to do, 600 states/s, 1 B'
    const grows = 'the state space seems infinite: `dead` of `broker` is still growing (1,005 entries so far)'
    assert.equal(
      written,
      isTTY ? `\r\x1b[K${states}, ${grows}` : `a.protocol.md:3: running for 10 s; ${states}, ${grows}\n`,
    )
    written = ''
    terminal.running('a.protocol.md:3', 20)
    assert.match(written, /a\.protocol\.md:3: running for 20 s\n?$/)
  }
})
