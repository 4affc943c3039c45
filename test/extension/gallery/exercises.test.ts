import assert from 'node:assert/strict'
import { test } from 'node:test'
import { agrees, isChanged } from '../../../extension/gallery/exercises.js'
import { exerciseAt, exercisesIn } from '../../../notebooks/format/index.js'
import { valueMime } from '../../../server/common/report/display.js'

const given = `const answer = 2 // ←

const seven = protocol({ name: 'Exercise 1' })
await check(seven, { expect: { 'nobody is alone': 'violated' } }) // ← 'holds'`

test('an exercise is changed when all its arrows have been followed', () => {
  const answered = given.replace('answer = 2', 'answer = 21')
  assert.equal(isChanged(given, given), false)
  assert.equal(isChanged(given, answered), false)
  assert.equal(isChanged(given, answered.replace("'violated'", "'holds'")), true)
  assert.equal(
    isChanged(given, given.replaceAll(/ *\/\/ ←.*/g, '').replaceAll('  ', ' ')),
    false,
    'only the arrows are gone',
  )
})

test('neighbouring lines with arrows are changed when they change places', () => {
  const steps = ['  remove() // ←', '  tell() // ←']
  assert.equal(isChanged(steps.join('\n'), steps.join('\n')), false)
  assert.equal(isChanged(steps.join('\n'), steps.reverse().join('\n')), true)
})

test('the cell below the number is the exercise, and no cell that the reader adds', () => {
  const text = (text: string) => ({ kind: 'text' as const, text })
  const code = (text: string) => ({ kind: 'code' as const, text })
  const cells = [
    text('# Title'),
    code('a'),
    text('## Exercises\n\n**1. One.** Text'),
    code('b'),
    code('own'),
    text('Solution\n\n**2. Two.** Text'),
    code('c'),
  ]
  assert.deepEqual(
    [...exercisesIn(cells)],
    [
      [1, 'b'],
      [2, 'c'],
    ],
  )
  assert.equal(exerciseAt(cells, 4), undefined)
})

test('outputs agree if every report is as expected and no value says that the answer is not right', () => {
  const output = (mime: string, data: string) => ({ items: [{ mime, data: new TextEncoder().encode(data) }] })
  const report = (asExpected: boolean) =>
    output('application/vnd.protocol-notebook.check+json', JSON.stringify({ asExpected }))
  const value = (text: string) => output('text/plain', text)
  assert.equal(agrees([report(true), value('{ sent: 20, right: true }')]), true)
  assert.equal(agrees([report(true), report(false)]), false)
  assert.equal(agrees([value('{ sent: 15, right: false }')]), false)
  const table = (text: string) => output(valueMime, JSON.stringify({ type: 'value', text }))
  assert.equal(agrees([table('[ { right: true } ]')]), true)
  assert.equal(agrees([table('[ { right: true }, { right: false } ]')]), false)
})
