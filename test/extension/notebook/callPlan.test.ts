import assert from 'node:assert/strict'
import { test } from 'node:test'
import { lastRunOf, planCall } from '../../../extension/notebook/protocols/callPlan.js'
import { factsOf } from '../../../server/runtime/language/cellFacts.js'

const read = (...texts: string[]) => texts.map((text) => ({ ...factsOf({ id: 'cell', text }), text }))

test('a new cell follows its protocol, and the mere calls directly below that', () => {
  const runs = ['await check(trip)', 'await doubt(trip)', 'await check(other)', 'await play(trip)']
  assert.equal(lastRunOf('trip', read(...runs))?.text, 'await doubt(trip)')
  assert.equal(lastRunOf('trip', read(...runs, 'const trip = other', 'await explore(trip)'))?.text, 'await doubt(trip)')
  assert.equal(lastRunOf('trip', read('const crashes = 0 // ←\nawait simulate(trip)', ...runs)), undefined)
  assert.equal(lastRunOf('trip', read('// await check(trip)')), undefined)
})

test('a new cell imports only its own function, and never waits for the call of another lens', () => {
  const own = "import { check } from 'protocol-notebook'\nconst trip = 1\nawait check(trip)"
  const imports = "import { simulate } from 'protocol-notebook'"
  assert.deepEqual(planCall('check', read(own)), { callee: 'check' })
  assert.deepEqual(planCall('simulate', read(own)), { callee: 'simulate', imports })
  assert.deepEqual(planCall('simulate', read(own, imports)), { callee: 'simulate' })
  assert.deepEqual(planCall('simulate', read(own, `${imports}\nawait simulate(trip)`)), { callee: 'simulate', imports })
})

test("a lens neither hides nor calls the author's function of the same name", () => {
  const callee = 'protocolNotebook.check'
  const imports = "import * as protocolNotebook from 'protocol-notebook'"
  for (const own of ['function check() {}', "import { check } from './mine.js'", 'const { check } = tools']) {
    assert.deepEqual(planCall('check', read(own)), { callee, imports })
    assert.deepEqual(planCall('check', read("import { check } from 'protocol-notebook'", own, imports)), { callee })
  }
})
