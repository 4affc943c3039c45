/** The short assumptions and the warnings are made from the checker's own phrases, so they must keep knowing them. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { briefAssumptions, warningsOf } from '../../../../notebooks/renderer/report/smallPrint.js'
import { type Protocol, protocol, synchronous } from '../../../../protocols/model/index.js'
import { assumptionsOf as recordsOf } from '../../../../server/checker/index.js'
import { finerTickText } from '../../../../server/checker/ticks/sentences.js'
import { assumptionText } from '../../../../server/wire/assumptions.js'
import { sampleReports } from '../samples/samples.js'

const assumptionsOf = (...given: Parameters<typeof recordsOf>) => recordsOf(...given).map(assumptionText)
const machine = createMachine({ initial: 'idle', states: { idle: { after: { 100: 'done' } }, done: {} } })
const plain = protocol({ name: 'Timers', nodes: { server: { machine, count: 3 } } }) as unknown as Protocol
const { holds } = sampleReports()

test('a model without faults', () => {
  assert.deepEqual(briefAssumptions({ assumptions: assumptionsOf(plain), properties: {} }), [
    '3 servers',
    'no faults',
    'asynchronous',
  ])
})

test('bounds, faults, fairness and the finest tick come first', () => {
  const assumptions = assumptionsOf(
    plain.with({
      network: { order: 'fifo', loss: 'unbounded' },
      faults: { crash: { max: 1 } },
      timing: synchronous({ delta: 20 }),
      within: () => true,
      properties: ({ eventually }) => ({ ends: eventually(() => true) }),
    }),
  )
  const properties = {
    ends: { kind: 'eventually', verdict: 'holds', asExpected: true, text: finerTickText(5, 99) },
  } as const
  assert.deepEqual(briefAssumptions({ assumptions, properties }), [
    ...['3 servers', 'bounded states', 'any losses', '≤ 1 crash', 'no other faults'],
    ...['weak fairness', 'ticks of 5 ms', 'FIFO', 'delays ≤ 20 ms'],
  ])
})

test('a fault that cannot happen is a warning, and no assumption', () => {
  const lossy = plain.with({ network: { loss: { max: 1 } } })
  const assumptions = assumptionsOf(lossy, false, [{ fault: 'loss', reason: 'no message is ever in flight' }])
  assert.deepEqual(briefAssumptions({ assumptions, properties: {} }), ['3 servers', 'no faults', 'asynchronous'])
  const warnings = warningsOf({ ...holds, assumptions })
  assert.ok(warnings.includes('Loss is declared but can never happen (no message is ever in flight).'))
})

test('what was left out of the model comes before the end of the line, which may be cut', () => {
  const limited = plain.with({ inputs: { server: [{ event: { type: 'poke' }, max: 2 }] }, initially: () => true })
  const assumptions = [...assumptionsOf(limited), 'the action "save" of server is recorded and not run']
  assert.deepEqual(briefAssumptions({ assumptions, properties: {} }), [
    ...['3 servers', 'restricted initial states', '"save" not run', 'no faults'],
    ...['input poke to server: up to 2 times', 'asynchronous'],
  ])
})

test('nodes that leave and clocks that drift are faults', () => {
  for (const changes of [{ membership: { leave: { max: 1 } } }, { timing: synchronous({ delta: 20, drift: 0.1 }) }]) {
    const assumptions = assumptionsOf(plain.with(changes), false, [])
    assert.ok(briefAssumptions({ assumptions, properties: {} }).includes('no other faults'))
  }
})
