/** The law of regression cells for payloads: whatever the value, the cell fails with the bug and passes with the fix. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { steady, workload } from '../../../../protocols/model/index.js'
import { sourceOf } from '../../../../server/common/wording/expressions.js'
import { check } from '../../../../server/engine/checker/index.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { oddValue, oddValues } from '../../../oracles/laws/random/oddValues.js'
import { cellOf, runCell } from '../../../oracles/laws/support/cells.js'
import { seedOr } from '../../../seeded.js'
import { ledger } from './ledger.js'

/** @param other a harmless payload, which comes first */
async function assertKept(poison: unknown, other: unknown): Promise<void> {
  const event = ({ number }: { number: number }) => ({ type: 'put', value: number > 0 ? poison : other })
  const scenario = { duration: 190, workload: workload.open({ to: 'client1', arrivals: steady(20), event }) }
  const checked = await check(ledger('payload', [poison], [other, poison]), { threads: 1 })
  const simulated = await simulate(ledger('payload', [poison], [other]), { ...scenario, shortest: 0, metrics: false })
  for (const [trace, declared] of [
    [checked.properties.sound.trace, [other, poison]],
    [simulated.properties.sound.causes[0].trace, [other]],
  ] as const) {
    const cell = cellOf(trace!)
    assert.equal((await runCell(cell, ledger('payload', [poison], declared))).asExpected, false, cell)
    assert.equal((await runCell(cell, ledger('none', [poison], declared))).asExpected, true, cell)
  }
}

test('the cell of a counterexample with an odd payload fails with the bug, and passes with the fix', async () => {
  for (const [index, value] of oddValues.entries()) await assertKept(value, oddValues.at(index - 1))
})

scaledTest('that is also so for odd values inside one another', () =>
  fc.assert(fc.property(oddValue, oddValue, assertKept), { seed: seedOr(1), numRuns: effort(20, 2000) }),
)

test('the source of an odd value makes an equal one', async () => {
  const isKept = (value: unknown) => assert.deepEqual(new Function(`return ${Buffer.from(sourceOf(value))}`)(), value)
  for (const value of oddValues) isKept(value)
  await fc.assert(fc.property(oddValue, isKept), { seed: seedOr(1), numRuns: 500 })
})
