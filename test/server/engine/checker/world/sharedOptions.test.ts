/** One object of options serves both a check and a simulation. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'

const machine = createMachine({ initial: 'on', states: { on: { after: { 10: 'off' } }, off: {} } })
const lamp = protocol({ name: 'Lamp', nodes: { lamp: { machine } } })

test('each uses its own options, and names those that it ignores', async () => {
  const options = { threads: 1, states: 1000, duration: 100, network: { latency: 5 }, description: 'small' }
  const checked = await check(lamp, options)
  assert.equal(checked.statistics.distinct, 2)
  assert.deepEqual(checked.warnings, ['The check ignores `duration` and `network`, which only a simulation uses.'])
  const simulated = await simulate(lamp, options)
  assert.equal(simulated.duration, 100)
  assert.deepEqual(simulated.warnings, ['The simulation ignores `states`, which only a check uses.'])
})

test('an option that is misspelt, or would have changed the model, is an error', async () => {
  const ofNeither = { duraton: 5, stats: 5, faults: {}, within: () => true, order: 'fifo', storage: { torn: true } }
  const ofWorld = { network: { loss: 0.1 }, chaos: {}, timeline: [], workload: [], nodes: {}, delays: {} }
  for (const [name, value] of Object.entries({ ...ofNeither, ...ofWorld }))
    await assert.rejects(check(lamp, { [name]: value }), new RegExp(`: ${name} is `))
  for (const [name, value] of Object.entries(ofNeither))
    await assert.rejects(simulate(lamp, { [name]: value }), new RegExp(`: ${name} is `))
})
