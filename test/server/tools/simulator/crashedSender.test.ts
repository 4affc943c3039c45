/** A simulated crash loses what its node has in flight, by the rule of a check. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Machines, type Protocol, protocol, type SimulationOptions } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { hearsOnly, node, recorder, type State, sender } from '../../../trap.js'

const heard = ({ b }: State): string => [...b[0].context.heard].sort().join('')
/** A simulation judges no state between two steps of nodes, so one step has to follow the losses. */
const late = node({ initial: 'early', states: { early: { after: { 50: 'late' } }, late: {} } })
const outcomes = ['', 'x', 'y', 'z', 'xy', 'xz', 'yz', 'xyz']

/** Each outcome is a goal: what the receiver has heard once nothing is in flight. */
const talk = (declared: object) =>
  protocol<Machines, string>({
    name: 'Last words',
    nodes: { a: sender('x', 'y', 'z'), b: recorder(), c: late },
    faults: { crash: { max: 1, nodes: ['a'], restart: false } },
    ...declared,
    properties: ({ reachable }) =>
      Object.fromEntries(
        outcomes.map((each) => [
          `[${each}]`,
          reachable((state) => state.messages.length === 0 && heard(state as never) === each),
        ]),
      ),
  }) as Protocol

const timeline = [{ at: 1, fault: 'crash', node: 'a1' }] as const
const options = { timeline, duration: 100, runs: 60, threads: 1, shortest: 0, network: { latency: 5 } } as const

async function simulated(model: Protocol, more: SimulationOptions = {}): Promise<string[]> {
  const { properties } = await simulate(model, { ...options, ...more })
  return outcomes.filter((each) => properties[`[${each}]`].judgement === 'reached')
}

async function checked(model: Protocol): Promise<string[]> {
  const { properties } = await check(model, { threads: 1 })
  return outcomes.filter((each) => properties[`[${each}]`].verdict === 'holds')
}

for (const [title, declared, expected] of [
  ['any of its messages', {}, outcomes],
  ['a suffix of a FIFO link', { network: { order: 'fifo' } }, ['', 'x', 'xy', 'xyz']],
  [
    'nothing with `losesMessages: false`',
    { faults: { crash: { max: 1, nodes: ['a'], losesMessages: false } } },
    ['xyz'],
  ],
  ['nothing if only a partition is declared', { faults: { partition: { max: 1, nodes: ['a'] } } }, ['xyz']],
] as const) {
  test(`the crash of a sender loses ${title}, in a simulation as in a check`, async () => {
    assert.deepEqual(await simulated(talk(declared)), expected)
    assert.deepEqual(await checked(talk(declared)), expected)
  })
}

test("nothing is lost with `unreachable: 'wait'`, or once it is in the receiver's queue", async () => {
  assert.deepEqual(await simulated(talk({}), { network: { latency: 5, unreachable: 'wait' } }), ['xyz'])
  assert.deepEqual(await simulated(talk({}), { network: { latency: 0.5 }, nodes: { b: { service: 5 } } }), ['xyz'])
})

test('an intervention loses only what it says, also when its timeline is repeated', async () => {
  const steered = { timeline: [], interventions: timeline, runs: 10 }
  assert.deepEqual(await simulated(talk({}), steered), ['xyz'])
  const { run } = await simulate(talk({}), { ...options, ...steered, runs: 1 })
  assert.deepEqual(await simulated(talk({}), { timeline: run.timeline, runs: 10 }), ['xyz'])
})

test('a trace names the crash as the cause of the loss, and the recorded timeline repeats the run', async () => {
  const model = talk({}).with({
    properties: ({ always }) => ({ gap: always((state) => !hearsOnly('z')(state as never)) }),
  }) as Protocol
  const chaos = { crash: { every: 1, nodes: ['a'] } }
  const { properties } = await simulate(model, { ...options, timeline: [], chaos })
  const [{ trace, seed }] = properties.gap.causes
  const losses = trace!.steps.filter(({ action }) => action.type === 'lose')
  assert.ok(losses.length > 0 && losses.every(({ text }) => text.endsWith('because a1 has crashed')))
  const { run } = await simulate(model, { ...options, timeline: [], chaos, seed, runs: 1 })
  const again = await simulate(model, { ...options, timeline: run.timeline, seed, runs: 1 })
  assert.equal(again.run.hash, run.hash)
})

test('a crash among the steps of `from` loses only what those steps lose', async () => {
  const down = talk({}).with({
    properties: ({ reachable }) => ({ down: reachable(({ a, messages }) => !a[0].up && messages.length === 3) }),
  }) as Protocol
  const from = (await check(down, { threads: 1, only: ['down'] })).properties.down.trace
  assert.deepEqual(await simulated(talk({}), { from, timeline: [], runs: 20 }), ['xyz'])
})
