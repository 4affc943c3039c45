/** Overlapping connections in reports, simulations and the reference. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol, reply, send } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { tlaOf } from '../../../../../server/features/tla/module.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'
import { assertReplays } from '../../../../oracles/laws/counterexamples.js'
import { agree } from '../../../../oracles/reference/agreement.js'

const client = createMachine({
  initial: 'joining',
  states: { joining: { entry: send('server1', { type: 'join' }), on: { data: 'synced' } }, synced: {} },
  on: { disconnected: '.joining' },
})
const server = createMachine({
  initial: 'alone',
  states: {
    alone: { on: { join: { target: 'sent', actions: reply({ type: 'data' }) } } },
    sent: { on: { disconnected: 'alone' } },
  },
})
const apart = protocol({
  name: 'joins again',
  nodes: { client: { machine: client }, server: { machine: server } },
  network: { order: 'fifo', connections: { breaks: { max: 1 } } },
  properties: ({ stabilizes }) => ({ synced: stabilizes(({ client }) => client[0]!.matches('synced')) }),
})
const overlapping = apart.with({ network: { connections: { overlap: true } } })
const endless = overlapping.with({ network: { connections: { breaks: 'unbounded' } } })

test('a verdict without overlap says so, if something can break', async () => {
  const { verdict, briefAssumptions } = await check(apart)
  assert.equal(verdict, 'holds')
  assert.ok(briefAssumptions!.includes('no overlapping connections'))
  for (const other of [overlapping, apart.with({ network: { connections: { breaks: undefined } } })])
    assert.doesNotMatch((await check(other)).briefAssumptions!.join(), /overlap/)
})

test('a counterexample names the new connection, and can be repeated', async () => {
  const trace = (await check(overlapping)).properties.synced.trace!
  const overtaking = 'server1 ignores join from client1 on a new connection, before it learns of the break'
  assert.ok(trace.steps.some(({ text }) => text === overtaking))
  await assertReplays(trace, overlapping as never)
  const { properties } = await simulate(overlapping, { from: trace, duration: 500, liveness: 400, threads: 1 })
  assert.equal(properties.synced.judgement, 'violated')
})

test('a simulation lets connections overlap only with the option', async () => {
  const options = { runs: 30, threads: 1, duration: 1000, liveness: 900, network: { latency: 5, loss: 0.3 } }
  assert.equal((await simulate(apart, options)).properties.synced.judgement, 'not violated')
  const [{ trace }] = (await simulate(overlapping, options)).properties.synced.causes
  assert.ok(trace!.steps.some(({ text }) => text.includes('on a new connection')))
})

test('the reference agrees on overlap with endless breaks and crashes', async () => {
  assert.ok(await agree(endless as never, 10, 2000))
  assert.ok(await agree(overlapping.with({ faults: { crash: { max: 1 } } }) as never, 10, 2000))
})

test('the export to TLA+ refuses overlap', () => {
  assert.throws(() => tlaOf(overlapping as never), /`network.connections`/)
})
