/** A check on many machines gives the verdicts, counts and traces of one machine, for any number of partitions. */
import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { assign, setup } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { boundedCharges } from '../../../models/boundedCharges.js'
import { paxos } from '../../../models/paxos.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { replay } from '../../../oracles/reference/replay.js'
import { Counts } from '../../../seeded.js'
import { assertSame, NearMachines } from './nearMachines.js'
import { compareOn } from './randomProtocols.js'

function machinesOf(context: TestContext): NearMachines {
  const machines = new NearMachines()
  context.after(() => machines.remove())
  return machines
}

async function agree(context: TestContext, checked: object, options: CheckOptions = {}) {
  const machines = machinesOf(context)
  const report = await machines.check(checked, { ...options, cluster: { partitions: 3 } }, { chaos: 1 })
  assertSame(report, await check(checked as Protocol, { ...options, threads: 1 }))
  assert.deepEqual(machines.files, [])
  return report
}

longTest('two-phase commit has its published size', async (context) => {
  for (const partitions of [1, 2, 7]) {
    const { verdict, statistics } = await machinesOf(context).check(twoPhaseCommit(6), { cluster: { partitions } })
    assert.deepEqual(
      [verdict, statistics.distinct, statistics.generated, statistics.depth],
      ['holds', 50_816, 402_306, 20],
    )
  }
})

test('a violation beyond the bound that a worker meets has its trace', async (context) => {
  const { properties } = await agree(context, boundedCharges(2, 2), { only: ['limit', 'last step'] })
  assert.deepEqual(
    Object.values(properties).map(({ trace }) => trace?.steps.length),
    [3, 3],
  )
})

longTest('Paxos is linearizable', async (context) => {
  assert.equal((await agree(context, paxos(3, 2))).verdict, 'holds')
})

scaledTest('random protocols, with workers that lose and repeat tasks', async () => {
  const counts = new Counts({ compared: effort(3, 18) })
  for (const seed of counts.seeds(1)) counts.add((await compareOn(seed)) ? 'compared' : 'refused')
})

longTest('sentences about steps leave out those beyond the limit on the depth', async () => {
  // In these protocols, only such steps round a timer or send several messages.
  for (const seed of [112, 128]) assert.ok(await compareOn(seed))
})

const counter = (most: number, failsAt = -1) =>
  setup({ types: { context: {} as { count: number } } }).createMachine({
    context: { count: 0 },
    on: {
      add: {
        guard: ({ context }) => context.count < most,
        actions: assign({
          count: ({ context }) => {
            // An ordinary error would only stop the node.
            if (context.count === failsAt) throw new ReferenceError('too far')
            return context.count + 1
          },
        }),
      },
    },
  })
const adding = { counter: [{ event: { type: 'add' }, max: 'unbounded' }] } as const

longTest('a run beyond the states that one machine minimises is that of one machine', async (context) => {
  const far = protocol({
    name: 'Counters',
    nodes: { counter: { machine: counter(7), count: 6 } },
    inputs: adding,
    properties: ({ always, step, noDeadlock }) => ({
      small: always(({ counter }) => counter.reduce((sum, { context }) => sum + context.count, 0) < 30),
      apart: step((_, { counter }) => counter.slice(1).some(({ context }) => context.count < 7)),
      alive: noDeadlock(),
    }),
  })
  const { properties, statistics } = await machinesOf(context).check(far, { cluster: { partitions: 3 } })
  const traces = Object.values(properties).map(({ trace }) => trace!)
  assert.deepEqual(
    traces.map(({ steps, shortest, least }) => [steps.length, shortest, least]),
    [30, 35, 42].map((length) => [length, true, undefined]),
  )
  for (const trace of traces) replay(far as unknown as Protocol, trace)
  assert.equal(statistics.distinct, 8 ** 6)
  assert.deepEqual(properties, (await check(far, { threads: 2, reductions: 'none' })).properties)
})

test('a machine that fails ends the check, unless its level decides all properties', async (context) => {
  const failing = (limit: number) =>
    protocol({
      name: 'Counters',
      nodes: { counter: { machine: counter(9, 3), count: 2 } },
      inputs: adding,
      properties: ({ always }) => ({
        small: always(({ counter }) => counter.some(({ context }) => context.count < limit)),
      }),
    })
  assert.equal((await agree(context, failing(2))).verdict, 'violated')
  const machines = machinesOf(context)
  const { message } = (await check(failing(3)).catch((error) => error)) as Error
  await assert.rejects(machines.check(failing(3), {}), {
    name: 'ProtocolError',
    message,
    stack: /at count \(.*agreement/,
  })
  assert.deepEqual(machines.files, [])
})

longTest('an order that matters is noticed, also if each partition sees only one', async (context) => {
  const collector = setup({ types: { context: {} as { seen: ReadonlySet<string> } } }).createMachine({
    context: { seen: new Set() },
    on: { '*': { actions: assign({ seen: ({ context, event }) => new Set(context.seen).add(event.type) }) } },
  })
  const collecting = (isOk: (seen: ReadonlySet<string>) => boolean) =>
    protocol({
      name: 'Collector',
      nodes: { collector: { machine: collector } },
      inputs: { collector: ['a', 'b', 'c'].map((type) => ({ event: { type }, max: 1 })) as never },
      properties: ({ always }) => ({ ok: always(({ collector: [{ context }] }) => isOk(context.seen)) }),
    })
  assert.equal(
    (
      await agree(
        context,
        collecting((seen) => seen.size < 4),
      )
    ).statistics.distinct,
    8,
  )
  assert.equal(
    (
      await agree(
        context,
        collecting((seen) => [...seen].join('') !== 'cba'),
      )
    ).verdict,
    'violated',
  )
})

test('a condition that is never true is reported, and one that is true in some partition is not', async (context) => {
  const conditional = protocol({
    name: 'Counters',
    nodes: { counter: { machine: counter(3), count: 2 } },
    inputs: adding,
    properties: ({ always }) => ({
      idle: always(
        ({ counter: [one] }) => one.context.count > 3,
        () => true,
      ),
      used: always(
        ({ counter }) => counter.every(({ context }) => context.count === 2),
        () => true,
      ),
    }),
  })
  assert.deepEqual((await agree(context, conditional)).vacuity.antecedents, ['idle: its condition'])
})

longTest('a name that only a partition is asked for is reported', async (context) => {
  const misspelt = protocol({
    name: 'Counters',
    nodes: { counter: { machine: counter(3), count: 2 } },
    inputs: adding,
    properties: ({ always }) => ({
      late: always(({ counter: [one] }) => one.context.count < 2 || !one.hasTag(['fu', 'll'].join(''))),
    }),
  })
  await assert.rejects(machinesOf(context).check(misspelt, {}), /asks for the tag "full"/)
})
