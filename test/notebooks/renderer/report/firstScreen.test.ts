/** What the first screen of a check says: its headline, its assumptions in short, its warnings, and a node's values. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readingOf } from '../../../../notebooks/renderer/trace/reading/reading.js'
import { fieldsOf, tellingKeys } from '../../../../notebooks/renderer/trace/step/summary.js'
import type { CheckReport, PropertyReport, Verdict } from '../../../../server/common/report/report.js'
import { byUrgency, headlineOf } from '../../../../server/common/wording/headline.js'
import { briefAssumptions, warningsOf } from '../../../../server/common/wording/smallPrint.js'
import { reportOfTrace } from '../../../../server/common/wording/walkReport.js'
import { doubleVote, sampleReports } from '../samples/samples.js'

const { violated, expected, holds, unknown, missed } = sampleReports()

const said = (report: CheckReport) => {
  const { tone, text } = headlineOf(report)
  return [tone, text]
}

const property = (verdict: Verdict, expected?: Verdict): PropertyReport => ({
  kind: 'always',
  verdict,
  text: '',
  expected,
  asExpected: verdict === (expected ?? 'holds'),
})

test('only properties that hold, and should, have a good headline', () => {
  assert.deepEqual([violated, expected, holds, unknown, missed].map(said), [
    ['bad', '“election safety” is violated'],
    ['bad', '“election safety” is violated'],
    ['good', 'All 5 properties hold'],
    ['open', '“election safety” and “leader append-only” are unknown'],
    ['bad', '“election safety” holds, but a violation was expected'],
  ])
  assert.equal(headlineOf({ ...unknown, properties: { a: property('unknown', 'unknown') } }).tone, 'open')
  assert.equal(headlineOf({ ...unknown, properties: {} }).tone, 'open')
  assert.equal(headlineOf(reportOfTrace('run.jsonl', { ...doubleVote(), purpose: 'record' })).tone, undefined)
})

test('a surprise takes the headline from an expected violation', () => {
  const properties = { a: property('holds'), b: property('violated', 'violated'), c: property('unknown') }
  assert.deepEqual(byUrgency(properties), ['c', 'b', 'a'])
  assert.deepEqual(said({ ...unknown, properties }), ['open', '“c” is unknown'])
})

test('an assumption that is not recognised stays as it is', () => {
  const assumptions = ['2 nodes', 'the moon is full', 'no losses']
  assert.deepEqual(briefAssumptions({ assumptions, properties: {} }), ['2 nodes', 'no faults', 'the moon is full'])
})

test('a condition that was never true is a warning, whatever the verdict', () => {
  for (const report of [holds, violated]) {
    const [first] = warningsOf({ ...report, vacuity: { ...report.vacuity, antecedents: ['safe: isLeader'] } })
    assert.equal(first, 'A condition was never true: safe: isLeader.')
  }
})

test('nodes of a role show the keys that matter at any of them, and a step marks what it changes', () => {
  const reading = readingOf({ ...doubleVote(), matters: { server1: ['term'], server2: ['votedFor'] } })
  assert.deepEqual(tellingKeys(reading).get('server3'), ['term', 'votedFor'])
  const node = reading.states[0].nodes.server1
  const [before, now] = [0, 1].map((term) => ({ ...node, context: { term, votedFor: null } }))
  assert.deepEqual(fieldsOf(now, before, ['term', 'votedFor']), [
    { name: 'term', text: '1', was: '0' },
    { name: 'votedFor', text: 'null', was: undefined },
  ])
})
