import assert from 'node:assert/strict'
import { test } from 'node:test'
import { lastRunOf, planCall } from '../../../extension/notebook/protocols/callPlan.js'
import { factsOf } from '../../../server/runtime/language/cellFacts.js'

const read = (...texts: string[]) => texts.map((text) => ({ ...factsOf({ id: 'cell', text }), text }))

test('a new cell follows the last one that runs the same protocol', () => {
  const runs = ['await check(trip)', 'const n = 1', 'await doubt(trip)', 'await check(other)']
  assert.equal(lastRunOf('trip', read(...runs))?.text, 'await doubt(trip)')
  assert.equal(lastRunOf('trip', read(...runs, 'const trip = other', 'await explore(trip)'))?.text, 'await doubt(trip)')
  assert.equal(lastRunOf('trip', read('// await check(trip)')), undefined)
})

test("the lenses share one import, which hides none of the author's names", () => {
  const own = "import { check } from 'protocol-notebook'\nfunction explore() {}"
  const shared = planCall('doubt', read(own)).imports
  assert.equal(shared, "import { doubt, simulate } from 'protocol-notebook'")
  for (const name of ['check', 'doubt', 'simulate'] as const)
    assert.deepEqual(planCall(name, read(own, shared)), { callee: name })
})

test("a lens neither hides nor calls the author's function of the same name", () => {
  const callee = 'protocolNotebook.check'
  const imports = "import * as protocolNotebook from 'protocol-notebook'"
  for (const own of ['function check() {}', "import { check } from './mine.js'", 'const { check } = tools']) {
    assert.deepEqual(planCall('check', read(own)), { callee, imports })
    assert.deepEqual(planCall('check', read("import { check } from 'protocol-notebook'", own, imports)), { callee })
  }
})
