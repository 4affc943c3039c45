/** What is declared takes effect, or is named. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createMachine } from 'xstate'
import {
  bursts,
  exponential,
  invoke,
  protocol,
  reply,
  respond,
  type SimulationOptions,
  send,
  steady,
  within,
  workload,
} from '../../../../protocols/model/index.js'
import type { SimulationReport } from '../../../../server/common/report/simulation/simulation.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { sweep } from '../../../../server/tools/simulator/sweep.js'
import { longTest } from '../../../effort.js'

const machineOf = (config: object): AnyStateMachine => createMachine(config)
const begin = (type: string) => ({ target: 'waiting', actions: [invoke(type), send('server1', { type: 'get' })] })
const clientWith = (after = {}) =>
  machineOf({
    initial: 'idle',
    states: {
      idle: { on: { read: begin('read'), write: begin('write') } },
      waiting: { after, on: { got: { target: 'idle', actions: respond() } } },
    },
  })
const server = machineOf({
  initial: 'new',
  on: { get: { actions: reply({ type: 'got' }) } },
  states: { new: { on: { start: 'running' } }, running: { on: { finish: 'done' } }, done: {} },
})
const nodes = { client: { machine: clientWith() }, server: { machine: server } }
const service = protocol({ name: 'Service', nodes })
const job = protocol({
  name: 'Job',
  nodes,
  inputs: { server: ['start', 'finish'].map((type) => ({ event: { type }, max: 1 })) },
  fairness: { inputs: 'weak' },
  properties: ({ eventually }) => ({ ends: eventually(({ server }) => server[0].matches('done')) }),
})
const reads = workload.closed({ to: 'client', event: { type: 'read' } })
const lossy = { latency: 10, unreachable: 'lose' } as const

/** A round trip takes 20 ms, so 100 fit into a run. */
const run = (options: SimulationOptions, model: object = service): Promise<SimulationReport> =>
  simulate(
    model as never,
    { duration: 2005, threads: 1, network: { latency: 10 }, workload: reads, ...options } as never,
  )
const answered = ({ run }: SimulationReport): number => run.metrics['operations answered']
const bands = ({ run }: SimulationReport): string[] => run.faults.map(({ text, from, to }) => `${text} ${from}-${to}`)

test('an open deadline is decided, and the advised one fits into the run', async () => {
  const ends = async (liveness?: number) => (await run({ workload: [], liveness }, job)).properties.ends
  assert.match((await ends()).text, /liveness: seconds\(1\)/)
  assert.equal((await ends(1000)).judgement, 'violated')
  assert.equal((await ends(10_000)).judgement, 'violated')
  assert.equal((await ends(Number.POSITIVE_INFINITY)).judgement, 'not judged')
})

test('a wait that is open at the end is decided, also under a steady load', async () => {
  const live = protocol({
    name: 'Live',
    nodes,
    properties: ({ leadsTo }) => ({
      served: leadsTo(
        ({ client }) => client[0].matches('waiting'),
        ({ client }) => client[0].matches('idle'),
      ),
    }),
  })
  assert.equal((await run({ liveness: 500 }, live)).properties.served.judgement, 'not violated')
  const rested = await run({ liveness: 500, workload: { ...reads, until: 1500 } }, live)
  assert.equal(rested.properties.served.judgement, 'not violated')
  const dead = await run({ liveness: 500, timeline: ({ at }) => [at(1800).crash('server1')] }, live)
  assert.equal(dead.properties.served.judgement, 'violated')
  assert.ok(dead.properties.served.causes[0].trace)
  const back = await run({ liveness: 500, timeline: ({ at }) => [at(1800).crash('server1').for(300)] }, live)
  assert.deepEqual(bands(back), ['server1 is down 1800-2005'])
  const again = await run({ liveness: 500, timeline: back.run.timeline as never }, live)
  assert.deepEqual([back.asExpected, again.asExpected], [true, true])
})

test('after the duration, unbounded inputs go on, and only deadlines are judged', async () => {
  const late = machineOf({
    initial: 'early',
    states: {
      early: { after: { 2100: 'late' }, on: { go: { actions: assign({ isUsed: true }) } } },
      late: { on: { go: 'done' } },
      done: {},
    },
  })
  const model = protocol({
    name: 'Late',
    nodes: { a: { machine: late } },
    inputs: { a: [{ event: { type: 'go' }, max: 'unbounded' }] },
    properties: ({ always, eventually, reachable, stabilizes }) => ({
      safe: always(({ a }) => a[0].matches('early')),
      goal: reachable(({ a }) => a[0].matches('done')),
      ends: eventually(({ a }) => a[0].matches('done')),
      staysEarly: stabilizes(({ a }) => a[0].matches('early')),
      staysDone: stabilizes(({ a }) => a[0].matches('done')),
    }),
  })
  const { properties } = await run({ workload: undefined, liveness: 4000 }, model)
  assert.deepEqual(
    Object.values(properties).map(({ judgement }) => judgement),
    ['not violated', 'not reached', 'not violated', 'violated', 'not judged'],
  )
})

longTest('a deadline that is too far away is not judged', async () => {
  const never = within(1e12, () => false)
  const { properties } = await run({ deadlines: { never } })
  assert.match(properties.never.text, /^Not judged.* Use a shorter deadline/)
})

test('without operations, rates end when the load has been worked off', async () => {
  const sink = protocol({
    name: 'Sink',
    nodes: { a: { machine: machineOf({ on: { job: { actions: assign({ isUsed: true }) } } }) } },
  })
  const jobs = workload.open({ to: 'a', arrivals: steady(10), until: 500, event: { type: 'job' } })
  const { metrics } = await run({ workload: jobs, nodes: { a: { service: 180 } } }, sink)
  assert.equal(metrics['utilisation of a1'].mean, 0.9)
})

test('fair inputs wait for their transitions, also beside a workload', async () => {
  for (const options of [{}, { workload: undefined }, { workload: undefined, nodes: { server: { service: 1 } } }]) {
    const { ends } = (await run({ ...options, runs: 10, liveness: 2005 }, job)).properties
    assert.deepEqual([ends.judgement, ends.judged], ['not violated', 10])
  }
})

test('declared faults and inputs that no run had are named', async () => {
  const faulty = protocol({
    name: 'Faulty',
    nodes,
    network: { loss: 'unbounded' },
    faults: { crash: { max: 1 } },
    inputs: { server: [{ event: { type: 'start' }, max: 1 }] },
  })
  assert.equal(
    (await run({}, faulty)).world.at(-1),
    'declared but not simulated: crashes, message loss and input start of server',
  )
  const { world, notSimulated } = await run({ timeline: ({ at }) => [at(5).crash('server1')] }, faulty)
  assert.deepEqual(notSimulated, ['input start of server'])
  assert.equal(world.at(-1), 'declared but not simulated: input start of server')
})

test('each part of a scenario without an effect gets one warning, and is not described', async () => {
  const idle = await run({
    runs: 3,
    workload: [
      { ...reads, clients: 1 },
      { ...reads, from: 3000 },
    ],
    chaos: { crash: { every: 5000 } },
    timeline: ({ at, when }) => [
      at(1).crash('done'),
      at(3000).crash('server1'),
      when(() => false).leave('server1'),
      at(1).heal(),
      at(1).restart(),
      at(1).input('server1', { type: 'finish' }),
    ],
  })
  assert.equal(idle.warnings?.filter((text) => text.includes('had no effect')).length, 8)
  const crowd = await run({ workload: { ...reads, clients: 5 } })
  assert.match(String(crowd.warnings), /5 clients, but "client" has only 1 node/)
  assert.deepEqual(idle.world, crowd.world)
})

test('a partition of two places that hold all nodes separates them', async () => {
  const places = { seoul: ['client'], dublin: ['server'] }
  assert.equal(
    answered(await run({ places, timeline: ({ at }) => [at(510).partition('seoul', 'dublin').for(600)] })),
    70,
  )
})

test('overlapping faults each hold as long as their entries say, and replay', async () => {
  const report = await run({
    timeline: ({ at }) => [
      at(100).crash('server1').for(200),
      at(200).crash('server1').for(300),
      at(600).slow('server1', 2).for(400),
      at(700).slow('server1', 5).for(100),
    ],
  })
  assert.deepEqual(bands(report), [
    'server1 is down 100-500',
    'server1 is 2 times slower 600-700',
    'server1 is 5 times slower 700-800',
    'server1 is 2 times slower 800-1000',
  ])
  assert.equal(report.warnings, undefined)
  assert.equal((await run({ timeline: report.run.timeline as never })).run.hash, report.run.hash)
})

test('a client asks again after a restart or after giving up, and is named if it waits forever', async () => {
  assert.equal(answered(await run({ network: lossy, timeline: ({ at }) => [at(1005).crash('client1').for(95)] })), 95)
  const outage: SimulationOptions = { network: lossy, timeline: ({ at }) => [at(1005).crash('server1').for(50)] }
  const impatient = protocol({
    name: 'Impatient',
    nodes: { ...nodes, client: { machine: clientWith({ 100: 'idle' }) } },
  })
  assert.equal(answered(await run(outage, impatient)), 95)
  assert.match(String((await run(outage)).warnings), /client1 waited .*`patience`/)
})

const crowdOf = (machine: AnyStateMachine) =>
  protocol({
    name: 'Crowd',
    nodes: { client: { ...nodes.client, count: 12 }, server: { machine } },
    network: { unhandled: 'keep' },
  })

test('a client that waits in a long queue is not named', async () => {
  for (const service of [300, 3000])
    assert.equal((await run({ nodes: { server: { service } } }, crowdOf(server))).warnings, undefined)
  const pausing = machineOf({
    initial: 'free',
    states: {
      free: { on: { get: { target: 'busy', actions: reply({ type: 'got' }) } } },
      busy: { after: { 300: 'free' } },
    },
  })
  assert.equal((await run({}, crowdOf(pausing))).warnings, undefined)
})

test('a sweep says once that the load fell', async () => {
  const { warnings } = await sweep(crowdOf(server), {
    ...{ duration: 1000, runs: 1, threads: 1, network: { loss: 1 } },
    parameter: 'clients',
    values: [1, 2],
    at: (clients: number) => ({ options: { workload: { ...reads, clients } } }),
  } as never)
  assert.equal(warnings?.filter((text) => text.includes('load fell')).length, 1)
})

test('a fair input that a queue drops is given again', async () => {
  const prompt = protocol({
    name: 'Prompt',
    nodes,
    inputs: { server: [{ event: { type: 'start' }, max: 1, when: () => true }] },
    fairness: { inputs: 'weak' },
    properties: ({ eventually }) => ({ starts: eventually(({ server }) => server[0].matches('running')) }),
  })
  const drops: SimulationOptions[] = [
    { timeline: ({ at }) => [at(2).crash('server1').for(50)] },
    { timeline: ({ at }) => [at(0).input('server1', { type: 'finish' })] },
  ]
  for (const drop of drops) {
    const { properties } = await run({ ...drop, nodes: { server: { service: 5, queue: 0 } }, liveness: 1000 }, prompt)
    assert.equal(properties.starts.judgement, 'not violated')
  }
})

test('a scripted input has an effect only if the machine takes it from the queue', async () => {
  const { warnings } = await run({
    nodes: { server: { service: 1 } },
    timeline: ({ at }) => [at(1).input('server1', { type: 'finish' }), at(5).input('server1', { type: 'start' })],
  })
  assert.equal(warnings?.length, 1)
  assert.match(String(warnings), /finish.*had no effect/)
})

test('a repeated entry goes on after a period of 0, and is named if it has no other', async () => {
  // A fifth of these periods are rounded to 0.
  const report = await run({
    duration: 1,
    timeline: ({ every }) => [every(exponential(0.002)).clockJump('server1', 1)],
  })
  assert.ok(report.run.timeline.length > 300)
  assert.match(String((await run({ timeline: ({ every }) => [every(0).crash('server1')] })).warnings), /never due/)
})

test('closed workloads take turns, each within its own period', async () => {
  const writes = workload.closed({ to: 'client', event: { type: 'write' }, from: 1010 })
  const { histograms } = await run({ workload: [reads, writes] })
  const counts = ['read', 'write'].map((type) => histograms.find(({ name }) => name === `latency of ${type}`)?.count)
  assert.deepEqual(counts, [75, 25])
})

test('the spread of bursts does not lengthen their period', async () => {
  const arrivals = bursts({ every: 300, size: 10, spread: 200 })
  const report = await run({ workload: workload.open({ to: 'client', arrivals, event: { type: 'read' } }) })
  assert.equal(report.run.metrics['requests offered'], 60)
})

test('random losses keep to the period of the chaos', async () => {
  const impatient = protocol({
    name: 'Impatient',
    nodes: { ...nodes, client: { machine: clientWith({ 50: 'idle' }) } },
  })
  const load = workload.open({ to: 'client', arrivals: steady(10), event: { type: 'read' } })
  assert.equal(answered(await run({ workload: load, chaos: { loss: 1, from: 450, until: 950 } }, impatient)), 14)
})

test('simultaneous inputs have an effect if one is taken', async () => {
  const offer = (...ids: string[]) => run({ timeline: ({ at }) => ids.map((id) => at(5).input(id, { type: 'start' })) })
  const { warnings, world } = await offer('client1', 'server1')
  assert.deepEqual([warnings, world.at(-1)], [undefined, 'start is given 2 times at 5 ms (1 never taken)'])
  assert.match(String((await offer('client1')).warnings), /no node took the event/)
})

test('a closed workload that only starts its nodes does not stall', async () => {
  const { warnings } = await run({ workload: workload.closed({ to: 'server', event: { type: 'start' } }) })
  assert.equal(warnings, undefined)
})

test('the waits of other nodes do not decide an open wait', async () => {
  const live = protocol({
    name: 'Live',
    nodes: { ...nodes, client: { ...nodes.client, count: 2 } },
    properties: ({ forEach, leadsTo }) => ({
      served: forEach('client', (i) =>
        leadsTo(
          ({ client }) => client[i].matches('waiting'),
          ({ client }) => client[i].matches('idle'),
        ),
      ),
    }),
  })
  const loads = [
    { ...reads, to: 'client1' },
    { ...reads, to: 'client2', from: 2000 },
  ]
  const cutOff = await run(
    { workload: loads, liveness: 500, timeline: ({ at }) => [at(1900).partition('client2')] },
    live,
  )
  assert.equal(cutOff.properties.served.judgement, 'violated')
})

test('a fair input comes however briefly its condition holds', async () => {
  const door = machineOf({
    initial: 'shut',
    states: { shut: { after: { 503: 'open' } }, open: { after: { 0: 'locked' } }, locked: {} },
  })
  const brief = protocol({
    name: 'Brief',
    nodes: { ...nodes, door: { machine: door } },
    inputs: { server: [{ event: { type: 'start' }, max: 1, when: ({ door }) => door[0].matches('open') }] },
    fairness: { inputs: 'strong' },
    properties: ({ reachable }) => ({ starts: reachable(({ server }) => server[0].matches('running')) }),
  })
  assert.equal((await run({}, brief)).properties.starts.at, 503)
})

test('the description has the periods and amounts of loads and faults', async () => {
  const arrivals = bursts({ every: 300, size: 2 })
  const { world } = await run({
    workload: [
      { ...reads, to: 'client1', until: 100 },
      workload.open({ to: 'client', arrivals, event: { type: 'read' } }),
    ],
    timeline: ({ at }) => [at(5).poison({ type: 'latency', latency: 30 })],
    chaos: { crash: { every: 900, down: 50 }, delay: { every: 700, by: 40, lasts: 60 } },
  })
  assert.deepEqual(world.slice(2), [
    'client1 asks again right after the answer until 100 ms',
    'bursts of 2 requests every 300 ms to client',
    'added latency 30 ms on all links from 5 ms',
    'a crash every 900 ms for 50 ms',
    'slow links with added latency 40 ms every 700 ms for 60 ms',
  ])
})

test('a message that is compared by identity late in a run is refused', async () => {
  const comparing = createMachine({
    context: { count: 0, last: {}, isRepeated: false },
    on: {
      get: {
        actions: [
          reply({ type: 'got' }),
          assign(({ context: { count, last }, event }) => ({
            count: count + 1,
            last: event,
            isRepeated: count > 2000 && last === event,
          })),
        ],
      },
    },
  })
  const late = protocol({ name: 'Late', nodes: { ...nodes, server: { machine: comparing } } })
  await assert.rejects(run({ duration: 50_000 }, late), /by identity/)
})
