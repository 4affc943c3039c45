/** The displays of values, and their text in a terminal. */
import assert from 'node:assert/strict'
import { createActor, createMachine, fromPromise } from 'xstate'
import { protocol, scenario } from '../../../../protocols/model/index.js'
import type { ValueOutput } from '../../../../server/common/report/display.js'
import { displayText, plain } from '../../../../server/common/text/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { outputOf } from '../../../../server/runtime/execution/kernel/display.js'
import { test } from '../../../effort.js'
import { Recording } from './recording.js'

function shown(value: unknown): ValueOutput {
  const output = outputOf(value)
  assert.ok(output.type === 'value')
  return output
}

const linesOf = (value: unknown, width = 80): string[] => displayText(shown(value), { style: plain, width }).split('\n')

const door = createMachine({
  id: 'door',
  initial: 'shut',
  on: { slam: '.shut' },
  states: { shut: { on: { push: 'open' } }, open: {} },
})

test('a machine is its outline', () => {
  assert.equal(shown(door).display?.form, 'machine')
  assert.deepEqual(linesOf(door.provide({})), [
    'door',
    '  in every state',
    '    on slam → shut',
    '  shut (initial)',
    '    on push → open',
    '  open',
  ])
})

test('a machine has the name of its variable, and the console prints one line for it', async (context) => {
  const notebook = new Recording(context)
  notebook.edit([
    `import { createMachine } from 'xstate'\nconst lamp = createMachine({ initial: 'off', states: { off: {} } })\nlamp`,
    'lamp.provide({})',
    'const spare = lamp.provide({})\nspare',
    'console.log({ lamp })',
    `new Error('stuck', { cause: lamp })`,
  ])
  await notebook.run()
  const lamp = '[Machine lamp: 1 state]'
  assert.match(notebook.texts[4], /\[cause\]: \[Machine: 1 state\]/)
  assert.deepEqual(notebook.texts.slice(0, 4), [
    lamp,
    lamp,
    '[Machine spare: 1 state]',
    '{ lamp: [Machine: 1 state] }\n',
  ])
})

test('the objects of XState and of the library do not unfold inside other data', async () => {
  const house = protocol({ name: 'House', nodes: { door: { machine: door } } })
  const actor = createActor(door).start()
  const calm = scenario(house, { name: 'calm' })
  const report = await check(house)
  const parts = [door, house, actor, actor.getSnapshot(), door.states.open, fromPromise(async () => 1), calm, report]
  assert.deepEqual(
    parts.map((part) => shown(new Set([part])).text.replace(/^Set\(1\) \{ | \}$/g, '')),
    [
      '[Machine door: 2 states]',
      '[Protocol House]',
      '[Actor door: shut]',
      "Snapshot { status: 'active', value: 'shut', context: {} }",
      '[State door.open]',
      '[Actor logic]',
      "Scenario { name: 'calm', protocol: [Protocol House], options: {} }",
      `[Check House: ${report.verdict}]`,
    ],
  )
  for (const hidden of [new Map([[door, 1]]), [Promise.resolve(door)]])
    assert.doesNotMatch(shown(hidden).text, /idMap|implementations/)
})

test('a string is plain text, and a small value is one line', () => {
  assert.deepEqual(linesOf('Passed.\nIt is "done".'), ['Passed.', 'It is "done".'])
  assert.doesNotMatch(linesOf('\x1b[2J')[0], /\p{Cc}/u)
  assert.deepEqual(shown({ terms: [1, 3], right: true }), { type: 'value', text: '{ terms: [ 1, 3 ], right: true }' })
  assert.deepEqual([[], [{}], null, -0].map(shown).map(displayOrText), ['[]', '[ {} ]', 'null', '-0'])
})

const displayOrText = ({ display, text }: ValueOutput) => display ?? text

test('records are a table, with the union of their keys and aligned numbers', () => {
  const records = [
    { name: '서버', share: 2 / 3, after: ['1 crash', '1 loss'] },
    { name: 'b', share: 12, right: false },
  ]
  assert.deepEqual(linesOf(records), [
    'name    share  after            right',
    '────  ───────  ───────────────  ─────',
    '서버   0.6667  1 crash, 1 loss',
    'b     12.0000                   false',
  ])
  // Graders read this.
  assert.match(shown(records).text, /right: false/)
})

test('similar records under keys are a table, and others are not', () => {
  assert.deepEqual(linesOf({ raft: { n: 1 }, paxos: { n: 20 } }), ['        n', '─────  ──', 'raft    1', 'paxos  20'])
  assert.equal(shown({ network: { loss: 1 }, faults: { crash: 2 } }).display, undefined)
})

test('rounding hides no difference', () => {
  const column = (...numbers: number[]) => linesOf(numbers.map((n) => ({ n }))).slice(2)
  assert.deepEqual(column(0.1 + 0.2, 1), ['0.3', '1.0'])
  assert.deepEqual(column(0.999999, 0.5), ['0.999999', '0.500000'])
  assert.deepEqual(column(1.00011, 1.00012), ['1.00011', '1.00012'])
  assert.deepEqual(column(1e-20, Number.NaN), ['1e-20', '  NaN'])
})

test('a table says how many rows it has, and wraps its cells in a narrow terminal', () => {
  const lines = linesOf(Array.from({ length: 1234 }, (_, index) => ({ index })))
  assert.deepEqual(lines.slice(-2), ['   99', 'The first 100 of 1,234 rows.'])
  const wrapped = linesOf([{ n: 1, text: 'a word '.repeat(20) }], 40)
  assert.ok(wrapped.length > 3 && wrapped.every(({ length }) => length <= 40))
})

test('showing a value runs no code of its author', () => {
  const ran = () => assert.fail('the code has run')
  const traps = new Proxy({}, { get: () => ran })
  const getters = Object.fromEntries(['type', 'version', 'root'].map((key) => [key, { get: ran, enumerable: true }]))
  class Queue extends Set<number> {
    override [Symbol.iterator] = ran
  }
  const lazy = Object.defineProperties({}, getters)
  assert.equal(shown(lazy).text, '{ type: [Getter], version: [Getter], root: [Getter] }')
  assert.equal(shown([new Queue([1])]).text, '[ Queue(1) { 1 } ]')
  assert.equal(shown(Object.defineProperty([], 0, { get: ran })).text, '[ [Getter] ]')
  assert.equal(shown(new Proxy({ a: 1 }, traps)).text, 'Proxy({ a: 1 })')
  assert.equal(shown([new Proxy({ a: 1 }, traps)]).text, '[ Proxy({ a: 1 }) ]')
})

test('cycles end, and the display of a huge value is small', () => {
  const ring: { next?: object } = {}
  ring.next = { ring }
  assert.equal(shown(ring).text, '{ next: { ring: [Circular] } }')
  let wide: unknown = 'x'.repeat(1e6)
  for (let level = 0; level < 30; level++) wide = Array(1000).fill(wide)
  let deep: object = {}
  for (let level = 0; level < 100_000; level++) deep = { deep }
  const texts = Array(100).fill(Array(100).fill('x'.repeat(1e6)))
  for (const value of [wide, deep, texts, Array(2 ** 32 - 1), 'x'.repeat(1e7), new Uint8Array(1e7)])
    assert.ok(JSON.stringify(shown(value)).length < 1_500_000)
  assert.match(shown({ wide, right: false }).display?.text ?? '', /characters left out/)
})
