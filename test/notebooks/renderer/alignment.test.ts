import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { alignmentOf } from '../../../notebooks/renderer/trace/reading/alignment.js'
import { readingOf } from '../../../notebooks/renderer/trace/reading/reading.js'
import type { Slot } from '../../../notebooks/renderer/trace/reading/slots.js'
import { anyTrace } from './samples/anyTrace.js'
import { doubleVote } from './samples/samples.js'

const stepsIn = (slots: readonly Slot[]) => slots.filter(({ kind }) => kind === 'step').map(({ last }) => last)

test('both sides have all their steps, in order and as many rows, and no row is empty on both', async () => {
  await fc.assert(
    fc.property(anyTrace, anyTrace, (one, other) => {
      const { left, right } = alignmentOf(readingOf(one), readingOf(other))
      assert.equal(left.length, right.length)
      assert.deepEqual(
        stepsIn(left),
        [...one.steps.keys(), one.steps.length].map((step) => step),
      )
      assert.deepEqual(
        stepsIn(right),
        [...other.steps.keys(), other.steps.length].map((step) => step),
      )
      left.forEach(({ kind }, row) => {
        assert.ok(kind === 'step' || right[row].kind === 'step')
      })
    }),
    { seed: 1 },
  )
})

test('a trace beside itself differs nowhere', async () => {
  await fc.assert(
    fc.property(anyTrace, (trace) => {
      const { left, right, differing } = alignmentOf(readingOf(trace), readingOf({ ...trace }))
      assert.equal(differing.size, 0)
      assert.deepEqual(left, right)
    }),
    { seed: 1 },
  )
})

test('a step that one side lacks stands beside a gap, and the states differ until they agree again', () => {
  const whole = doubleVote()
  // Without the crash and the restart in which server2 forgets its vote.
  const lacking = {
    ...whole,
    steps: whole.steps.filter(({ action: { type } }) => type !== 'crash' && type !== 'restart'),
  }
  const { left, right, differing } = alignmentOf(readingOf(whole), readingOf(lacking))
  assert.equal(left.length, 13)
  assert.deepEqual(
    right.flatMap(({ kind }, row) => (kind === 'gap' ? [row] : [])),
    [4, 6],
  )
  assert.ok(left.every(({ kind }) => kind === 'step'))
  // server2 is down on one side in row 5. From row 9 on, it has the same vote on both sides.
  assert.deepEqual(
    [...differing].sort((a, b) => a - b),
    [4, 5, 6, 7, 8],
  )
})
