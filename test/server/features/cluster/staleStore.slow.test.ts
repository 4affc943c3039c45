/** A check that goes on from the store has the result of a fresh one, also after a change that no digest can see. */
import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import type { Protocol } from '../../../../protocols/model/index.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { longTest, test } from '../../../effort.js'
import { changedBounds, changedProperties, changedSteps, hide } from '../../engine/search/checkpoint/hiddenChanges.js'
import { assertSame, NearMachines } from './nearMachines.js'

const options = { complete: true, inFlight: 2, depth: 9 }

/** Machines whose store has the first six levels of a check with a hidden value. */
async function interrupted(context: TestContext, declared: Protocol, value: number, more: CheckOptions = {}) {
  const machines = new NearMachines()
  context.after(() => machines.remove())
  const stop = new AbortController()
  hide(value)
  const before = ({ parcels }: { readonly parcels: readonly unknown[] }) => parcels.length === 6 && stop.abort()
  await machines.check(declared, { ...options, ...more, signal: stop.signal }, { before })
  assert.ok(stop.signal.aborted)
  return machines
}

/** @returns the first level that the second check has worked on */
async function assertFresh(context: TestContext, declared: Protocol, before: number, afterwards: number) {
  const machines = await interrupted(context, declared, before)
  hide(afterwards)
  const levels: number[] = []
  const report = await machines.check(declared, options, { before: ({ parcels }) => levels.push(parcels.length + 1) })
  assertSame(report, await check(declared, options))
  return Math.min(...levels)
}

for (const [kind, declared] of Object.entries(changedProperties)) {
  const declare = kind === 'an invariant' ? test : longTest
  declare(`${kind} is judged again`, async (context) => {
    assert.equal(await assertFresh(context, declared, 99, 2), 1)
    assert.equal(await assertFresh(context, declared, 2, 99), 1)
    assert.equal(await assertFresh(context, declared, 2, 2), 7)
  })
}

longTest('a bound is judged again', async (context) => {
  for (const declared of changedBounds) {
    for (const afterwards of [3, 4, 5])
      assert.equal(await assertFresh(context, declared, 4, afterwards), afterwards === 4 ? 7 : 1)
  }
})

for (const [what, declared] of Object.entries(changedSteps)) {
  const declare = what === 'a guard' ? test : longTest
  declare(`${what} that has changed makes the check begin anew`, async (context) => {
    assert.equal(await assertFresh(context, declared, 1, 2), 1)
  })
}

test('a named folder is refused after such a change', async (context) => {
  const [declared, cluster] = [changedProperties['an invariant'], { folder: 'nightly' }]
  const machines = await interrupted(context, declared, 99, { cluster })
  hide(2)
  await assert.rejects(machines.check(declared, { ...options, cluster }), /its steps or its predicates have changed/)
})
