import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import {
  oneOf,
  type Protocol,
  protocol,
  type RunStep,
  reply,
  type SimulationOptions,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { tracesOfReport } from '../../../../server/common/editor/outputTraces.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { check } from '../../../../server/engine/checker/index.js'
import { doubt } from '../../../../server/features/doubt/doubt.js'
import { replay } from '../../../../server/tools/replay/index.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { cellOf, runCell } from '../../../oracles/laws/support/cells.js'
import { type Bug, ledger, scenarios } from './ledger.js'

async function counterexamplesOf(model: Protocol, options: SimulationOptions): Promise<Trace[]> {
  const traces = tracesOfReport(await simulate(model, options)).map(({ trace }) => trace)
  assert.equal(traces[0]?.purpose, 'violation')
  return traces
}

/** Does the cell pass with each of the protocols? */
async function passes(cell: string, models: readonly Protocol[], options?: SimulationOptions): Promise<boolean[]> {
  const passed: boolean[] = []
  for (const model of models) passed.push((await runCell(cell, model, options)).asExpected)
  return passed
}

for (const [bug, scenario] of Object.entries(scenarios)) {
  test(`a cell fails with the bug and passes with the fix, beyond the declared model: ${bug}`, async () => {
    const models = [ledger(bug as Bug), ledger('none')]
    assert.equal((await check(models[0])).verdict, 'holds')
    for (const trace of await counterexamplesOf(models[0], { duration: 1000, threads: 1, ...scenario })) {
      const cell = cellOf(trace, true)
      assert.ok(cell.split('\n').length <= trace.steps.length + 7, cell)
      assert.deepEqual(await passes(cell, models), [false, true], cell)
      // Release 0.7.0 wrote it so.
      assert.deepEqual(await passes(cell.replace(', simulated: true', ''), models), [false, true], cell)
    }
  })
}

const store = (durable: readonly 'value'[]) => {
  const client = createMachine({
    initial: 'asking',
    states: { asking: { entry: send('server1', { type: 'store' }), on: { stored: 'sure' } }, sure: {} },
  })
  const server = createMachine({
    context: { value: 0 },
    on: { store: { actions: [assign({ value: 1 }), reply({ type: 'stored' })] } },
  })
  return protocol({
    name: 'A store',
    nodes: { client: { machine: client }, server: { machine: server, durable } },
    properties: ({ always }) => ({
      kept: always(({ client, server }) => !client[0].matches('sure') || server[0].context.value === 1),
    }),
  })
}

const stored: RunStep[] = [
  { deliver: { type: 'store' }, from: 'client1', to: 'server1' },
  { deliver: { type: 'stored' }, from: 'server1', to: 'client1' },
]

test('a crash or a partition that the protocol does not declare is no fix, but still no step of a scenario', async () => {
  const cuts: RunStep[] = [{ partition: [['client1', 'server1']] }, { partition: [['server1', 'client1']] }]
  for (const steps of [[], cuts, [cuts[0], { heal: true as const }]].map((some) => [
    ...stored,
    ...some,
    { crash: 'server1' },
  ])) {
    assert.equal((await replay(store([]), steps, { regression: 'kept' })).properties.kept?.verdict, 'violated')
    assert.equal((await replay(store(['value']), steps, { regression: 'kept' })).asExpected, true)
    assert.equal((await replay(store(['value']), steps)).asExpected, false)
  }
})

test('a value that was written as its JSON reads is no fix', async () => {
  for (const [value, written] of [
    [-0, 0],
    [{ $set: [1] }, new Set([1])],
    [{ $undefined: true }, undefined],
    [new Set([Number.NaN, 'NaN']), new Set(['NaN'])],
  ]) {
    const steps = [
      { input: { type: 'put', value: written }, at: 'client1' },
      { deliver: { type: 'store', value: written }, to: 'server1' },
    ]
    // A regression also tries other payloads, which would hide a step that does not match.
    for (const options of [{ regression: 'sound' }, {}]) {
      const { properties } = await replay(ledger('payload', [value], [value]), steps, options)
      assert.equal(properties.sound?.verdict, 'violated')
    }
  }
})

test('a simulated payload is not taken for a declared one of which it is a part', async () => {
  const models = [ledger('payload', [undefined]), ledger('none')]
  const timeline = [{ at: 1, fault: 'input', node: 'client1', event: { type: 'put' } }] as const
  const [trace] = await counterexamplesOf(models[0], { duration: 100, timeline })
  assert.deepEqual(await passes(cellOf(trace), models), [false, true])
})

test('the cell of a run with a fault that `doubt` has added has that fault', async () => {
  const models = [ledger('duplication', [2], [0, 1]), ledger('none', [2], [0, 1])]
  const { faults } = await doubt(models[0], { threads: 1, wider: false })
  const { trace } = faults.find(({ name }) => name === 'reordered messages')!
  assert.match(cellOf(trace!), /model\.with\(\{ network: \{ order: 'unordered' \} \}\)/)
  assert.deepEqual(await passes(cellOf(trace!), models), [false, true])
})

test('a stricter `when` is a fix', async () => {
  const model = ledger('payload', [0])
  const { trace } = (await check(model)).properties.sound
  const guarded = model.with({
    inputs: { client: [{ event: { type: 'put', value: 0 }, max: 1, when: () => false }] },
  } as never)
  assert.deepEqual(await passes(cellOf(trace!), [model, guarded]), [false, true])
})

const waiting = (timeoutMs: number, latencyMs: number, timing?: Protocol['timing']): Protocol => {
  const client = createMachine(
    {
      initial: 'asking',
      states: {
        asking: { entry: send('server1', { type: 'ask' }), on: { answer: 'done' }, after: { timeout: 'failed' } },
        done: {},
        failed: {},
      },
    },
    { delays: { timeout: timeoutMs } },
  )
  const server = createMachine(
    {
      initial: 'idle',
      states: {
        idle: { on: { ask: 'busy' } },
        busy: { after: { work: 'idle' }, exit: send('client1', { type: 'answer' }) },
      },
    },
    { delays: { work: latencyMs } },
  )
  return protocol({
    name: 'Waiting',
    nodes: { client: { machine: client }, server: { machine: server } },
    timing,
    properties: ({ always, eventually }) => ({
      patient: always(({ client }) => !client[0].matches('failed')),
      ends: eventually(({ client }) => !client[0].matches('asking')),
    }),
  }) as unknown as Protocol
}

test('the cell of a missed deadline repeats the simulation, because the same steps may come in time', async () => {
  const options = { duration: 1000, liveness: 100, expect: { ends: 'violated' } } as const
  const [trace] = await counterexamplesOf(waiting(900, 500), options)
  assert.deepEqual(await passes(cellOf(trace, true), [waiting(900, 500), waiting(900, 10)], options), [false, true])
  assert.throws(() => cellOf(trace), /do not repeat its run/)
})

test('a longer timeout is a fix in a timed protocol', async () => {
  const models = [waiting(40, 50, synchronous({ delta: 10 })), waiting(100, 50, synchronous({ delta: 10 }))]
  const options = { duration: 1000 }
  const [trace] = await counterexamplesOf(models[0], options)
  assert.deepEqual(await passes(cellOf(trace, true), models, options), [false, true])
  assert.deepEqual(await passes(cellOf(trace), [models[0]]), [false])
})

test('a cell says how a simulated run starts, if a replay cannot try every start', async () => {
  const drawing = createMachine({ context: () => ({ bit: Math.floor(2 * Math.random()) }) })
  const given = createMachine({ context: ({ input }) => ({ bit: input as number }) })
  for (const role of [{ machine: drawing }, { machine: given, input: () => oneOf(0, 1) }]) {
    const model = protocol({
      name: 'Bits',
      nodes: { node: { ...role, count: 30 } },
      properties: ({ always }) => ({ zero: always(({ node }) => node.every(({ context }) => context.bit === 0)) }),
    }) as unknown as Protocol
    const [trace] = await counterexamplesOf(model, { shortest: 0 })
    assert.deepEqual(await passes(cellOf(trace), [model]), [false])
  }
})
