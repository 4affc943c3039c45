/** A run that is too far to be minimised is the same for any number of threads, on a cluster, and with any storage. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { assign, setup } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { Minimiser } from '../../../../../server/engine/traces/index.js'
import type { Task } from '../../../../../server/features/cluster/checks/tasks.js'
import { effort, longTest, scaledTest, test } from '../../../../effort.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { Counts } from '../../../../seeded.js'
import { NearMachines } from '../../../features/cluster/nearMachines.js'
import { compareOn } from '../../../features/cluster/randomProtocols.js'
import { compareChosenOn } from './chosenInThreads.js'
import { withFarProperties } from './farProperties.js'

function minimisingAtMost(context: TestContext, states: number): void {
  const before = Minimiser.maxStates
  Minimiser.maxStates = states
  context.after(() => {
    Minimiser.maxStates = before
  })
}

function machinesOf(context: TestContext): NearMachines {
  const machines = new NearMachines()
  context.after(() => machines.remove())
  return machines
}

type Managers = { readonly rm: readonly { matches(state: never): boolean }[] }
const count = (now: object, state: string) => (now as Managers).rm.filter((node) => node.matches(state as never)).length

/** Two-phase commit with a witness in its first levels, and with later findings of a state and of a step. */
const commit = (managers: number) =>
  (twoPhaseCommit(managers) as unknown as Protocol).with({
    properties: ({ always, reachable, step }): Protocol['properties'] => ({
      early: reachable((now) => count(now, 'prepared') === 2),
      state: always((now) => count(now, 'committed') < 2),
      step: step((before, after) => count(after, 'committed') <= Math.max(2, count(before, 'committed'))),
    }),
  })

function assertReal(checked: object, { properties }: CheckReport): void {
  for (const { trace } of Object.values(properties)) replay(checked as Protocol, trace!)
}

scaledTest('random protocols, in threads and with a compact table', async () => {
  const counts = new Counts({ compared: effort(2, 11), runs: effort(4, 26) })
  for (const seed of counts.seeds(1)) {
    const runs = await compareChosenOn(seed)
    if (runs === undefined) counts.add('refused')
    else counts.add(runs > 0 ? 'compared' : 'skipped')
    counts.add('runs', runs ?? 0)
  }
})

longTest('random protocols, on a cluster whose workers lose and repeat tasks', async (context) => {
  const counts = new Counts({ compared: 5 })
  minimisingAtMost(context, 0)
  for (const seed of counts.seeds(1)) counts.add((await compareOn(seed, withFarProperties)) ? 'compared' : 'refused')
})

longTest('threads and checkpoints do not change a run', async (context) => {
  minimisingAtMost(context, 1000)
  const [checked, only] = [commit(7), ['state']]
  const { properties } = await check(checked, { only, threads: 1 })
  assert.deepEqual((await check(checked, { only, threads: 3 })).properties, properties)
  const checkpoint = join(machinesOf(context).folder, 'checkpoint')
  assert.equal((await check(checked, { only, checkpoint, signal: AbortSignal.abort() })).verdict, 'unknown')
  assert.deepEqual((await check(checked, { only, checkpoint, threads: 2 })).properties, properties)
})

longTest('partitions and their checkpoints do not change a run', async (context) => {
  minimisingAtMost(context, 100)
  const checked = commit(4)
  const alone = await check(checked)
  assertReal(checked, alone)
  assert.deepEqual(
    Object.values(alone.properties).map(({ trace }) => [trace?.steps.length, trace?.shortest, trace?.least?.nodes]),
    [
      [2, true, 2],
      [11, true, undefined],
      [12, true, undefined],
    ],
  )
  const machines = machinesOf(context)
  for (const partitions of [1, 3])
    assert.deepEqual((await machines.check(checked, { cluster: { partitions } })).properties, alone.properties)
  const stop = new AbortController()
  await machines.check(
    checked,
    { signal: stop.signal },
    { before: ({ parcels }) => parcels.length === 8 && stop.abort() },
  )
  assert.notDeepEqual(machines.files, [])
  assert.deepEqual((await machines.check(checked, {})).properties, alone.properties)
})

longTest('a check whose keys are on disk shows the runs of one that has enough memory', async (context) => {
  minimisingAtMost(context, 1000)
  type Now = Parameters<typeof count>[0]
  const checked = (twoPhaseCommit(7) as unknown as Protocol).with({
    properties: ({ always, reachable }): Protocol['properties'] => ({
      early: reachable((now: Now) => count(now, 'prepared') === 2),
      late: always((now: Now) => count(now, 'committed') < 3),
    }),
  })
  const memory = 5 * 2 ** 20
  const roomy = await check(checked, { complete: true, threads: 1 })
  assert.ok(roomy.statistics.memoryBytes > memory, 'the states do not fit')
  assert.deepEqual((await check(checked, { complete: true, memory, threads: 2 })).properties, roomy.properties)
})

const counter = setup({ types: { context: {} as { count: number } } }).createMachine({
  context: { count: 0 },
  on: {
    add: { guard: ({ context }) => context.count < 3, actions: assign({ count: ({ context }) => context.count + 1 }) },
  },
})
const adding = { counter: [{ event: { type: 'add' }, max: 'unbounded' }] } as const

test('a run ends in a state with few faults', async (context) => {
  minimisingAtMost(context, 0)
  const crashing = protocol({
    name: 'Counters',
    nodes: { counter: { machine: counter, count: 4, durable: ['count'] } },
    inputs: adding,
    faults: { crash: { max: 4 } },
    properties: ({ always }) => ({
      small: always(
        ({ counter }) => counter.reduce((sum, { context, up }) => sum + context.count + Number(!up), 0) < 7,
      ),
    }),
  })
  const { trace } = (await check(crashing)).properties.small
  assert.deepEqual(
    trace?.steps.map(({ action }) => action.type),
    Array(7).fill('input'),
  )
})

test('a predicate that fails in other states of the last level does not change a run', async (context) => {
  minimisingAtMost(context, 0)
  const failing = protocol({
    name: 'Counters',
    nodes: { counter: { machine: counter, count: 4 } },
    inputs: adding,
    properties: ({ always }) => ({
      small: always(({ counter }) => {
        if (counter.reduce((sum, { context }) => sum + context.count, 0) < 6) return true
        if (counter.some(({ context }) => context.count === 0)) throw new Error('too few')
        return false
      }),
    }),
  })
  const alone = await check(failing)
  assertReal(failing, alone)
  assert.deepEqual(
    (await machinesOf(context).check(failing, { cluster: { partitions: 3 } })).properties,
    alone.properties,
  )
})

longTest('a check that is interrupted at its finding keeps it', async (context) => {
  minimisingAtMost(context, 0)
  const stop = new AbortController()
  const checked = (twoPhaseCommit(6) as unknown as Protocol).with({
    properties: ({ always }): Protocol['properties'] => ({
      state: always((now) => {
        if (count(now, 'committed') > 0) stop.abort()
        return count(now, 'committed') === 0
      }),
    }),
  })
  assertReal(checked, await check(checked, { signal: AbortSignal.any([stop.signal]), threads: 1 }))
})

longTest('a cluster that is interrupted while it chooses keeps its findings', async (context) => {
  minimisingAtMost(context, 0)
  const stop = new AbortController()
  const checked = commit(4)
  const machines = machinesOf(context)
  const before = (task: Task) => 'questions' in task && task.level === 5 && stop.abort()
  const report = await machines.check(checked, { signal: stop.signal }, { before })
  assert.ok(stop.signal.aborted)
  assert.deepEqual([report.verdict, report.limits, machines.files], ['violated', [], []])
  assertReal(checked, report)
})
