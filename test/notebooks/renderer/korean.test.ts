/** Outputs in the language of the editor, while their reports stay English. */
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { l10n } from '../../../server/common/util/l10n.js'
import { headlineOf } from '../../../server/common/wording/headline.js'
import { scopeNotes } from '../../../server/common/wording/scope.js'
import { happeningText } from '../../../server/common/wording/trace/happening.js'
import { read } from '../../extension/localisation/manifest.js'
import { doubleVote, sampleReports } from './samples/samples.js'

const korean = JSON.parse(read('l10n/bundle.l10n.ko.json'))
afterEach(() => l10n.use())

test('a step of every kind has a Korean sentence, and without translations its own text', () => {
  const trace = doubleVote()
  const texts = () => trace.steps.map((step) => happeningText(trace, step))
  const stored = trace.steps.map(({ text }) => text)
  assert.deepEqual(texts(), stored)
  l10n.use(korean)
  assert.deepEqual(
    texts().filter((text) => !/[가-힣]/.test(text)),
    [],
  )
  assert.equal(texts()[4], 'server1: server2의 vote(term 1, granted true) 받음')
})

test('a sentence that only looks like a usual one stays as it is', () => {
  l10n.use(korean)
  const trace = doubleVote()
  const text = 'server1 turns vote(term 1) from server2 away, because its queue is full'
  assert.equal(happeningText(trace, { ...trace.steps[4], text }), text)
})

test('the first line of a report says in Korean what holds', () => {
  l10n.use(korean)
  for (const report of Object.values(sampleReports())) assert.match(headlineOf(report).text, /[가-힣]/)
})

test('a stored note is translated although its wording has changed', () => {
  l10n.use(korean)
  assert.deepEqual(scopeNotes({ notes: [['if larger counters act alike']] }), ['카운터의 크기가 상관없다고 가정할 때'])
})
