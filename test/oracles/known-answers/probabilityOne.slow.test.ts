/** Published results about randomised algorithms, which hold with probability 1. */
import assert from 'node:assert/strict'
import { choose, type Machines, type Protocol, toss } from '../../../protocols/model/index.js'
import type { PropertyReport } from '../../../server/common/report/report.js'
import { check } from '../../../server/engine/checker/check.js'
import { test } from '../../effort.js'
import { freePhilosophers, tieBreak, walkingTokens } from '../../models/liveness/randomised.js'
import { replay } from '../reference/replay.js'

/** The verdicts in all fair runs, and those with probability 1. The reference replays every counterexample. */
async function verdictsOf<R extends Machines, P extends string>(protocol: Protocol<R, P>): Promise<string[][]> {
  const verdicts: string[][] = []
  for (const chance of ['none', 'fair'] as const) {
    const variant = protocol.with({ fairness: { chance } })
    const properties = Object.values<PropertyReport>((await check(variant)).properties)
    for (const { trace } of properties) if (trace) replay(variant as unknown as Protocol, trace)
    verdicts.push(properties.map(({ verdict }) => verdict))
  }
  return verdicts
}

const chosen = () => choose(true, false)

test('free philosophers never deadlock with probability 1, but one may starve', async () => {
  assert.deepEqual(await verdictsOf(freePhilosophers(3)), [
    ['violated', 'violated'],
    ['holds', 'violated'],
  ])
  assert.deepEqual((await verdictsOf(freePhilosophers(2, chosen)))[1], ['violated', 'violated'])
})

test('the tokens of Israeli and Jalfon merge with probability 1, unless the scheduler steers them', async () => {
  assert.deepEqual(await verdictsOf(walkingTokens(5)), [['violated'], ['holds']])
  assert.deepEqual(await verdictsOf(walkingTokens(4, chosen)), [['violated'], ['violated']])
})

test('two coins break a tie, and so does one that is tossed last', async () => {
  assert.deepEqual(await verdictsOf(tieBreak(toss, toss)), [['violated'], ['holds']])
  assert.deepEqual(await verdictsOf(tieBreak(chosen, toss)), [['violated'], ['holds']])
  assert.deepEqual(await verdictsOf(tieBreak(toss, chosen)), [['violated'], ['violated']])
})
