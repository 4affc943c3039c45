import '../../../../server/features/handlers/index.js'
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sharedEngine } from '../../../../protocols/drivers/sharedEngine.js'
import { defer, unwind } from '../../../../protocols/model/cleanups.js'
import { isSpuriousTimeout } from '../../../../server/engine/checker/attempts/restarts.js'
import { internalsOf } from '../../../../server/engine/code/inspector.js'
import { evaluate, pure, TimedOut, withTimeout } from '../../../../server/engine/confinement/index.js'
import { running } from '../../../../server/engine/confinement/values/running.js'

function spin(): never {
  for (;;);
}

test('a timeout runs the cleanups of the terminated code, the latest first, even if one throws', () => {
  const ran: string[] = []
  const level = defer(() => ran.push('outside'))
  const work = () => {
    defer(() => ran.push('outer'))
    defer(() => assert.fail(`${ran.push('inner')}`))
    spin()
  }
  assert.throws(() => withTimeout(300, work), TimedOut)
  assert.deepEqual(ran, ['inner', 'outer'])
  unwind(level)
  assert.deepEqual(ran, ['inner', 'outer', 'outside'])
})

test('a predicate that is terminated leaves no replaced globals', () => {
  const before = [Date, Math.random, setTimeout]
  pure(() => {})
  assert.throws(() => withTimeout(1000, () => pure(() => evaluate('endless', spin))), { isStuck: true })
  assert.deepEqual([Date, Math.random, setTimeout], before)
  assert.equal(running.property !== undefined, false)
})

test("a search begins again if the time was not spent in the author's code", () => {
  assert.throws(() => withTimeout(20, spin), { isStuck: false })
  assert.equal(isSpuriousTimeout(new TimedOut(true)), false)
  assert.equal(isSpuriousTimeout(new TimedOut(false)), true)
})

test('a shared engine survives an error, but not a timeout', () => {
  const guarded = sharedEngine('Lua')
  assert.throws(() => guarded(() => assert.fail('of a script')), /of a script/)
  assert.equal(
    guarded(() => 1),
    1,
  )
  assert.throws(() => withTimeout(300, () => guarded(spin)), TimedOut)
  assert.throws(() => guarded(() => 1), /Lua was stopped/)
})

test('a timeout inside a call of the inspector leaves no error behind', async () => {
  const inspectForEver = () => {
    for (;;) internalsOf(() => 1)
  }
  for (let round = 0; round < 10; round++) assert.throws(() => withTimeout(30, inspectForEver), TimedOut)
  await new Promise(setImmediate)
})

test('no timeout gets lost in the inspector, even if the work catches errors', () => {
  const inspectUntilError = () => {
    try {
      for (;;) internalsOf(() => 1)
    } catch {}
  }
  for (let round = 0; round < 40; round++) assert.throws(() => withTimeout(5, inspectUntilError), TimedOut)
  assert.deepEqual(internalsOf(Object(1)), [1])
})
