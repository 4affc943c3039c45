import assert from 'node:assert/strict'
import { test } from 'node:test'
import { widthsOf } from '../../../extension/marks/groupWidths.js'
import { circled, fitted, markOf, numbersText, valuesByLine, wordsText } from '../../../extension/marks/markText.js'
import { stepTable } from '../../../extension/marks/stepTable.js'
import type { ExplainedExpression } from '../../../server/common/report/trace/explanation.js'
import type { Trace, TraceStep } from '../../../server/common/report/trace/trace.js'

test('numbers in circles, as far as there are such', () => {
  assert.equal([1, 20, 21, 35, 36, 50, 51].map(circled).join(' '), '① ⑳ ㉑ ㉟ ㊱ ㊿ (51)')
})

const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 1 } }
const step = (node: string, text = ''): TraceStep => ({
  action: { type: 'timer', node, timer: 'patience' },
  text,
  nodes: {},
  changes: {},
  sent: [],
  observed: [],
  transitions: [],
})
const taken = (number: number, node: string, label: string) =>
  markOf(step(node), number, { kind: 'transition', uri: '', range, label })

const words = 'timeout → up.candidate'

test('a line has as many numbers as its indentation holds, and the current step stands alone', () => {
  const marks = [taken(1, 'server2', words), taken(3, 'server2', words), taken(4, 'server1', words)]
  assert.deepEqual(
    [8, 6, 5, 4, 0].map((room) => numbersText(marks, 0, 0, room)),
    ['①③④', '①③④', '①③+', '①+', '①+'],
  )
  assert.equal(numbersText(marks, 3, 0, 8), '③')
  assert.equal(numbersText(marks, 1, 2000, 8), '(2001)')
})

test('the line of the current step says who takes it, and what it is', () => {
  const marks = [taken(1, 'server2', words), taken(4, 'server1', words)]
  assert.equal(wordsText(marks, 4), 'server1: timeout → up.candidate')
  assert.equal(wordsText(marks, 2), '')
  assert.equal(wordsText([taken(2, 'a', 'vote'), taken(2, 'a', 'always → over')], 2), 'a: vote · always → over')
  assert.equal(wordsText([taken(2, 'a', 'when done → over')], 2), 'a: when done → over')
  assert.equal(wordsText([markOf(step('a', 'a crashes'), 5, { kind: 'fault', uri: '', range })], 5), 'a crashes')
})

test('words are shortened to their room, and left out if too little of them would remain', () => {
  const text = 'server1: timeout → candidate'
  assert.deepEqual(
    [28, 16, 8, -20].map((room) => fitted(text, room)),
    [text, 'server1: timeou…', '', ''],
  )
  assert.equal(fitted('a: vote', 7), 'a: vote')
})

test('groups that stand above each other have the width of their column', () => {
  const stacked = { size: 400, groups: [{ size: 300 }, { size: 450 }] }
  assert.deepEqual(widthsOf({ orientation: 0, groups: [{ size: 600 }, stacked] }), [600, 400, 400])
  assert.deepEqual(widthsOf({ orientation: 1, groups: [{ size: 200 }, stacked] }), [1000, 300, 450])
})

const expression = (text: string, more: Partial<ExplainedExpression>): ExplainedExpression => ({
  text,
  at: { uri: 'cell', line: 3, column: 0, endLine: 3, endColumn: 1 },
  depth: 0,
  decides: false,
  values: [],
  ...more,
})

test('a line of the property says what decides first, in the state that is looked at', () => {
  const expressions = [
    expression('leaders.length', {
      values: [
        { state: 0, text: '0' },
        { state: 4, text: '2' },
      ],
    }),
    expression('leaders.length <= 1', {
      decides: true,
      values: [
        { state: 0, text: 'true', truth: true },
        { state: 4, text: 'false', truth: false },
      ],
    }),
    expression('moved', { values: [{ state: 0, text: '1' }] }),
    expression('later', { values: [{ state: 5, text: '1' }] }),
  ]
  const at = (state: number) =>
    valuesByLine({ text: '', state: 4, expressions, unfollowed: [] }, state, ({ text }) => text !== 'moved')
  assert.deepEqual(at(3), [
    { uri: 'cell', line: 3, sign: '', texts: ['leaders.length <= 1 is true', 'leaders.length is 0'] },
  ])
  assert.deepEqual(at(4), [
    { uri: 'cell', line: 3, sign: '✗', texts: ['leaders.length <= 1 is false', 'leaders.length is 2'] },
  ])
})

test('a hover tells the node before and after, and nothing of it is taken for Markdown', () => {
  const state = (value: string, votes: string) => ({
    up: true,
    value,
    context: { term: 1, votes },
    status: 'active' as const,
    timers: [],
  })
  const trace: Trace = {
    purpose: 'violation',
    property: 'p',
    text: '',
    shortest: true,
    nodes: [{ id: 'a', role: 'a' }],
    initial: { nodes: { a: state('idle', 'x|y') }, sent: [] },
    steps: [{ ...step('a', 'a receives *vote*(from_b)'), nodes: { a: state('busy', 'x|y') } }],
  }
  assert.deepEqual(stepTable(trace, 1).split('\n'), [
    '**Step 1 of 1**: a receives \\*vote\\*\\(from\\_b\\)',
    '',
    '| a | before | after |',
    '|:--|:--|:--|',
    '| **state** | `idle` | **`busy`** |',
    '| term | `1` | `1` |',
    '| votes | `x\\|y` | `x\\|y` |',
    '| timers | `none` | `none` |',
  ])
})
