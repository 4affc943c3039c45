import assert from 'node:assert/strict'
import { test } from 'node:test'
import { currentStage, isPassed, progressTitle, type Stage } from '../../../extension/labs/stages.js'
import type { KeptOutput, Result } from '../../../extension/results/result.js'

const reportOf = (verdict: string) => ({ type: 'check', verdict, limits: [], statistics: {}, properties: {} })
const checked = (verdict: string, more: object = {}): KeptOutput => ({
  text: verdict,
  report: { kind: 'check', json: JSON.stringify({ ...reportOf(verdict), ...more }) },
})
const compared = (...verdicts: string[]): KeptOutput => ({
  text: verdicts.join(),
  report: {
    kind: 'checkTable',
    json: JSON.stringify({ type: 'checkTable', rows: verdicts.map((verdict) => ({ report: reportOf(verdict) })) }),
  },
})
const resultOf = (hasSucceeded: boolean, ...outputs: KeptOutput[]): Result => ({
  ...{ key: '', text: '', files: [], time: 0 },
  outputs,
  hasSucceeded,
})
const [passed, failed] = [resultOf(true, checked('holds')), resultOf(false, checked('violated'))]
const stagesOf = (...results: (Result | undefined)[]): Stage[] =>
  results.map((result, index) => ({ number: index + 1, result, isStale: false, isRunning: false }))

test('a stage passes only if it has checked something, and nothing speaks against it', () => {
  for (const result of [passed, resultOf(true, { text: '{ right: true }' })]) assert.ok(isPassed({ result }))
  const others = [
    failed,
    resultOf(false, checked('holds'), { text: 'Error: Nodes share no memory' }),
    resultOf(true, checked('unknown')),
    resultOf(true, checked('holds'), { text: '{ right: false }' }),
    resultOf(true, { text: 'Passed.' }),
    undefined,
  ]
  for (const result of others) assert.equal(isPassed({ result }), false)
})

test('a table passes only if each of its rows would', () => {
  assert.equal(isPassed({ result: resultOf(true, compared('holds', 'holds')) }), true)
  assert.equal(isPassed({ result: resultOf(true, compared('holds', 'unknown')) }), false)
})

test('a random search that finds nothing passes, unless it was cut short', () => {
  const randomSearchSection = (limit: string) =>
    checked('unknown', { statistics: { hunt: { runs: 498 } }, limits: [{ limit }] })
  assert.equal(isPassed({ result: resultOf(true, randomSearchSection('states')) }), true)
  for (const limit of ['memory', 'cancelled'])
    assert.equal(isPassed({ result: resultOf(true, randomSearchSection(limit)) }), false)
})

test('the lens counts the passed stages, and names the first that fails', () => {
  assert.equal(progressTitle(stagesOf(undefined, undefined)), undefined)
  assert.equal(progressTitle(stagesOf(passed, undefined)), '1 of 2 passed')
  assert.equal(progressTitle(stagesOf(passed, passed)), '$(pass)\u00a02 of 2 passed')
  const stages = stagesOf(passed, failed, passed, failed)
  assert.equal(progressTitle(stages), '$(error)\u00a02 of 4 passed: see stage 2')
  assert.equal(currentStage(stages)?.number, 2)
  const edited = stages.map((stage) => ({ ...stage, isStale: true }))
  assert.equal(progressTitle(edited), '$(history)\u00a02 of 4 passed before your edit')
  assert.equal(progressTitle(edited.with(2, { ...stages[2], isRunning: true })), '$(sync)\u00a0running stage 3 of 4')
})
