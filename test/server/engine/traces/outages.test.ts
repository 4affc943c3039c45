/** Crashes and partitions in a simulated run that misses a goal. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol, send } from '../../../../protocols/model/index.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

const hub = createMachine({
  initial: 'lonely',
  states: {
    lonely: { on: { call: 'called' } },
    called: { after: { 20: 'lonely' } },
  },
})
const caller = createMachine({
  initial: 'calling',
  states: { calling: { entry: send('hub1', { type: 'call' }), after: { 50: { target: 'calling', reenter: true } } } },
})
const callers = protocol({
  name: 'callers',
  nodes: { hub: { machine: hub }, caller: { machine: caller, count: 2 } },
  faults: { crash: { max: 1, restart: false } },
  properties: ({ infinitelyOften }) => ({
    heard: infinitelyOften(({ hub }) => hub[0]!.matches('called')),
  }),
})
const world = { threads: 1, duration: 4000, liveness: 1000, network: { latency: 5, unreachable: 'lose' } } as const

test('shrinking drops a repair only with its fault', async () => {
  const { properties } = await simulate(callers, {
    ...world,
    // Only the last crash is needed. Without their repairs, the first two faults would cause a stall of their own.
    timeline: ({ at }) => [
      at(0).crash('caller1').for(50),
      at(100).partition('caller2').for(500),
      at(800).crash('hub1'),
    ],
  })
  const { steps } = properties.heard.causes[0]!.trace!
  const faults = steps.flatMap(({ action: { type } }) => (/crash|restart|partition|heal/.test(type) ? type : []))
  assert.deepEqual(faults, ['crash'])
  assert.equal(steps.find(({ action }) => action.type === 'crash')!.time, 800)
})

test('a stall shows the partition in force and a late crash, and its loop begins after them', async () => {
  const { properties } = await simulate(callers, {
    ...world,
    timeline: ({ at }) => [at(0).partition('caller2'), at(1000).crash('caller1')],
  })
  const { stall, steps, shown } = properties.heard.causes[0]!.trace!
  const [cut, crash] = ['partition', 'crash'].map((type) => steps.findIndex(({ action }) => action.type === type) + 1)
  assert.ok(shown!.includes(cut!) && shown!.includes(crash!) && stall!.round! >= crash!)
  assert.match(stall!.text, /Afterwards, caller1 crashes/)
  assert.doesNotMatch(stall!.text, /is lost/)
})
