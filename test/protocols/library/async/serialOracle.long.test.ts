/**
 * `asIfSerial()` on random handlers, against an oracle that shares no code with it: it executes every interleaving and
 * every permutation of the same programs on a plain object.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { check } from '../../../../server/api.js'
import { type Plan, plans, protocolOf } from '../../../oracles/laws/random/serialRuns.js'
import { Counts, seedOr } from '../../../seeded.js'
import { judge } from './serialOracle.js'

test('the verdict on random handlers is that of all interleavings against all permutations', async () => {
  const counts = new Counts({
    serial: 30,
    'gives up': 6,
    race: 30,
    hang: 5,
  })
  const agrees = async (plan: Plan) => {
    const expected = judge(plan)
    const { verdict } = (await check(protocolOf(plan), { threads: 1 })).properties.serial
    assert.equal(verdict, expected === 'race' || expected === 'hang' ? 'violated' : 'holds')
    counts.add(expected)
  }
  await counts.draw(fc.property(plans, agrees), { seed: seedOr(1) })
})
